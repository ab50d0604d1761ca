package tocsin.server.http.security;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.List;

/// Metrics of the web configuration, the certificate and authentication.
final class WebConfigMetrics {
  private final Gauge reloadSuccessful;
  private final Gauge certificateExpiry;
  private final Counter rejected;

  private final Counter logins;

  WebConfigMetrics(PrometheusRegistry registry) {
    reloadSuccessful =
        Gauge.builder()
            .name("tocsin_web_config_last_reload_successful")
            .help("Whether the web configuration and its TLS files last loaded" + " successfully.")
            .register(registry);
    certificateExpiry =
        Gauge.builder()
            .name("tocsin_web_certificate_not_after_timestamp_seconds")
            .help("Expiry time of the server certificate; 0 without TLS.")
            .register(registry);
    rejected =
        Counter.builder()
            .name("tocsin_web_requests_rejected_total")
            .help("Requests rejected by authentication or the rate limit.")
            .labelNames("reason")
            .register(registry);

    logins =
        Counter.builder()
            .name("tocsin_web_logins_total")
            .help("OpenID Connect logins.")
            .labelNames("result")
            .register(registry);
    for (String reason : List.of("unauthorized", "forbidden", "busy", "rate_limit")) {
      rejected.initLabelValues(reason);
    }
    logins.initLabelValues("success");
    logins.initLabelValues("failure");
  }

  void reloaded(boolean success) {
    reloadSuccessful.set(success ? 1 : 0);
  }

  void certificate(Instant expiry) {
    certificateExpiry.set((double) expiry.getEpochSecond());
  }

  void rejected(String reason) {
    rejected.labelValues(reason).inc();
  }

  void login(boolean success) {
    logins.labelValues(success ? "success" : "failure").inc();
  }
}
