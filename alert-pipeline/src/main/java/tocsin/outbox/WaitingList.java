package tocsin.outbox;

import java.time.Instant;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/// The order of a destination's queue: first in, first out, except that groups with a firing alert
/// go before groups that have resolved. A backlog therefore does not delay new pages.
final class WaitingList<V> {
    private final SequencedMap<V, Instant> urgent = new LinkedHashMap<>();
    private final SequencedMap<V, Instant> deferred = new LinkedHashMap<>();

    /// Includes deliveries that are not queued at the moment.
    private final Set<V> resolved = new HashSet<>();

    void prioritize(V delivery, boolean firing) {
        if (firing ? resolved.remove(delivery) : resolved.add(delivery)) {
            Instant since = (firing ? deferred : urgent).remove(delivery);
            if (since != null) {
                add(delivery, since);
            }
        }
    }

    void add(V delivery, Instant now) {
        (resolved.contains(delivery) ? deferred : urgent).putIfAbsent(delivery, now);
    }

    void remove(V delivery) {
        urgent.remove(delivery);
        deferred.remove(delivery);
    }

    void forget(V delivery) {
        remove(delivery);
        resolved.remove(delivery);
    }

    V first() {
        return (urgent.isEmpty() ? deferred : urgent).firstEntry().getKey();
    }

    Iterator<V> inOrder() {
        return Stream.concat(urgent.keySet().stream(), deferred.keySet().stream()).iterator();
    }

    /// Whether the head of either class has been waiting since `limit` or longer.
    boolean hasWaitedSince(Instant limit) {
        return Stream.of(urgent, deferred)
                .anyMatch(list -> !list.isEmpty() && !list.firstEntry().getValue().isAfter(limit));
    }

    int size() {
        return urgent.size() + deferred.size();
    }

    boolean isEmpty() {
        return size() == 0;
    }

    int resolvedCount() {
        return resolved.size();
    }
}
