package tocsin.storage.head;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.memory.Admission;
import tocsin.memory.MemoryPool;
import tocsin.reason.Reason;

/// Accounts for head series in the memory budget, by metric name. A series reserves its eventual
/// size when it is created, so its in-order samples are never rejected. Thread-safe.
final class SeriesMemory {
  /// A series with a full open chunk and three hours of mapped ones.
  private static final int SERIES_BYTES = 750;

  private static final int LABEL_BYTES = 12;
  private static final int HISTOGRAM_BYTES = 2048;
  private static final int BUCKET_BYTES = 32;

  /// Out-of-order samples may always take one in this many bytes of the pool, so that a backlog
  /// advances while series fill it.
  private static final int LATE_SHARE = 64;

  /// A whole team, and a metric of many teams, may hold this many times what one metric may.
  private static final int LENIENCE = 4;

  private final MemoryPool pool;
  private final LabelIndex index;
  private final AtomicLong unloadedBytes = new AtomicLong();

  private final AtomicLong lateBytes = new AtomicLong();
  private final AtomicBoolean wasShort = new AtomicBoolean();

  private volatile Supplier<String> teamLabel = () -> "";

  SeriesMemory(MemoryPool pool, LabelIndex index) {
    this.pool = pool;
    this.index = index;
  }

  int estimate(Labels labels) {
    return SERIES_BYTES + LABEL_BYTES * labels.size() + index.newSymbolBytes(labels);
  }

  boolean fits(Labels labels, Admission admission) {
    return pool.fits(held(labels, admission), estimate(labels), admission);
  }

  /// Tells teams apart by this label from now on; it is empty if there are none.
  void shareBy(Supplier<String> label) {
    teamLabel = label;
  }

  /// The bytes that count against a new series: those of its metric, but hardly any that other
  /// teams hold. A team's own series count too, so that a flood of all its metrics leaves room.
  private long held(Labels labels, Admission admission) {
    long ofMetric = pool.usedBy(metric(labels));
    String label = teamLabel.get();
    if (label.isEmpty() || labels.get(label).isEmpty()) {
      return ofMetric;
    }
    long ofTeam = pool.used() * index.count(label, labels.get(label)) / Math.max(1, index.size());
    long own = Math.clamp(ofTeam, ofMetric / LENIENCE, ofMetric);
    return admission == Admission.NEW ? Math.max(own, ofTeam / LENIENCE) : own;
  }

  /// Returns the size of a new series, or throws if it does not fit.
  int admit(Labels labels, Admission admission) throws RefusedSeriesException {
    int bytes = estimate(labels);
    if (!pool.fits(held(labels, admission), bytes, admission)) {
      pool.reject(metric(labels));
      throw new RefusedSeriesException(
          Reason.SERIES_LIMIT, "new series rejected: " + pool.explain(metric(labels)));
    }
    return bytes;
  }

  /// Whether a stored series fits. If not, it counts as unloaded.
  boolean admitStored(Labels labels) {
    boolean fits = fits(labels, Admission.STORED);
    if (!fits) {
      pool.reject(metric(labels));
      unloadedBytes.addAndGet(estimate(labels));
    }
    return fits;
  }

  /// Counts a stored series whose labels are unknown as unloaded.
  void skipStored() {
    unloadedBytes.addAndGet(SERIES_BYTES);
  }

  long unloadedBytes() {
    return unloadedBytes.get();
  }

  void forgetUnloaded() {
    unloadedBytes.set(0);
  }

  MemSeries add(MemSeries series, int bytes) {
    series.reservedBytes = bytes;
    pool.add(metric(series.labels()), bytes);
    return series;
  }

  /// Grows a series' reservation to hold histograms with this many buckets.
  void addHistogram(MemSeries series, int buckets) {
    int growth =
        series.readLocked(() -> {
          int more =
              series.reservedBytes == 0
                  ? 0
                  : Math.max(0, HISTOGRAM_BYTES + BUCKET_BYTES * buckets - series.histogramBytes);
          series.histogramBytes += more;
          series.reservedBytes += more;
          return more;
        });
    pool.add(metric(series.labels()), growth);
  }

  /// Throws unless there is room for another out-of-order sample.
  void admitLate(MemSeries series) throws RefusedSeriesException {
    if (isShortForLate() && lateBytes.get() > pool.limit() / LATE_SHARE) {
      String metric = metric(series.labels());
      pool.reject(metric);
      throw new RefusedSeriesException(
          Reason.SERIES_LIMIT, "out-of-order sample rejected: " + pool.explain(metric));
    }
  }

  /// Whether out-of-order samples hold half of what series leave free. The rest is for new series,
  /// whose senders do not retry.
  boolean isShortForLate() {
    boolean isShort = lateBytes.get() > pool.available();
    if (isShort) {
      wasShort.set(true);
    }
    return isShort;
  }

  /// Whether [#isShortForLate] held since the last call.
  boolean takeShortage() {
    return wasShort.getAndSet(false);
  }

  /// Returns whether the reservation grew.
  boolean resizeLate(MemSeries series) {
    int growth = series.resizeLate();
    if (growth != 0) {
      lateBytes.addAndGet(growth);
      pool.add(metric(series.labels()), growth);
    }
    return growth > 0;
  }

  void remove(MemSeries series) {
    int bytes =
        series.readLocked(() -> {
          int held = series.reservedBytes;
          series.reservedBytes = 0;
          return held;
        });
    pool.add(metric(series.labels()), -bytes);
    resizeLate(series);
  }

  private static String metric(Labels labels) {
    return labels.get(Labels.METRIC_NAME);
  }
}
