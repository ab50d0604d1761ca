package tocsin.incident;

import tocsin.labels.Fingerprint;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/// When a receiver was notified of the firing alerts of a group.
///
/// @param since the first notification of each alert
/// @param at the last notification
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

    /// The state after a notification of exactly these firing alerts.
    Incident notified(Set<Fingerprint> firing, Instant now) {
        Map<Fingerprint, Instant> after = HashMap.newHashMap(firing.size());
        firing.forEach(alert -> after.put(alert, since.getOrDefault(alert, now)));
        return new Incident(after, now);
    }
}
