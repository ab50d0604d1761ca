package tocsin.storage.chunk;

import tocsin.promql.value.StaleMarker;
import tocsin.storage.codec.CorruptDataException;

/// Encodes integer histograms as the delta of deltas of each count. All share one bucket layout, so
/// a histogram with more buckets causes the chunk to be re-encoded.
public final class OpenHistogram extends HistogramEncoder<IntHistogram> {
  private final XorWindow sum = new XorWindow();
  private IntHistogram last;
  private final long[] positiveChanges;
  private final long[] negativeChanges;
  private long countChange;
  private long zeroChange;

  /// A chunk that begins with one histogram.
  public OpenHistogram(ResetHeader header, long timestamp, IntHistogram first) {
    this(header, timestamp, first, layout(first));
  }

  private OpenHistogram(ResetHeader header, long timestamp, IntHistogram narrow, Layout layout) {
    super(128, header, layout, timestamp);
    IntHistogram first = widened(narrow, layout);
    this.last = first;
    positiveChanges = new long[first.positiveDeltas().length];
    negativeChanges = new long[first.negativeDeltas().length];
    Varbit.writeUnsigned(out, first.count());
    Varbit.writeUnsigned(out, first.zeroCount());
    sum.writeFirst(out, first.sum());
    for (long delta : first.positiveDeltas()) {
      Varbit.writeSigned(out, delta);
    }
    for (long delta : first.negativeDeltas()) {
      Varbit.writeSigned(out, delta);
    }
  }

  private static Layout layout(IntHistogram of) {
    return new Layout(
        of.schema(), of.zeroThreshold(), of.positiveSpans(), of.negativeSpans(), of.customValues());
  }

  private static IntHistogram widened(IntHistogram narrow, Layout to) {
    if (narrow.isStale() || layout(narrow).sameBuckets(to)) {
      return narrow;
    }
    return new IntHistogram(
        narrow.counterResetHint(),
        narrow.schema(),
        narrow.zeroThreshold(),
        narrow.zeroCount(),
        narrow.count(),
        narrow.sum(),
        to.positive(),
        Buckets.widen(narrow.positiveDeltas(), narrow.positiveSpans(), to.positive()),
        to.negative(),
        Buckets.widen(narrow.negativeDeltas(), narrow.negativeSpans(), to.negative()),
        narrow.customValues());
  }

  /// Checks whether a histogram can be appended.
  public Fit fit(IntHistogram next) {
    return fit(next, next.counterResetHint(), layout(next));
  }

  @Override
  boolean isStale(IntHistogram histogram) {
    return histogram.isStale();
  }

  @Override
  boolean fell(IntHistogram before, IntHistogram now) {
    return now.count() < before.count()
        || now.zeroCount() < before.zeroCount()
        || Buckets.shrank(
            IntHistogram.absolute(before.positiveDeltas()),
            before.positiveSpans(),
            IntHistogram.absolute(now.positiveDeltas()),
            now.positiveSpans())
        || Buckets.shrank(
            IntHistogram.absolute(before.negativeDeltas()),
            before.negativeSpans(),
            IntHistogram.absolute(now.negativeDeltas()),
            now.negativeSpans());
  }

  /// Re-encodes the samples with a layout that also has the buckets of `next`.
  public OpenHistogram widened(IntHistogram next) throws CorruptDataException {
    Layout wide = layout.union(layout(next));
    return encode(
        HistogramChunk.integers(view()), (at, first) -> new OpenHistogram(header, at, first, wide));
  }

  /// Reopens a sealed chunk.
  static OpenHistogram resume(Chunk held) throws CorruptDataException {
    var samples = HistogramChunk.integers(held);
    ResetHeader header = ResetHeader.of(held.data()[2]);
    return encode(samples, (at, first) -> new OpenHistogram(header, at, first));
  }

  /// Adds a histogram that fits.
  @Override
  public void append(long timestamp, IntHistogram narrow) {
    IntHistogram next = widened(narrow, layout);
    appendTimestamp(timestamp);
    if (next.isStale()) {
      Varbit.writeSigned(out, 0);
      Varbit.writeSigned(out, 0);
      sum.write(out, StaleMarker.VALUE);
    } else {
      long nextCount = next.count() - last.count();
      long nextZero = next.zeroCount() - last.zeroCount();
      Varbit.writeSigned(out, nextCount - countChange);
      Varbit.writeSigned(out, nextZero - zeroChange);
      countChange = nextCount;
      zeroChange = nextZero;
      sum.write(out, next.sum());
      buckets(next.positiveDeltas(), last.positiveDeltas(), positiveChanges);
      buckets(next.negativeDeltas(), last.negativeDeltas(), negativeChanges);
    }
    last = next;
  }

  private void buckets(long[] now, long[] before, long[] changes) {
    for (int i = 0; i < now.length; i++) {
      long change = now[i] - before[i];
      Varbit.writeSigned(out, change - changes[i]);
      changes[i] = change;
    }
  }

  /// The last histogram.
  @Override
  public IntHistogram last() {
    return last;
  }

  @Override
  public Encoding encoding() {
    return Encoding.HISTOGRAM;
  }
}
