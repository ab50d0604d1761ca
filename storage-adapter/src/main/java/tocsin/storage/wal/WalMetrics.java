package tocsin.storage.wal;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Summary;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// The metrics of a WAL, under Prometheus's names.
public final class WalMetrics {
  private final Summary sync;
  private final Counter completed;
  private final Counter failed;
  private final Counter corruptions;
  private final Counter truncations;
  private final Counter flushes;
  private final Gauge segment;

  private static final String MAIN = "prometheus_tsdb_wal_";
  private static final String LATE = "prometheus_tsdb_out_of_order_wbl_";

  /// Registers the metrics of the main log.
  public WalMetrics(PrometheusRegistry registry) {
    this(registry, MAIN);
  }

  /// Registers the metrics of the out-of-order log.
  public static WalMetrics late(PrometheusRegistry registry) {
    return new WalMetrics(registry, LATE);
  }

  private WalMetrics(PrometheusRegistry registry, String prefix) {
    sync =
        Summary.builder()
            .name(prefix + "fsync_duration_seconds")
            .help("Duration of WAL fsyncs.")
            .quantile(0.5)
            .quantile(0.9)
            .quantile(0.99)
            .register(registry);
    completed = counter(registry, prefix + "completed_pages_total", "WAL pages completed.");
    failed = counter(registry, prefix + "writes_failed_total", "WAL writes that failed.");
    flushes = counter(registry, prefix + "page_flushes_total", "WAL flushes.");
    truncations = counter(registry, prefix + "truncations_total", "WAL truncations.");
    corruptions = counter(registry, prefix + "corruptions_total", "Corrupt WAL segments found.");
    segment =
        Gauge.builder()
            .name(prefix + "segment_current")
            .help("Number of the current WAL segment.")
            .register(registry);
  }

  private static Counter counter(PrometheusRegistry registry, String name, String help) {
    return Counter.builder().name(name).help(help).register(registry);
  }

  void synced(double seconds) {
    sync.observe(seconds);
  }

  void flushed(long pages) {
    flushes.inc();
    completed.inc(pages);
  }

  void failed() {
    failed.inc();
  }

  void truncated() {
    truncations.inc();
  }

  void corrupt() {
    corruptions.inc();
  }

  void segment(int number) {
    segment.set(number);
  }
}
