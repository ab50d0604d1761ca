package tocsin.server.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleSupplier;
import tocsin.durable.DurableLog;
import tocsin.mesh.Links;
import tocsin.server.member.cluster.MissingPeers;

/// Alertmanager's cluster metrics, and the metrics of the maps' logs.
public final class ClusterMetrics {
  private final PrometheusRegistry registry;

  /// Prepares to register metrics.
  public ClusterMetrics(PrometheusRegistry registry) {
    this.registry = registry;
  }

  /// Registers the membership metrics.
  public void members(Links links, boolean enabled) {
    gauge("alertmanager_cluster_enabled", "1 if clustering is enabled.", () -> enabled ? 1 : 0);
    if (!enabled) {
      return;
    }
    gauge(
        "alertmanager_cluster_members",
        "Live members, including this one.",
        () -> links.peers().size() + 1.0);
    gauge(
        "alertmanager_cluster_failed_peers",
        "Peers that failed, or are configured but unreachable.",
        new MissingPeers(links)::unreachable);
    gauge(
        "alertmanager_peer_position",
        "Position of this member among the live members, by name.",
        () -> position(links));
    GaugeWithCallback.builder()
        .name("alertmanager_cluster_peer_info")
        .help("Always 1, with this member's name as a label.")
        .labelNames("peer")
        .callback(gauge -> gauge.call(1, links.self()))
        .register(registry);
    health(links);
    updates("sent");
    updates("received");
    joinsAndLeaves(links);
  }

  /// Alertmanager gossips one message for each entry, so entries are the comparable count.
  private void updates(String direction) {
    String source = "tocsin_mesh_entries_" + direction;
    CounterWithCallback.builder()
        .name("alertmanager_cluster_messages_" + direction + "_total")
        .help("Replicated entries " + direction + ".")
        .labelNames("msg_type")
        .callback(counter -> counter.call(sum(source), "update"))
        .register(registry);
  }

  private double sum(String counter) {
    return registry.scrape(name -> name.startsWith(counter)).stream()
        .filter(CounterSnapshot.class::isInstance)
        .flatMap(snapshot -> ((CounterSnapshot) snapshot).getDataPoints().stream())
        .mapToDouble(CounterSnapshot.CounterDataPointSnapshot::getValue)
        .sum();
  }

  private void health(Links links) {
    gauge(
        "alertmanager_cluster_health_score",
        "Local health score, from 0 (healthy) to 3.",
        links::unwell);
    counter(
        "tocsin_mesh_suspicions",
        "Failure suspicions that this member raised.",
        links::accusations);
    counter(
        "tocsin_mesh_refutations", "Failure suspicions refuted by this member.", links::denials);
  }

  private static double position(Links links) {
    return links.peers().stream().filter(peer -> peer.name().compareTo(links.self()) < 0).count();
  }

  private void joinsAndLeaves(Links links) {
    Counter joined = counter("alertmanager_cluster_peers_joined", "joined");
    Counter left = counter("alertmanager_cluster_peers_left", "left");
    AtomicReference<Set<String>> before = new AtomicReference<>(Set.of());
    Runnable look =
        () -> {
          Set<String> now = new HashSet<>();
          links.peers().forEach(peer -> now.add(peer.name()));
          Set<String> then = before.getAndSet(now);
          joined.inc(now.stream().filter(name -> !then.contains(name)).count());
          left.inc(then.stream().filter(name -> !now.contains(name)).count());
        };
    links.watch(look);
    look.run();
  }

  private Counter counter(String name, String what) {
    return Counter.builder()
        .name(name + "_total")
        .help("Peers that have " + what + ".")
        .register(registry);
  }

  private void counter(String name, String help, DoubleSupplier value) {
    CounterWithCallback.builder()
        .name(name + "_total")
        .help(help)
        .callback(counter -> counter.call(value.getAsDouble()))
        .register(registry);
  }

  private void gauge(String name, String help, DoubleSupplier value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(gauge -> gauge.call(value.getAsDouble()))
        .register(registry);
  }

  /// Registers the metrics of the logs, including those added to `logs` later.
  public void logs(Map<String, DurableLog> logs) {
    for (String map : List.of("silences", "nflog")) {
      gauge(
          "alertmanager_" + map + "_snapshot_size_bytes",
          "Size of the " + map + " map on disk.",
          () -> Optional.ofNullable(logs.get(map)).map(log -> (double) log.size()).orElse(0.0));
    }
    byMap("tocsin_log_size_bytes", "Size of a replicated map's log.", logs, DurableLog::size);
    byMap(
        "tocsin_log_lost_bytes",
        "Corrupt bytes found in a replicated map's log at start-up.",
        logs,
        DurableLog::lost);
    byMap(
        "tocsin_log_refused",
        "1 while writes to a replicated map's log are failing.",
        logs,
        log -> log.trouble().isPresent() ? 1 : 0);
  }

  private void byMap(
      String name,
      String help,
      Map<String, DurableLog> logs,
      java.util.function.ToDoubleFunction<DurableLog> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("map")
        .callback(gauge ->
            List.copyOf(logs.entrySet())
                .forEach(log -> gauge.call(value.applyAsDouble(log.getValue()), log.getKey())))
        .register(registry);
  }
}
