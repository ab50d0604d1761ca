package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.outbox.DeliveryPolicy;
import tocsin.pipeline.World.Member;
import tocsin.routing.RouteSpec;

/// Receiver outages that outlast an alert's expiry. Prometheus sets it four minutes ahead and
/// refreshes it each minute.
final class OutageTest {
  private static final SendResult OK = new SendResult.Delivered(Map.of(), "ok");
  private static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, FailureReason.SERVER_ERROR, "503");

  private final World world = new World();
  private final List<Alert> firing = new ArrayList<>();

  private Member startWithDefaultTimings(String name) {
    RouteSpec defaults = World.groupedByName(Optional.empty(), Optional.empty(), Optional.empty());
    return world.start(name, world.config(defaults));
  }

  private void minutes(int count, Member... heardBy) {
    for (int i = 0; i < count; i++) {
      Instant now = world.loop.now();
      for (Member member : heardBy) {
        member.post(
            firing.stream()
                .map(alert -> alert.heardAt(now).endingAt(now.plusSeconds(240)))
                .toArray(Alert[]::new));
      }
      world.advance(60);
    }
  }

  private List<String> successes() {
    return world.sent.stream().filter(line -> !line.contains("failed")).toList();
  }

  @Test
  void aFiringAlertIsRetriedThroughoutAnOutage() {
    Member a = startWithDefaultTimings("a");
    world.answer = _ -> DOWN;
    firing.add(world.firing("Down", "1"));
    minutes(10, a);
    world.answer = _ -> OK;
    minutes(10, a);
    assertThat(world.sent).allMatch(line -> line.contains("pager, first notification: +1"));
    assertThat(successes()).hasSize(1);
    assertThat(world.sent)
        .as("tried between the predicted end and the next flush")
        .anyMatch(line -> {
          int second = Integer.parseInt(line.split("s ", 2)[0]);
          return second > 240 && second < 330;
        });
  }

  @Test
  void anOutageCausesNoFalseResolution() {
    Member a = startWithDefaultTimings("a");
    firing.add(world.firing("Down", "1"));
    minutes(1, a);
    world.answer = _ -> DOWN;
    firing.add(world.firing("Down", "2"));
    minutes(9, a);
    world.answer = _ -> OK;
    minutes(10, a);
    assertThat(successes().stream().map(line -> line.split("s ", 2)[1]))
        .containsExactly("pager, first notification: +1", "pager, new alerts added: +1 +2");
  }

  @Test
  void aTakeoverDuringAnOutageSendsTheAlertAsFiring() {
    Member a = startWithDefaultTimings("a");
    Member b = startWithDefaultTimings("b");
    world.answer = _ -> DOWN;
    firing.add(world.firing("Down", "1"));
    minutes(5, a, b);
    a.kill();
    minutes(4, b);
    b.kill();
    world.advance(30);
    Member again = startWithDefaultTimings("b");
    world.answer = _ -> OK;
    minutes(10, again);
    assertThat(world.sent).allMatch(line -> line.contains("pager, first notification: +1"));
    assertThat(successes()).hasSize(1);
  }

  @Test
  void aMemberThatWasAwayDoesNotPageForARecoveryBetweenTwoFlushes() {
    Member a = startWithDefaultTimings("a");
    startWithDefaultTimings("b");
    Member c = startWithDefaultTimings("c");
    firing.add(world.firing("Down", "1"));
    minutes(1, a);
    c.kill();
    minutes(30, a);
    startWithDefaultTimings("c");
    minutes(10, a);
    a.post(world.resolved("Down", "1"));
    world.advance(10);
    firing.set(0, world.firing("Down", "1"));
    minutes(10, a);
    assertThat(world.delivered()).containsExactly("pager, first notification: +1");
  }

  @Test
  void anExpiredAlertIsResolvedAtTheNextFlush() {
    Member a = startWithDefaultTimings("a");
    firing.add(world.firing("Down", "1"));
    minutes(1, a);
    world.advance(600);
    assertThat(world.sent)
        .containsExactly(
            "30s pager, first notification: +1", "330s pager, all alerts resolved: -1");
  }

  @Test
  void withoutSendResolvedNoEmptyMessageIsSent() {
    world.sendResolved = false;
    world.outbox = World.outbox(Optional.of(new DeliveryPolicy.Rate(0.01, 1)), Optional.empty());
    Member a = world.start("a");
    a.post(world.firing("Down", "1"));
    world.advance(15);
    a.post(world.firing("Down", "2"));
    world.advance(30);
    a.post(world.resolved("Down", "1"), world.resolved("Down", "2"));
    world.advance(200);
    assertThat(world.sent)
        .containsExactly("10s pager, first notification: +1", "110s pager, new alerts added: +2");
    a.post(world.firing("Down", "1"));
    world.advance(11);
    assertThat(world.sent).last().isEqualTo("255s pager, first notification: +1");
  }

  @Test
  void afterRecoveryAFallbackGetsOnlyItsResolutions() {
    var fallback = new DeliveryPolicy.Fallback("chat", Duration.ofSeconds(60));
    world.outbox = World.outbox(Optional.empty(), Optional.of(fallback));
    world.answer = notification -> notification.receiver().equals("chat") ? OK : DOWN;
    Member a = world.start("a");
    a.post(world.firing("Down", "1"), world.firing("Down", "2"));
    world.advance(75);
    world.answer = _ -> OK;
    world.advance(60);
    a.post(world.firing("Down", "3"));
    world.advance(150);
    a.post(world.resolved("Down", "1"), world.firing("Down", "2"), world.firing("Down", "3"));
    world.advance(60);
    a.post(world.resolved("Down", "2"));
    world.advance(60);
    world.answer = notification -> notification.receiver().equals("chat") ? OK : DOWN;
    a.post(world.firing("Down", "4"));
    world.advance(120);
    assertThat(
            successes().stream()
                .filter(line -> line.contains("chat"))
                .map(line -> line.split("s ", 2)[1]))
        .containsExactly(
            "chat, first notification: +1 +2",
            "chat, some alerts resolved: -1 +2",
            "chat, all alerts resolved: -2",
            "chat, first notification: +3 +4");
  }
}
