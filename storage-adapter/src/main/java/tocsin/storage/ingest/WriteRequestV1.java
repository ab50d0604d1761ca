package tocsin.storage.ingest;

import java.io.IOException;
import java.util.Optional;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.Scope;
import tocsin.reason.Reason;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;
import tocsin.storage.codec.SeriesProto;
import tocsin.storage.head.Exemplars.Exemplar;

/// A `prometheus.WriteRequest`.
final class WriteRequestV1 {
  private final ProtoIn in;
  private final RawLabels labels;
  private final IngestMetrics metrics;
  private final Metadata metadata;

  WriteRequestV1(byte[] message, IngestMetrics metrics, Metadata metadata, Optional<Scope> scope) {
    in = new ProtoIn(message);
    labels = new RawLabels(message, scope);
    this.metrics = metrics;
    this.metadata = metadata;
  }

  void into(RequestAppender appender) throws IOException {
    while (in.next()) {
      switch (in.field()) {
        case 1 -> series(appender);
        case 3 -> metadata();
        case 5 ->
            throw new CorruptDataException(
                "the body is a remote write 2.0 request; send it with the content"
                    + " type"
                    + " application/x-protobuf;proto=io.prometheus.write.v2.Request");
        default -> in.skip();
      }
    }
  }

  private void series(RequestAppender appender) throws IOException {
    int outer = in.enter();
    int from = in.position();
    int to = in.end();
    readLabels();
    in.range(from, to);
    String problem = labels.problem();
    if (problem != null) {
      metrics.invalidLabels();
      appender.reject(Reason.SAMPLE_INVALID, labels, problem);
    } else if (appender.on(labels)) {
      while (in.next()) {
        switch (in.field()) {
          case 2 -> appender.readSample(in, labels, /* hasStart= */ false);
          case 3 -> exemplar(appender);
          case 4 -> appender.readHistogram(in, labels);
          default -> in.skip();
        }
      }
    }
    in.range(to, to);
    in.leave(outer);
  }

  private void readLabels() throws CorruptDataException {
    labels.clear();
    while (in.next()) {
      if (in.field() == 1) {
        label();
      } else {
        in.skip();
      }
    }
    labels.seal();
  }

  private void label() throws CorruptDataException {
    int outer = in.enter();
    int name = 0;
    int nameLength = 0;
    int value = 0;
    int valueLength = 0;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> {
          nameLength = in.length();
          name = in.position();
          in.pass(nameLength);
        }
        case 2 -> {
          valueLength = in.length();
          value = in.position();
          in.pass(valueLength);
        }
        default -> in.skip();
      }
    }
    in.leave(outer);
    labels.add(name, nameLength, value, valueLength);
  }

  /// In this version, an invalid exemplar does not fail the request.
  private void exemplar(RequestAppender appender) throws CorruptDataException {
    var own = new LabelsBuilder();
    double value = 0;
    long timestamp = 0;
    int outer = in.enter();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> SeriesProto.readLabel(in, own);
        case 2 -> value = in.f64();
        case 3 -> timestamp = in.varint();
        default -> in.skip();
      }
    }
    in.leave(outer);
    String _ = appender.exemplar(new Exemplar(own.build(), value, timestamp));
  }

  private void metadata() throws CorruptDataException {
    int outer = in.enter();
    int type = 0;
    String metric = "";
    String help = "";
    String unit = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> type = (int) in.varint();
        case 2 -> metric = in.text();
        case 4 -> help = Metadata.text(in);
        case 5 -> unit = Metadata.text(in);
        default -> in.skip();
      }
    }
    in.leave(outer);
    if (!metric.isEmpty()) {
      metadata.put(metric, type, help, unit);
    }
  }
}
