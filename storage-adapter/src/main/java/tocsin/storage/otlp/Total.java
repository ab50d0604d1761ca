package tocsin.storage.otlp;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.histogram.Tally;
import tocsin.promql.value.FloatHistogram;

/// A delta or a sum of deltas: a float, or a native histogram if `histogram` is not null.
record Total(double value, @Nullable FloatHistogram histogram) {
  /// A sum with more buckets than a point may have loses resolution.
  private static final int MAX_BUCKETS = 10_000;

  /// Adds a delta. One of another type, or with other bounds, starts a new sum.
  Total plus(Total delta) {
    FloatHistogram added = delta.histogram;
    if (histogram == null || added == null) {
      return histogram == null && added == null ? new Total(value + delta.value, null) : delta;
    }
    if (!Histograms.compatible(histogram, added)
        || !Arrays.equals(histogram.customValues(), added.customValues())) {
      return delta;
    }
    Tally tally = new Tally(histogram).add(added);
    FloatHistogram sum = tally.compact();
    while (sum.schema() > OtlpBuckets.COARSEST
        && sum.positiveBuckets().length + sum.negativeBuckets().length > MAX_BUCKETS) {
      sum = tally.reduce(sum.schema() - 1).compact();
    }
    return new Total(0, sum);
  }

  /// The zero of this type.
  Total zero() {
    return new Total(0, histogram == null ? null : Histograms.emptyLike(histogram));
  }

  /// Whether it can be added without making every later sum infinite or NaN.
  boolean isFinite() {
    return Double.isFinite(histogram == null ? value : histogram.sum());
  }

  /// The float, or the number of observations.
  double amount() {
    return histogram == null ? value : histogram.count();
  }
}
