package tocsin.mesh;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// The metrics of map replication.
final class MeshMetrics {
  private static final String MAP = "map";

  final Counter sent;
  final Counter received;
  final Counter repeated;
  final Counter unconfirmed;
  final Counter refused;
  final Counter repairs;
  final Counter skewed;
  final Counter dropped;
  final Gauge entries;
  final Gauge unlogged;
  final Gauge lag;
  final Gauge skew;

  private final PrometheusRegistry registry;

  MeshMetrics(PrometheusRegistry registry) {
    this.registry = registry;
    sent = counter("entries_sent", "Entries sent to peers.", MAP);
    received = counter("entries_received", "Entries received from peers.", MAP);
    repeated =
        counter("deltas_repeated", "Deltas sent again because they were not acknowledged.", MAP);
    unconfirmed =
        counter("writes_unconfirmed", "Writes completed without a peer's acknowledgement.", MAP);
    refused = counter("refused", "Frames and entries rejected.", "reason");
    repairs = counter("repairs", "Comparisons with a peer that found a difference.", MAP);
    skewed =
        counter(
            "future_timestamps", "Entries with a timestamp far ahead of this member's clock.", MAP);
    dropped =
        counter(
            "queued_dropped",
            "Changes dropped from a full peer queue; anti-entropy repairs them.",
            MAP);
    entries = gauge("entries", "Entries of a replicated map.", MAP);
    unlogged =
        gauge(
            "entries_unlogged",
            "Entries that are only in memory because writing them failed.",
            MAP);
    lag =
        gauge(
            "replication_lag_seconds",
            "Age of the oldest change that a live peer has not acknowledged, or for how"
                + " long a running peer has been unreachable.",
            MAP);
    skew = gauge("clock_skew_seconds", "How far a peer's clock is ahead of this member's.", "peer");
  }

  private Gauge gauge(String name, String help, String label) {
    return Gauge.builder()
        .name("tocsin_mesh_" + name)
        .help(help)
        .labelNames(label)
        .register(registry);
  }

  private Counter counter(String name, String help, String label) {
    return Counter.builder()
        .name("tocsin_mesh_" + name + "_total")
        .help(help)
        .labelNames(label)
        .register(registry);
  }
}
