package tocsin.storage.otlp;

import java.util.List;
import java.util.OptionalDouble;
import tocsin.storage.head.Exemplars.Exemplar;

/// A decoded data point.
sealed interface OtlpPoint {
  Basis basis();

  /// The fields common to all points.
  ///
  /// @param startNanos the start of the period that the value covers; 0 if it is absent
  /// @param nanos the timestamp; 0 if it is absent
  /// @param isEnd whether the "no recorded value" flag is set
  record Basis(
      List<OtlpAttribute> attributes,
      long startNanos,
      long nanos,
      boolean isEnd,
      List<Exemplar> exemplars) {}

  /// A gauge or sum point.
  record Single(Basis basis, OptionalDouble value) implements OtlpPoint {}

  /// A histogram with explicit bounds, and one more count than bounds.
  record Histogram(Basis basis, long count, OptionalDouble sum, long[] counts, double[] bounds)
      implements OtlpPoint {}

  /// An exponential histogram.
  record Exponential(
      Basis basis,
      long count,
      OptionalDouble sum,
      int scale,
      long zeroCount,
      double zeroThreshold,
      Buckets positive,
      Buckets negative)
      implements OtlpPoint {}

  /// The counts of consecutive buckets, starting at index `offset`.
  record Buckets(int offset, long[] counts) {
    static final Buckets NONE = new Buckets(0, new long[0]);
  }

  /// A summary.
  record Summary(Basis basis, long count, double sum, double[] quantiles, double[] values)
      implements OtlpPoint {}
}
