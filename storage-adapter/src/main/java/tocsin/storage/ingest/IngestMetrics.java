package tocsin.storage.ingest;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// The metrics of remote write ingestion.
public final class IngestMetrics {
  private final Counter invalidLabels;
  private final Counter exemplars;
  private final Histogram lag;

  /// Registers the metrics.
  public IngestMetrics(PrometheusRegistry registry) {
    lag =
        Histogram.builder()
            .name("tocsin_remote_write_lag_seconds")
            .help("Age of the newest sample in each remote write request received.")
            .classicOnly()
            .classicUpperBounds(1, 5, 10, 30, 60, 120, 300, 900, 3600)
            .register(registry);
    invalidLabels =
        Counter.builder()
            .name("prometheus_api_remote_write_invalid_labels_samples_total")
            .help("Remote write series dropped because their labels are invalid.")
            .register(registry);
    exemplars =
        Counter.builder()
            .name("prometheus_tsdb_exemplar_exemplars_appended_total")
            .help("Exemplars stored.")
            .register(registry);
  }

  void invalidLabels() {
    invalidLabels.inc();
  }

  void exemplars(long count) {
    exemplars.inc(count);
  }

  void lag(long millis) {
    lag.observe(Math.max(0, millis) / 1e3);
  }
}
