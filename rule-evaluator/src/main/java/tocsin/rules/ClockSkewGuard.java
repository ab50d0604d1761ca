package tocsin.rules;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Alerts whose `for` or `keep_firing_for` began later than now. Either who said so had a clock
/// that was ahead, or this member's is behind, and nobody knows which. So such a delay is counted
/// from when it was first seen here, which is never too short, and what was said stays written
/// down: it holds again once its time has come. At the worst an alert waits for twice its `for`,
/// and none fires early. Confined to the rules loop.
final class ClockSkewGuard {
    /// With more than this, all are counted anew: some may be of rules that are gone.
    private static final int MOST = 100_000;

    private final Map<RuleAlertKey, Doubt> doubts = new HashMap<>();

    private record Doubt(AlertState said, Instant since) {}

    /// What an evaluation at a slot goes on from.
    Optional<AlertState> believed(RuleAlertKey key, Optional<AlertState> said, Instant slot) {
        Optional<Instant> since = said.flatMap(AlertState::delayedSince);
        if (since.isEmpty() || !since.get().isAfter(slot)) {
            doubts.remove(key);
            return said;
        }
        Doubt before = doubts.get(key);
        Instant from = slot;
        if (before != null && before.said.equals(said.get()) && !before.since.isAfter(slot)) {
            from = before.since;
        }
        if (doubts.size() >= MOST && before == null) {
            doubts.clear();
        }
        doubts.put(key, new Doubt(said.get(), from));
        return Optional.of(said.get().delayedSince(from));
    }

    /// What is written down after it: what was said before, while the delay goes on.
    Optional<AlertState> written(RuleAlertKey key, Optional<AlertState> after) {
        Doubt doubt = doubts.get(key);
        if (doubt == null) {
            return after;
        }
        if (after.equals(Optional.of(doubt.said.delayedSince(doubt.since)))) {
            return Optional.of(doubt.said);
        }
        doubts.remove(key);
        return after;
    }
}
