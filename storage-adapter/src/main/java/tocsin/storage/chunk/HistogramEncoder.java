package tocsin.storage.chunk;

import java.util.List;
import java.util.function.BiFunction;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.storage.codec.BitOut;
import tocsin.storage.codec.CorruptDataException;

/// What open chunks of integer and of float histograms share: the header, the timestamps, and the
/// rules for which histogram may follow. A subclass encodes the counts.
///
/// @param <H> the type of histogram
abstract sealed class HistogramEncoder<H> extends OpenChunk
    permits OpenHistogram, OpenFloatHistogram {
  final BitOut out;
  final ResetHeader header;
  final Layout layout;
  private long distance;

  /// A decoded histogram and its time.
  interface Sample<H> {
    long timestamp();

    H histogram();
  }

  /// Writes the header and the first timestamp.
  HistogramEncoder(int capacity, ResetHeader header, Layout layout, long timestamp) {
    this.out = new BitOut(capacity);
    this.header = header;
    this.layout = layout;
    out.write(0, 16);
    out.write(header.flags(), 8);
    layout.write(out);
    Varbit.writeSigned(out, timestamp);
    minTime = timestamp;
    maxTime = timestamp;
    count = 1;
  }

  abstract H last();

  abstract void append(long timestamp, H histogram);

  abstract boolean isStale(H histogram);

  /// Whether there is a counter reset between two histograms of the same schema.
  abstract boolean fell(H before, H now);

  /// Checks whether a histogram with this hint and layout can be appended.
  final Fit fit(H next, CounterResetHint hint, Layout nextLayout) {
    boolean gauge = hint == CounterResetHint.GAUGE;
    if (isStale(next)) {
      return Fit.FITS;
    }
    if (isStale(last()) || gauge != (header == ResetHeader.GAUGE)) {
      return Fit.OTHER;
    }
    if (hint == CounterResetHint.COUNTER_RESET) {
      return Fit.RESET;
    }
    if (!layout.sameBase(nextLayout)) {
      return gauge ? Fit.OTHER : Fit.RESET;
    }
    if (!gauge && fell(last(), next)) {
      return Fit.RESET;
    }
    return layout.union(nextLayout).sameBuckets(layout) ? Fit.FITS : Fit.WIDENS;
  }

  /// Starts a sample after the first.
  final void appendTimestamp(long timestamp) {
    long nextDistance = timestamp - maxTime;
    Varbit.writeSigned(out, nextDistance - distance);
    distance = nextDistance;
    maxTime = timestamp;
    count++;
  }

  /// Encodes samples in a new chunk, which `start` creates from the first.
  static <H, C extends HistogramEncoder<H>> C encode(
      List<? extends Sample<H>> samples, BiFunction<Long, H, C> start) throws CorruptDataException {
    if (samples.isEmpty()) {
      throw new CorruptDataException("a chunk without samples");
    }
    C chunk = start.apply(samples.getFirst().timestamp(), samples.getFirst().histogram());
    for (Sample<H> sample : samples.subList(1, samples.size())) {
      chunk.append(sample.timestamp(), sample.histogram());
    }
    return chunk;
  }

  @Override
  public int bytes() {
    return out.size();
  }

  @Override
  public Chunk view() {
    return new Chunk(encoding(), minTime, maxTime, count, out.array());
  }

  @Override
  public Chunk seal() {
    byte[] data = out.toBytes();
    data[0] = (byte) (count >>> 8);
    data[1] = (byte) count;
    return new Chunk(encoding(), minTime, maxTime, count, data);
  }
}
