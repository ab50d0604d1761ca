package tocsin.storage.replication;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/// The metrics of sample replication.
final class ReplicationMetrics {
  final Histogram lag;
  final Counter unreplicatedWrites;
  final Counter copiedBytes;
  final Counter rejectedSeries;
  final Counter failures;
  final Counter unreadableBlocks;
  private final PrometheusRegistry registry;

  ReplicationMetrics(PrometheusRegistry registry) {
    this.registry = registry;
    lag =
        Histogram.builder()
            .name("tocsin_sample_replication_lag_seconds")
            .help("Time from accepting a batch of samples until each peer has stored" + " it.")
            .classicOnly()
            .classicUpperBounds(0.005, 0.025, 0.1, 0.25, 0.5, 1, 2.5, 10)
            .register(registry);
    unreplicatedWrites =
        counter(
            "tocsin_sample_replication_unreplicated_writes_total",
            "Writes acknowledged without a second copy. A standalone member counts" + " none.");
    copiedBytes =
        counter(
            "tocsin_sample_replication_copied_bytes_total",
            "Bytes of head chunks and blocks copied from peers.");
    rejectedSeries =
        counter(
            "tocsin_sample_replication_rejected_series_total",
            "Times that this member's limits rejected a series from a peer.");
    unreadableBlocks =
        counter(
            "tocsin_sample_replication_unreadable_blocks_total",
            "Blocks that were copied from a peer and could not be read.");
    failures =
        counter(
            "tocsin_sample_replication_failures_total",
            "Failed attempts to stream or copy samples from a peer.");
  }

  void export(Supplier<ReplicationStatus> status) {
    gauge(
        "tocsin_sample_replication_complete",
        "1 if this member has all samples of its live peers.",
        () -> status.get().isComplete() ? 1 : 0);
    gauge(
        "tocsin_sample_replication_pending_series",
        "Series that remain in the running copy of a peer's head.",
        () -> status.get().pendingSeries());
    gauge(
        "tocsin_sample_replication_pending_blocks",
        "Blocks that remain to be copied from peers.",
        () -> status.get().pendingBlocks());
  }

  private Counter counter(String name, String help) {
    return Counter.builder().name(name).help(help).register(registry);
  }

  private void gauge(String name, String help, DoubleSupplier value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback -> callback.call(value.getAsDouble()))
        .register(registry);
  }
}
