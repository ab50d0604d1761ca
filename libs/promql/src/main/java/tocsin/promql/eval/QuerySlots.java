package tocsin.promql.eval;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/// Limits concurrent queries, with a bounded FIFO queue. Cancelled queries leave the queue.
final class QuerySlots {
  private final ReentrantLock lock = new ReentrantLock();
  private final ArrayDeque<Waiting> queue = new ArrayDeque<>();
  private final int maxWaiting;
  private final EngineMetrics metrics;
  private int free;

  QuerySlots(int most, int maxWaiting, EngineMetrics metrics) {
    this.free = most;
    this.maxWaiting = maxWaiting;
    this.metrics = metrics;
  }

  private static final class Waiting {
    private final Thread thread = Thread.currentThread();
    private volatile boolean mayRun;
  }

  /// Waits for a slot, which the caller must release.
  ///
  /// @param deadlineNanos by `System.nanoTime`
  void take(long deadlineNanos, Cancellation cancellation) {
    Waiting waiting;
    lock.lock();
    try {
      if (free > 0) {
        free--;
        return;
      }
      if (queue.size() >= maxWaiting) {
        metrics.refused();
        throw new QueryException(
            QueryException.Kind.BUSY,
            "too many queries are queued: %d of %d; try again later"
                .formatted(queue.size(), maxWaiting));
      }
      waiting = new Waiting();
      queue.add(waiting);
    } finally {
      lock.unlock();
    }
    metrics.waits(1);
    try {
      await(waiting, deadlineNanos, cancellation);
    } finally {
      metrics.waits(-1);
    }
  }

  private void await(Waiting waiting, long deadlineNanos, Cancellation cancellation) {
    try (Cancellation.Registration _ =
        cancellation.onCancel(() -> LockSupport.unpark(waiting.thread))) {
      while (!waiting.mayRun) {
        long left = deadlineNanos - System.nanoTime();
        if (cancellation.isCancelled() || Thread.currentThread().isInterrupted()) {
          leave(waiting);
          throw new QueryException(
              QueryException.Kind.CANCELED, "query was canceled in query queue");
        }
        if (left <= 0) {
          leave(waiting);
          throw new QueryException(QueryException.Kind.TIMEOUT, "query timed out in query queue");
        }
        LockSupport.parkNanos(this, Math.min(left, TimeUnit.DAYS.toNanos(1)));
      }
    }
  }

  /// Leaves the queue; a slot that was given at this very moment goes to the next.
  private void leave(Waiting waiting) {
    boolean given;
    lock.lock();
    try {
      given = !queue.remove(waiting);
    } finally {
      lock.unlock();
    }
    if (given) {
      release();
    }
  }

  int waiting() {
    lock.lock();
    try {
      return queue.size();
    } finally {
      lock.unlock();
    }
  }

  void release() {
    Waiting next;
    lock.lock();
    try {
      next = queue.poll();
      if (next == null) {
        free++;
        return;
      }
      next.mayRun = true;
    } finally {
      lock.unlock();
    }
    LockSupport.unpark(next.thread);
  }
}
