package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.history.Event;
import tocsin.labels.Matcher;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.Outbox;
import tocsin.pipeline.World.Member;
import tocsin.routing.RouteSpec;

/// Three members send to `readiness`, and to `away`, whose mailbox is full.
final class DeferredRecipientsTest {
  private final World world = new World();
  private final Map<String, Member> members = new HashMap<>();
  private final List<String> readiness = new ArrayList<>();
  private final List<String> away = new ArrayList<>();
  private boolean full = true;
  private SendResult refusal =
      new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "452");

  @BeforeEach
  void fire() {
    world.answerRequest = this::receive;
    world.outbox =
        World.outbox(
            Optional.empty(),
            Optional.of(new DeliveryPolicy.Fallback("chat", Duration.ofMinutes(1))));
    List.of("a", "b", "c").forEach(this::start);
    members.get("a").post(world.firingForADay("Down", "1"));
    world.advance(45);
  }

  @Test
  void theOtherRecipientGetsEachNotificationOnceAndOnTime() {
    members.get("a").post(world.resolved("Down", "1"));
    world.advance(45);
    members.get("a").post(world.firingForADay("Down", "1"));
    world.advance(600);
    assertThat(readiness).containsExactly("10s firing", "70s resolved", "100s firing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"stays", "dies", "restarts"})
  void theDeferredRecipientGetsItOnceWhateverTheSenderDoes(String fate) {
    String sender = world.senders.values().iterator().next().iterator().next();
    if (!fate.equals("stays")) {
      members.get(sender).kill();
    }
    if (fate.equals("restarts")) {
      start(sender);
    }
    full = false;
    world.advance(600);
    assertThat(away).containsExactly("firing");
    assertThat(readiness).hasSize(1);
    assertThat(world.requests.getLast().alerts()).isEqualTo(world.requests.getFirst().alerts());
  }

  @Test
  void theHistoryHasOneDeliveryAndNoFailure() {
    full = false;
    world.advance(120);
    List<Event> events =
        members.values().stream()
            .flatMap(each ->
                each.pipeline.history().of(world.firing("Down", "1").fingerprint(), 100).stream())
            .toList();
    assertThat(events)
        .extracting(Event::kind)
        .containsOnlyOnce(Event.Kind.DELIVERED)
        .noneMatch(Event.Kind::isFailure);
    assertThat(events).extracting(Event::detail).contains("deferred recipients accepted the mail");
  }

  @Test
  void aRetryNeverFollowsANewerNotification() {
    members.get("a").post(world.resolved("Down", "1"));
    world.advance(24);
    full = false;
    world.advance(600);
    assertThat(away).containsExactly("resolved");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMailboxThatIsFullForHoursGetsTheMail(boolean restarts) {
    world.advance(2 * 3600);
    if (restarts) {
      members.values().forEach(Member::kill);
      List.of("a", "b", "c").forEach(this::start);
    }
    full = false;
    world.advance(600);
    assertThat(away).containsExactly("firing");
    assertThat(readiness).hasSize(1);
    assertThat(world.requests).hasSizeBetween(30, 50);
    assertThat(outbox().open()).isEmpty();
  }

  @Test
  void retriesEndAtTheDeadlineOfTheOutbox() {
    useDeadline(Duration.ofHours(1));
    world.advance(3300);
    assertThat(outbox().open()).hasSize(1);
    world.advance(300);
    full = false;
    world.advance(600);
    assertThat(away).isEmpty();
    assertThat(readiness).hasSize(1);
    assertThat(outbox().open()).isEmpty();
  }

  @Test
  void everyMemberListsAndExplainsTheWaitingMail() {
    for (int i = 0; i < 40; i++) {
      world.advance(7);
      for (Member member : members.values()) {
        assertThat(member.pipeline.notifications().outboxEntries().open())
            .extracting(entry -> entry.outboxEntry().cause())
            .containsExactly("452");
        assertThat(World.why(member, world.firing("Down", "1")))
            .contains("some recipients were deferred and will be retried (452)");
      }
    }
    full = false;
    world.advance(90);
    assertThat(outbox().open()).isEmpty();
  }

  @Test
  void itStartsNoFallbackAndDelaysNoOtherGroup() {
    world.advance(555);
    members.get("a").post(world.firingForADay("Other", "2"));
    world.advance(20);
    assertThat(readiness).containsExactly("10s firing", "610s firing");
    assertThat(world.requests).allMatch(each -> each.receiver().equals("pager"));
    for (Member member : members.values()) {
      var failures =
          member.metrics.scrape(name -> name.matches("alertmanager_notif.*_failed.*")).stream()
              .flatMap(each -> ((CounterSnapshot) each).getDataPoints().stream());
      assertThat(failures).isNotEmpty().allMatch(each -> each.getValue() == 0);
    }
  }

  /// After the deadline, only a mail to all recipients can reach the deferred one.
  @ParameterizedTest
  @CsvSource({"300, 1", "3000, 1", "4000, 2"})
  void itWaitsForTheEndOfASilence(int seconds, int mailsToOthers) {
    useDeadline(Duration.ofHours(1));
    members.get("b").silence(Duration.ofSeconds(seconds), Matcher.equal("alertname", "Down"));
    full = false;
    world.advance(seconds - 2);
    assertThat(away).isEmpty();
    assertThat(outbox().open()).isEmpty();
    world.advance(120);
    assertThat(away).containsExactly("firing");
    assertThat(readiness).hasSize(mailsToOthers);
  }

  @Test
  void aManualRetrySendsItAtOnce() {
    world.advance(10);
    full = false;
    outbox().retry(outbox().open().getFirst().key());
    world.advance(1);
    assertThat(away).containsExactly("firing");
    assertThat(readiness).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDropOrARejectionEndsOnlyThisMail(boolean dropped) {
    if (dropped) {
      outbox().drop(outbox().open().getFirst().key());
    } else {
      refusal = new SendResult.Refused(SendResult.FailureReason.CLIENT_ERROR, "550");
    }
    world.advance(10);
    full = false;
    world.advance(120);
    assertThat(away).isEmpty();
    assertThat(outbox().open()).isEmpty();
    members.get("a").post(world.resolved("Down", "1"));
    world.advance(45);
    members.get("a").post(world.firingForADay("Down", "1"));
    world.advance(45);
    assertThat(away).containsExactly("resolved", "firing");
    assertThat(readiness).hasSize(3);
  }

  private void useDeadline(Duration deadline) {
    var policy =
        new DeliveryPolicy(
            Optional.empty(),
            1,
            deadline,
            DeliveryPolicy.Digest.NEVER,
            Optional.empty(),
            List.of());
    world.outbox = new DeliveryPolicies(policy, Map.of());
    members.values().forEach(Member::kill);
    List.of("a", "b", "c").forEach(this::start);
  }

  private Outbox outbox() {
    return members.get("c").pipeline.notifications().outboxEntries();
  }

  private void start(String name) {
    RouteSpec route =
        World.groupedByName(
            Optional.of(Duration.ofSeconds(10)),
            Optional.of(Duration.ofSeconds(30)),
            Optional.empty());
    members.put(name, world.start(name, world.config(route)));
  }

  private SendResult receive(SendRequest request) {
    String state = request.notification().isFiring() ? "firing" : "resolved";
    if (request.isFor("duty")) {
      readiness.add(Duration.between(world.start, world.loop.now()).toSeconds() + "s " + state);
    } else if (full) {
      return refusal;
    }
    if (!full) {
      away.add(state);
    }
    return new SendResult.Delivered(Map.of(), "ok")
        .withDeferred(full ? List.of("away") : List.of());
  }
}
