package tocsin.promql.eval;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.metering.CpuShares;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.value.FloatHistogram;

/// Enforces a query's series, sample and time limits, and the global sample limit. Samples are
/// released only when the query ends, which is stricter than Prometheus for deep expressions.
final class Budget implements AutoCloseable, CancellationCheck {
  /// The work between deadline checks, in samples: well below a millisecond.
  static final int BETWEEN_CHECKS = 50_000;

  private static final String TOO_MANY =
      "query processing would load too many samples into memory in query execution";
  private static final long LABELS = 50;
  private static final int CELLS = 4_096;
  private static final long COMPARISON = 10;
  private static final long TIME_SLICE_NANOS = 2_000_000;

  /// A selected series in the arrays of the selector and the plan.
  private static final long SERIES_BYTES = 32;

  /// A derived label set and its hash table entry, without the label references.
  private static final long LABEL_SET_BYTES = 128;

  /// A sample in a buffer that grows by doubling.
  private static final long BUFFERED_BYTES = 40;

  private final long maxSamples;
  private final AtomicLong all;
  private final long maxOfAll;
  private final long deadlineNanos;
  private final Cancellation cancellation;
  private final long maxSeries;
  private long samples;

  /// This query's share of `all`, and how much of it is reserved but unused.
  private long taken;

  private long empty;
  private long series;
  private long loaded;
  private long looked;
  private int unchecked;

  private final MemoryLease memory;
  private long planBytes;
  private int labelsPerSeries;
  private int largestRead;
  private long sliceStart = System.nanoTime();

  /// @param deadlineNanos by `System.nanoTime`; queueing counts towards the timeout
  Budget(
      Engine.Limits limits,
      AtomicLong all,
      long maxOfAll,
      long deadlineNanos,
      Cancellation cancellation) {
    this.maxSamples = limits.maxSamples();
    this.maxSeries = limits.maxSeries();
    this.all = all;
    this.memory = limits.evaluations().lease();
    this.maxOfAll = maxOfAll;
    this.deadlineNanos = deadlineNanos;
    this.cancellation = cancellation;
  }

  /// Holds samples until the query ends. Rejected samples are not counted.
  void hold(long count) {
    if (samples + count > maxSamples) {
      throw tooMany();
    }
    samples += count;
    long filled = Math.min(count, empty);
    empty -= filled;
    take(count - filled);
    work(count);
  }

  /// Reserves from the global budget. A rejected query may retry after others finish.
  private void take(long count) {
    taken += count;
    if (all.addAndGet(count) > maxOfAll && count > 0) {
      if (taken > maxOfAll) {
        throw tooMany();
      }
      throw new QueryException(
          QueryException.Kind.BUSY,
          "all queries together would hold too many samples in memory; try again later");
    }
    allocate(count * Double.BYTES);
  }

  /// Counts the samples of one series, which are released before the next is read.
  void read(int count) {
    loaded += count;
    if (samples + count > maxSamples) {
      throw tooMany();
    }
    if (count > largestRead) {
      allocate((count - largestRead) * BUFFERED_BYTES);
      planBytes += (count - largestRead) * BUFFERED_BYTES;
      largestRead = count;
    }
    work(count + 1L);
  }

  /// Counts samples that an earlier evaluation read. A rule that reads none has no data.
  void reuse(long count) {
    loaded += count;
  }

  static QueryException tooMany() {
    return new QueryException(TOO_MANY);
  }

  /// Reserves memory for a column before it is allocated.
  int room(int rows, int steps) {
    long cells = (long) rows * steps;
    if (samples + cells > maxSamples || cells > Integer.MAX_VALUE / 4) {
      throw tooMany();
    }
    if (cells > empty) {
      long more = cells - empty;
      empty = cells;
      take(more);
    }
    return (int) cells;
  }

  /// Counts the series of a selection.
  void select(int count) {
    series += count;
    if (series > maxSeries) {
      throw new QueryException(
          "query selects %d series or more, and may select %d".formatted(series, maxSeries));
    }
    work(count);
  }

  /// Counts sample accesses, including repeated ones.
  void look(long count) {
    looked += count;
    work(count);
  }

  /// Counts label sets that the plan creates and keeps.
  void labels(int count) {
    compareLabels(count);
    reserveLabels(count);
  }

  /// Reserves memory for label sets before the first is built, so that a query which cannot fit
  /// fails without that work. [#compareLabels] counts the work.
  void reserveLabels(long count) {
    reserve(count * (LABEL_SET_BYTES + 8L * labelsPerSeries));
  }

  /// Counts label sets that are only looked up.
  void compareLabels(int count) {
    work(LABELS * count);
  }

  /// Reserves memory for a changed selection, whose size also predicts that of derived label sets.
  void selected(List<SeriesSource.Series> selection) {
    reserve(selection.size() * SERIES_BYTES);
    long labels = 0;
    for (SeriesSource.Series each : selection) {
      work(1);
      labels += each.storedLabels().size();
    }
    labelsPerSeries = Math.max(labelsPerSeries, (int) (labels / Math.max(1, selection.size())));
  }

  /// Reserves memory that the plan keeps after the evaluation.
  @Override
  public void reserve(long bytes) {
    allocate(bytes);
    planBytes += bytes;
  }

  /// Reserves memory until the evaluation ends.
  void allocate(long bytes) {
    try {
      memory.grow(bytes);
    } catch (MemoryLimitException e) {
      throw new QueryException(
          e.isTemporary() ? QueryException.Kind.BUSY : QueryException.Kind.EXECUTION,
          TOO_MANY + " (" + e.getMessage() + ")",
          e);
    }
  }

  /// Reserves memory for a row of histograms as soon as it is computed. [#hold] later adds the
  /// other half of their size.
  void histograms(@Nullable FloatHistogram @Nullable [] column, int row, int steps) {
    for (int i = row * steps; column != null && i < (row + 1) * steps; i++) {
      FloatHistogram histogram = column[i];
      if (histogram != null) {
        allocate((long) MemoryCost.of(histogram) * Double.BYTES);
      }
    }
  }

  long planBytes() {
    return planBytes;
  }

  long selectedSeries() {
    return series;
  }

  @Override
  public void spend(long work) {
    work(work);
  }

  /// Counts one iteration of a loop over a column.
  void cell(int index) {
    if ((index & (CELLS - 1)) == 0) {
      work(CELLS);
    }
  }

  /// An order whose comparisons are counted as work.
  <T> Comparator<T> counting(Comparator<T> order) {
    return (a, b) -> {
      work(COMPARISON);
      return order.compare(a, b);
    };
  }

  /// Counts work, in samples, and periodically checks for timeout and cancellation. Every loop over
  /// rows or cells must call it, so that a query stops within milliseconds.
  void work(long count) {
    unchecked += (int) Math.min(count, BETWEEN_CHECKS);
    if (unchecked >= BETWEEN_CHECKS) {
      unchecked = 0;
      check();
      yieldIfDue();
    }
  }

  /// Virtual threads are not preempted, so a few heavy queries would occupy every carrier and delay
  /// alert posts and notifications.
  @SuppressWarnings("ThreadPriorityCheck") // Yielding a virtual thread has a defined effect.
  private void yieldIfDue() {
    long slice = System.nanoTime() - sliceStart;
    if (slice > TIME_SLICE_NANOS) {
      CpuShares.charge(slice);
      if (Thread.currentThread().isVirtual()) {
        Thread.yield();
      }
      sliceStart = System.nanoTime();
    }
  }

  void check() {
    if (cancellation.isCancelled() || Thread.currentThread().isInterrupted()) {
      throw new QueryException(
          QueryException.Kind.CANCELED, "query was canceled in expression evaluation");
    }
    if (System.nanoTime() - deadlineNanos > 0) {
      throw new QueryException(
          QueryException.Kind.TIMEOUT, "query timed out in expression evaluation");
    }
  }

  Result.Stats stats() {
    return new Result.Stats(looked, loaded, samples);
  }

  @Override
  public void close() {
    all.addAndGet(-taken);
    memory.close();
  }
}
