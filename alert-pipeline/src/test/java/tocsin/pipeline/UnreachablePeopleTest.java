package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.pipeline.OnCallWorld.DOWN;
import static tocsin.pipeline.OnCallWorld.REFUSED;
import static tocsin.pipeline.OnCallWorld.onCall;
import static tocsin.pipeline.OnCallWorld.route;
import static tocsin.pipeline.OnCallWorld.to;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.oncall.DeadEnd;
import tocsin.outbox.DeliveryPolicy;

/// What happens when a step reaches nobody. The first flush is at 30 s. After a refusal, the peers
/// get 5 s to try.
final class UnreachablePeopleTest {
  private final OnCallWorld team = new OnCallWorld();

  private Alert fireUntil(int second) {
    team.start(3);
    Alert alert = team.fire("1");
    team.until(second);
    return alert;
  }

  private void refuse(String... receivers) {
    List.of(receivers).forEach(name -> team.failing.put(name, REFUSED));
  }

  @Test
  void aRefusalPagesTheFallbackOnceAndLeavesLaterStepsTheirTime() {
    refuse("ana");
    team.defaultFallback = Optional.of(new DeliveryPolicy.Fallback("lead", Duration.ofSeconds(60)));
    Alert alert = fireUntil(1000);
    assertThat(team.verdict(alert)).contains("ana of db cannot be reached");
    team.resolve(alert);
    team.until(1300);
    assertThat(team.sent())
        .containsExactlyInAnyOrder(
            "35s lead", "930s ben", "1230s ben resolved", "1230s lead resolved");
  }

  @Test
  void aPersonWithoutAnIntegrationCountsAsNobody() {
    team.empty.add("ana");
    Alert alert = fireUntil(600);
    assertThat(team.sent()).containsExactly("30s lead");
    assertThat(team.verdict(alert)).contains("receiver ana has no integrations");
    assertThat(team.host().deadEnds())
        .map(DeadEnd::text)
        .containsExactly("receiver \"ana\" reaches no integration, but is a way to notify \"ana\"");
  }

  @Test
  void aProviderThatIsDownGetsTwoMinutes() {
    team.failing.put("ana", DOWN);
    fireUntil(600);
    assertThat(team.sent()).containsExactly("150s lead");
  }

  @Test
  void aShortOutageWakesNobodyElse() {
    team.failing.put("ana", DOWN);
    fireUntil(70);
    team.failing.clear();
    team.until(600);
    assertThat(team.delivered).map(OnCallWorld.Sent::receiver).containsExactly("ana");
  }

  @Test
  void theNextStepDoesNotWaitForAFailedFallback() {
    refuse("ana", "lead");
    fireUntil(1000);
    assertThat(team.sent()).containsExactly("40s ben");
  }

  @Test
  void aFailedStepBesideAWorkingOneBringsNothingForward() {
    team.steps.put("pager", List.of(onCall(0), to("sms", 0), to("boss", 600)));
    refuse("sms");
    fireUntil(700);
    assertThat(team.sent()).containsExactly("30s ana", "630s boss");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pager", "ana"})
  void theOutboxsFallbackCoversSteps(String receiver) {
    refuse("ana");
    team.fallbacks.put(receiver, new DeliveryPolicy.Fallback("sms", Duration.ofSeconds(100)));
    fireUntil(800);
    assertThat(team.sent()).containsExactly("35s lead", "130s sms");
  }

  @Test
  void aFallbackMayConsistOfSteps() {
    team.routes = List.of(route("sms", Matcher.equal("alertname", "Down")));
    team.fallbacks.put("sms", new DeliveryPolicy.Fallback("pager", Duration.ofSeconds(100)));
    refuse("sms");
    fireUntil(1100);
    assertThat(team.sent()).containsExactly("130s ana", "1030s ben");
  }

  @Test
  void stepsThatLeadBackReachNobody() {
    team.empty.add("lead");
    team.steps.put("lead", List.of(to("pager", 0), to("sms", 60)));
    refuse("ana");
    fireUntil(200);
    assertThat(team.sent()).containsExactly("35s sms");
  }

  @ParameterizedTest
  @ValueSource(strings = {"repair", "acknowledge", "silence", "resolve"})
  void anAlertFiresWhileEverythingHasFailed(String remedy) {
    refuse("ana", "ben", "lead", "boss");
    team.owners.put("pager", Scope.of("team", "shop"));
    Alert alert = fireUntil(100);
    assertThat(team.sent()).containsExactly("85s ops");
    Alert notice = team.delivered.getFirst().firing().getFirst();
    assertThat(notice.labels())
        .isEqualTo(
            Labels.of(
                Map.of(
                    "alertname",
                    "TocsinPagingFailed",
                    "receiver",
                    "pager",
                    "severity",
                    "critical",
                    "team",
                    "shop")));
    assertThat(notice.annotations().get("summary")).endsWith("has failed. Undelivered: Down");
    switch (remedy) {
      case "repair" -> team.failing.remove("ana");
      case "acknowledge" -> team.acknowledge(alert, 3600);
      case "silence" -> team.silence(3600);
      default -> team.resolve(alert);
    }
    team.until(400);
    assertThat(team.sent()).endsWith("385s ops resolved");
  }

  @Test
  void aHandoffDoesNotResolveThatAlert() {
    team.steps.put("pager", List.of(onCall(0)));
    team.shift = Duration.ofMinutes(10);
    refuse("ana", "lead");
    team.failing.put("ben", DOWN);
    fireUntil(1300);
    assertThat(team.sent()).containsExactly("75s ops", "1200s cy", "1275s ops resolved");
  }

  @Test
  void aFallbackThatIsNoLongerNeededIsNotPagedAfterASilence() {
    team.defaultFallback = Optional.of(new DeliveryPolicy.Fallback("sms", Duration.ofSeconds(60)));
    refuse("ana");
    fireUntil(100);
    team.silence(400);
    team.failing.clear();
    team.until(700);
    assertThat(team.sent()).containsExactly("35s lead", "90s sms", "630s ana");
  }

  @Test
  void thatAlertDoesNotKeepItselfFiring() {
    refuse("ana", "ben", "lead", "boss");
    team.routes = List.of(route("pager", Matcher.equal("severity", "critical")));
    Alert alert = fireUntil(400);
    assertThat(team.reportsFailure()).isTrue();
    team.resolve(alert);
    team.until(410);
    assertThat(team.reportsFailure()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReceiverWithoutStepsRaisesItOnlyWithAFallback(boolean hasFallback) {
    team.routes = List.of(route("sms", Matcher.equal("alertname", "Down")));
    team.defaultFallback =
        hasFallback
            ? Optional.of(new DeliveryPolicy.Fallback("lead", Duration.ofSeconds(60)))
            : Optional.empty();
    refuse("sms", "lead");
    fireUntil(80);
    assertThat(team.reportsFailure()).isFalse();
    team.until(100);
    assertThat(team.reportsFailure()).isEqualTo(hasFallback);
  }

  @Test
  void losingTheStepsIsReportedAndMovingToThemIsNot() {
    team.routes = List.of(route("sms", Matcher.equal("alertname", "Down")));
    fireUntil(60);
    team.routes = List.of();
    team.reload();
    assertThat(lostAlerts()).isZero();
    assertThat(team.host().deadEnds()).isEmpty();
    team.steps.clear();
    team.reload();
    assertThat(lostAlerts()).isOne();
    assertThat(team.host().deadEnds()).map(DeadEnd::receiver).containsExactly("pager");
  }

  private double lostAlerts() {
    var counter =
        (CounterSnapshot)
            team.first().metrics.scrape(name -> name.startsWith("tocsin_alerts_left")).get(0);
    return counter.getDataPoints().getFirst().getValue();
  }

  @Test
  void anIncidentThatRulesFoundLateReachesThePersonOnCall() {
    team.start(3);
    team.until(1000);
    Instant start = team.world.start;
    var _ =
        team.first()
            .pipeline
            .putMissed(
                List.of(
                    new Alert(
                        Labels.of("alertname", "Down"),
                        Labels.EMPTY,
                        start.plusSeconds(100),
                        start.plusSeconds(700),
                        start.plusSeconds(1000),
                        "",
                        false)));
    team.until(4000);
    assertThat(team.sent())
        .map(line -> line.split(" ", 2)[1])
        .containsExactly("ana", "ana resolved");
  }

  @Test
  void aVerdictIsNeverBlank() {
    team.steps.put("pager", List.of(onCall(60)));
    team.start(1);
    Alert alert = team.fire("1");
    Alert other = team.fire("2");
    team.until(10);
    assertThat(team.verdict(alert)).contains("group_wait: 30s");
    team.acknowledge(other, 3600);
    team.until(40);
    assertThat(team.verdict(alert)).contains("the first step of pager is due at");
    assertThat(team.verdict(other)).startsWith("Not sent: acknowledged");
    team.until(100);
    team.silence(3600);
    team.until(400);
    assertThat(team.verdict(alert)).matches("Sent to ana at .*; not repeated: silenced by .*");
    assertThat(team.verdict(other)).startsWith("Not sent: silenced by");
  }
}
