package tocsin.jepsen.process;

import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.internal.SeriesProto;

/// Builds a remote write 1.0 request.
public final class WriteRequest {
    private final ProtoOut message = new ProtoOut(1 << 16);

    /// Adds a series with one sample. The labels are names and values, sorted by name.
    public WriteRequest add(long timestamp, double value, String... labels) {
        message.message(1, SeriesProto.addSample(SeriesProto.series(labels), timestamp, value));
        return this;
    }

    /// The compressed body.
    public byte[] body() {
        return SeriesProto.compress(message.toBytes());
    }
}
