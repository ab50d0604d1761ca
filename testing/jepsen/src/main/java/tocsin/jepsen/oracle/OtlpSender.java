package tocsin.jepsen.oracle;

import java.util.List;
import java.util.Map;
import tocsin.labels.Labels;
import tocsin.storage.codec.ProtoOut;

/// Sends the samples of the [Pods] as an OpenTelemetry Collector does: cumulative, in protobuf,
/// with several resources in a request, and from a queue that keeps them until they are accepted.
final class OtlpSender implements AutoCloseable {
  private static final String PATH = "/api/v1/otlp/v1/metrics";
  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/x-protobuf");
  private static final int CUMULATIVE = 2;

  private final Pods pods;
  private final Phases phases;
  private final ExportQueue queue;
  private long part;

  OtlpSender(Pods pods, Phases phases, LoadBalancer balancer) {
    this.pods = pods;
    this.phases = phases;
    this.queue = new ExportQueue(balancer);
    queue.every(pods.partLength(), this::export);
  }

  private void export() {
    List<Sample> samples = pods.export(part++, phases.avoid(System.currentTimeMillis()));
    var request = new LoadBalancer.Request(Pods.JOB, PATH, HEADERS, encode(samples), samples, 0);
    queue.add(request);
  }

  private static byte[] encode(List<Sample> samples) {
    var request = message();
    for (Sample sample : samples) {
      Labels series = sample.series();
      var resource =
          message()
              .message(1, attribute("service.name", series.get("job")))
              .message(1, attribute("service.instance.id", series.get("instance")));
      var scope = message().message(2, metric(sample));
      request.message(1, message().message(1, resource).message(2, scope));
    }
    return request.toBytes();
  }

  private static ProtoOut metric(Sample sample) {
    double nanos = Double.longBitsToDouble(sample.timestamp() * 1_000_000);
    var data = message().message(1, message().f64(3, nanos).f64(4, sample.value()));
    String name = sample.series().get(Labels.METRIC_NAME);
    var metric = message().text(1, name.replace("_total", "").replace('_', '.'));
    return name.endsWith("_total")
        ? metric.message(7, data.varint(2, CUMULATIVE).varint(3, 1))
        : metric.message(5, data);
  }

  private static ProtoOut attribute(String name, String value) {
    return message().text(1, name).message(2, message().text(1, value));
  }

  private static ProtoOut message() {
    return new ProtoOut(64);
  }

  @Override
  public void close() {
    queue.close();
  }
}
