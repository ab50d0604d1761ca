package tocsin.server.shadow;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import tocsin.replica.ReplicatedMap;

/// Stores what both systems notified. Confined to the loop of its map.
final class ObservationLog {
  static final int MAX_ENTRIES = 50_000;

  private final ReplicatedMap<String, Observation> map;
  private final Counter observed;
  private final Counter dropped;

  ObservationLog(ReplicatedMap<String, Observation> map, PrometheusRegistry registry) {
    this.map = map;
    observed =
        Counter.builder()
            .name("tocsin_shadow_notifications_total")
            .help("Notifications that Tocsin would have sent, and copies from" + " Alertmanager.")
            .labelNames("source")
            .register(registry);
    observed.initLabelValues("tocsin");
    observed.initLabelValues("alertmanager");
    dropped =
        Counter.builder()
            .name("tocsin_shadow_notifications_dropped_total")
            .help("Notifications left out of the shadow report because it was full.")
            .register(registry);
  }

  CompletionStage<Void> add(Observation observation) {
    observed.labelValues(observation.fromAlertmanager() ? "alertmanager" : "tocsin").inc();
    if (map.size() >= MAX_ENTRIES) {
      dropped.inc();
      return CompletableFuture.completedFuture(null);
    }
    return map.put(UUID.randomUUID().toString(), observation);
  }

  /// The copies of Alertmanager's notifications to a receiver.
  Stream<Observation> copiesFor(String receiver) {
    return all().stream()
        .filter(each -> each.fromAlertmanager() && each.receiver().equals(receiver));
  }

  List<Observation> all() {
    var all = new ArrayList<Observation>(map.size());
    map.forEach((_, observation) -> all.add(observation));
    return all;
  }
}
