package tocsin.storage.chunk;

import tocsin.storage.codec.BitIn;
import tocsin.storage.codec.BitOut;
import tocsin.storage.codec.CorruptDataException;

/// A column of floats inside a chunk of histograms: each XORed with the one before it, with its own
/// window of significant bits.
final class XorWindow {
  private long bits;
  private long window;

  /// Writes the first value as it is.
  void writeFirst(BitOut out, double value) {
    bits = Double.doubleToRawLongBits(value);
    out.write(bits, 64);
  }

  void write(BitOut out, double value) {
    long next = Double.doubleToRawLongBits(value);
    window = encode(out, next ^ bits, window);
    bits = next;
  }

  /// Writes the bits in which a value differs from the previous one, and returns the next window.
  ///
  /// @param window a mask of the bits that can be written without a new header; initially 0
  static long encode(BitOut out, long changed, long window) {
    if (changed == 0) {
      out.write(0, 1);
      return window;
    }
    long mask = window;
    if ((changed & ~mask) == 0) {
      out.write(0b10, 2);
    } else {
      int skipped = Math.min(31, Long.numberOfLeadingZeros(changed));
      mask = mask(skipped, Long.numberOfTrailingZeros(changed));
      out.write(0b11L << 11 | (long) skipped << 6 | (Long.bitCount(mask) & 0x3f), 13);
    }
    out.write(changed >>> Long.numberOfTrailingZeros(mask), Long.bitCount(mask));
    return mask;
  }

  static long mask(int leadingZeros, int trailingZeros) {
    return (-1L >>> leadingZeros) & (-1L << trailingZeros);
  }

  double readFirst(BitIn in) throws CorruptDataException {
    bits = in.read(64);
    return Double.longBitsToDouble(bits);
  }

  double read(BitIn in) throws CorruptDataException {
    if (in.bit()) {
      if (in.bit()) {
        int leading = (int) in.read(5);
        int significant = (int) in.read(6);
        significant = significant == 0 ? 64 : significant;
        if (leading + significant > 64) {
          throw new CorruptDataException(
              "invalid XOR value: " + significant + " significant bits, leading zeros: " + leading);
        }
        window = mask(leading, 64 - leading - significant);
      } else if (window == 0) {
        throw new CorruptDataException("invalid XOR value: no previous bit window");
      }
      bits ^= in.read(Long.bitCount(window)) << Long.numberOfTrailingZeros(window);
    }
    return Double.longBitsToDouble(bits);
  }
}
