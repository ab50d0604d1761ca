package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.plan.MuteAction;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.DeliveryPolicy.Escalation;
import tocsin.pipeline.World.Member;

final class IncidentsTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final World world = new World();

  /// Escalates from `pager` to `chat` after five minutes.
  private void escalate() {
    var terms =
        new DeliveryPolicy(
            Optional.empty(),
            128,
            HOUR,
            DeliveryPolicy.Digest.NEVER,
            Optional.empty(),
            List.of(new Escalation("chat", Duration.ofMinutes(5))));
    world.outbox = new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of("pager", terms));
  }

  /// Posts an alert each minute, as Prometheus does.
  private void keepFiring(Member member, Alert alert, int minutes) {
    for (int i = 0; i < minutes; i++) {
      member.post(again(alert));
      world.advance(60);
    }
  }

  private Alert again(Alert alert) {
    return new Alert(
        alert.labels(),
        alert.annotations(),
        alert.startsAt(),
        world.loop.now().plus(Duration.ofMinutes(4)),
        world.loop.now(),
        "",
        true);
  }

  private static void take(Member member, Alert alert) {
    member.pipeline.acks().put(alert, "ann", "on it", HOUR);
  }

  @Test
  void anAcknowledgementStopsRepeatsUntilItExpires() {
    var a = world.start("a");
    Alert alert = world.firing("Down", "1");
    keepFiring(a, alert, 1);
    take(a, alert);
    keepFiring(a, alert, 55);
    assertThat(world.sent).containsExactly("10s pager, first notification: +1");
    keepFiring(a, alert, 10);
    assertThat(world.sent).hasSizeGreaterThan(2);
    assertThat(world.sent.get(1)).contains("repeat interval elapsed");
  }

  @Test
  void anAcknowledgementDoesNotStopChangesOrResolution() {
    var a = world.start("a");
    Alert alert = world.firing("Down", "1");
    keepFiring(a, alert, 1);
    take(a, alert);
    a.post(again(alert), world.firing("Down", "2"));
    world.advance(60);
    a.post(world.resolved("Down", "1"), world.resolved("Down", "2"));
    world.advance(60);
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1",
            "70s pager, new alerts added: +1 +2",
            "130s pager, all alerts resolved: -1 -2");
  }

  @Test
  void aNewOccurrenceIsNotAcknowledged() {
    var a = world.start("a");
    Alert alert = world.firing("Down", "1");
    keepFiring(a, alert, 1);
    take(a, alert);
    assertThat(a.pipeline.acks().of(alert)).isPresent();
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    Alert refired = world.firing("Down", "1");
    a.post(refired);
    world.advance(60);
    assertThat(a.pipeline.acks().of(refired)).isEmpty();
    assertThat(a.pipeline.acks().all()).isEmpty();
  }

  @Test
  void anyMemberCanWithdrawAnAcknowledgement() {
    var a = world.start("a");
    var b = world.start("b");
    Alert alert = world.firing("Down", "1");
    keepFiring(a, alert, 1);
    take(a, alert);
    world.advance(1);
    assertThat(b.pipeline.acks().all()).hasSize(1);
    assertThat(b.pipeline.acks().withdraw(alert, "bob").toCompletableFuture()).isNotDone();
    world.advance(1);
    assertThat(a.pipeline.acks().all()).isEmpty();
    take(a, alert);
    world.advance(1);
    assertThat(b.pipeline.acks().all()).hasSize(1);
  }

  @Test
  void anUnacknowledgedAlertEscalatesAndIsResolvedThere() {
    escalate();
    var a = world.start("a");
    Alert alert = world.firing("Down", "1");
    keepFiring(a, alert, 6);
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1",
            "160s pager, repeat interval elapsed: +1",
            "310s pager, repeat interval elapsed: +1",
            "310s chat, first notification: +1",
            "370s pager, all alerts resolved: -1",
            "370s chat, all alerts resolved: -1");
  }

  @Test
  void anAcknowledgedAlertDoesNotEscalate() {
    escalate();
    var a = world.start("a");
    Alert alert = world.firing("Down", "1");
    keepFiring(a, alert, 4);
    take(a, alert);
    keepFiring(a, alert, 30);
    assertThat(world.sent).noneMatch(line -> line.contains("chat"));
    a.pipeline.acks().withdraw(alert, "ann");
    keepFiring(a, alert, 6);
    assertThat(world.sent)
        .as("a withdrawal starts the steps again")
        .containsSubsequence(
            "2040s pager, repeat interval elapsed: +1", "2340s chat, first notification: +1");
  }

  /// Posts an alert, and resolves it once it is notified and silenced.
  private void endUnderSilence(Member member) {
    member.post(world.firing("Down", "1"));
    world.advance(15);
    member.silence(Duration.ofSeconds(40), Matcher.equal("instance", "1"));
    member.post(world.resolved("Down", "1"));
    world.advance(1);
  }

  @Test
  void escalationRestartsAfterAMutedResolution() {
    escalate();
    var a = world.start("a");
    var b = world.start("b");
    endUnderSilence(a);
    world.advance(44);
    keepFiring(b, world.firing("Down", "1"), 7);
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1",
            "40s pager, all alerts resolved: -1",
            "71s pager, first notification: +1",
            "221s pager, repeat interval elapsed: +1",
            "371s pager, repeat interval elapsed: +1",
            "371s chat, first notification: +1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void aMutedResolutionIsRecordedWhicheverMemberFails(String victim) {
    world.muteAction = MuteAction.IGNORE;
    var members = Map.of("a", world.start("a"), "b", world.start("b"));
    endUnderSilence(members.get("a"));
    world.network.silence(victim, true);
    world.advance(40);
    members.get(victim).kill();
    world.advance(4);
    keepFiring(members.get(victim.equals("a") ? "b" : "a"), world.firing("Down", "1"), 1);
    assertThat(world.sent).hasSize(2).last().asString().endsWith("first notification: +1");
  }

  @Test
  void aFlapBetweenFlushesIsNotNotified() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.post(world.resolved("Down", "1"));
    world.advance(5);
    a.post(world.firing("Down", "1"));
    world.advance(100);
    assertThat(world.sent).containsExactly("10s pager, first notification: +1");
  }

  @Test
  void escalationSurvivesTheLossOfTheSender() {
    escalate();
    var a = world.start("a");
    var b = world.start("b");
    Alert alert = world.firing("Down", "1");
    keepFiring(a, alert, 2);
    a.kill();
    keepFiring(b, alert, 5);
    assertThat(world.sent.stream().filter(line -> line.contains("chat, first")))
        .singleElement()
        .asString()
        .startsWith("31");
  }

  @Test
  void anAlertThatJoinsLateHasItsOwnTime() {
    escalate();
    var a = world.start("a");
    Alert first = world.firing("Down", "1");
    keepFiring(a, first, 4);
    take(a, first);
    Alert second = world.firing("Down", "2");
    for (int i = 0; i < 6; i++) {
      a.post(again(first), again(second));
      world.advance(60);
    }
    assertThat(world.sent.stream().filter(line -> line.contains("chat")))
        .singleElement()
        .asString()
        .endsWith("chat, first notification: +2");
  }

  /// The response is lost, as after a gateway timeout.
  @Test
  void anIncidentThatWasPerhapsOpenedIsClosed() {
    world.closesIncidents = true;
    var a = world.start("a");
    world.answer =
        _ -> new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "504", true);
    a.post(world.firing("Down", "1"));
    world.advance(12);
    a.post(world.resolved("Down", "1"));
    world.advance(1);
    world.answer = _ -> new SendResult.Delivered(Map.of(), "ok");
    world.advance(60);
    assertThat(world.sent).last().asString().contains("all alerts resolved: -1");
  }
}
