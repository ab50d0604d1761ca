package tocsin.storage.chunk;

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

    private final BitOut out;
    private long distance;
    private long valueBits;
    private int leading = NO_WINDOW;
    private int trailing;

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
        leading = from.u8();
        trailing = from.u8();
        int bits = from.number();
        out = new BitOut(from.raw((int) ((bits + 7L) >>> 3)), bits);
    }

    @Override
    void save(ByteOut into) {
        into.varint(minTime).varint(maxTime).uvarint(count).varint(distance).u64(valueBits);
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
        leading = NO_WINDOW;
        trailing = 0;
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
            value(bits ^ valueBits);
        }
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

    private void value(long xor) {
        if (xor == 0) {
            out.write(0, 1);
            return;
        }
        int newLeading = Math.min(31, Long.numberOfLeadingZeros(xor));
        int newTrailing = Long.numberOfTrailingZeros(xor);
        if (leading != NO_WINDOW && newLeading >= leading && newTrailing >= trailing) {
            out.write(0b10, 2);
            out.write(xor >>> trailing, 64 - leading - trailing);
            return;
        }
        leading = newLeading;
        trailing = newTrailing;
        int significant = 64 - newLeading - newTrailing;
        out.write(0b11L << 11 | (long) newLeading << 6 | (significant & 0x3f), 13);
        out.write(xor >>> newTrailing, significant);
    }

    /// The bits of the last value.
    public long lastBits() {
        return valueBits;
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
