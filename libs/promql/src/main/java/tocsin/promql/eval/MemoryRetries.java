package tocsin.promql.eval;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Retries queries one at a time when memory becomes available. The panels of a large dashboard
/// then slow down instead of failing. Thread-safe.
final class MemoryRetries {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

  /// How long a query waits while no other runs. Whatever holds the memory then may itself be
  /// waiting for this query, as a later rule of its group or the fold of its rewind does.
  private static final long MAX_IDLE_CHECKS = Duration.ofSeconds(5).dividedBy(CHECK_INTERVAL);

  private final Engine.Limits limits;
  private final LongSupplier samples;
  private final PendingResponses responses;
  private final QuerySlots turn;

  /// The checks that found no query running. They count for the queries in the queue too.
  private final AtomicLong idleChecks = new AtomicLong();

  /// @param samples those that running queries and their responses hold
  MemoryRetries(
      Engine.Limits limits,
      LongSupplier samples,
      PendingResponses responses,
      EngineMetrics metrics) {
    this.limits = limits;
    this.samples = samples;
    this.responses = responses;
    this.turn = new QuerySlots(1, limits.maxWaiting(), metrics);
  }

  Result run(Supplier<Result> query, long deadlineNanos, Cancellation cancellation) {
    Optional<Result> result = ifThereIsRoom(query);
    if (result.isPresent()) {
      return result.get();
    }
    long lastCheck = idleChecks.get() + MAX_IDLE_CHECKS;
    turn.take(deadlineNanos, cancellation);
    try {
      for (int divisor = 2; result.isEmpty(); divisor = Math.min(16, 2 * divisor)) {
        while (othersHoldMoreThan(divisor)
            && System.nanoTime() - deadlineNanos < 0
            && !cancellation.isCancelled()
            && !Thread.currentThread().isInterrupted()) {
          if (samples.getAsLong() == 0 && idleChecks.incrementAndGet() > lastCheck) {
            return query.get();
          }
          responses.abortSlow();
          LockSupport.parkNanos(this, CHECK_INTERVAL.toNanos());
        }
        result = ifThereIsRoom(query);
      }
      return result.get();
    } finally {
      turn.release();
    }
  }

  /// Whether more than `1 / divisor` of the samples or the memory is taken.
  private boolean othersHoldMoreThan(int divisor) {
    long capacity = limits.evaluations().capacity();
    return samples.getAsLong() > limits.maxSamplesOfAll() / divisor
        || capacity - limits.evaluations().available() > capacity / divisor;
  }

  private static Optional<Result> ifThereIsRoom(Supplier<Result> query) {
    try {
      return Optional.of(query.get());
    } catch (QueryException e) {
      if (e.kind() != QueryException.Kind.BUSY) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
