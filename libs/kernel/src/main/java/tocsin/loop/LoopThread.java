package tocsin.loop;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// An event loop on a platform thread, with a bounded queue. Timers are kept in a tree, because
/// most are cancelled. A task that throws is logged and counted, and the loop continues.
///
/// Due timers run before queued tasks. While both keep waiting, they get the loop in alternating
/// time slices, so that neither starves the other.
///
/// A platform thread that calls `ask` on an idle loop runs the task itself, which saves two context
/// switches. A virtual thread does not: if it blocked, it could wait long for a carrier and stall
/// the loop.
public final class LoopThread implements EventLoop, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LoopThread.class);

  /// A longer slice delays requests beside busy timers. A shorter one interrupts ordinary bursts of
  /// timers.
  private static final long SLICE_NANOS = Duration.ofMillis(20).toNanos();

  private static final long IDLE_NANOS = Duration.ofDays(1).toNanos();

  /// Held while a task runs. Always acquired before `lock`.
  private final ReentrantLock turns = new ReentrantLock();

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final TreeSet<Due> timers = new TreeSet<>();
  private final int limit;
  private final InstantSource clock;
  private final Thread thread;
  private long order;
  private boolean closed;

  /// When the waiting thread will wake up by itself. A later timer need not wake it.
  private long wakeNanos;

  private final AtomicLong refused = new AtomicLong();
  private final Stalls stalls = new Stalls();
  private volatile long failed;
  private volatile long busyNanos;

  // Guarded by `turns`.
  private Instant turn;
  private long failures;
  private long busy;
  private Slice slice = Slice.NONE;
  private long sliceStartNanos;

  /// What runs while both timers and tasks wait.
  private enum Slice {
    NONE,
    TIMERS,
    TASKS
  }

  /// Queue and task statistics, for metrics.
  public record Load(
      String name, int waiting, int limit, int timers, long refused, long failed, long busyNanos) {}

  /// Starts a loop. `limit` bounds the queued tasks, but not the timers.
  public LoopThread(String name, int limit) {
    this(name, limit, InstantSource.system());
  }

  /// The same with another source of wall time.
  public LoopThread(String name, int limit, InstantSource clock) {
    this.clock = clock;
    this.turn = clock.instant();
    this.limit = limit;
    this.thread = Thread.ofPlatform().name(name).daemon().start(this::run);
  }

  @Override
  public Instant now() {
    return turns.isHeldByCurrentThread() ? turn : clock.instant();
  }

  @Override
  public long monotonicNanos() {
    return System.nanoTime();
  }

  @Override
  public void execute(Runnable task) {
    lock.lock();
    try {
      if (closed || tasks.size() >= limit) {
        refused.incrementAndGet();
        throw new RejectedExecutionException(
            "loop "
                + thread.getName()
                + (closed ? " is closed" : " has " + limit + " tasks waiting"));
      }
      tasks.add(task);
      changed.signal();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    long dueNanos = System.nanoTime() + Math.max(0, saturatedNanos(delay));
    lock.lock();
    try {
      var due = new Due(dueNanos, order++, task);
      if (!closed) {
        timers.add(due);
        if (dueNanos - wakeNanos < 0) {
          changed.signal();
        }
      }
      return () -> forget(due);
    } finally {
      lock.unlock();
    }
  }

  private static long saturatedNanos(Duration delay) {
    return delay.compareTo(Duration.ofDays(36_500)) > 0
        ? Duration.ofDays(36_500).toNanos()
        : delay.toNanos();
  }

  private void forget(Due due) {
    lock.lock();
    try {
      timers.remove(due);
    } finally {
      lock.unlock();
    }
  }

  /// How long the current task has been running; zero below a second. Thread-safe.
  public Duration currentStall() {
    return stalls.current(System.nanoTime());
  }

  /// Like [#currentStall], for the longest task of about the last five minutes.
  public Duration recentStall() {
    return stalls.recent(System.nanoTime());
  }

  /// Returns the current statistics.
  public Load load() {
    lock.lock();
    try {
      return new Load(
          thread.getName(), tasks.size(), limit, timers.size(), refused.get(), failed, busyNanos);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public <T> CompletableFuture<T> ask(Supplier<T> question) {
    boolean mayHoldUp = Thread.currentThread().isVirtual();
    if (mayHoldUp || turns.isHeldByCurrentThread() || !turns.tryLock()) {
      return EventLoop.super.ask(question);
    }
    try {
      return isIdle()
          ? CompletableFuture.supplyAsync(question, this::turn)
          : EventLoop.super.ask(question);
    } finally {
      turns.unlock();
    }
  }

  private boolean isIdle() {
    lock.lock();
    try {
      return !closed
          && tasks.isEmpty()
          && (timers.isEmpty() || timers.first().dueNanos - System.nanoTime() > 0);
    } finally {
      lock.unlock();
    }
  }

  private void run() {
    while (awaitTask()) {
      turns.lock();
      try {
        Runnable task = next();
        if (task != null) {
          turn(task);
        }
      } finally {
        turns.unlock();
      }
    }
  }

  private void turn(Runnable task) {
    turn = clock.instant();
    long started = System.nanoTime();
    stalls.began(started);
    try {
      task.run();
    } catch (Exception | StackOverflowError e) {
      failures++;
      failed = failures;
      LOG.error("a task failed on loop {}", thread.getName(), e);
    }
    long ended = System.nanoTime();
    stalls.ended(ended);
    busy += ended - started;
    busyNanos = busy;
  }

  /// Blocks until a task is ready. Returns false once the loop has finished.
  private boolean awaitTask() {
    lock.lock();
    try {
      while (!closed && tasks.isEmpty()) {
        long now = System.nanoTime();
        long waitNanos = timers.isEmpty() ? IDLE_NANOS : timers.first().dueNanos - now;
        wakeNanos = now + waitNanos;
        if (waitNanos <= 0) {
          return true;
        }
        changed.awaitNanos(waitNanos);
      }
      return !tasks.isEmpty();
    } catch (InterruptedException e) {
      closed = true;
      return false;
    } finally {
      lock.unlock();
    }
  }

  /// Null if the awaited timer was cancelled.
  private @Nullable Runnable next() {
    lock.lock();
    try {
      Due first = timers.isEmpty() ? null : timers.first();
      long now = System.nanoTime();
      boolean isDue = first != null && first.dueNanos - now <= 0;
      updateSlice(isDue && !tasks.isEmpty(), now);
      if (first != null && isDue && slice != Slice.TASKS) {
        timers.remove(first);
        return first.task;
      }
      return tasks.poll();
    } finally {
      lock.unlock();
    }
  }

  private void updateSlice(boolean bothWait, long now) {
    if (!bothWait) {
      slice = Slice.NONE;
    } else if (slice == Slice.NONE || now - sliceStartNanos >= SLICE_NANOS) {
      slice = slice == Slice.TIMERS ? Slice.TASKS : Slice.TIMERS;
      sliceStartNanos = now;
    }
  }

  /// Runs the queued tasks, cancels the timers, and waits up to five seconds for the thread.
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      timers.clear();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
    if (turns.isHeldByCurrentThread()) {
      return;
    }
    try {
      thread.join(TimeUnit.SECONDS.toMillis(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private record Due(long dueNanos, long order, Runnable task) implements Comparable<Due> {
    @Override
    public int compareTo(Due other) {
      int byTime = Long.compare(dueNanos - other.dueNanos, 0);
      return byTime != 0 ? byTime : Long.compare(order, other.order);
    }
  }
}
