package tocsin.late.missed;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.alerts.Tracked;
import tocsin.labels.Fingerprint;
import tocsin.late.missed.BacklogEntry.Phase;
import tocsin.memory.Admission;
import tocsin.memory.Footprint;
import tocsin.memory.MemoryPool;
import tocsin.notify.Muting;
import tocsin.notify.Muting.MuteStage;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;

/// The entries of [BacklogSchema], with their limits and an index of those that are not done.
/// Confined to the loop of its map.
public final class BacklogTable {
  /// Includes the entries that are done.
  private static final int MAX_ENTRIES = 50_000;

  /// An entry in the map and the index, without its text.
  private static final int ENTRY_BYTES = 700;

  private static final Comparator<BacklogEntry> IN_TURN =
      Comparator.comparing(BacklogEntry::phase, Comparator.reverseOrder())
          .thenComparing(entry -> entry.alert().startsAt());

  private final ReplicatedMap<BacklogEntry.Key, BacklogEntry> map;
  private final MemoryPool memory;
  private final SequencedMap<Fingerprint, List<BacklogEntry>> pending = new LinkedHashMap<>();
  private final Gauge pendingGauge;
  private final Counter outcomes;

  /// What became of a missed incident.
  public enum Outcome {
    /// It was passed to at least one route.
    NOTIFIED,
    /// No route would have notified it at the time.
    SKIPPED,
    /// The notification of another incident with its labels stands for it.
    COALESCED,
    /// A limit rejected it.
    DROPPED;

    private String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// A table with the entries that the map recovered.
  public BacklogTable(
      ReplicatedMap<BacklogEntry.Key, BacklogEntry> map,
      MemoryPool memory,
      PrometheusRegistry registry) {
    this.map = map;
    this.memory = memory;
    pendingGauge =
        Gauge.builder()
            .name("tocsin_missed_incidents_pending")
            .help("Missed incidents to be notified, and alerts that wait for them.")
            .register(registry);
    outcomes =
        Counter.builder()
            .name("tocsin_missed_incidents_total")
            .help("Incidents that rules found only after their end, by outcome.")
            .labelNames("outcome")
            .register(registry);
    for (Outcome outcome : Outcome.values()) {
      outcomes.initLabelValues(outcome.label());
    }
    map.forEach((_, entry) -> added(entry));
    map.watch((_, before, after) -> {
      before.ifPresent(this::removed);
      after.ifPresent(this::added);
    });
    map.admitFromPeers((_, entry) -> fits(entry.alert(), Admission.REPLICATED));
  }

  private void added(BacklogEntry entry) {
    memory.add(entry.alert().name(), size(entry.alert()));
    if (entry.phase() != Phase.DONE) {
      List<BacklogEntry> entries =
          pending.computeIfAbsent(entry.key().alert(), _ -> new ArrayList<>(1));
      entries.add(entry);
      entries.sort(IN_TURN);
      pendingGauge.inc();
    }
  }

  private void removed(BacklogEntry entry) {
    memory.add(entry.alert().name(), -size(entry.alert()));
    BacklogEntry.Key key = entry.key();
    List<BacklogEntry> entries = pending.get(key.alert());
    if (entries != null && entries.removeIf(each -> each.key().equals(key))) {
      pendingGauge.dec();
      if (entries.isEmpty()) {
        pending.remove(key.alert());
      }
    }
  }

  private static long size(Alert alert) {
    return ENTRY_BYTES
        + Footprint.of(alert.labels())
        + Footprint.of(alert.annotations())
        + 2L * alert.generatorUrl().length();
  }

  private boolean fits(Alert alert, Admission admission) {
    return map.size() < MAX_ENTRIES && memory.fits(alert.name(), size(alert), admission);
  }

  /// Whether there is room for a new entry. The past yields memory to current alerts.
  public boolean hasRoom(Alert alert) {
    return fits(alert, Admission.LARGE_RULE);
  }

  public CompletableFuture<Void> put(BacklogEntry entry) {
    return map.put(entry.key(), entry).toCompletableFuture();
  }

  public void count(Outcome outcome) {
    outcomes.labelValues(outcome.label()).inc();
  }

  /// Calls back with the entry that was added, changed or removed.
  public void watch(Consumer<BacklogEntry> listener) {
    map.watch((_, before, after) -> after.or(() -> before).ifPresent(listener));
  }

  public void forEach(Consumer<BacklogEntry> each) {
    map.forEach((_, entry) -> each.accept(entry));
  }

  /// The entry with the labels and the start of an alert.
  public Optional<BacklogEntry> of(Alert alert) {
    return map.size() == 0 ? Optional.empty() : map.get(BacklogEntry.Key.of(alert));
  }

  /// The missed incident of which a stored or flushed alert is a version, if it is one.
  public Optional<BacklogEntry> missed(Alert alert) {
    return of(alert).filter(entry -> entry.isMissed() && entry.phase() != Phase.WAITING);
  }

  /// The entries of an alert that are not done: the one that is firing, then the oldest.
  public List<BacklogEntry> pending(Fingerprint alert) {
    return List.copyOf(pending.getOrDefault(alert, List.of()));
  }

  /// The alerts that still fire and wait for earlier incidents.
  public List<Alert> held() {
    return pending.values().stream()
        .flatMap(List::stream)
        .filter(entry -> !entry.isMissed())
        .map(BacklogEntry::alert)
        .toList();
  }

  public boolean hasPending() {
    return !pending.isEmpty();
  }

  /// Up to `limit` alerts with pending entries. Repeated calls go through all of them.
  public List<Fingerprint> nextPending(int limit) {
    List<Fingerprint> next = pending.keySet().stream().limit(limit).toList();
    next.forEach(alert -> pending.putLast(alert, pending.remove(alert)));
    return next;
  }

  /// The version of an alert that inhibits others now. An alert that waits here does, and a missed
  /// incident does not.
  public Tracked asSource(Tracked stored) {
    if (map.size() == 0) {
      return stored;
    }
    return pending(stored.alert().fingerprint()).stream()
        .filter(entry -> !entry.isMissed())
        .map(entry -> entry.alert().endingAt(Instant.MAX))
        .findFirst()
        .or(() -> missed(stored.alert()).map(BacklogEntry::alert))
        .map(Tracked::new)
        .orElse(stored);
  }

  /// Whether an alert stands for a missed incident.
  public boolean isMissed(Alert alert) {
    return missed(alert).isPresent();
  }

  /// Wraps a mute stage, so that it mutes a missed incident as it would have at the time.
  public MuteStage judging(MuteStage present) {
    return new MuteStage() {
      @Override
      public Muting.Cause cause() {
        return present.cause();
      }

      @Override
      public List<String> mutedBy(Alert alert, Route route, Instant nominal, Instant wall) {
        Optional<BacklogEntry> incident = judged(alert);
        if (incident.isEmpty()) {
          return present.mutedBy(alert, route, nominal, wall);
        }
        BacklogEntry.Skip skip = incident.get().skips().get(route.id());
        return skip != null && skip.mute().equals(Optional.of(cause())) ? skip.by() : List.of();
      }
    };
  }

  /// Why a route leaves out a missed incident that nothing muted, if it does.
  public Optional<String> whyNotDue(Alert alert, Route route) {
    return judged(alert)
        .map(incident -> incident.skips().get(route.id()))
        .filter(skip -> skip.mute().isEmpty())
        .map(BacklogEntry.Skip::text);
  }

  private Optional<BacklogEntry> judged(Alert alert) {
    return missed(alert).filter(incident -> !incident.follows(alert));
  }
}
