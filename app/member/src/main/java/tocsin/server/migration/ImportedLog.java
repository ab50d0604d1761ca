package tocsin.server.migration;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.nflog.InheritedLog;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// What Alertmanager has sent. Its log has only hashes of alerts, so entries wait here until the
/// alerts arrive and can be copied to Tocsin's notification log. Confined to the pipeline's loop.
public final class ImportedLog implements InheritedLog {
  /// Covers the switch from shadow mode.
  private static final Duration RESOLVED_RETENTION = Duration.ofHours(1);

  /// Outlasts the five days after which Alertmanager, by default, repeats any notification.
  private static final Duration FIRING_RETENTION = Duration.ofDays(7);

  private final ReplicatedMap<LogKey, ImportedEntry> map;
  private final EventLoop loop;

  public ImportedLog(Replication replication, EventLoop loop) {
    this.map = replication.open(ImportedLogSchema.MAP, loop);
    this.loop = loop;
  }

  CompletionStage<Void> addAll(List<Map.Entry<LogKey, ImportedEntry>> entries) {
    ReplicatedMap.Writes<LogKey, ImportedEntry> writes = map.writes();
    entries.stream()
        .filter(entry -> entry.getValue().expiresAt().isAfter(loop.now()))
        .forEach(entry -> writes.put(entry.getKey(), entry.getValue().notAfter(loop.now())));
    return writes.done();
  }

  /// Records a notification that Alertmanager has just sent.
  public void add(LogKey key, List<Labels> firing, List<Labels> resolved) {
    map.put(
        key,
        new ImportedEntry(
            loop.now(),
            hashes(firing),
            hashes(resolved),
            Map.of(),
            loop.now().plus(firing.isEmpty() ? RESOLVED_RETENTION : FIRING_RETENTION)));
  }

  /// Records that Alertmanager has sent no more for a key than its copies show. Any copy replaces
  /// the entry that stands for none.
  public void addNothingFurther(LogKey key) {
    Instant until = loop.now().plus(FIRING_RETENTION);
    ImportedEntry known =
        map.get(key).orElse(new ImportedEntry(Instant.EPOCH, Set.of(), Set.of(), Map.of(), until));
    map.put(
        key,
        new ImportedEntry(
            known.at(), known.firing(), known.resolved(), known.receiverData(), until));
  }

  private static Set<Long> hashes(List<Labels> alerts) {
    return alerts.stream().map(ImportedEntry::hash).collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Optional<LogEntry> last(LogKey key, List<Alert> alerts) {
    return map.size() == 0
        ? Optional.empty()
        : map.get(key)
            .filter(entry -> entry.expiresAt().isAfter(loop.now()))
            .map(entry -> entry.about(alerts));
  }
}
