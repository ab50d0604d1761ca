package tocsin.storage.otlp;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntToLongFunction;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RejectionListener;
import tocsin.storage.local.LocalStore;
import tocsin.storage.otlp.OtlpMetric.Kind;

/// The receiver with OpenTelemetry's generated classes in place of our decoder: the reference for
/// tests and the benchmark. It handles valid requests with scalar attributes, and throws otherwise.
final class GeneratedDecoder {
  private final OtlpTranslation rules;
  private final OtlpNames names;
  private final OtlpPointWriter writer;
  private final Metadata metadata;
  private long earliest;
  private long newest;

  private GeneratedDecoder(OtlpTranslation rules, OtlpPointWriter writer, Metadata metadata) {
    this.rules = rules;
    this.names = new OtlpNames(rules);
    this.writer = writer;
    this.metadata = metadata;
  }

  static void write(
      byte[] message, LocalStore store, OtlpTranslation rules, Metadata metadata, long now)
      throws IOException, RefusedPointException {
    var batch = store.batch();
    var writer =
        new OtlpPointWriter(
            batch,
            ReplicaFilter.NONE,
            rules,
            now,
            /* zerosAtStarts= */ false,
            RejectionListener.NONE,
            Optional.empty());
    var decoder = new GeneratedDecoder(rules, writer, metadata);
    for (var resource : ExportMetricsServiceRequest.parseFrom(message).getResourceMetricsList()) {
      decoder.resource(resource);
    }
    batch.commit();
  }

  private void resource(ResourceMetrics all) throws IOException, RefusedPointException {
    var resource = new OtlpResource(attributes(all.getResource().getAttributesList()), rules);
    earliest = Long.MAX_VALUE;
    newest = Long.MIN_VALUE;
    for (ScopeMetrics part : all.getScopeMetricsList()) {
      var scope = part.getScope();
      OtlpResource scoped =
          resource.of(
              new OtlpResource.Scope(
                  scope.getName(),
                  scope.getVersion(),
                  part.getSchemaUrl(),
                  attributes(scope.getAttributesList())));
      for (Metric metric : part.getMetricsList()) {
        metric(scoped, metric);
      }
    }
    Optional<Labels> info = resource.targetInfo();
    if (newest != Long.MIN_VALUE && info.isPresent()) {
      writer.targetInfo(info.get(), earliest, newest, rules.lookback().toMillis() / 2, 300);
      metadata.put("target_info", 2, "Target metadata", "");
    }
  }

  private void metric(OtlpResource resource, Metric metric)
      throws IOException, RefusedPointException {
    var points = new ArrayList<OtlpPoint>();
    Kind kind = Kind.UNKNOWN;
    int temporality = 0;
    if (metric.hasGauge()) {
      kind = Kind.GAUGE;
      metric.getGauge().getDataPointsList().forEach(each -> points.add(point(each)));
    } else if (metric.hasSum()) {
      kind = Kind.SUM;
      temporality = metric.getSum().getAggregationTemporalityValue();
      metric.getSum().getDataPointsList().forEach(each -> points.add(point(each)));
    } else if (metric.hasHistogram()) {
      kind = Kind.HISTOGRAM;
      temporality = metric.getHistogram().getAggregationTemporalityValue();
      metric.getHistogram().getDataPointsList().forEach(each -> points.add(point(each)));
    } else if (metric.hasExponentialHistogram()) {
      kind = Kind.EXPONENTIAL;
      temporality = metric.getExponentialHistogram().getAggregationTemporalityValue();
      metric.getExponentialHistogram().getDataPointsList().forEach(each -> points.add(point(each)));
    } else if (metric.hasSummary()) {
      kind = Kind.SUMMARY;
      metric.getSummary().getDataPointsList().forEach(each -> points.add(point(each)));
    }
    var described =
        new OtlpMetric(
            metric.getName(),
            metric.getDescription(),
            metric.getUnit(),
            kind,
            metric.getSum().getIsMonotonic(),
            temporality,
            0,
            0);
    described.check();
    String name = names.metric(described);
    metadata.put(name, described.type(), described.description(), names.unit(described));
    for (OtlpPoint point : points) {
      long at = writer.write(name, resource, point);
      earliest = Math.min(earliest, at);
      newest = Math.max(newest, at);
    }
  }

  private static OtlpPoint point(NumberDataPoint of) {
    return new OtlpPoint.Single(
        basis(of.getAttributesList(), of.getTimeUnixNano(), of.getFlags(), of.getExemplarsList()),
        of.hasAsInt()
            ? OptionalDouble.of((double) of.getAsInt())
            : optional(of.hasAsDouble(), of.getAsDouble()));
  }

  private static OtlpPoint point(HistogramDataPoint of) {
    double[] bounds = new double[of.getExplicitBoundsCount()];
    for (int i = 0; i < bounds.length; i++) {
      bounds[i] = of.getExplicitBounds(i);
    }
    return new OtlpPoint.Histogram(
        basis(of.getAttributesList(), of.getTimeUnixNano(), of.getFlags(), of.getExemplarsList()),
        of.getCount(),
        optional(of.hasSum(), of.getSum()),
        longs(of.getBucketCountsCount(), of::getBucketCounts),
        bounds);
  }

  private static OtlpPoint point(ExponentialHistogramDataPoint of) {
    return new OtlpPoint.Exponential(
        basis(of.getAttributesList(), of.getTimeUnixNano(), of.getFlags(), of.getExemplarsList()),
        of.getCount(),
        optional(of.hasSum(), of.getSum()),
        of.getScale(),
        of.getZeroCount(),
        of.getZeroThreshold(),
        buckets(of.getPositive()),
        buckets(of.getNegative()));
  }

  private static OtlpPoint point(SummaryDataPoint of) {
    double[] quantiles = new double[of.getQuantileValuesCount()];
    double[] values = new double[quantiles.length];
    for (int i = 0; i < quantiles.length; i++) {
      quantiles[i] = of.getQuantileValues(i).getQuantile();
      values[i] = of.getQuantileValues(i).getValue();
    }
    return new OtlpPoint.Summary(
        basis(of.getAttributesList(), of.getTimeUnixNano(), of.getFlags(), List.of()),
        of.getCount(),
        of.getSum(),
        quantiles,
        values);
  }

  private static OtlpPoint.Buckets buckets(ExponentialHistogramDataPoint.Buckets of) {
    return new OtlpPoint.Buckets(
        of.getOffset(), longs(of.getBucketCountsCount(), of::getBucketCounts));
  }

  private static long[] longs(int count, IntToLongFunction element) {
    long[] all = new long[count];
    for (int i = 0; i < count; i++) {
      all[i] = element.applyAsLong(i);
    }
    return all;
  }

  private static OptionalDouble optional(boolean present, double value) {
    return present ? OptionalDouble.of(value) : OptionalDouble.empty();
  }

  private static OtlpPoint.Basis basis(
      List<KeyValue> attributes,
      long nanos,
      int flags,
      List<io.opentelemetry.proto.metrics.v1.Exemplar> sent) {
    var exemplars = new ArrayList<Exemplar>(sent.size());
    for (var each : sent) {
      var labels =
          new LabelsBuilder()
              .set("trace_id", hex(each.getTraceId()))
              .set("span_id", hex(each.getSpanId()));
      attributes(each.getFilteredAttributesList())
          .forEach(attribute -> labels.set(attribute.name(), attribute.text()));
      double value = each.hasAsInt() ? (double) each.getAsInt() : each.getAsDouble();
      exemplars.add(new Exemplar(labels.build(), value, each.getTimeUnixNano() / 1_000_000));
    }
    return new OtlpPoint.Basis(attributes(attributes), 0, nanos, (flags & 1) != 0, exemplars);
  }

  private static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }

  private static List<OtlpAttribute> attributes(List<KeyValue> sent) {
    var all = new ArrayList<OtlpAttribute>(sent.size());
    for (KeyValue each : sent) {
      all.add(new OtlpAttribute(each.getKey(), text(each.getValue())));
    }
    return all;
  }

  private static String text(AnyValue value) {
    return switch (value.getValueCase()) {
      case STRING_VALUE -> value.getStringValue();
      case BOOL_VALUE -> String.valueOf(value.getBoolValue());
      case INT_VALUE -> String.valueOf(value.getIntValue());
      case DOUBLE_VALUE -> OtlpAttribute.number(value.getDoubleValue());
      case BYTES_VALUE -> Base64.getEncoder().encodeToString(value.getBytesValue().toByteArray());
      default -> throw new IllegalArgumentException("not a scalar: " + value);
    };
  }
}
