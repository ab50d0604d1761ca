package tocsin.email;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Remembers who already has a mail while other recipients are deferred, so that a retry does not
/// repeat it. Losing an entry, at the limit or in a restart, only causes a duplicate.
final class PartialDeliveries {
    /// Covers common greylisting delays. A longer time would let one full mailbox keep the whole
    /// integration failing.
    private static final Duration RETRY_PERIOD = Duration.ofMinutes(15);

    private static final Duration RETENTION = Duration.ofHours(1);
    private static final int MAX_ENTRIES = 10_000;

    private final InstantSource clock;
    private final Map<String, Progress> byKey = new ConcurrentHashMap<>();

    private record Progress(Instant since, Set<String> delivered) {}

    PartialDeliveries(InstantSource clock) {
        this.clock = clock;
    }

    /// The addresses that have the mail with this idempotency key.
    Set<String> delivered(String key) {
        Progress progress = byKey.get(key);
        return progress == null ? Set.of() : progress.delivered();
    }

    /// Records progress, and returns whether the deferred recipients should still be retried.
    boolean defer(String key, Set<String> delivered) {
        Instant now = clock.instant();
        Progress before = byKey.remove(key);
        Instant since = before == null ? now : before.since();
        byKey.values().removeIf(progress -> progress.since().plus(RETENTION).isBefore(now));
        if (byKey.size() < MAX_ENTRIES) {
            byKey.put(key, new Progress(since, Set.copyOf(delivered)));
        }
        return now.isBefore(since.plus(RETRY_PERIOD));
    }

    void finish(String key) {
        byKey.remove(key);
    }
}
