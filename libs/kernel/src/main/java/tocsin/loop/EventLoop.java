package tocsin.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/// Runs tasks one at a time, in order, and owns the state that they use.
///
/// The loop also provides the clock and timers, so tests can replace time. Timers use monotonic
/// time, and ignore changes of the wall clock.
public interface EventLoop extends Executor {
  /// The wall time, which is constant during a task.
  Instant now();

  /// Monotonic time, for leases and latencies. Only differences are meaningful.
  long monotonicNanos();

  /// Runs a task once, no sooner than after `delay`.
  Timer after(Duration delay, Runnable task);

  /// Runs a task at the end of the queue.
  ///
  /// @throws RejectedExecutionException when the loop is full or closed; nothing was queued
  @Override
  void execute(Runnable task);

  /// Runs a task even if the queue is full, for events that will not be repeated. A closed loop
  /// drops it.
  default void executeUnbounded(Runnable task) {
    try {
      execute(task);
    } catch (RejectedExecutionException _) {
      after(Duration.ofMillis(100), task);
    }
  }

  /// Computes a value on the loop. The result must be immutable.
  default <T> CompletableFuture<T> ask(Supplier<T> question) {
    return CompletableFuture.supplyAsync(question, this);
  }

  /// A scheduled task. Cancelling it after it has run is harmless.
  interface Timer {
    /// Cancels the task.
    void cancel();
  }
}
