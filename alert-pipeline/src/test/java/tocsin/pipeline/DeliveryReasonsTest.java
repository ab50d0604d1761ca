package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.Rejection;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.notify.Destination;
import tocsin.notify.SendResult;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.Health;
import tocsin.reason.Reason;

/// Each place where a notification can stop has its own reason, on every member.
final class DeliveryReasonsTest {
  private final World world = new World();
  private final List<World.Member> members = new ArrayList<>();

  private World.Member start() {
    members.add(world.start("a"));
    members.add(world.start("b"));
    world.advance(1);
    return members.getFirst();
  }

  /// Members share their history in the product, so each gets the events of all.
  private void assertReason(Alert alert, Reason reason, String text) {
    List<Event> events =
        members.stream()
            .flatMap(each -> each.pipeline.history().of(alert.fingerprint(), 100).stream())
            .sorted(Comparator.comparing(Event::at))
            .toList();
    for (World.Member member : members) {
      Explanation found = member.pipeline.explain(alert.fingerprint(), events).orElseThrow();
      assertThat(found.verdict()).contains(text);
      assertThat(found.reason()).as(found.verdict()).isEqualTo(reason);
    }
  }

  private Alert post(String name, String instance, int seconds) {
    Alert alert = world.firing(name, instance);
    members.getFirst().post(alert);
    world.advance(seconds);
    return alert;
  }

  private void policy(int concurrency, Duration deadline, Duration minorityHold) {
    world.outbox =
        new DeliveryPolicies(
            new DeliveryPolicy(
                Optional.empty(),
                concurrency,
                deadline,
                DeliveryPolicy.Digest.NEVER,
                Optional.empty(),
                List.of(),
                minorityHold),
            Map.of());
  }

  private void fail(Duration retryAfter) {
    world.answer =
        _ -> new SendResult.Retryable(retryAfter, SendResult.FailureReason.OTHER, "status 503");
  }

  @Test
  void aGroupNamesTheSettingThatItWaitsFor() {
    start();
    Alert first = post("Down", "1", 1);
    assertReason(first, Reason.GROUP_WAIT, "(group_wait: 10s)");
    world.advance(15);
    assertReason(first, Reason.SENT, "Sent to pager");
    assertReason(post("Down", "2", 1), Reason.GROUP_INTERVAL, "(group_interval: 30s)");
  }

  @Test
  void aMemberThatHasNotStartedSaysSo() {
    world.settling = Duration.ofHours(1);
    start();
    assertReason(post("Down", "1", 30), Reason.DISPATCH_NOT_STARTED, "--dispatch.start-delay");
  }

  @Test
  void theGroupLimitIsNamed() {
    world.maxGroups = 1;
    start();
    post("First", "1", 1);
    assertReason(post("Second", "1", 15), Reason.GROUP_LIMIT, "--dispatch.group-limit");
  }

  @Test
  void aRateLimitIsNamed() {
    world.outbox = World.outbox(Optional.of(new DeliveryPolicy.Rate(0.001, 1)), Optional.empty());
    start();
    List.of("A", "B", "C", "D").forEach(name -> post(name, "1", 3));
    assertReason(
        post("Last", "1", 25),
        Reason.RATE_LIMITED,
        "rate limit (outbox rate: per_second 0.001, burst 1)");
  }

  @Test
  void aSlowRequestIsNotAQueue() {
    policy(1, Duration.ofHours(1), Duration.ZERO);
    world.sendTakes = Duration.ofSeconds(50);
    members.add(world.start("a"));
    Alert first = post("First", "1", 1);
    Alert second = post("Second", "1", 20);
    assertReason(first, Reason.SENDING, "a request to pager has had no reply since");
    assertReason(second, Reason.QUEUED, "(outbox concurrency: 1)");
  }

  @Test
  void aPauseIsNamedForTheAlertThatCausedItAndForThoseBehindIt() {
    fail(Duration.ofMinutes(3));
    start();
    assertReason(post("First", "1", 15), Reason.RECEIVER_PAUSED, "asked for a pause until");
    assertReason(post("Second", "1", 20), Reason.RECEIVER_PAUSED, "Not sent yet: queued for pager");
  }

  @Test
  void failuresAreRetriedUntilTheDeadline() {
    policy(128, Duration.ofMinutes(1), Duration.ZERO);
    fail(Duration.ZERO);
    start();
    Alert down = post("Down", "1", 15);
    assertReason(down, Reason.DELIVERY_RETRYING, "(status 503)");
    world.advance(70);
    assertReason(down, Reason.DELIVERY_EXPIRED, "its time in the outbox ran out");
  }

  @Test
  void anAlertBehindAFailingReceiverSaysSo() {
    policy(1, Duration.ofHours(1), Duration.ZERO);
    fail(Duration.ZERO);
    members.add(world.start("a"));
    post("First", "1", 20);
    world.sendTakes = Duration.ofMinutes(3);
    world.advance(30);
    assertReason(post("Second", "1", 20), Reason.RECEIVER_DOWN, "which is failing");
  }

  @Test
  void aRejectionByTheReceiverIsPermanent() {
    world.answer = _ -> new SendResult.Refused(SendResult.FailureReason.OTHER, "status 400");
    start();
    assertReason(
        post("Down", "1", 15),
        Reason.DELIVERY_REJECTED,
        "(status 400); this error will not pass by itself");
  }

  @Test
  void aMinorityHoldIsNamed() {
    policy(128, Duration.ofHours(1), Duration.ofMinutes(2));
    start();
    members.removeLast().kill();
    world.advance(30);
    assertReason(post("Down", "1", 20), Reason.MINORITY_HOLD, "(minority_hold, or");
  }

  @Test
  void aReceiverThatRepliesLikeShadowModeWasNotified() {
    world.answer = _ -> new SendResult.Delivered(Map.of(), "shadow mode: recorded, not sent");
    start();
    assertReason(post("Down", "1", 15), Reason.SENT, "Sent to pager");
  }

  @Test
  void aTeamDoesNotGetAnErrorThatItsHistoryLacks() {
    World.Member member = start();
    for (String error : List.of("status 503: secret", "shadow mode: secret")) {
      world.answer =
          _ -> new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.OTHER, error);
      Alert alert = post("Down" + error.length(), "1", 15);
      assertThat(member.pipeline.explain(alert.fingerprint(), List.of()).orElseThrow().verdict())
          .contains("secret");
      assertThat(
              member
                  .pipeline
                  .explain(alert.fingerprint(), List.of(), Optional.of(Scope.of("instance", "1")))
                  .orElseThrow()
                  .toString())
          .doesNotContain("secret");
    }
  }

  @Test
  void whatShadowModeRecordedIsNeitherSentNorASuccessOfTheReceiver() {
    world.recordsOnly = true;
    start();
    assertReason(
        post("Down", "1", 15), Reason.SHADOW_RECORDED, "Not sent: shadow mode only recorded");
    world.answer =
        _ ->
            new SendResult.Retryable(
                Duration.ZERO,
                SendResult.FailureReason.OTHER,
                "Shadow mode cannot follow Alertmanager: refused");
    assertReason(
        post("Other", "1", 15), Reason.SHADOW_WAITING, "Not sent yet: shadow mode cannot follow");
    assertThat(
            members.stream().flatMap(each -> each.pipeline.notifications().destinations().stream()))
        .extracting(Destination::health)
        .containsOnly(Health.UNKNOWN);
  }

  @Test
  void aResolvedNotificationHasItsOwnReasons() {
    start();
    Alert down = post("Down", "1", 15);
    members.getFirst().post(world.resolved("Down", "1"));
    world.advance(1);
    assertReason(down, Reason.RESOLUTION_NOT_SENT, "will be sent at");
    world.advance(30);
    assertReason(down, Reason.RESOLUTION_SENT, "Resolved notification sent");
  }

  @Test
  void anAcknowledgementStopsAnEscalation() {
    var step = new DeliveryPolicy.Escalation("chat", Duration.ofMinutes(3));
    world.outbox =
        new DeliveryPolicies(
            DeliveryPolicy.DEFAULT,
            Map.of(
                "pager",
                new DeliveryPolicy(
                    Optional.empty(),
                    1,
                    Duration.ofHours(1),
                    DeliveryPolicy.Digest.NEVER,
                    Optional.empty(),
                    List.of(step))));
    World.Member member = start();
    Alert down = post("Down", "1", 15);
    assertThat(World.integrations(member, down).getLast().reason()).isEqualTo(Reason.NOT_NEEDED);
    member.pipeline.acks().put(down, "ann", "on it", Duration.ofHours(1));
    world.advance(1);
    assertThat(World.integrations(member, down).getLast().reason()).isEqualTo(Reason.ACKNOWLEDGED);
  }

  @Test
  void aSilenceIsTyped() {
    start().silence(Duration.ofHours(1), Matcher.equal("alertname", "Down"));
    assertReason(post("Down", "1", 15), Reason.SILENCED, "silenced by me");
  }

  @Test
  void eachLimitOnAlertsRecordsItsOwnRejection() {
    world.maxAlerts = 2;
    world.alertsPerName = 1;
    start();
    post("A", "1", 1);
    assertThat(rejection(post("A", "2", 1))).isEqualTo(Reason.ALERT_NAME_LIMIT);
    world.heapIsFull = true;
    assertThat(rejection(post("B", "1", 1))).isEqualTo(Reason.ALERT_MEMORY);
    world.heapIsFull = false;
    post("C", "1", 2);
    assertThat(rejection(post("D", "1", 1))).isEqualTo(Reason.ALERT_LIMIT);
  }

  private Reason rejection(Alert alert) {
    return Rejection.of(members.getFirst().pipeline.history().of(alert.fingerprint(), 1).getFirst())
        .orElseThrow()
        .reason();
  }
}
