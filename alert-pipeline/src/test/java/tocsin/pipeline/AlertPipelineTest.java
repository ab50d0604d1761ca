package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.plan.MuteAction;

final class AlertPipelineTest {
  private final World world = new World();

  @Test
  void theIntervalCountsFromTheFlushAfterAStartDelay() {
    world.settling = Duration.ofSeconds(35);
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(36);
    a.post(world.firing("Down", "2"));
    world.advance(60);
    assertThat(world.sent)
        .containsExactly("35s pager, first notification: +1", "65s pager, new alerts added: +1 +2");
  }

  @Test
  void aGroupIsSentOnceAfterGroupWait() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(4);
    a.post(world.firing("Down", "2"));
    world.advance(5);
    assertThat(world.sent).isEmpty();
    world.advance(1);
    assertThat(world.sent).containsExactly("10s pager, first notification: +1 +2");
    world.advance(100);
    assertThat(world.sent).hasSize(1);
  }

  @Test
  void changesFollowGroupIntervalAndRepeatsFollowRepeatInterval() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.post(world.firing("Down", "2"));
    world.advance(30);
    for (int i = 0; i < 5; i++) {
      a.post(world.firing("Down", "1"), world.firing("Down", "2"));
      world.advance(30);
    }
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1",
            "40s pager, new alerts added: +1 +2",
            "190s pager, repeat interval elapsed: +1 +2");
  }

  @Test
  void anAlertAfterAResolutionIsAFirstNotification() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"), world.firing("Down", "2"));
    world.advance(15);
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    a.post(world.resolved("Down", "2"));
    world.advance(60);
    a.post(world.firing("Down", "1"));
    world.advance(11);
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1 +2",
            "40s pager, some alerts resolved: -1 +2",
            "70s pager, all alerts resolved: -2",
            "115s pager, first notification: +1");
    assertThat(a.pipeline.views().groups(_ -> true, _ -> true)).hasSize(1);
  }

  @Test
  void anAlertExpiresWithoutARefresh() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(400);
    assertThat(world.sent)
        .containsExactly(
            "10s pager, first notification: +1",
            "160s pager, repeat interval elapsed: +1",
            "310s pager, all alerts resolved: -1");
  }

  @Test
  void aSilenceMutesUntilItIsEnded() {
    var a = world.start("a");
    String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    a.post(world.firing("Down", "1"), world.firing("Down", "2"));
    world.advance(20);
    a.pipeline.silences().expire(id);
    world.advance(30);
    assertThat(world.sent)
        .containsExactly("11s pager, first notification: +2", "41s pager, new alerts added: +1 +2");
  }

  @Test
  void aSourceMutesItsTargetsWhileItFires() {
    var rule =
        new InhibitRule(
            "",
            List.of(Matcher.equal("severity", "page")),
            List.of(Matcher.equal("severity", "warn")),
            List.of("instance"));
    var a = world.start("a", world.config(World.groupedByName(), rule));
    a.post(world.firing("High", "1", "severity", "warn"));
    a.post(world.firing("Down", "1", "severity", "page"));
    world.advance(12);
    assertThat(world.sent).containsExactly("10s pager, first notification: +1");
    assertThat(a.pipeline.views().alerts(labels -> labels.get("severity").equals("warn")))
        .allMatch(view -> view.status().inhibitedBy().size() == 1);
    a.post(world.resolved("Down", "1", "severity", "page"));
    world.advance(30);
    assertThat(world.sent)
        .containsExactlyInAnyOrder(
            "10s pager, first notification: +1",
            "40s pager, all alerts resolved: -1",
            "40s pager, first notification: +1");
  }

  @Test
  void aBusyReceiverIsTriedAgainAndARefusalWaitsForTheNextFlush() {
    var a = world.start("a");
    world.answer = _ -> new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503");
    a.post(world.firing("Down", "1"));
    world.advance(11);
    world.answer = _ -> new SendResult.Refused(FailureReason.CLIENT_ERROR, "400");
    world.advance(3);
    int tries = world.sent.size();
    assertThat(tries).isGreaterThanOrEqualTo(3);
    world.answer = _ -> new SendResult.Delivered(Map.of(), "ok");
    world.advance(20);
    assertThat(world.sent).hasSize(tries);
    world.advance(10);
    assertThat(world.sent.getLast()).isEqualTo("40s pager, first notification: +1");
    assertThat(
            a.pipeline.history().find(_ -> true, 100).stream()
                .map(event -> event.kind().word())
                .toList())
        .contains("received", "grouped", "retried", "failed", "delivered");
  }

  @Test
  void aReloadKeepsTimersOfRoutesThatStay() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(8);
    a.pipeline.use(world.config(World.groupedByName()));
    world.advance(30);
    a.pipeline.use(world.config(World.groupedByName()));
    world.advance(60);
    assertThat(world.sent).containsExactly("10s pager, first notification: +1");
  }

  private PipelineConfig timings(int wait, int interval) {
    return world.config(
        World.groupedByName(
            Optional.of(Duration.ofSeconds(wait)),
            Optional.of(Duration.ofSeconds(interval)),
            Optional.empty()));
  }

  @Test
  void shorterTimingsHoldFromTheReloadOn() {
    var a = world.start("a", timings(600, 600));
    var b = world.start("b", timings(600, 600));
    a.post(world.firing("Down", "1"));
    world.advance(20);
    a.pipeline.use(timings(10, 600));
    world.advance(1);
    b.pipeline.use(timings(10, 600));
    world.advance(19);
    assertThat(world.sent).containsExactly("30s pager, first notification: +1");
    b.post(world.firing("Down", "2"));
    world.advance(20);
    b.pipeline.use(timings(10, 5));
    world.advance(1);
    a.pipeline.use(timings(10, 5));
    world.advance(19);
    assertThat(world.sent)
        .containsExactly("30s pager, first notification: +1", "65s pager, new alerts added: +1 +2");
  }

  @Test
  void aSilencedResolutionClosesAnIncident() {
    world.closesIncidents = true;
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(world.sent)
        .containsExactly("10s pager, first notification: +1", "40s pager, all alerts resolved: -1");
  }

  @Test
  void anIncidentIsClosedHoweverLongItsAlertWasSilenced() {
    world.closesIncidents = true;
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.silence(Duration.ofDays(2), Matcher.equal("instance", "1"));
    for (int minute = 0; minute < 24 * 60; minute++) {
      a.post(world.firing("Down", "1"));
      world.advance(60);
    }
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(world.sent).hasSize(2).last().asString().endsWith("all alerts resolved: -1");
  }

  @Test
  void explainAndHistoryReportASilencedResolution() {
    world.closesIncidents = true;
    var a = world.start("a");
    Alert down = world.firing("Down", "1");
    a.post(down);
    world.advance(15);
    String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    a.post(world.resolved("Down", "1"));
    assertThat(World.why(a, down))
        .startsWith("Resolved notification will be sent at 2026-01-01T")
        .contains("to close the incident, although silenced by me (quiet)");
    world.advance(60);
    assertThat(World.why(a, down))
        .startsWith("Resolved notification sent to pager at 2026-01-01T00:00:40");
    assertThat(delivered(a))
        .containsExactly("ok", "ok; sent to close the incident, although silenced by " + id);
  }

  private static List<String> delivered(World.Member member) {
    return member
        .pipeline
        .history()
        .find(event -> event.kind() == Event.Kind.DELIVERED, 100)
        .stream()
        .sorted(Comparator.comparing(Event::at))
        .map(Event::detail)
        .toList();
  }

  @Test
  void aSilencedResolutionIsNeverSentToAChatThatIgnoresIt() {
    world.muteAction = MuteAction.IGNORE;
    var a = world.start("a");
    Alert down = world.firing("Down", "1");
    a.post(down, world.firing("Down", "2"));
    world.advance(15);
    String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "1"));
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(World.why(a, down))
        .startsWith("Resolved notification not sent: silenced by me (quiet)");
    a.pipeline.silences().expire(id);
    world.advance(60);
    assertThat(World.why(a, down))
        .isEqualTo(
            "Resolved notification not sent: the alert was muted when its group was" + " flushed");
    a.pipeline.use(world.config(World.groupedByName()));
    world.advance(60);
    a.post(world.resolved("Down", "2"));
    world.advance(60);
    a.pipeline.use(world.config(World.groupedByName()));
    world.advance(300);
    assertThat(world.sent.stream().filter(sent -> sent.contains("-1"))).isEmpty();
    assertThat(world.sent).last().asString().endsWith("all alerts resolved: -2");
  }

  @Test
  void aResolutionIsSentWhenItsReceiverIsRestored() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.pipeline.use(world.config(World.to("chat", World.groupedByName())));
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    a.pipeline.use(world.config(World.groupedByName()));
    world.advance(60);
    assertThat(world.sent).last().asString().endsWith("pager, all alerts resolved: -1");
  }

  @Test
  void anAlertLongAfterALostResolutionIsAFirstNotification() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.pipeline.use(world.config(World.to("chat", World.groupedByName())));
    a.post(world.resolved("Down", "1"));
    world.advance(4 * 3600);
    a.pipeline.use(world.config(World.groupedByName()));
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.post(world.resolved("Down", "1"));
    world.advance(60);
    assertThat(world.sent.stream().filter(sent -> sent.contains("pager")))
        .containsExactly(
            "10s pager, first notification: +1",
            "14425s pager, first notification: +1",
            "14455s pager, all alerts resolved: -1");
  }

  @Test
  void viewsShowStatusAndGroup() {
    var a = world.start("a");
    String id = a.silence(Duration.ofHours(1), Matcher.equal("instance", "2"));
    a.post(world.firing("Down", "1"), world.firing("Down", "2"));
    var views = a.pipeline.views().alerts(_ -> true);
    assertThat(views).hasSize(2);
    assertThat(views.stream().map(view -> view.status().silencedBy()))
        .containsExactlyInAnyOrder(List.of(), List.of(id));
    var groups = a.pipeline.views().groups(_ -> true, _ -> true);
    assertThat(groups.getFirst().key()).isEqualTo("{}:{alertname=\"Down\"}");
    assertThat(groups.getFirst().labels()).isEqualTo(Labels.of("alertname", "Down"));
  }

  @Test
  void expiryIsDistinguishedFromResolution() {
    var a = world.start("a");
    Alert silent = world.firing("Down", "1");
    a.post(silent);
    world.advance(400);
    assertThat(a.pipeline.explain(silent.fingerprint(), List.of()).orElseThrow().state())
        .isEqualTo("expired");
    assertThat(a.pipeline.history().find(event -> event.kind() == Event.Kind.EXPIRED, 9))
        .hasSize(1);
    a.post(world.firing("Down", "2"));
    Alert ended = world.resolved("Down", "2");
    a.post(ended);
    assertThat(a.pipeline.explain(ended.fingerprint(), List.of()).orElseThrow().state())
        .isEqualTo("resolved");
  }
}
