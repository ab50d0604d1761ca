package tocsin.storage.read;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.Spans;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Writes `io.prometheus.client.MetricFamily` messages, each preceded by its length.
record ProtobufExposition(NameEscaping escaping, Labels external) {
  /// A larger family continues in another message.
  private static final int MESSAGE_BYTES = 256 << 10;

  /// A span without buckets marks an empty histogram as native.
  private static final Spans MARKER = new Spans(new int[] {0}, new int[] {0});

  void write(List<FederatedSample> samples, OutputStream out) throws IOException {
    for (int next = 0; next < samples.size(); ) {
      FederatedSample first = samples.get(next);
      var family =
          new ProtoOut(1024).text(1, escaping.metric(first.name())).varint(3, number(first.type()));
      do {
        family.message(4, metric(samples.get(next++)));
      } while (next < samples.size()
          && samples.get(next).isSameFamily(first)
          && family.size() < MESSAGE_BYTES);
      out.write(new ByteOut(16).uvarint(family.size()).toBytes());
      out.write(family.toBytes());
    }
  }

  private static int number(FederatedSample.Type type) {
    return switch (type) {
      case UNTYPED -> 3;
      case HISTOGRAM -> 4;
      case GAUGE_HISTOGRAM -> 5;
    };
  }

  private ProtoOut metric(FederatedSample sample) {
    var metric = new ProtoOut(256);
    sample
        .exposedLabels(external)
        .forEach((name, value) -> SeriesProto.addLabel(metric, escaping.label(name), value));
    metric.varint(6, sample.timestamp());
    FloatHistogram histogram = sample.histogram();
    return histogram == null
        ? metric.message(5, new ProtoOut(16).f64(1, sample.value()))
        : metric.message(7, histogram(histogram));
  }

  private static ProtoOut histogram(FloatHistogram of) {
    var out = new ProtoOut(256).f64(2, of.sum()).f64(4, of.count());
    if (Histograms.isCustom(of)) {
      double[] counts = FederatedSample.cumulativeCounts(of);
      for (int i = 0; i < of.customValues().length; i++) {
        out.message(3, new ProtoOut(32).f64(2, of.customValues()[i]).f64(4, counts[i]));
      }
      return out;
    }
    out.zigzag(5, of.schema()).f64(6, of.zeroThreshold());
    // Prometheus takes a histogram without observations for one with integer counts, which
    // must not have spans for float buckets.
    if (of.count() == 0 || of.positiveBuckets().length + of.negativeBuckets().length == 0) {
      return spans(out.f64(8, of.zeroCount()), 12, MARKER);
    }
    spans(out.f64(8, of.zeroCount()), 9, of.negativeSpans()).f64s(11, of.negativeBuckets());
    return spans(out, 12, of.positiveSpans()).f64s(14, of.positiveBuckets());
  }

  private static ProtoOut spans(ProtoOut out, int field, Spans spans) {
    for (int i = 0; i < spans.offsets().length; i++) {
      out.message(
          field, new ProtoOut(16).zigzag(1, spans.offsets()[i]).varint(2, spans.lengths()[i]));
    }
    return out;
  }
}
