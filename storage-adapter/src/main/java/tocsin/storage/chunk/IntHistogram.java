package tocsin.storage.chunk;

import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.promql.value.StaleMarker;

/// A native histogram with integer counts and delta-encoded buckets, as clients send it. The arrays
/// are shared and must not be modified.
public record IntHistogram(
    CounterResetHint counterResetHint,
    int schema,
    double zeroThreshold,
    long zeroCount,
    long count,
    double sum,
    Spans positiveSpans,
    long[] positiveDeltas,
    Spans negativeSpans,
    long[] negativeDeltas,
    double[] customValues) {

  /// Whether this is a stale marker.
  public boolean isStale() {
    return StaleMarker.is(sum);
  }

  /// Converts the counts to floats.
  public FloatHistogram toFloat() {
    return new FloatHistogram(
        counterResetHint,
        schema,
        zeroThreshold,
        zeroCount,
        count,
        sum,
        positiveSpans,
        absolute(positiveDeltas),
        negativeSpans,
        absolute(negativeDeltas),
        customValues);
  }

  static double[] absolute(long[] deltas) {
    double[] counts = new double[deltas.length];
    long count = 0;
    for (int i = 0; i < deltas.length; i++) {
      count += deltas[i];
      counts[i] = count;
    }
    return counts;
  }

  static boolean sameBits(double a, double b) {
    return Double.doubleToRawLongBits(a) == Double.doubleToRawLongBits(b);
  }
}
