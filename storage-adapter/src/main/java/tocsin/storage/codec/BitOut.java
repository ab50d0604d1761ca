package tocsin.storage.codec;

import java.util.Arrays;

/// Writes a bit stream, most significant bit first. Written bits do not change until `clear`, so
/// another thread may read a published prefix.
public final class BitOut {
  private byte[] bytes;
  private int bits;

  /// Creates an empty stream with an initial capacity in bytes.
  public BitOut(int capacity) {
    bytes = new byte[capacity];
  }

  /// Continues a stream of `bits` bits.
  public BitOut(byte[] bytes, int bits) {
    this.bytes = bytes;
    this.bits = bits;
  }

  /// Empties the stream. The buffer is reused unless it is much too large.
  public void clear() {
    if (bytes.length > 2 * size() + 64) {
      bytes = new byte[size()];
    } else {
      Arrays.fill(bytes, 0, size(), (byte) 0);
    }
    bits = 0;
  }

  /// The backing array, which is replaced when it grows.
  public byte[] array() {
    return bytes;
  }

  /// The number of bytes that hold the bits written.
  public int size() {
    return (bits + 7) >>> 3;
  }

  /// The number of bits written.
  public int bits() {
    return bits;
  }

  /// A copy of exactly what was written.
  public byte[] toBytes() {
    return Arrays.copyOf(bytes, size());
  }

  /// Writes the lowest `count` bits of a value.
  public void write(long value, int count) {
    int at = bits >>> 3;
    int used = bits & 7;
    int left = count;
    int needed = (bits + count + 7) >>> 3;
    if (needed > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(needed, bytes.length + (bytes.length >> 1) + 8));
    }
    byte[] into = bytes;
    bits += count;
    while (left > 0) {
      int room = 8 - used;
      if (left >= room) {
        into[at++] |= (byte) ((value >>> (left - room)) & ((1 << room) - 1));
        left -= room;
        used = 0;
      } else {
        into[at] |= (byte) ((value & ((1L << left) - 1)) << (room - left));
        left = 0;
      }
    }
  }

  /// An unsigned LEB128 integer.
  public void uvarint(long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      write((rest & 0x7f) | 0x80, 8);
      rest >>>= 7;
    }
    write(rest, 8);
  }

  /// A signed integer, zig-zag in LEB128.
  public void varint(long value) {
    uvarint((value << 1) ^ (value >> 63));
  }
}
