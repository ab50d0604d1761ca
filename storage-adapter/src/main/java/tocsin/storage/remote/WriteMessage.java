package tocsin.storage.remote;

import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;
import tocsin.storage.ingest.HistogramOut;

/// Messages of remote write 1.0, compressed.
final class WriteMessage {
  private static final int UNKNOWN = 0;
  private static final int GAUGE = 2;

  private WriteMessage() {}

  /// Samples as a `prometheus.WriteRequest`.
  static byte[] of(List<Sample> samples, Labels external) {
    var message = new ProtoOut(128 * samples.size());
    for (Sample sample : samples) {
      message.message(1, series(sample, external));
    }
    return SeriesProto.compress(message.toBytes());
  }

  /// Minimal metadata for the metrics that rules write.
  static byte[] metadata(Collection<String> metrics) {
    var message = new ProtoOut(64 * metrics.size());
    for (String metric : metrics) {
      boolean alerts = metric.equals("ALERTS") || metric.equals("ALERTS_FOR_STATE");
      var one = new ProtoOut(64).varint(1, alerts ? GAUGE : UNKNOWN).text(2, metric);
      message.message(3, one.text(4, "Written by rules of Tocsin."));
    }
    return SeriesProto.compress(message.toBytes());
  }

  /// Merges compressed messages. Concatenating protobuf messages appends their repeated fields.
  static byte[] joined(List<byte[]> messages) {
    return messages.size() == 1
        ? messages.getFirst()
        : SeriesProto.compress(uncompressed(messages));
  }

  /// Some samples of a message from [#of], which has one field for each.
  static byte[] slice(byte[] message, int from, int samples) {
    var in = new ProtoIn(uncompressed(List.of(message)));
    int start = skipFields(in, from);
    return SeriesProto.compress(Arrays.copyOfRange(in.bytes(), start, skipFields(in, samples)));
  }

  private static int skipFields(ProtoIn in, int fields) {
    try {
      for (int i = 0; i < fields && in.next(); i++) {
        in.skip();
      }
      return in.position();
    } catch (CorruptDataException e) {
      throw new IllegalArgumentException("not a remote-write message", e);
    }
  }

  private static byte[] uncompressed(List<byte[]> messages) {
    var snappy = new SnappyJavaDecompressor();
    int length = 0;
    for (byte[] each : messages) {
      length += snappy.getUncompressedLength(each, 0);
    }
    byte[] all = new byte[length];
    int at = 0;
    for (byte[] each : messages) {
      at += snappy.decompress(each, 0, each.length, all, at, length - at);
    }
    return all;
  }

  private static ProtoOut series(Sample sample, Labels external) {
    ProtoOut series = SeriesProto.series(withExternal(sample.labels(), external));
    FloatHistogram histogram = sample.histogram();
    if (histogram != null) {
      return series.message(4, HistogramOut.of(histogram, sample.timestampMillis()));
    }
    return SeriesProto.addSample(series, sample.timestampMillis(), sample.value());
  }

  /// A sample's own labels win.
  private static Labels withExternal(Labels own, Labels external) {
    if (external.isEmpty()) {
      return own;
    }
    var builder = external.toBuilder();
    own.forEachLabel(builder::set);
    return builder.build();
  }
}
