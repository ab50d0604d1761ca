package tocsin.jepsen.process;

import java.util.function.LongToDoubleFunction;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Builds a remote write 1.0 request.
public final class WriteRequest {
  private final ProtoOut message = new ProtoOut(1 << 16);

  /// Adds a series with one sample. The labels are names and values, sorted by name.
  public WriteRequest add(long timestamp, double value, String... labels) {
    message.message(1, SeriesProto.addSample(SeriesProto.series(labels), timestamp, value));
    return this;
  }

  /// Adds a series with a sample at each of several times.
  public WriteRequest add(long[] timestamps, LongToDoubleFunction value, String... labels) {
    ProtoOut series = SeriesProto.series(labels);
    for (long timestamp : timestamps) {
      SeriesProto.addSample(series, timestamp, value.applyAsDouble(timestamp));
    }
    message.message(1, series);
    return this;
  }

  /// The compressed body.
  public byte[] body() {
    return SeriesProto.compress(message.toBytes());
  }
}
