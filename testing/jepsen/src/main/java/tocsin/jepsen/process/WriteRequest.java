package tocsin.jepsen.process;

import io.airlift.compress.v3.snappy.SnappyJavaCompressor;

import tocsin.storage.codec.ProtoOut;

import java.util.Arrays;

/// Builds a remote write 1.0 request.
public final class WriteRequest {
    private final ProtoOut message = new ProtoOut(1 << 16);

    /// Adds a series with one sample. The labels are names and values, sorted by name.
    public WriteRequest add(long timestamp, double value, String... labels) {
        var series = new ProtoOut(256);
        for (int i = 0; i < labels.length; i += 2) {
            series.message(1, new ProtoOut(64).text(1, labels[i]).text(2, labels[i + 1]));
        }
        message.message(1, series.message(2, new ProtoOut(32).f64(1, value).varint(2, timestamp)));
        return this;
    }

    /// The compressed body.
    public byte[] body() {
        byte[] plain = message.toBytes();
        var snappy = new SnappyJavaCompressor();
        byte[] packed = new byte[snappy.maxCompressedLength(plain.length)];
        return Arrays.copyOf(
                packed, snappy.compress(plain, 0, plain.length, packed, 0, packed.length));
    }
}
