package tocsin.promql.window;

import java.util.Arrays;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;

/// Summaries that omit only samples which cannot affect the result. The function then scans the
/// rest, so its result is exactly that of a full scan.
enum Omission implements Summary {
  /// For functions of the count, the first sample and the last two.
  ANY,

  /// Keeps the samples on both sides of each counter reset.
  RISING,
  RISING_HISTOGRAMS,

  /// These omit a sample that a neighbour beats. Ties matter for timestamps and signed zeros.
  NOT_FIRST_MINIMUM,
  NOT_FIRST_MAXIMUM,
  NOT_LAST_MINIMUM,
  NOT_LAST_MAXIMUM;

  @Override
  public boolean absorb(Stretches all, int index) {
    double before = all.values[index - 1];
    double value = all.values[index];
    double after = all.values[index + 1];
    boolean isNan = Double.isNaN(value);
    return switch (this) {
      case ANY -> true;
      case RISING -> isNan ? !(after < before) : before <= value && value <= after;
      case RISING_HISTOGRAMS ->
          rises(all.histogram(index - 1), all.histogram(index), all.histogram(index + 1));
      case NOT_FIRST_MINIMUM -> isNan || before <= value || after < value;
      case NOT_FIRST_MAXIMUM -> isNan || before >= value || after > value;
      case NOT_LAST_MINIMUM -> isNan || before < value || after <= value;
      case NOT_LAST_MAXIMUM -> isNan || before > value || after >= value;
    };
  }

  private static boolean rises(FloatHistogram before, FloatHistogram now, FloatHistogram after) {
    return areAlike(before, now)
        && areAlike(now, after)
        && !Histograms.isReset(now, before)
        && !Histograms.isReset(after, now)
        && !Histograms.isReset(after, before);
  }

  /// Whether they have the same bucket bounds, and are both counters or both gauges.
  static boolean areAlike(FloatHistogram a, FloatHistogram b) {
    return a.schema() == b.schema()
        && a.zeroThreshold() == b.zeroThreshold()
        && Arrays.equals(a.customValues(), b.customValues())
        && (a.counterResetHint() == CounterResetHint.GAUGE)
            == (b.counterResetHint() == CounterResetHint.GAUGE);
  }

  @Override
  public double result(Stretches all, Evaluation evaluation) {
    return evaluation.scan(all);
  }
}
