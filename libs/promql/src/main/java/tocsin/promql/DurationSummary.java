package tocsin.promql;

import io.prometheus.metrics.core.metrics.SummaryWithCallback;
import io.prometheus.metrics.model.snapshots.Quantiles;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// A summary of durations whose observations cost next to nothing. The client library's keeps them
/// sorted under a lock, which takes longer than a small query.
///
/// Its quantiles are within 4%, and cover the last five to ten minutes if it is scraped regularly.
/// Thread-safe.
public final class DurationSummary {
  /// The bits of a double below its exponent and the first four of its fraction.
  private static final int DROPPED_BITS = 48;

  private static final int BUCKETS = 64 * 16;
  private static final long ONE = Double.doubleToRawLongBits(1);
  private static final long WINDOW_NANOS = Duration.ofMinutes(5).toNanos();

  private final double[] quantiles;
  private final LongSupplier clock;
  private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);
  private final DoubleAdder seconds = new DoubleAdder();
  private final ReentrantLock lock = new ReentrantLock();

  // The counts when the previous and the current window began. Guarded by the lock.
  private long[] beforePrevious = new long[BUCKETS];
  private long[] beforeCurrent = beforePrevious;
  private long windowStart;

  /// @param clock monotonic, in nanoseconds
  public DurationSummary(LongSupplier clock, double... quantiles) {
    this.clock = clock;
    this.quantiles = quantiles.clone();
    this.windowStart = clock.getAsLong();
  }

  public void observe(long nanos) {
    counts.incrementAndGet(
        (int) ((Double.doubleToRawLongBits((double) Math.max(1, nanos)) - ONE) >> DROPPED_BITS));
    seconds.add(nanos / 1e9);
  }

  /// Answers a scrape.
  public void report(SummaryWithCallback.Callback to, String... labelValues) {
    lock.lock();
    try {
      long[] all = IntStream.range(0, BUCKETS).mapToLong(counts::get).toArray();
      if (clock.getAsLong() - windowStart >= WINDOW_NANOS) {
        windowStart = clock.getAsLong();
        beforePrevious = beforeCurrent;
        beforeCurrent = all;
      }
      long[] recent =
          IntStream.range(0, BUCKETS).mapToLong(i -> all[i] - beforePrevious[i]).toArray();
      Quantiles.Builder found = Quantiles.builder();
      for (double quantile : quantiles) {
        found.quantile(quantile, secondsAt(quantile, recent));
      }
      to.call(LongStream.of(all).sum(), seconds.sum(), found.build(), labelValues);
    } finally {
      lock.unlock();
    }
  }

  /// The middle of the quantile's bucket; NaN if all are empty.
  private static double secondsAt(double quantile, long[] buckets) {
    double rank = quantile * (double) LongStream.of(buckets).sum();
    long seen = 0;
    for (int i = 0; i < BUCKETS; i++) {
      seen += buckets[i];
      if (seen > 0 && (double) seen >= rank) {
        return Double.longBitsToDouble(ONE + ((2L * i + 1) << (DROPPED_BITS - 1))) / 1e9;
      }
    }
    return Double.NaN;
  }
}
