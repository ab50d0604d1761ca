package tocsin.promql.eval;

import java.util.List;
import tocsin.promql.value.FloatHistogram;

/// How much memory values take, counted in samples.
final class MemoryCost {
  private static final int FIELDS = 7;

  /// The overhead of a series. Its labels are shared with the store.
  private static final int SERIES = 8;

  private MemoryCost() {}

  /// A histogram, in samples of 16 bytes.
  static int of(FloatHistogram histogram) {
    int numbers = histogram.positiveBuckets().length + histogram.negativeBuckets().length;
    return FIELDS + (numbers + histogram.positiveSpans().lengths().length) / 2;
  }

  /// The bytes of a result, whose label sets may be derived ones.
  static long bytes(Result.Value value) {
    long series =
        switch (value) {
          case Result.Value.Scalar _, Result.Value.Text _ -> 0;
          case Result.Value.Vector(var samples) -> samples.size();
          case Result.Value.Matrix(var all) -> all.size();
        };
    return Double.BYTES * (of(value) + SERIES * series);
  }

  static long of(Result.Value value) {
    return switch (value) {
      case Result.Value.Scalar _, Result.Value.Text _ -> 0;
      case Result.Value.Vector(List<Result.Sample> samples) -> {
        long all = (long) SERIES * samples.size();
        for (Result.Sample each : samples) {
          all += each.histogram() == null ? 0 : of(each.histogram());
        }
        yield all;
      }
      case Result.Value.Matrix(List<Result.Series> series) ->
          series.stream().mapToLong(each -> SERIES + of(each.points())).sum();
    };
  }

  /// Points retain their entire backing columns.
  private static long of(Points points) {
    long all = points.cells();
    for (int i = 0; points.mayHoldHistograms() && i < points.size(); i++) {
      FloatHistogram histogram = points.histogram(i);
      all += histogram == null ? 0 : of(histogram);
    }
    return all;
  }
}
