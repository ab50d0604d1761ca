package tocsin.promql.window;

import org.jspecify.annotations.Nullable;

/// What a range function must remember of the samples that are omitted from a window.
///
/// The sample before a stretch is in the window whenever the stretch is used, so a summary may rely
/// on it.
interface Summary {
  /// Sums and squares of smaller numbers cannot overflow.
  double LARGE = 1e140;

  /// The summary for a function; null if it needs every sample, as quantiles do.
  static @Nullable Summary find(String function, boolean ofHistograms) {
    return switch (function) {
      case "count_over_time",
          "present_over_time",
          "first_over_time",
          "last_over_time",
          "ts_of_first_over_time",
          "ts_of_last_over_time",
          "delta",
          "idelta",
          "irate" ->
          Omission.ANY;
      case "rate", "increase" -> ofHistograms ? Omission.RISING_HISTOGRAMS : Omission.RISING;
      case "changes" -> Transitions.CHANGES;
      case "resets" -> Transitions.RESETS;
      case "sum_over_time" -> ofHistograms ? HistogramTotals.SUM : Totals.SUM;
      case "avg_over_time" -> ofHistograms ? HistogramTotals.MEAN : Totals.MEAN;
      default -> {
        // The others ignore histograms.
        Summary ofFloats = ofFloats(function);
        yield ofHistograms && ofFloats != null ? Omission.ANY : ofFloats;
      }
    };
  }

  private static @Nullable Summary ofFloats(String function) {
    return switch (function) {
      case "min_over_time" -> Omission.NOT_FIRST_MINIMUM;
      case "max_over_time" -> Omission.NOT_FIRST_MAXIMUM;
      case "ts_of_min_over_time" -> Omission.NOT_LAST_MINIMUM;
      case "ts_of_max_over_time" -> Omission.NOT_LAST_MAXIMUM;
      case "stdvar_over_time" -> Moments.VARIANCE;
      case "stddev_over_time" -> Moments.DEVIATION;
      case "deriv" -> Moments.SLOPE;
      case "predict_linear" -> Moments.PREDICTION;
      default -> null;
    };
  }

  /// How many numbers it keeps for each stretch.
  default int width() {
    return 0;
  }

  /// Whether it gives the result of a scan for a series with this value.
  default boolean accepts(double value) {
    return true;
  }

  /// Sets the sums of a stretch of one sample.
  default void begin(Stretches all, int index) {}

  /// Adds the sums of a stretch to those of the next, or returns false if its sample must stay. The
  /// stretch is neither the first nor the last.
  boolean absorb(Stretches all, int index);

  /// The result for a window from which samples were omitted.
  double result(Stretches all, Evaluation evaluation);
}
