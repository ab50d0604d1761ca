package tocsin.storage.otlp;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// The metrics of OTLP ingestion.
public final class OtlpMetrics {
  private final Counter stored;
  private final Counter rejected;
  private final Counter forwarded;
  private final Counter peerFailures;

  /// Registers the metrics.
  public OtlpMetrics(PrometheusRegistry registry) {
    stored = counter(registry, "stored", "OTLP data points stored.");
    rejected = counter(registry, "rejected", "OTLP data points rejected.");
    forwarded =
        Counter.builder()
            .name("tocsin_otlp_delta_forwarded_requests_total")
            .help(
                "OTLP requests with delta points that were sent to another member"
                    + " for conversion.")
            .register(registry);
    peerFailures =
        Counter.builder()
            .name("tocsin_otlp_delta_peer_failures_total")
            .help("Failed requests to other members during delta conversion.")
            .labelNames("request")
            .register(registry);
    peerFailures.initLabelValues("forward");
    peerFailures.initLabelValues("lookup");
  }

  private static Counter counter(PrometheusRegistry registry, String what, String help) {
    return Counter.builder()
        .name("tocsin_otlp_points_" + what + "_total")
        .help(help)
        .register(registry);
  }

  void read(long points, long refused) {
    stored.inc(points);
    rejected.inc(refused);
  }

  void forwarded() {
    forwarded.inc();
  }

  void peerFailed(String request) {
    peerFailures.labelValues(request).inc();
  }
}
