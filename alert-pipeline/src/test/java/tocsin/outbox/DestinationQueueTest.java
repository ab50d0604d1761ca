package tocsin.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.testkit.SimLoop;

final class DestinationQueueTest implements DestinationQueue.Owner<DestinationQueueTest.Page> {
  private static final Optional<String> FIXED = Optional.empty();

  private final Map<String, Permit> permits = new LinkedHashMap<>();
  private final List<String> recovered = new ArrayList<>();
  private final List<Boolean> replicated = new ArrayList<>();

  record Page(String name, List<String> recovered) implements QueuedDelivery {
    @Override
    public void destinationRecovered() {
      recovered.add(name);
    }

    @Override
    public boolean mayBeDigested() {
      return false;
    }

    @Override
    public int alertCount() {
      return 1;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Page page && name.equals(page.name);
    }

    @Override
    public int hashCode() {
      return name.hashCode();
    }
  }

  private DestinationQueue<Page> queue(int concurrency) {
    return new DestinationQueue<>(
        new SimLoop(), new QueueLimits(concurrency, Optional.empty(), 0, Duration.ZERO), this);
  }

  private Page page(String name) {
    return new Page(name, recovered);
  }

  /// Fails three attempts of a page, and leaves it backing off.
  private void takeDown(DestinationQueue<Page> queue, String name, Optional<String> target) {
    for (int attempt = 0; attempt < 3; attempt++) {
      queue.enqueue(page(name), target, attempt > 0);
      queue.backOff(page(name));
      permits.remove(name).failed(Duration.ZERO);
    }
  }

  @Test
  void aTargetThatHasNotFailedYetLeavesRoomForOthers() {
    var queue = queue(8);
    for (int i = 0; i < 100; i++) {
      queue.enqueue(page("hanging" + i), Optional.of("down"), false);
    }
    queue.enqueue(page("page"), Optional.of("up"), false);
    assertThat(permits).hasSize(5).containsKey("page");
  }

  @Test
  void retriesOfManyTargetsLeaveRoomForFirstAttempts() {
    var queue = queue(8);
    for (int i = 0; i < 100; i++) {
      queue.enqueue(page("hanging" + i), Optional.of("down" + i), true);
    }
    queue.enqueue(page("page"), Optional.of("up"), false);
    assertThat(permits).hasSize(5).containsKey("page");
  }

  @Test
  void aFixedTargetMayUseEveryPermit() {
    var queue = queue(8);
    for (int i = 0; i < 100; i++) {
      queue.enqueue(page("page" + i), FIXED, true);
    }
    assertThat(permits).hasSize(8);
  }

  @Test
  void aTargetThatIsDownGetsOneRetryAndOneFirstAttempt() {
    var queue = queue(8);
    takeDown(queue, "old", FIXED);
    for (int i = 0; i < 3; i++) {
      queue.enqueue(page("retry" + i), FIXED, true);
      queue.enqueue(page("first" + i), FIXED, false);
    }
    assertThat(permits).containsOnlyKeys("retry0", "first0");
    assertThat(replicated).containsExactly(true);
  }

  @Test
  void firstAttemptsPassARetryThreeTimesAndResolvedGroupsGoLast() {
    var queue = queue(1);
    queue.enqueue(page("blocking"), FIXED, false);
    queue.setFiring(page("resolved"), false);
    queue.enqueue(page("resolved"), FIXED, false);
    queue.enqueue(page("retry"), FIXED, true);
    for (String name : List.of("a", "b", "c", "d")) {
      queue.enqueue(page(name), FIXED, false);
    }
    assertThat(drain()).containsExactly("blocking", "a", "b", "c", "retry", "d", "resolved");
  }

  @Test
  void targetsTakeTurns() {
    var queue = queue(1);
    for (String name : List.of("a1", "a2", "a3", "a4", "b1", "b2")) {
      queue.enqueue(page(name), Optional.of(name.substring(0, 1)), false);
    }
    assertThat(drain()).containsExactly("a1", "a2", "b1", "a3", "b2", "a4");
  }

  @Test
  void aSuccessEndsOnlyTheBackoffsOfItsTarget() {
    var queue = queue(8);
    takeDown(queue, "a", Optional.of("a"));
    takeDown(queue, "b", Optional.of("b"));
    queue.enqueue(page("probe"), Optional.of("b"), false);
    permits.remove("probe").succeeded();
    assertThat(recovered).containsExactly("b");
    assertThat(replicated).isEmpty();
  }

  @Test
  void aTargetIsForgottenWithItsLastDelivery() {
    var queue = queue(8);
    takeDown(queue, "a", Optional.of("a"));
    assertThat(queue.isLimited()).isTrue();
    queue.remove(page("a"));
    assertThat(queue.isLimited()).isFalse();
  }

  private List<String> drain() {
    var order = new ArrayList<String>();
    while (!permits.isEmpty()) {
      order.add(permits.keySet().iterator().next());
      permits.remove(order.getLast()).succeeded();
    }
    return order;
  }

  @Override
  public void permitGranted(List<Page> deliveries, Permit permit) {
    permits.put(deliveries.getFirst().name(), permit);
  }

  @Override
  public int members() {
    return 1;
  }

  @Override
  public Duration peerTimeout() {
    return Duration.ofSeconds(15);
  }

  @Override
  public Instant replicatedPause() {
    return Instant.MAX.minusSeconds(60);
  }

  @Override
  public void replicate(Instant pausedUntil, boolean down) {
    replicated.add(down);
  }

  @Override
  public void report(int queued, boolean paused) {}
}
