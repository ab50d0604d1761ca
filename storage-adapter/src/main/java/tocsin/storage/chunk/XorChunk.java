package tocsin.storage.chunk;

import tocsin.promql.value.SampleBuffer;
import tocsin.storage.codec.BitIn;
import tocsin.storage.codec.CorruptDataException;

/// Reads chunks of floats.
final class XorChunk {
  private static final int PEEKED = 57;

  private final BitIn in;
  private long valueBits;
  private int leading;
  private int significant;

  private XorChunk(byte[] data) {
    in = new BitIn(data, 2, data.length);
  }

  static void read(Chunk chunk, long fromExclusive, long toInclusive, SampleBuffer into)
      throws CorruptDataException {
    if (chunk.count() > 0) {
      new XorChunk(chunk.data()).read(chunk.count(), fromExclusive, toInclusive, into);
    }
  }

  private void read(int count, long fromExclusive, long toInclusive, SampleBuffer into)
      throws CorruptDataException {
    long timestamp = in.varint();
    valueBits = in.read(64);
    long distance = 0;
    for (int i = 0; ; ) {
      if (timestamp > toInclusive) {
        return;
      }
      if (timestamp > fromExclusive) {
        into.add(timestamp, Double.longBitsToDouble(valueBits));
      }
      if (++i == count) {
        return;
      }
      // Most samples keep the interval, and repeat the value or the window of changed bits.
      long ahead = i == 1 ? -1 : in.peek();
      if (ahead >>> 62 == 0b00) {
        in.skip(2);
      } else if (ahead >>> 61 == 0b010 && significant > 0 && significant <= PEEKED - 3) {
        in.skip(3 + significant);
        valueBits ^= (ahead << 3) >>> (64 - significant) << (64 - leading - significant);
      } else {
        distance = i == 1 ? in.uvarint() : distance + change();
        value();
      }
      timestamp += distance;
    }
  }

  private long change() throws CorruptDataException {
    return switch (in.ones(4)) {
      case 0 -> 0;
      case 1 -> in.signed(14);
      case 2 -> in.signed(17);
      case 3 -> in.signed(20);
      default -> in.read(64);
    };
  }

  private void value() throws CorruptDataException {
    if (!in.bit()) {
      return;
    }
    if (in.bit()) {
      leading = (int) in.read(5);
      significant = (int) in.read(6);
      significant = significant == 0 ? 64 : significant;
      if (leading + significant > 64) {
        throw new CorruptDataException(
            "invalid XOR value: " + significant + " significant bits, leading zeros: " + leading);
      }
    } else if (significant == 0) {
      throw new CorruptDataException("invalid XOR value: no previous bit window");
    }
    valueBits ^= in.read(significant) << (64 - leading - significant);
  }
}
