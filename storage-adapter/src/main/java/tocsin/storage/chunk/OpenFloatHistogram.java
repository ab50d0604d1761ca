package tocsin.storage.chunk;

import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.codec.CorruptDataException;

/// A chunk of float histograms being written: every field is a column of its own, XORed with the
/// sample before.
public final class OpenFloatHistogram extends HistogramEncoder<FloatHistogram> {
  private final XorWindow total = new XorWindow();
  private final XorWindow zero = new XorWindow();
  private final XorWindow sum = new XorWindow();
  private final XorWindow[] positive;
  private final XorWindow[] negative;
  private FloatHistogram last;

  /// A chunk that begins with one histogram.
  public OpenFloatHistogram(ResetHeader header, long timestamp, FloatHistogram first) {
    this(header, timestamp, first, layout(first));
  }

  private OpenFloatHistogram(
      ResetHeader header, long timestamp, FloatHistogram narrow, Layout layout) {
    super(160, header, layout, timestamp);
    FloatHistogram first = widened(narrow, layout);
    this.last = first;
    positive = windows(first.positiveBuckets().length);
    negative = windows(first.negativeBuckets().length);
    total.writeFirst(out, first.count());
    zero.writeFirst(out, first.zeroCount());
    sum.writeFirst(out, first.sum());
    for (int i = 0; i < positive.length; i++) {
      positive[i].writeFirst(out, first.positiveBuckets()[i]);
    }
    for (int i = 0; i < negative.length; i++) {
      negative[i].writeFirst(out, first.negativeBuckets()[i]);
    }
  }

  private static XorWindow[] windows(int count) {
    var windows = new XorWindow[count];
    for (int i = 0; i < count; i++) {
      windows[i] = new XorWindow();
    }
    return windows;
  }

  private static Layout layout(FloatHistogram of) {
    return new Layout(
        of.schema(), of.zeroThreshold(), of.positiveSpans(), of.negativeSpans(), of.customValues());
  }

  private static FloatHistogram widened(FloatHistogram narrow, Layout to) {
    if (StaleMarker.is(narrow.sum()) || layout(narrow).sameBuckets(to)) {
      return narrow;
    }
    return new FloatHistogram(
        narrow.counterResetHint(),
        narrow.schema(),
        narrow.zeroThreshold(),
        narrow.zeroCount(),
        narrow.count(),
        narrow.sum(),
        to.positive(),
        Buckets.widen(narrow.positiveBuckets(), narrow.positiveSpans(), to.positive()),
        to.negative(),
        Buckets.widen(narrow.negativeBuckets(), narrow.negativeSpans(), to.negative()),
        narrow.customValues());
  }

  /// Checks whether a histogram can be appended.
  public Fit fit(FloatHistogram next) {
    return fit(next, next.counterResetHint(), layout(next));
  }

  @Override
  boolean isStale(FloatHistogram histogram) {
    return StaleMarker.is(histogram.sum());
  }

  @Override
  boolean fell(FloatHistogram before, FloatHistogram now) {
    return now.count() < before.count()
        || now.zeroCount() < before.zeroCount()
        || Buckets.shrank(
            before.positiveBuckets(),
            before.positiveSpans(),
            now.positiveBuckets(),
            now.positiveSpans())
        || Buckets.shrank(
            before.negativeBuckets(),
            before.negativeSpans(),
            now.negativeBuckets(),
            now.negativeSpans());
  }

  /// Re-encodes the samples with a layout that also has the buckets of `next`.
  public OpenFloatHistogram widened(FloatHistogram next) throws CorruptDataException {
    Layout wide = layout.union(layout(next));
    return encode(
        HistogramChunk.floats(view()),
        (at, first) -> new OpenFloatHistogram(header, at, first, wide));
  }

  /// Reopens a sealed chunk.
  static OpenFloatHistogram resume(Chunk held) throws CorruptDataException {
    var samples = HistogramChunk.floats(held);
    ResetHeader header = ResetHeader.of(held.data()[2]);
    return encode(samples, (at, first) -> new OpenFloatHistogram(header, at, first));
  }

  /// Adds a histogram that fits.
  @Override
  public void append(long timestamp, FloatHistogram narrow) {
    FloatHistogram next = widened(narrow, layout);
    appendTimestamp(timestamp);
    boolean stale = StaleMarker.is(next.sum());
    total.write(out, stale ? 0 : next.count());
    zero.write(out, stale ? 0 : next.zeroCount());
    sum.write(out, next.sum());
    if (!stale) {
      for (int i = 0; i < positive.length; i++) {
        positive[i].write(out, next.positiveBuckets()[i]);
      }
      for (int i = 0; i < negative.length; i++) {
        negative[i].write(out, next.negativeBuckets()[i]);
      }
    }
    last = next;
  }

  /// The last histogram.
  @Override
  public FloatHistogram last() {
    return last;
  }

  @Override
  public Encoding encoding() {
    return Encoding.FLOAT_HISTOGRAM;
  }
}
