package tocsin.jepsen.fault;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.WallClock;

/// Makes members' clocks jump or drift, and resets them.
final class Clocks implements AutoCloseable {
  private static final Duration STEP = Duration.ofMillis(50);

  private final Cluster cluster;
  private final ScheduledExecutorService drift =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  /// Confined to the executor's thread.
  private record Drift(WallClock clock, Duration each) {}

  private volatile boolean drifting;

  Clocks(Cluster cluster) {
    this.cluster = cluster;
  }

  private static WallClock of(Member member) {
    return member
        .clock()
        .orElseThrow(() -> new IllegalStateException("the clock of " + member.name()));
  }

  static void jump(Member victim, Duration by) {
    of(victim).set(by);
  }

  /// Makes a clock run 10% fast or slow.
  void drift(Member victim, boolean fast) {
    drifting = true;
    var one = new Drift(of(victim), fast ? STEP.dividedBy(10) : STEP.dividedBy(-10));
    step(one, one.each());
  }

  private void step(Drift one, Duration ahead) {
    if (drifting) {
      one.clock().set(ahead);
      var _ =
          drift.schedule(
              () -> step(one, ahead.plus(one.each())), STEP.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  void heal() {
    drifting = false;
    // Run on the drift thread, so that no step follows the reset.
    try {
      drift
          .submit(() ->
              cluster
                  .members()
                  .forEach(member -> member.clock().ifPresent(clock -> clock.set(Duration.ZERO))))
          .get(10, TimeUnit.SECONDS);
    } catch (Exception e) {
      throw new IllegalStateException("resetting the clocks failed", e);
    }
  }

  @Override
  public void close() {
    drift.shutdownNow();
  }
}
