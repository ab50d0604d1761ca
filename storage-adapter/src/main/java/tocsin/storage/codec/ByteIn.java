package tocsin.storage.codec;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/// Reads bytes with bounds checks. Lengths are validated before anything is allocated.
public final class ByteIn {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private final byte[] bytes;
  private final int end;
  private int at;

  /// Reads a whole array.
  public ByteIn(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  /// Reads a part of an array.
  public ByteIn(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.at = offset;
    this.end = offset + length;
  }

  /// The bytes that are left.
  public int remaining() {
    return end - at;
  }

  /// Whether any byte is left.
  public boolean hasMore() {
    return at < end;
  }

  private int take(int count) throws CorruptDataException {
    if (count < 0 || count > end - at) {
      throw new CorruptDataException(
          count + " bytes expected at offset " + at + ", " + (end - at) + " are left");
    }
    int from = at;
    at += count;
    return from;
  }

  /// One byte.
  public int u8() throws CorruptDataException {
    int from = take(1);
    return bytes[from] & 0xff;
  }

  /// Two bytes.
  public int u16() throws CorruptDataException {
    int from = take(2);
    return (bytes[from] & 0xff) << 8 | (bytes[from + 1] & 0xff);
  }

  /// Four bytes.
  public int u32() throws CorruptDataException {
    int from = take(4);
    return (int) INT.get(bytes, from);
  }

  /// Eight bytes.
  public long u64() throws CorruptDataException {
    int from = take(8);
    return (long) LONG.get(bytes, from);
  }

  /// A float by its bits.
  public double f64() throws CorruptDataException {
    return Double.longBitsToDouble(u64());
  }

  /// An unsigned LEB128 integer of at most ten bytes.
  public long uvarint() throws CorruptDataException {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int from = take(1);
      byte next = bytes[from];
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new CorruptDataException("an integer of more than ten bytes before offset " + at);
  }

  /// Reads a non-negative int that is not checked against the remaining bytes.
  public int number() throws CorruptDataException {
    long value = uvarint();
    if (value < 0 || value > Integer.MAX_VALUE) {
      throw new CorruptDataException("out-of-range integer " + value + " before offset " + at);
    }
    return (int) value;
  }

  /// A signed integer, zig-zag in LEB128.
  public long varint() throws CorruptDataException {
    long raw = uvarint();
    return (raw >>> 1) ^ -(raw & 1);
  }

  /// Reads the count of the following elements, each of at least `smallest` bytes.
  public int count(int smallest) throws CorruptDataException {
    return checked(uvarint(), smallest);
  }

  private int checked(long count, int smallest) throws CorruptDataException {
    if (count < 0 || count > (end - at) / smallest) {
      throw new CorruptDataException(
          "a count of "
              + count
              + " before offset "
              + at
              + ", where "
              + (end - at)
              + " bytes are left");
    }
    return (int) count;
  }

  /// Reads a length-prefixed string.
  public String text() throws CorruptDataException {
    int length = count(1);
    int from = take(length);
    return new String(bytes, from, length, StandardCharsets.UTF_8);
  }

  /// Skips bytes, and returns the array index of the first.
  public int skip(int count) throws CorruptDataException {
    return take(count);
  }

  /// A copy of the next bytes.
  public byte[] raw(int count) throws CorruptDataException {
    int from = take(count);
    return java.util.Arrays.copyOfRange(bytes, from, from + count);
  }
}
