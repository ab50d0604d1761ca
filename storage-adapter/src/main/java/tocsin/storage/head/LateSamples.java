package tocsin.storage.head;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.wal.HistogramRecords;

/// The samples of one series that are not in its chunks: those that came out of order, and
/// replacements. They take precedence over the chunks. Guarded by the series' lock; readers use a
/// copy.
final class LateSamples {
  private static final int SLOT_BYTES = 20;

  private long[] timestamps;
  private long[] bits;
  private @Nullable Object[] histograms;
  private int size;

  LateSamples() {
    this(new long[4], new long[4], new Object[4], 0);
  }

  private LateSamples(long[] timestamps, long[] bits, @Nullable Object[] histograms, int size) {
    this.timestamps = timestamps;
    this.bits = bits;
    this.histograms = histograms;
    this.size = size;
  }

  /// Adds a sample, in place of any with its timestamp.
  ///
  /// @param histogram an integer or float histogram; null for a float
  void put(long timestamp, long valueBits, @Nullable Object histogram) {
    int found = Arrays.binarySearch(timestamps, 0, size, timestamp);
    if (found >= 0) {
      bits[found] = valueBits;
      histograms[found] = histogram;
      return;
    }
    int at = -found - 1;
    if (size == timestamps.length) {
      timestamps = Arrays.copyOf(timestamps, 2 * size);
      bits = Arrays.copyOf(bits, 2 * size);
      histograms = Arrays.copyOf(histograms, 2 * size);
    }
    System.arraycopy(timestamps, at, timestamps, at + 1, size - at);
    System.arraycopy(bits, at, bits, at + 1, size - at);
    System.arraycopy(histograms, at, histograms, at + 1, size - at);
    timestamps[at] = timestamp;
    bits[at] = valueBits;
    histograms[at] = histogram;
    size++;
  }

  /// Writes the samples for `resume`.
  void save(ByteOut into) {
    into.uvarint(size);
    for (int i = 0; i < size; i++) {
      into.varint(timestamps[i]);
      switch (histograms[i]) {
        case IntHistogram integers -> HistogramRecords.write(into.u8(1), integers);
        case FloatHistogram floats -> HistogramRecords.write(into.u8(2), floats);
        case null, default -> into.u8(0).u64(bits[i]);
      }
    }
  }

  /// Reads saved samples; null if there are none.
  static @Nullable LateSamples resume(ByteIn from) throws CorruptDataException {
    int count = from.count(2);
    var late = new LateSamples();
    for (int i = 0; i < count; i++) {
      long timestamp = from.varint();
      switch (from.u8()) {
        case 0 -> late.put(timestamp, from.u64(), null);
        case 1 -> late.put(timestamp, 0, HistogramRecords.readIntegers(from));
        default -> late.put(timestamp, 0, HistogramRecords.readFloats(from));
      }
    }
    return count == 0 ? null : late;
  }

  /// The approximate memory in use, given the size of one histogram.
  long bytes(int histogramBytes) {
    return (long) SLOT_BYTES * timestamps.length + (long) histogramBytes * size;
  }

  int size() {
    return size;
  }

  long timestamp(int index) {
    return timestamps[index];
  }

  double value(int index) {
    return Double.longBitsToDouble(bits[index]);
  }

  @Nullable Object histogram(int index) {
    return histograms[index];
  }

  LateSamples copy() {
    return new LateSamples(timestamps.clone(), bits.clone(), histograms.clone(), size);
  }

  /// Copies the samples in a range; null if there are none.
  @Nullable LateSamples copy(long fromExclusive, long toInclusive) {
    int from = indexAfter(fromExclusive);
    int to = indexAfter(toInclusive);
    return from >= to
        ? null
        : new LateSamples(
            Arrays.copyOfRange(timestamps, from, to),
            Arrays.copyOfRange(bits, from, to),
            Arrays.copyOfRange(histograms, from, to),
            to - from);
  }

  private int indexAfter(long timestamp) {
    int found = Arrays.binarySearch(timestamps, 0, size, timestamp);
    return found >= 0 ? found + 1 : -found - 1;
  }

  boolean has(long timestamp) {
    return Arrays.binarySearch(timestamps, 0, size, timestamp) >= 0;
  }

  long newest() {
    return timestamps[size - 1];
  }

  /// The number of samples at or after a time.
  int countFrom(long timestamp) {
    return size - indexAfter(timestamp) + (has(timestamp) ? 1 : 0);
  }

  /// Removes the samples that were written to blocks and not replaced since; null if none remain.
  @SuppressWarnings("ReferenceEquality") // A copy shares its histograms.
  @Nullable LateSamples without(LateSamples written) {
    var left = new LateSamples();
    for (int i = 0; i < size; i++) {
      int at = Arrays.binarySearch(written.timestamps, 0, written.size, timestamps[i]);
      if (at < 0 || written.bits[at] != bits[i] || written.histograms[at] != histograms[i]) {
        left.put(timestamps[i], bits[i], histograms[i]);
      }
    }
    return left.size == 0 ? null : left;
  }

  /// Removes a deleted range; null if no samples remain.
  @Nullable LateSamples without(Deletion deleted) {
    var left = new LateSamples();
    for (int i = 0; i < size; i++) {
      if (!deleted.holds(timestamps[i])) {
        left.put(timestamps[i], bits[i], histograms[i]);
      }
    }
    return left.size == 0 ? null : left;
  }

  /// The samples before a time.
  LateSamples before(long timestamp) {
    LateSamples rest = from(timestamp);
    int kept = size - (rest == null ? 0 : rest.size);
    return new LateSamples(
        Arrays.copyOf(timestamps, kept),
        Arrays.copyOf(bits, kept),
        Arrays.copyOf(histograms, kept),
        kept);
  }

  /// Removes the samples before a time; null if none remain.
  @Nullable LateSamples from(long timestamp) {
    int at = Arrays.binarySearch(timestamps, 0, size, timestamp);
    int first = at >= 0 ? at : -at - 1;
    if (first == size) {
      return null;
    }
    return first == 0
        ? this
        : new LateSamples(
            Arrays.copyOfRange(timestamps, first, size),
            Arrays.copyOfRange(bits, first, size),
            Arrays.copyOfRange(histograms, first, size),
            size - first);
  }

  boolean any(long fromExclusive, long toInclusive) {
    int next = indexAfter(fromExclusive);
    return next < size && timestamps[next] <= toInclusive;
  }

  void read(long fromExclusive, long toInclusive, SampleBuffer into) {
    for (int i = 0; i < size; i++) {
      if (timestamps[i] > fromExclusive && timestamps[i] <= toInclusive) {
        switch (histograms[i]) {
          case IntHistogram integers -> into.add(timestamps[i], integers.toFloat());
          case FloatHistogram floats -> into.add(timestamps[i], floats);
          case null, default -> into.add(timestamps[i], value(i));
        }
      }
    }
  }
}
