package tocsin.promql.window;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;

/// The samples `[from, to)` that a range function sees at one step. Reused across steps and series.
public final class Window {
  private static final long[] NO_TIMES = {};
  private static final double[] NO_VALUES = {};
  private static final int NOWHERE = -1;

  private final Notes notes;
  private final boolean startTimestamps;
  private final PrefixSums sums = new PrefixSums();
  private final ResetIndex falls = new ResetIndex();
  private final RegressionSums lines = new RegressionSums();
  private SampleBuffer samples = new SampleBuffer();
  private Supplier<Labels> labels = () -> Labels.EMPTY;
  private boolean histograms;
  private boolean plain;
  private int omitted;
  private @Nullable FloatHistogram result;

  long[] times = NO_TIMES;
  double[] values = NO_VALUES;
  int from;
  int to;
  long start;
  long end;
  long evaluatedAt;
  int step;

  /// The index of the previous step's extreme, and the end of the range scanned for it.
  int extremeAt = NOWHERE;

  int extremeOf;

  /// Creates a window.
  ///
  /// @param startTimestamps whether to use start timestamps
  public Window(Notes notes, boolean startTimestamps) {
    this.notes = notes;
    this.startTimestamps = startTimestamps;
  }

  /// Switches to another series.
  public void open(SampleBuffer newSamples, Labels newLabels) {
    open(newSamples, () -> newLabels);
  }

  /// Switches to a series whose labels are derived only if a warning needs them.
  public void open(SampleBuffer newSamples, Supplier<Labels> newLabels) {
    samples = newSamples;
    labels = newLabels;
    times = newSamples.timestamps();
    values = newSamples.values();
    histograms = newSamples.hasHistograms();
    plain = !histograms && !hasStartTimestamps();
    extremeAt = NOWHERE;
    sums.forget();
    falls.forget();
    lines.forget();
  }

  /// Moves to a step: its number, the time it is evaluated at, and the edges of the range.
  public void move(int newStep, long at, long newStart, long newEnd) {
    step = newStep;
    evaluatedAt = at;
    start = newStart;
    end = newEnd;
  }

  /// Sets the index range of the samples.
  public void see(int newFrom, int newTo) {
    see(newFrom, newTo, 0);
  }

  /// Sets the index range, and the number of samples that were omitted from it because only their
  /// count affects the result.
  public void see(int newFrom, int newTo, int newOmitted) {
    omitted = newOmitted;
    from = newFrom;
    to = newTo;
  }

  /// The number of samples seen.
  public int count() {
    return to - from;
  }

  /// The number of samples in the range, omitted ones included.
  int total() {
    return count() + omitted;
  }

  /// Whether the series has only floats and no start timestamps.
  boolean isPlain() {
    return plain;
  }

  /// Whether [#wholeSum] is what adding one sample after another gives.
  boolean isWhole() {
    return !histograms && sums.cover(values, samples.size());
  }

  double wholeSum() {
    return sums.between(from, to);
  }

  /// The regression prefix sums of this series.
  RegressionSums lines() {
    lines.cover(times, values, samples.size());
    return lines;
  }

  /// Adds the value before each counter reset to `sum`.
  double addResetValues(double sum) {
    return falls.add(values, from, to, sum);
  }

  Labels labels() {
    return labels.get();
  }

  Notes notes() {
    return notes;
  }

  double seconds() {
    return (end - start) / 1e3;
  }

  @Nullable FloatHistogram histogram(int index) {
    return histograms ? samples.histogram(index) : null;
  }

  FloatHistogram histogramAt(int index) {
    FloatHistogram histogram = samples.histogram(index);
    if (histogram == null) {
      throw new IllegalStateException("a window of histograms holds a float");
    }
    return histogram;
  }

  /// The start timestamp, or 0 if unknown or disabled.
  long startTimestamp(int index) {
    return startTimestamps ? samples.startTimestamp(index) : 0;
  }

  boolean hasStartTimestamps() {
    return startTimestamps && samples.hasStartTimestamps();
  }

  int histogramCount() {
    if (!histograms) {
      return 0;
    }
    int count = 0;
    for (int i = from; i < to; i++) {
      if (samples.histogram(i) != null) {
        count++;
      }
    }
    return count;
  }

  /// Warns and returns true if floats and histograms are mixed.
  boolean isMixed(int histogramsSeen) {
    if (histogramsSeen == 0 || histogramsSeen == count()) {
      return false;
    }
    warn("encountered a mix of histograms and floats for metric name ");
    return true;
  }

  /// A warning that ends with the name of the metric.
  void warn(String message) {
    notes.warn(message + Quoting.quote(labels().get(Labels.METRIC_NAME)));
  }

  /// An info annotation that ends with the metric name.
  void info(String message) {
    notes.info(message + Quoting.quote(labels().get(Labels.METRIC_NAME)));
  }

  /// Sets a histogram as the result, and returns what the function then returns.
  public double give(FloatHistogram histogram) {
    result = histogram;
    return 0;
  }

  /// The histogram that the function gave, if it was one.
  public @Nullable FloatHistogram takeHistogram() {
    FloatHistogram taken = result;
    result = null;
    return taken;
  }
}
