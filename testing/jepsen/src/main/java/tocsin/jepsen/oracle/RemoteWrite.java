package tocsin.jepsen.oracle;

import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import java.util.ArrayList;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Reads and writes the float samples of remote write 1.0 requests.
final class RemoteWrite {
  private RemoteWrite() {}

  static byte[] encode(List<Sample> samples) {
    var request = new ProtoOut(1 << 16);
    for (Sample sample : samples) {
      ProtoOut series = SeriesProto.series(sample.series());
      request.message(1, SeriesProto.addSample(series, sample.timestamp(), sample.value()));
    }
    return SeriesProto.compress(request.toBytes());
  }

  static List<Sample> decode(byte[] body) throws CorruptDataException {
    var snappy = new SnappyJavaDecompressor();
    byte[] message = new byte[snappy.getUncompressedLength(body, 0)];
    snappy.decompress(body, 0, body.length, message, 0, message.length);
    var samples = new ArrayList<Sample>();
    var in = new ProtoIn(message);
    while (in.next()) {
      if (in.field() == 1) {
        readSeries(in, samples);
      } else {
        in.skip();
      }
    }
    return samples;
  }

  /// Senders write the labels before the samples.
  private static void readSeries(ProtoIn in, List<Sample> into) throws CorruptDataException {
    LabelsBuilder labels = Labels.EMPTY.toBuilder();
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> SeriesProto.readLabel(in, labels);
        case 2 -> into.add(readSample(in, labels.build()));
        default -> in.skip();
      }
    }
    in.leave(outer);
  }

  private static Sample readSample(ProtoIn in, Labels series) throws CorruptDataException {
    double value = 0;
    long timestamp = 0;
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> value = in.f64();
        case 2 -> timestamp = in.varint();
        default -> in.skip();
      }
    }
    in.leave(outer);
    return new Sample(series, timestamp, value);
  }
}
