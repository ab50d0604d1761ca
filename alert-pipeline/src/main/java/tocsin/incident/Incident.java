package tocsin.incident;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tocsin.labels.Fingerprint;

/// When the escalations of the firing alerts of a group started.
///
/// @param since the first flush that had each alert unmuted
/// @param at the last write
public record Incident(Map<Fingerprint, Instant> since, Instant at) {
  static final Incident NEW = new Incident(Map.of(), Instant.EPOCH);

  /// Copies the map.
  public Incident {
    since = Map.copyOf(since);
  }

  /// A copy without these alerts.
  Incident without(Set<Fingerprint> ended) {
    var left = new HashMap<>(since);
    left.keySet().removeAll(ended);
    return new Incident(left, at);
  }
}
