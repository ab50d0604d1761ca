package tocsin.server.api.alertmanager;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.server.api.alertmanager.AlertBounds.Bound;

/// Counts the alerts that are posted to the API.
public final class ApiMetrics {
  private final Counter received;
  private final Counter invalid;
  private final Counter oversized;
  private final Counter truncated;

  /// Registers the metrics.
  public ApiMetrics(PrometheusRegistry registry) {
    received =
        Counter.builder()
            .name("alertmanager_alerts_received_total")
            .help("The total number of received alerts.")
            .labelNames("status", "version")
            .register(registry);
    received.initLabelValues("firing", "v2");
    received.initLabelValues("resolved", "v2");
    invalid =
        Counter.builder()
            .name("alertmanager_alerts_invalid_total")
            .help("The total number of received alerts that were invalid.")
            .labelNames("version")
            .register(registry);
    invalid.initLabelValues("v2");
    oversized =
        Counter.builder()
            .name("tocsin_alerts_oversized_total")
            .help("Alerts rejected for exceeding a size limit.")
            .labelNames("reason")
            .register(registry);
    truncated =
        Counter.builder()
            .name("tocsin_alerts_truncated_total")
            .help("Posted alerts whose text was shortened to a size limit.")
            .register(registry);
    for (Bound bound : Bound.values()) {
      oversized.initLabelValues(bound.word());
    }
  }

  void received(List<Alert> alerts, Instant now) {
    long resolved = 0;
    for (Alert alert : alerts) {
      resolved += alert.isResolved(now) ? 1 : 0;
    }
    received.labelValues("resolved", "v2").inc(resolved);
    received.labelValues("firing", "v2").inc(alerts.size() - resolved);
  }

  void truncated(int alerts) {
    truncated.inc(alerts);
  }

  /// Oversized alerts also count as invalid.
  void refused(Rejections rejections) {
    invalid.labelValues("v2").inc(rejections.count());
    rejections
        .oversized()
        .forEach((bound, count) -> oversized.labelValues(bound.word()).inc(count));
  }
}
