package tocsin.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

/// Replicates an expiry that was refreshed only in memory, shortly before the persisted one passes.
/// Peers would otherwise resolve the alert early. Confined to the store's loop.
final class DeferredExpiryWriter {
  /// The lead time, which covers clock skew.
  private static final Duration BEFORE = ClusterTiming.DEFAULT.maxMemberClockSkew();

  private final EventLoop loop;
  private final Consumer<List<Tracked>> writing;

  /// By the epoch second of their next check.
  private final Map<Long, List<Tracked>> due = new HashMap<>();

  /// @param writing persists the current versions of alerts
  DeferredExpiryWriter(EventLoop loop, Consumer<List<Tracked>> writing) {
    this.loop = loop;
    this.writing = writing;
  }

  /// Records that an alert expires later than its persisted version.
  void note(Tracked alert) {
    if (alert.hasDeferredExpiry()) {
      return;
    }
    alert.hasDeferredExpiry(true);
    Instant at = alert.merged().endsAt().minus(BEFORE);
    due.computeIfAbsent(
            at.getEpochSecond(),
            second -> {
              loop.after(
                  Duration.between(loop.now(), Instant.ofEpochSecond(second)), () -> check(second));
              return new ArrayList<>();
            })
        .add(alert);
  }

  /// Schedules an alert again if it still outlasts its persisted version. A peer may have ended
  /// that version without knowing of the refresh, and then the write is due at once.
  void persistedChanged(Tracked alert) {
    if (alert.alert().endsAt().isAfter(alert.merged().endsAt())) {
      alert.hasDeferredExpiry(false);
      note(alert);
    }
  }

  private void check(long second) {
    List<Tracked> all = due.remove(second);
    var now = new ArrayList<Tracked>();
    for (Tracked each : all == null ? List.<Tracked>of() : all) {
      each.hasDeferredExpiry(false);
      if (each.isEmpty() || !each.alert().endsAt().isAfter(each.merged().endsAt())) {
        continue;
      }
      if (each.merged().endsAt().minus(BEFORE).getEpochSecond() > second) {
        note(each); // persisted again meanwhile
      } else {
        now.add(each);
      }
    }
    if (!now.isEmpty()) {
      writing.accept(now);
    }
  }
}
