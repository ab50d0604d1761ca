package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;

/// Alerts that resolve while their notification waits are delivered late or dead-lettered.
final class BacklogTest {
  private static final SendResult OK = new SendResult.Delivered(Map.of(), "ok");
  private static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503");
  private static final String FIRING = "pager, first notification: +1";
  private static final String RESOLVED = "pager, all alerts resolved: -1";

  private final World world = new World();

  private void policy(
      Optional<DeliveryPolicy.Rate> rate, Duration deadline, DeliveryPolicy.Digest digest) {
    world.outbox =
        new DeliveryPolicies(
            new DeliveryPolicy(rate, 1, deadline, digest, Optional.empty(), List.of()), Map.of());
  }

  private World.Member shortAlerts(int groups) {
    var member = world.start("a");
    IntStream.range(0, groups).forEach(i -> member.post(world.firing("Down" + i, "1")));
    world.advance(15);
    IntStream.range(0, groups).forEach(i -> member.post(world.resolved("Down" + i, "1")));
    world.advance(30);
    return member;
  }

  @Test
  void theBacklogOutlivesTheAlertStoreAndARestart() {
    world.answer = _ -> DOWN;
    var a = shortAlerts(1);
    world.advance(4 * 3600);
    assertThat(a.pipeline.views().all()).isEmpty();
    a.kill();
    world.answer = _ -> OK;
    world.start("a");
    world.advance(120);
    assertThat(world.delivered()).containsExactly(FIRING, RESOLVED);
  }

  @Test
  void theFallbackGetsAnAlertThatResolvedBeforeItsTime() {
    world.outbox =
        World.outbox(
            Optional.empty(),
            Optional.of(new DeliveryPolicy.Fallback("chat", Duration.ofMinutes(2))));
    world.answer = request -> request.receiver().equals("chat") ? OK : DOWN;
    shortAlerts(1);
    world.advance(600);
    assertThat(world.delivered())
        .containsExactly("chat, first notification: +1", "chat, all alerts resolved: -1");
  }

  @Test
  void aNewPageGoesBeforeTheBacklog() {
    policy(
        Optional.of(new DeliveryPolicy.Rate(0.1, 1)),
        Duration.ofHours(1),
        DeliveryPolicy.Digest.NEVER);
    shortAlerts(10).post(world.firing("Fresh", "new"));
    world.advance(20);
    assertThat(world.delivered()).last().isEqualTo("pager, first notification: +new");
    world.advance(200);
    assertThat(world.delivered()).filteredOn(FIRING::equals).hasSize(10);
    assertThat(world.delivered()).filteredOn(RESOLVED::equals).hasSize(10);
  }

  @Test
  void aGroupStillQueuedAtTheDeadlineIsADeadLetterThatCanBeRetried() {
    policy(
        Optional.of(new DeliveryPolicy.Rate(0.01, 2)),
        Duration.ofMinutes(1),
        DeliveryPolicy.Digest.NEVER);
    world.sendResolved = false;
    Outbox outbox = shortAlerts(3).pipeline.notifications().outboxEntries();
    world.advance(300);
    assertThat(world.delivered()).hasSize(2);
    assertThat(outbox.open())
        .extracting(entry -> entry.outboxEntry().state())
        .containsExactly(OutboxEntry.State.DEAD);
    outbox.retry(outbox.open().getFirst().key());
    world.advance(1);
    assertThat(world.delivered()).containsExactly(FIRING, FIRING, FIRING);
  }

  @Test
  void aDroppedBacklogIsNotDelivered() {
    world.answer = _ -> DOWN;
    Outbox outbox = shortAlerts(1).pipeline.notifications().outboxEntries();
    outbox.drop(outbox.open().getFirst().key());
    world.answer = _ -> OK;
    world.advance(600);
    assertThat(world.delivered()).isEmpty();
  }

  @Test
  void aFullDigestLeavesTheRestForTheNextOne() {
    policy(
        Optional.of(new DeliveryPolicy.Rate(1, 1)),
        Duration.ofHours(1),
        new DeliveryPolicy.Digest(1, Duration.ZERO));
    world
        .start("a")
        .post(
            IntStream.range(0, 3000)
                .mapToObj(i -> world.firing("Down" + i % 6, "i" + i))
                .toArray(Alert[]::new));
    world.advance(20);
    assertThat(world.requests)
        .extracting(request -> request.alerts().size())
        .containsExactly(500, 2000, 500);
  }

  @Test
  void theIdempotencyKeyIsEqualOnAllMembersAndDiffersBetweenOccurrences() {
    var a = world.start("a");
    world.start("b");
    world.answer = _ -> DOWN;
    a.post(world.firing("Down", "1"));
    world.advance(15);
    world.answer = _ -> OK;
    world.advance(15);
    assertThat(world.senders.values()).containsExactly(Set.of("a", "b"));
    String first = world.requests.getFirst().idempotencyKey();
    assertThat(world.requests).extracting(Notification::idempotencyKey).containsOnly(first);
    a.post(world.resolved("Down", "1"));
    world.advance(900);
    a.post(world.firing("Down", "1"));
    world.advance(15);
    assertThat(world.delivered()).containsExactly(FIRING, RESOLVED, FIRING);
    assertThat(world.requests.getLast().idempotencyKey()).isNotEqualTo(first);
  }

  @Test
  void anAlertThatFiresAgainAfterAResolutionInDoubtIsSentAgain() {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    world.answer =
        _ ->
            new SendResult.Retryable(
                Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "504", true);
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    a.post(world.firing("Down", "1"));
    world.advance(30);
    world.answer = _ -> OK;
    world.advance(45);
    assertThat(world.delivered()).containsExactly(FIRING, FIRING);
  }

  private World.Member fireAgainAfterFailedResolution(SendResult failure) {
    var a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    world.answer = request -> request.isFiring() ? OK : failure;
    a.post(world.resolved("Down", "1"));
    world.advance(30);
    a.post(world.firing("Down", "1"));
    world.advance(45);
    return a;
  }

  static Stream<SendResult> failures() {
    return Stream.of(
        DOWN, new SendResult.Refused(SendResult.FailureReason.CLIENT_ERROR, "no transition"));
  }

  /// A proxy's 503, or the refusal of a later request, does not show that the incident is open.
  @ParameterizedTest
  @MethodSource("failures")
  void anIncidentIsOpenedAgainAfterAnyAttemptToCloseIt(SendResult failure) {
    world.closesIncidents = true;
    var a = fireAgainAfterFailedResolution(failure);
    assertThat(world.delivered()).containsExactly(FIRING, FIRING);

    world.answer = _ -> OK;
    a.post(world.resolved("Down", "1"));
    world.advance(45);
    assertThat(world.delivered()).containsExactly(FIRING, FIRING, RESOLVED);
  }

  @Test
  void aChatThatGotNoResolutionGetsNoSecondMessage() {
    fireAgainAfterFailedResolution(DOWN);
    assertThat(world.delivered()).containsExactly(FIRING);
  }

  @Test
  void anAlertThatReturnsAfterAMemberDiedWhileResolvingItIsSentAgain() {
    var first = world.start("a");
    first.post(world.firing("Down", "1"));
    world.advance(15);
    world.answer =
        _ -> {
          first.kill();
          return OK;
        };
    first.post(world.resolved("Down", "1"));
    world.advance(30);
    world.answer = _ -> OK;
    world.start("a").post(world.firing("Down", "1"));
    world.advance(45);
    assertThat(world.delivered()).containsExactly(FIRING, RESOLVED, FIRING);
  }
}
