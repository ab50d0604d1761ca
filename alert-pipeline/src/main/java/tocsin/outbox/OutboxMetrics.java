package tocsin.outbox;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.HashMap;
import java.util.Map;

/// Outbox metrics. Updated on the pipeline's loop.
public final class OutboxMetrics {
  private static final String[] PLACE = {"receiver", "integration"};

  private final Gauge outboxEntries;
  private final Gauge queued;
  private final Gauge paused;
  private final Counter merged;
  private final Counter digests;
  private final Counter digested;
  private final Counter fallbacks;
  private final Counter evicted;
  private final Map<String, Integer> counts = new HashMap<>();
  private int dead;

  /// Registers the metrics.
  OutboxMetrics(PrometheusRegistry registry) {
    outboxEntries =
        Gauge.builder()
            .name("tocsin_outbox_entries")
            .help("Undelivered notifications in the cluster, by state.")
            .labelNames("receiver", "integration", "state")
            .register(registry);
    queued = gauge(registry, "queued", "Notifications queued on this member.");
    paused = gauge(registry, "paused", "1 while rate limited (429, Retry-After).");
    merged = counter(registry, "merged", "Flushes that superseded an undelivered one.");
    digests = counter(registry, "digests", "Digests delivered.");
    digested = counter(registry, "digested_groups", "Groups delivered in digests.");
    fallbacks = counter(registry, "fallbacks", "Groups handed to a fallback receiver.");
    evicted =
        Counter.builder()
            .name("tocsin_outbox_dead_letters_evicted_total")
            .help("Dead letters evicted at the limit.")
            .register(registry);
  }

  private static Gauge gauge(PrometheusRegistry registry, String name, String help) {
    return Gauge.builder()
        .name("tocsin_outbox_" + name)
        .help(help)
        .labelNames(PLACE)
        .register(registry);
  }

  private static Counter counter(PrometheusRegistry registry, String name, String help) {
    return Counter.builder()
        .name("tocsin_outbox_" + name + "_total")
        .help(help)
        .labelNames(PLACE)
        .register(registry);
  }

  void count(IntegrationId place, OutboxEntry entry, int change) {
    if (entry.isOpen()) {
      String state = entry.state().word();
      String series = place.receiver() + "\n" + place.integration() + "\n" + state;
      int now = counts.merge(series, change, Integer::sum);
      outboxEntries.labelValues(place.receiver(), place.integration(), state).set(now);
      dead += entry.state() == OutboxEntry.State.DEAD ? change : 0;
    }
  }

  int dead() {
    return dead;
  }

  /// Shows the state of a destination's queue.
  public void queueChanged(IntegrationId place, int size, boolean isPaused) {
    queued.labelValues(place.receiver(), place.integration()).set(size);
    paused.labelValues(place.receiver(), place.integration()).set(isPaused ? 1 : 0);
  }

  /// Counts a flush that superseded an undelivered one.
  public void merged(IntegrationId place) {
    merged.labelValues(place.receiver(), place.integration()).inc();
  }

  /// Counts a delivered digest.
  public void digested(IntegrationId place, int groups) {
    digests.labelValues(place.receiver(), place.integration()).inc();
    digested.labelValues(place.receiver(), place.integration()).inc(groups);
  }

  /// Counts a group that was passed to a fallback receiver.
  public void fellBack(IntegrationId place) {
    fallbacks.labelValues(place.receiver(), place.integration()).inc();
  }

  void evicted() {
    evicted.inc();
  }
}
