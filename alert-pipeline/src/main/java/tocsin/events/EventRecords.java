package tocsin.events;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.events.EventRecord.Trigger;
import tocsin.labels.Fingerprint;
import tocsin.memory.MemoryPool;
import tocsin.replica.ReplicatedMap;

/// The map `events`, with its indexes and its limit. Confined to the loop of the map.
public final class EventRecords {
  /// A record in the map and in the indexes.
  private static final int RECORD_BYTES = 600;

  /// The records of one sender may take this fraction of the memory for alerts.
  private static final int SHARE_DIVISOR = 8;

  private final ReplicatedMap<EventKey, EventRecord> map;
  private final MemoryPool memory;
  private final Counter unrecorded;
  private final SetMultimap<Fingerprint, EventKey> byAlert = LinkedHashMultimap.create(16, 1);
  private final SetMultimap<Long, EventKey> byLineage = LinkedHashMultimap.create(16, 1);

  public EventRecords(
      ReplicatedMap<EventKey, EventRecord> map, MemoryPool memory, PrometheusRegistry registry) {
    this.map = map;
    this.memory = memory;
    unrecorded =
        Counter.builder()
            .name("tocsin_events_unordered_total")
            .help("Events that were applied without a record of their order, for lack of memory.")
            .register(registry);
    map.forEach((key, record) -> index(key, Optional.empty(), Optional.of(record)));
    map.watch(this::index);
  }

  private void index(EventKey key, Optional<EventRecord> before, Optional<EventRecord> after) {
    for (Trigger old : before.orElse(EventRecord.NONE).triggers().values()) {
      byAlert.remove(old.alert(), key);
      old.origin().ifPresent(origin -> byLineage.remove(origin.lineage(), key));
    }
    for (Trigger next : after.orElse(EventRecord.NONE).triggers().values()) {
      byAlert.put(next.alert(), key);
      next.origin().ifPresent(origin -> byLineage.put(origin.lineage(), key));
    }
    if (before.isPresent() != after.isPresent()) {
      memory.add(owner(key), after.isPresent() ? RECORD_BYTES : -RECORD_BYTES);
    }
  }

  private static String owner(EventKey key) {
    return "the keys of " + key.sender();
  }

  /// Adds a listener for the keys whose record has changed.
  void watch(Consumer<EventKey> listener) {
    map.watch((key, _, _) -> listener.accept(key));
  }

  EventRecord get(EventKey key) {
    return map.get(key).orElse(EventRecord.NONE);
  }

  /// Completes once the record is durable, and the live peers have it. At the limit, the record of
  /// a new key is dropped, and only its alert shows the event.
  CompletableFuture<Void> put(EventKey key, EventRecord record) {
    if (map.get(key).isEmpty() && memory.usedBy(owner(key)) >= memory.limit() / SHARE_DIVISOR) {
      unrecorded.inc();
      return CompletableFuture.completedFuture(null);
    }
    return map.put(key, record).toCompletableFuture();
  }

  /// A sender's `labels` can give several keys one alert.
  Set<EventKey> keysOf(Alert alert) {
    var keys = new LinkedHashSet<>(byAlert.get(alert.fingerprint()));
    EventKey.in(alert.labels()).ifPresent(keys::add);
    return keys;
  }

  List<EventKey> inLineage(long lineage) {
    return List.copyOf(byLineage.get(lineage));
  }

  /// The senders of which a member has accepted a trigger.
  Set<String> sendersTo(String member) {
    var senders = new LinkedHashSet<String>();
    map.forEach((key, record) -> {
      if (record.triggers().containsKey(member)) {
        senders.add(key.sender());
      }
    });
    return senders;
  }
}
