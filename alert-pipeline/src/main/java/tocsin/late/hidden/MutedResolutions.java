package tocsin.late.hidden;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.SharedEntry;
import tocsin.replica.ReplicatedMap;

/// Remembers the alerts that an integration has seen firing, and for which the notification log
/// awaits no resolution, because they were muted. At the limit, the groups that were notified
/// longest ago are forgotten. Confined to the pipeline's loop.
public final class MutedResolutions {
  private static final int MAX_ALERTS = 20_000;

  /// When each alert was last sent as firing.
  private final SequencedMap<LogKey, Map<Fingerprint, Instant>> byKey = new LinkedHashMap<>();

  private int size;

  public MutedResolutions(ReplicatedMap<LogKey, SharedEntry> log) {
    log.forEach((key, entry) -> observe(key, entry.together(), entry.together()));
    log.watch((key, before, after) ->
        after.ifPresent(entry -> observe(key, before.orElse(entry).together(), entry.together())));
  }

  private void observe(LogKey key, LogEntry before, LogEntry after) {
    Map<Fingerprint, Instant> muted =
        Objects.requireNonNullElseGet(byKey.remove(key), HashMap::new);
    Predicate<Fingerprint> getsResolution = id -> after.awaits(id) || after.resolved().contains(id);
    size -= muted.size();
    muted.keySet().removeIf(getsResolution);
    before.open().stream()
        .filter(getsResolution.negate())
        .forEach(id -> muted.put(id, before.at()));
    size += muted.size();
    if (!muted.isEmpty()) {
      byKey.put(key, muted);
    }
    while (size > MAX_ALERTS) {
      size -= byKey.pollFirstEntry().getValue().size();
    }
  }

  public Stream<Fingerprint> alerts() {
    return byKey.values().stream().flatMap(muted -> muted.keySet().stream()).distinct();
  }

  /// Whether the integration still has an alert as firing, from any of its occurrences.
  boolean contains(LogKey key, Fingerprint alert) {
    return byKey.getOrDefault(key, Map.of()).containsKey(alert);
  }

  /// Whether it was sent this occurrence.
  boolean hasGot(LogKey key, Alert ended) {
    Instant sent = byKey.getOrDefault(key, Map.of()).get(ended.fingerprint());
    return sent != null && !sent.isBefore(ended.startsAt());
  }
}
