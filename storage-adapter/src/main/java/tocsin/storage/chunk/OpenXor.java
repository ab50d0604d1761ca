package tocsin.storage.chunk;

import tocsin.promql.value.SampleBuffer;
import tocsin.storage.codec.BitOut;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// Encodes floats: timestamps as deltas of deltas, and each value XORed with the previous one. Most
/// samples take one or two bytes.
///
/// See Pelkonen et al., *Gorilla* (VLDB 2015). The bit widths are those of Prometheus's format.
public final class OpenXor extends OpenChunk {
  private static final int INITIAL_CAPACITY = 40;
  private static final int NO_WINDOW = 0xff;
  private static final long UNKNOWN = Double.doubleToRawLongBits(SampleBuffer.NO_VALUE);

  private final BitOut out;
  private long distance;
  private long valueBits;
  private long window;

  /// The value before the last one; unknown in a chunk that was just restored.
  private long previousBits = UNKNOWN;

  /// An empty chunk.
  public OpenXor() {
    out = new BitOut(INITIAL_CAPACITY);
    out.write(0, 16);
  }

  /// Restores a saved chunk.
  OpenXor(ByteIn from) throws CorruptDataException {
    minTime = from.varint();
    maxTime = from.varint();
    count = from.number();
    distance = from.varint();
    valueBits = from.u64();
    int leading = from.u8();
    int trailing = from.u8();
    window = leading == NO_WINDOW ? 0 : XorWindow.mask(leading, trailing);
    int bits = from.number();
    out = new BitOut(from.raw((int) ((bits + 7L) >>> 3)), bits);
  }

  @Override
  void save(ByteOut into) {
    into.varint(minTime).varint(maxTime).uvarint(count).varint(distance).u64(valueBits);
    int leading = window == 0 ? NO_WINDOW : Long.numberOfLeadingZeros(window);
    int trailing = window == 0 ? 0 : Long.numberOfTrailingZeros(window);
    into.u8(leading).u8(trailing).uvarint(out.bits()).raw(out.array(), 0, out.size());
  }

  /// Empties the chunk and keeps its buffer, which is the right size for the next chunk of the
  /// series.
  public void clear() {
    out.clear();
    out.write(0, 16);
    count = 0;
    minTime = 0;
    maxTime = 0;
    distance = 0;
    valueBits = 0;
    window = 0;
  }

  /// Appends a sample, which must be newer than the last one.
  public void append(long timestamp, long bits) {
    if (count == 0) {
      out.varint(timestamp);
      out.write(bits, 64);
      minTime = timestamp;
    } else {
      long next = timestamp - maxTime;
      if (count == 1) {
        out.uvarint(next);
      } else {
        distanceChange(next - distance);
      }
      distance = next;
      window = XorWindow.encode(out, bits ^ valueBits, window);
    }
    previousBits = valueBits;
    valueBits = bits;
    maxTime = timestamp;
    count++;
  }

  private void distanceChange(long change) {
    if (change == 0) {
      out.write(0, 1);
    } else if (fits(change, 14)) {
      out.write(0b10L << 14 | (change & ((1 << 14) - 1)), 16);
    } else if (fits(change, 17)) {
      out.write(0b110L << 17 | (change & ((1 << 17) - 1)), 20);
    } else if (fits(change, 20)) {
      out.write(0b1110L << 20 | (change & ((1 << 20) - 1)), 24);
    } else {
      out.write(0b1111, 4);
      out.write(change, 64);
    }
  }

  static boolean fits(long value, int bits) {
    return -((1L << (bits - 1)) - 1) <= value && value <= 1L << (bits - 1);
  }

  /// The bits of the last value.
  public long lastBits() {
    return valueBits;
  }

  /// Appends the newest sample of a range, if that needs no decoding. Rules evaluate a time a few
  /// seconds in the past, so they often ask for the sample before the last.
  ///
  /// @return whether the range was searched
  public boolean last(long fromExclusive, long toInclusive, SampleBuffer into) {
    boolean isLast = maxTime <= toInclusive;
    long time = isLast ? maxTime : maxTime - distance;
    if (!isLast && (count < 2 || previousBits == UNKNOWN || time > toInclusive)) {
      return false;
    }
    if (time > fromExclusive) {
      into.add(time, Double.longBitsToDouble(isLast ? valueBits : previousBits));
    }
    return true;
  }

  @Override
  public Encoding encoding() {
    return Encoding.XOR;
  }

  @Override
  public int bytes() {
    return out.size();
  }

  @Override
  public Chunk view() {
    return new Chunk(Encoding.XOR, minTime, maxTime, count, out.toBytes());
  }

  @Override
  public Chunk seal() {
    byte[] data = out.toBytes();
    data[0] = (byte) (count >>> 8);
    data[1] = (byte) count;
    return new Chunk(Encoding.XOR, minTime, maxTime, count, data);
  }
}
