package tocsin.dispatch;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alert.AlertOrder;
import tocsin.alerts.AlertTable;
import tocsin.alerts.Tracked;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop.Timer;
import tocsin.routing.Route;

/// The alerts of one route that have equal values for its `group_by` labels, and the timer of their
/// next flush. The [Dispatcher] owns all groups.
final class Group {
  private final GroupKey id;
  private final Labels labels;
  private Route route;
  private String key;
  private AlertTable alerts = new AlertTable();

  /// The alerts whose expiry [#expired(Instant)] has already reported.
  private final Set<Fingerprint> expired = new HashSet<>(0);

  /// The timer has this version until the group is first flushed; 0 if a member has flushed it
  /// before.
  private final long versionBeforeFirstFlush;

  private GroupState state;
  private @Nullable Timer timer;

  /// The time of the next flush for the end of a mute.
  private @Nullable Instant flushAfterMute;

  private boolean followsMute;

  /// Creates an empty group.
  ///
  /// @param isNew whether no member has flushed it yet
  Group(Route route, Labels labels, GroupState state, boolean isNew) {
    this.id = GroupKey.of(route, labels);
    this.route = route;
    this.labels = labels;
    this.state = state;
    this.versionBeforeFirstFlush = isNew ? state.version() : 0;
    this.key = route.groupKey(labels);
  }

  GroupKey id() {
    return id;
  }

  Labels labels() {
    return labels;
  }

  Route route() {
    return route;
  }

  String key() {
    return key;
  }

  GroupState state() {
    return state;
  }

  boolean isEmpty() {
    return alerts.isEmpty();
  }

  List<Alert> alerts() {
    return alerts(_ -> true);
  }

  List<Alert> alerts(Predicate<Tracked> test) {
    return alerts.select(test);
  }

  /// Whether `joining` would have started a new group, but for the alerts that had ended by the
  /// last flush. Those stay while an integration lacks them, or a rule holds back their resolution
  /// for late samples.
  ///
  /// @param heldEnd gives the real end of an alert whose resolution is held
  boolean isNewButForEnded(Alert joining, Function<Alert, Optional<Instant>> heldEnd) {
    Instant lastFlush = state.nextFlush().minus(route.groupInterval());
    Tracked earlier = alerts.get(joining.fingerprint());
    if (isEmpty()
        || joining.isResolved(joining.updatedAt())
        || (earlier != null && !earlier.alert().isResolved(lastFlush))
        || heldEnd.apply(joining).isPresent()) {
      return false;
    }
    return alerts.allMatch(
        each -> heldEnd.apply(each.alert()).orElse(each.alert().endsAt()).isBefore(lastFlush));
  }

  boolean has(Fingerprint alert) {
    return alerts.get(alert) != null;
  }

  /// Adds or updates an alert, and returns whether it is new.
  boolean put(Tracked alert) {
    if (!expired.isEmpty()) {
      expired.remove(alert.alert().fingerprint());
    }
    return alerts.put(alert) == null;
  }

  /// Removes an alert, and returns whether it was there.
  boolean remove(Fingerprint alert) {
    boolean had = has(alert);
    if (had) {
      alerts.remove(alert);
      expired.remove(alert);
    }
    return had;
  }

  void state(GroupState newState) {
    state = newState;
  }

  boolean isBeforeFirstFlush() {
    return state.version() == versionBeforeFirstFlush;
  }

  void flushAfterMute(Instant at) {
    // The next minute's check can come between this flush's timer and the flush itself.
    if (flushAfterMute == null || at.isBefore(flushAfterMute)) {
      flushAfterMute = at;
    }
  }

  /// Notes the scheduled time of a flush.
  void flushed(Instant nominal) {
    followsMute = nominal.equals(flushAfterMute);
    if (flushAfterMute != null && !nominal.isBefore(flushAfterMute)) {
      flushAfterMute = null;
    }
  }

  /// Whether the last flush was for the end of a mute.
  boolean followsMute() {
    return followsMute;
  }

  /// Moves the next flush forward if a reload shortened the intervals, and returns whether it did.
  boolean shortenTimer(Instant now) {
    Instant latest = now.plus(isBeforeFirstFlush() ? route.groupWait() : route.groupInterval());
    if (!state.nextFlush().isAfter(latest)) {
      return false;
    }
    state = new GroupState(state.version(), latest, state.ended());
    return true;
  }

  /// Replaces the flush timer.
  void arm(@Nullable Timer newTimer) {
    if (timer != null) {
      timer.cancel();
    }
    timer = newTimer;
  }

  /// Empties the group so that a reload can refill it, and returns its alerts.
  AlertTable restart(Route newRoute) {
    AlertTable before = alerts;
    alerts = new AlertTable();
    route = newRoute;
    key = newRoute.groupKey(labels);
    return before;
  }

  /// The alerts of a flush, in Alertmanager's order. Firing alerts get no end time, because the
  /// copy is not refreshed and would expire during a long retry.
  List<Alert> snapshot(Instant now) {
    var all = new ArrayList<Alert>(alerts.size());
    alerts.forEach(each -> {
      Alert alert = each.alert();
      all.add(alert.isResolved(now) ? alert : alert.endingAt(Instant.MAX));
    });
    return AlertOrder.sorted(all);
  }

  /// The alerts that have expired since the last call.
  List<Alert> expired(Instant now) {
    var found = new ArrayList<Alert>(0);
    alerts.forEach(each -> {
      Alert alert = each.alert();
      if (alert.isExpired(now) && expired.add(alert.fingerprint())) {
        found.add(alert);
      }
    });
    return found;
  }

  /// Removes the alerts whose resolution a flush has delivered. One that has fired again or changed
  /// its times since that flush stays.
  ///
  /// @param at the time of the flush
  void forget(List<Alert> flushed, Instant at) {
    for (Alert alert : flushed) {
      Tracked there = alerts.get(alert.fingerprint());
      if (alert.isResolved(at)
          && there != null
          && there.alert().startsAt().equals(alert.startsAt())
          && there.alert().endsAt().equals(alert.endsAt())) {
        alerts.remove(alert.fingerprint());
        expired.remove(alert.fingerprint());
      }
    }
  }
}
