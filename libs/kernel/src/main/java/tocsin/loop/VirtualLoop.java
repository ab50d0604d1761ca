package tocsin.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// An event loop in virtual time, for replays and tests. `advance` runs tasks by due time, then in
/// order of submission. Confined to one thread.
public final class VirtualLoop implements EventLoop {
  private final PriorityQueue<Due> queue = new PriorityQueue<>();

  /// Tasks that are due now. Most are, and they need no sorting.
  private final ArrayDeque<Due> ready = new ArrayDeque<>();

  private final Instant start;
  private Instant now;
  private long nanos;
  private long order;

  /// The cancelled tasks that are still queued.
  private int cancelled;

  /// A loop that starts at `start`.
  public VirtualLoop(Instant start) {
    this.start = start;
    this.now = start;
  }

  @Override
  public Instant now() {
    return now;
  }

  @Override
  public long monotonicNanos() {
    return nanos;
  }

  @Override
  public void execute(Runnable task) {
    ready.add(new Due(nanos, order++, task));
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    long wait = Math.clamp(TimeUnit.NANOSECONDS.convert(delay), 0, Long.MAX_VALUE - nanos);
    var due = new Due(nanos + wait, order++, task);
    queue.add(due);
    return due;
  }

  /// Runs everything that is due within `span`, and leaves the clock at its end.
  public void advance(Duration span) {
    advanceTo(now.plus(span));
  }

  /// Runs everything that is due until `end`, and leaves the clock there. An end that is past runs
  /// what is due now.
  public void advanceTo(Instant end) {
    long until = Math.max(nanos, TimeUnit.NANOSECONDS.convert(Duration.between(start, end)));
    for (Due next = take(until); next != null; next = take(until)) {
      Runnable task = next.task;
      next.task = null;
      if (task == null) {
        cancelled--;
      } else {
        moveTo(next.at);
        task.run();
      }
    }
    moveTo(until);
  }

  private @Nullable Due take(long until) {
    Due timer = queue.peek();
    Due task = ready.peek();
    if (task != null && (timer == null || task.compareTo(timer) < 0)) {
      return ready.poll();
    }
    return timer != null && timer.at <= until ? queue.poll() : null;
  }

  private void moveTo(long time) {
    if (time != nanos) {
      nanos = time;
      now = start.plusNanos(time);
    }
  }

  /// Runs all tasks that are due now, including those that they submit.
  public void settle() {
    advanceTo(now);
  }

  /// A task that has neither run nor been cancelled has a [#task].
  private final class Due implements Comparable<Due>, Timer {
    private final long at;
    private final long order;
    private @Nullable Runnable task;

    Due(long at, long order, Runnable task) {
      this.at = at;
      this.order = order;
      this.task = task;
    }

    /// Removing one task takes linear time, so they are removed together.
    @Override
    public void cancel() {
      if (task != null) {
        task = null;
        if (++cancelled > queue.size() / 2) {
          queue.removeIf(due -> due.task == null);
          cancelled = 0;
        }
      }
    }

    @Override
    public int compareTo(Due other) {
      return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
    }
  }
}
