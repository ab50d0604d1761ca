package tocsin.storage.codec;

import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import java.util.Arrays;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;

/// Prometheus's `TimeSeries` message, and the compression of the requests that carry it.
public final class SeriesProto {
  private SeriesProto() {}

  /// Starts a series with its labels.
  public static ProtoOut series(Labels labels) {
    var series = new ProtoOut(256);
    labels.forEachLabel((name, value) -> addLabel(series, name, value));
    return series;
  }

  /// Starts a series with alternating label names and values, which are written as given.
  public static ProtoOut series(String... labels) {
    var series = new ProtoOut(256);
    for (int i = 0; i < labels.length; i += 2) {
      addLabel(series, labels[i], labels[i + 1]);
    }
    return series;
  }

  /// Adds a label to a series or an exemplar.
  public static void addLabel(ProtoOut to, String name, String value) {
    to.message(1, new ProtoOut(64).text(1, name).text(2, value));
  }

  /// Adds a float sample, and returns the series.
  public static ProtoOut addSample(ProtoOut series, long timestamp, double value) {
    return series.message(2, new ProtoOut(32).f64(1, value).varint(2, timestamp));
  }

  /// Reads the current field as a label.
  public static void readLabel(ProtoIn in, LabelsBuilder into) throws CorruptDataException {
    String name = "";
    String value = "";
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> value = in.text();
        default -> in.skip();
      }
    }
    in.leave(outer);
    into.set(name, value);
  }

  /// Compresses a message with Snappy's block format.
  public static byte[] compress(byte[] message) {
    return compress(message, message.length);
  }

  /// Compresses the first `length` bytes.
  public static byte[] compress(byte[] message, int length) {
    var snappy = new SnappyJavaCompressor();
    byte[] packed = new byte[snappy.maxCompressedLength(length)];
    return Arrays.copyOf(packed, snappy.compress(message, 0, length, packed, 0, packed.length));
  }
}
