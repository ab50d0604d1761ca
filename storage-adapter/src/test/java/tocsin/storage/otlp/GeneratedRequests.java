package tocsin.storage.otlp;

import static io.opentelemetry.proto.metrics.v1.AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.Exemplar;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import java.util.List;
import java.util.SplittableRandom;

/// Builds requests like a collector's batches, with OpenTelemetry's generated classes. All have the
/// same series; values depend on the seed.
final class GeneratedRequests {
  /// The points of a request: 5 services with 20 metrics of 10 points.
  static final int POINTS = 1000;

  private static final List<Double> BOUNDS =
      List.of(0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1.0, 2.5, 5.0, 7.5, 10.0);

  private final SplittableRandom random;
  private final long nanos;

  GeneratedRequests(long seed, long millis) {
    random = new SplittableRandom(seed);
    nanos = millis * 1_000_000;
  }

  /// Gauges and sums; if `mixed`, a fifth of the metrics are histograms and summaries instead.
  byte[] request(boolean mixed) {
    var request = ExportMetricsServiceRequest.newBuilder();
    for (int service = 0; service < 5; service++) {
      var resource = request.addResourceMetricsBuilder();
      resource
          .getResourceBuilder()
          .addAttributes(text("service.name", "checkout-" + service))
          .addAttributes(text("service.namespace", "shop"))
          .addAttributes(text("service.instance.id", "627cc493-f310-47de-" + service))
          .addAttributes(text("host.name", "node-zürich-" + service))
          .addAttributes(text("k8s.pod.name", "checkout-7d9f8b-" + service))
          .addAttributes(text("telemetry.sdk.language", "java"))
          .addAttributes(attribute("sampled", AnyValue.newBuilder().setBoolValue(true)))
          .addAttributes(attribute("ratio", AnyValue.newBuilder().setDoubleValue(0.25)))
          .addAttributes(attribute("build", AnyValue.newBuilder().setBytesValue(id(4, service))));
      var scope = resource.addScopeMetricsBuilder().setSchemaUrl("schemas/1.26.0");
      scope
          .getScopeBuilder()
          .setName("io.opentelemetry.jetty")
          .setVersion("2.9.0")
          .addAttributes(text("mode", "agent"));
      for (int number = 0; number < 20; number++) {
        Metric.Builder metric =
            scope
                .addMetricsBuilder()
                .setName("http.server.measure" + number)
                .setDescription("A measurement of HTTP server requests.")
                .setUnit(number % 2 == 0 ? "s" : "By");
        for (int point = 0; point < 10; point++) {
          add(metric, mixed ? number : 4 + number, point);
        }
      }
    }
    return request.build().toByteArray();
  }

  private void add(Metric.Builder metric, int kind, int point) {
    List<KeyValue> attributes =
        List.of(
            text("http.request.method", point % 2 == 0 ? "GET" : "POST"),
            text("http.route", "/api/v1/items/" + point),
            text("url.scheme", "https"),
            attribute("http.response.status_code", AnyValue.newBuilder().setIntValue(200)));
    int flags = random.nextInt(100) == 0 ? 1 : 0;
    switch (kind) {
      case 0, 1 ->
          metric
              .getHistogramBuilder()
              .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE)
              .addDataPoints(classic().addAllAttributes(attributes).setFlags(flags));
      case 2 ->
          metric
              .getExponentialHistogramBuilder()
              .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE)
              .addDataPoints(exponential(point).addAllAttributes(attributes).setFlags(flags));
      case 3 ->
          metric
              .getSummaryBuilder()
              .addDataPoints(summary().addAllAttributes(attributes).setFlags(flags));
      default -> {
        var number =
            NumberDataPoint.newBuilder()
                .setStartTimeUnixNano(1)
                .setTimeUnixNano(nanos)
                .addAllAttributes(attributes)
                .setFlags(flags);
        if (point == 0) {
          number.addExemplars(exemplar().setAsInt(random.nextInt(9)));
        }
        if (kind % 3 == 0) {
          metric.getGaugeBuilder().addDataPoints(number.setAsDouble(random.nextDouble()));
        } else {
          metric
              .getSumBuilder()
              .setAggregationTemporality(AGGREGATION_TEMPORALITY_CUMULATIVE)
              .setIsMonotonic(kind % 3 == 1)
              .addDataPoints(number.setAsInt(random.nextInt(-9, 1000)));
        }
      }
    }
  }

  private HistogramDataPoint.Builder classic() {
    var point =
        HistogramDataPoint.newBuilder()
            .setStartTimeUnixNano(1)
            .setTimeUnixNano(nanos)
            .setSum(random.nextDouble(100))
            .setMin(0.001)
            .setMax(12)
            .addAllExplicitBounds(BOUNDS)
            .addExemplars(exemplar().setAsDouble(random.nextDouble(12)));
    for (int i = 0; i <= BOUNDS.size(); i++) {
      long count = random.nextInt(50);
      point.addBucketCounts(count).setCount(point.getCount() + count);
    }
    return point;
  }

  private ExponentialHistogramDataPoint.Builder exponential(int number) {
    var point =
        ExponentialHistogramDataPoint.newBuilder()
            .setStartTimeUnixNano(1)
            .setTimeUnixNano(nanos)
            .setSum(random.nextDouble(100))
            .setScale(2 * number - 4)
            .setZeroThreshold(number * 1e-9)
            .setZeroCount(3)
            .setCount(5)
            .addExemplars(exemplar().setAsDouble(random.nextDouble(12)));
    point.getNegativeBuilder().setOffset(4).addBucketCounts(2);
    for (int i = 0; i < 40; i++) {
      long count = random.nextInt(200);
      point
          .setCount(point.getCount() + count)
          .getPositiveBuilder()
          .setOffset(-20)
          .addBucketCounts(count);
    }
    return point;
  }

  private SummaryDataPoint.Builder summary() {
    var point =
        SummaryDataPoint.newBuilder()
            .setStartTimeUnixNano(1)
            .setTimeUnixNano(nanos)
            .setCount(random.nextInt(1000))
            .setSum(random.nextDouble(100));
    for (double quantile : new double[] {0, 0.5, 0.99}) {
      point.addQuantileValuesBuilder().setQuantile(quantile).setValue(random.nextDouble());
    }
    return point;
  }

  private Exemplar.Builder exemplar() {
    return Exemplar.newBuilder()
        .setTimeUnixNano(nanos)
        .setTraceId(id(16, random.nextLong()))
        .setSpanId(id(8, random.nextLong()))
        .addFilteredAttributes(text("tenant", "a"));
  }

  private static ByteString id(int length, long seed) {
    byte[] bytes = new byte[length];
    new SplittableRandom(seed).nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  private static KeyValue text(String name, String value) {
    return attribute(name, AnyValue.newBuilder().setStringValue(value));
  }

  private static KeyValue attribute(String name, AnyValue.Builder value) {
    return KeyValue.newBuilder().setKey(name).setValue(value).build();
  }
}
