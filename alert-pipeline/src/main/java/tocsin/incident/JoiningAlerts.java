package tocsin.incident;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.labels.Fingerprint;

/// The alerts that a taking covers once they are delivered, by group key. Each member keeps those
/// of its own flushes. If it loses one, the alert escalates like any other.
final class JoiningAlerts {
  private final Map<String, Map<Fingerprint, Joining>> byGroup = new HashMap<>();

  /// @param by who has taken the group
  /// @param at the alert's first flush
  /// @param deliveredTo the receiver whose notification has covered it
  record Joining(IncidentKey group, String by, Instant at, Optional<String> deliveredTo) {
    Joining deliveredTo(String receiver) {
      return new Joining(group, by, at, Optional.of(receiver));
    }
  }

  Map<Fingerprint, Joining> in(String group) {
    return byGroup.getOrDefault(group, Map.of());
  }

  /// Empty unless the alert waits for its delivery.
  Optional<Joining> awaited(IncidentKey key, Fingerprint id) {
    return Optional.ofNullable(in(key.group()).get(id))
        .filter(each -> each.group().equals(key) && each.deliveredTo().isEmpty());
  }

  void put(Fingerprint id, Joining joining) {
    byGroup.computeIfAbsent(joining.group().group(), _ -> new HashMap<>()).put(id, joining);
  }

  void removeIf(Predicate<Map.Entry<Fingerprint, Joining>> which) {
    byGroup.values().forEach(alerts -> alerts.entrySet().removeIf(which));
    byGroup.values().removeIf(Map::isEmpty);
  }
}
