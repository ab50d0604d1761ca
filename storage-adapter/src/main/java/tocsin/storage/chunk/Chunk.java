package tocsin.storage.chunk;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.codec.CorruptDataException;

/// Consecutive samples of one series, encoded in an array or a memory-mapped file.
public final class Chunk {
  private static final byte[] NO_DATA = {};
  private static final int IN_ARRAY = -1;

  private final Encoding encoding;
  private final long minTime;
  private final long maxTime;
  private final int count;
  private final byte[] array;
  private final MemorySegment file;
  private final int offset;
  private final int size;

  /// Creates a chunk on the heap.
  ///
  /// @param data Prometheus's encoding: a two-byte count, which `count` overrides, then the samples
  public Chunk(Encoding encoding, long minTime, long maxTime, int count, byte[] data) {
    this(encoding, minTime, maxTime, count, data, MemorySegment.NULL, IN_ARRAY, data.length);
  }

  @SuppressWarnings("TooManyParameters") // One for each field.
  private Chunk(
      Encoding encoding,
      long minTime,
      long maxTime,
      int count,
      byte[] array,
      MemorySegment file,
      int offset,
      int size) {
    this.encoding = encoding;
    this.minTime = minTime;
    this.maxTime = maxTime;
    this.count = count;
    this.array = array;
    this.file = file;
    this.offset = offset;
    this.size = size;
  }

  /// Creates a chunk, reading the sample count from its data.
  public static Chunk of(Encoding encoding, long minTime, long maxTime, byte[] data)
      throws CorruptDataException {
    if (data.length < 2) {
      throw new CorruptDataException("truncated chunk of " + data.length + " bytes");
    }
    int count = (data[0] & 0xff) << 8 | (data[1] & 0xff);
    return new Chunk(encoding, minTime, maxTime, count, data);
  }

  /// Returns this chunk with its data in a mapped file.
  public Chunk in(MemorySegment mapped, int at, int length) {
    return new Chunk(encoding, minTime, maxTime, count, NO_DATA, mapped, at, length);
  }

  /// The chunk's encoding.
  public Encoding encoding() {
    return encoding;
  }

  /// The time of the first sample.
  public long minTime() {
    return minTime;
  }

  /// The time of the last sample.
  public long maxTime() {
    return maxTime;
  }

  /// The number of samples.
  public int count() {
    return count;
  }

  /// The size of the data in bytes.
  public int size() {
    return size;
  }

  /// Whether its data is in a file.
  public boolean isMapped() {
    return offset != IN_ARRAY;
  }

  /// The data; empty for a mapped chunk.
  byte[] array() {
    return array;
  }

  /// The file that holds its data; `NULL` when an array does.
  public MemorySegment file() {
    return file;
  }

  /// Where its data begins in the file.
  public int offset() {
    return offset;
  }

  /// Returns the data, which must not be modified.
  ///
  /// @throws CorruptDataException if its file has been unmapped
  public byte[] data() throws CorruptDataException {
    if (!isMapped()) {
      return array;
    }
    byte[] copy = new byte[size];
    try {
      MemorySegment.copy(file, ValueLayout.JAVA_BYTE, offset, copy, 0, size);
    } catch (IllegalStateException e) {
      throw new CorruptDataException("the head was truncated while a chunk was being read", e);
    }
    return copy;
  }

  /// Whether it may hold samples in a range.
  public boolean overlaps(long fromExclusive, long toInclusive) {
    return maxTime > fromExclusive && minTime <= toInclusive;
  }

  /// Appends the samples in a range to a buffer.
  public void read(long fromExclusive, long toInclusive, SampleBuffer into)
      throws CorruptDataException {
    switch (encoding) {
      case XOR -> XorChunk.read(this, fromExclusive, toInclusive, into);
      case HISTOGRAM, FLOAT_HISTOGRAM ->
          HistogramChunk.read(this, fromExclusive, toInclusive, into);
    }
  }
}
