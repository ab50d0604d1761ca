package tocsin.testkit;

import java.time.Duration;
import java.time.Instant;
import java.util.function.LongConsumer;
import tocsin.loop.EventLoop;

/// One member's view of a shared loop, with clock skew, pauses and crashes.
public final class Skewed implements EventLoop {
  private final SimLoop loop;
  private Duration skew = Duration.ZERO;
  private boolean dead;
  private Instant pausedUntil = Instant.MIN;
  private long turns;
  private long lastTurn = Long.MAX_VALUE;
  private Runnable atLast = () -> {};
  private LongConsumer after = _ -> {};

  /// Creates a loop with this clock skew.
  public Skewed(SimLoop loop, Duration skew) {
    this.loop = loop;
    this.skew = skew;
  }

  /// Sets the clock skew.
  public void skew(Duration by) {
    skew = by;
  }

  /// Defers all tasks for a while, like SIGSTOP.
  public void pause(Duration span) {
    pausedUntil = loop.now().plus(span);
  }

  /// Drops all current and future tasks.
  public void die() {
    dead = true;
  }

  /// Whether it has died.
  public boolean isDead() {
    return dead;
  }

  /// How many tasks it has run.
  public long turns() {
    return turns;
  }

  /// Calls back after each task.
  public void watch(LongConsumer listener) {
    after = listener;
  }

  /// Runs `end` in place of the task that would be the `turn`th.
  public void endAt(long turn, Runnable end) {
    lastTurn = turn;
    atLast = end;
  }

  @Override
  public Instant now() {
    return loop.now().plus(skew);
  }

  @Override
  public long monotonicNanos() {
    return loop.monotonicNanos();
  }

  @Override
  public void execute(Runnable task) {
    loop.execute(alive(task));
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    return loop.after(delay, alive(task));
  }

  private Runnable alive(Runnable task) {
    return () -> {
      if (dead) {
        return;
      }
      if (loop.now().isBefore(pausedUntil)) {
        loop.after(Duration.between(loop.now(), pausedUntil), alive(task));
      } else {
        turns++;
        (turns == lastTurn ? atLast : task).run();
        after.accept(turns);
      }
    };
  }
}
