package tocsin.storage.ingest;

import java.util.Arrays;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.storage.chunk.IntHistogram;

/// Merges the buckets of an exponential histogram into those of a coarser schema. An instance
/// handles the positive or the negative side.
final class BucketReduction {
  /// For each bucket, the position of the bucket that it is merged into.
  private final int[] targets;

  private final int size;
  private final Spans spans;

  /// Reduces a valid histogram whose buckets are `shift` schemas finer than its schema.
  static IntHistogram reduce(IntHistogram of, int shift) {
    var positive = new BucketReduction(of.positiveSpans(), of.positiveDeltas().length, shift);
    var negative = new BucketReduction(of.negativeSpans(), of.negativeDeltas().length, shift);
    return new IntHistogram(
        of.counterResetHint(),
        of.schema(),
        of.zeroThreshold(),
        of.zeroCount(),
        of.count(),
        of.sum(),
        positive.spans,
        positive.deltas(of.positiveDeltas()),
        negative.spans,
        negative.deltas(of.negativeDeltas()),
        of.customValues());
  }

  /// Reduces a valid histogram whose buckets are `shift` schemas finer than its schema.
  static FloatHistogram reduce(FloatHistogram of, int shift) {
    var positive = new BucketReduction(of.positiveSpans(), of.positiveBuckets().length, shift);
    var negative = new BucketReduction(of.negativeSpans(), of.negativeBuckets().length, shift);
    return new FloatHistogram(
        of.counterResetHint(),
        of.schema(),
        of.zeroThreshold(),
        of.zeroCount(),
        of.count(),
        of.sum(),
        positive.spans,
        positive.counts(of.positiveBuckets()),
        negative.spans,
        negative.counts(of.negativeBuckets()),
        of.customValues());
  }

  private BucketReduction(Spans from, int buckets, int shift) {
    targets = new int[buckets];
    int[] offsets = new int[buckets];
    int[] lengths = new int[buckets];
    int spanCount = 0;
    int merged = 0;
    int bucket = 0;
    long index = 0;
    long end = 0;
    for (int span = 0; span < from.offsets().length; span++) {
      index += from.offsets()[span];
      for (int i = 0; i < from.lengths()[span]; i++) {
        long target = ((index++ - 1) >> shift) + 1;
        if (merged == 0 || target > end) {
          offsets[spanCount++] = (int) (target - end);
        }
        if (merged == 0 || target >= end) {
          lengths[spanCount - 1]++;
          merged++;
          end = target + 1;
        }
        targets[bucket++] = merged - 1;
      }
    }
    size = merged;
    spans = new Spans(Arrays.copyOf(offsets, spanCount), Arrays.copyOf(lengths, spanCount));
  }

  /// Merges absolute counts.
  private double[] counts(double[] counts) {
    double[] merged = new double[size];
    for (int i = 0; i < counts.length; i++) {
      merged[targets[i]] += counts[i];
    }
    return merged;
  }

  /// Merges counts that are each relative to the one before.
  private long[] deltas(long[] deltas) {
    long[] merged = new long[size];
    long count = 0;
    for (int i = 0; i < deltas.length; i++) {
      count += deltas[i];
      merged[targets[i]] += count;
    }
    for (int i = size - 1; i > 0; i--) {
      merged[i] -= merged[i - 1];
    }
    return merged;
  }
}
