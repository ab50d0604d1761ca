package tocsin.rules.state;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlertKey;

/// Handles a `for` or `keep_firing_for` timer whose start is in the future. Either the writer's
/// clock or the local one is wrong, so the timer counts from when this member first saw it. The
/// stored start is kept, and applies again once it has passed. An alert then waits at most twice
/// its `for`, and never fires early. Confined to the rules loop.
final class ClockSkewGuard {
  /// At this size all entries are dropped, since some may belong to removed rules.
  private static final int MAX_ENTRIES = 100_000;

  private final Map<RuleAlertKey, FutureTimer> timers = new HashMap<>();

  private record FutureTimer(AlertState stored, Instant since) {}

  /// The state from which an evaluation continues.
  Optional<AlertState> effective(RuleAlertKey key, Optional<AlertState> stored, Instant slot) {
    Optional<Instant> since = stored.flatMap(AlertState::delayedSince);
    if (since.isEmpty() || !since.get().isAfter(slot)) {
      timers.remove(key);
      return stored;
    }
    FutureTimer before = timers.get(key);
    Instant from = slot;
    if (before != null && before.stored.equals(stored.get()) && !before.since.isAfter(slot)) {
      from = before.since;
    }
    if (timers.size() >= MAX_ENTRIES && before == null) {
      timers.clear();
    }
    timers.put(key, new FutureTimer(stored.get(), from));
    return Optional.of(stored.get().delayedSince(from));
  }

  /// The state to store afterwards, which keeps the original start while the timer runs.
  Optional<AlertState> written(RuleAlertKey key, Optional<AlertState> after) {
    FutureTimer timer = timers.get(key);
    if (timer == null) {
      return after;
    }
    if (after.equals(Optional.of(timer.stored.delayedSince(timer.since)))) {
      return Optional.of(timer.stored);
    }
    timers.remove(key);
    return after;
  }
}
