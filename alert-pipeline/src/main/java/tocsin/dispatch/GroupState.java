package tocsin.dispatch;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.replica.Replication;
import tocsin.routing.Route;

/// A group's timer.
///
/// @param version the number of flushes
/// @param ended whether the group became empty; the next alert starts it again
public record GroupState(long version, Instant nextFlush, boolean ended) {
  /// The timer of a new group. It depends only on the alert's times, so all members compute the
  /// same.
  ///
  /// @param ended the last timer of an earlier group with this key
  static GroupState first(Route route, Alert alert, Optional<GroupState> ended) {
    return new GroupState(
        ended.map(GroupState::version).orElse(0L) + 1, firstFlush(route, alert), false);
  }

  /// When a new group of this alert is flushed.
  static Instant firstFlush(Route route, Alert alert) {
    Instant received = alert.updatedAt();
    boolean isOld = alert.startsAt().plus(route.groupWait()).isBefore(received);
    return isOld ? received : received.plus(route.groupWait());
  }

  /// Whether no member ran this timer when an alert arrived. A reload that removes a route leaves
  /// such timers behind.
  boolean wasAbandonedBefore(Alert alert) {
    return nextFlush.plus(Replication.CLOCKS_APART).isBefore(alert.updatedAt());
  }

  GroupState notBefore(Instant earliest) {
    return nextFlush.isBefore(earliest) ? new GroupState(version, earliest, ended) : this;
  }

  /// Limits the next flush to the route's intervals. A later one comes from a clock that was ahead,
  /// and would stall the group.
  GroupState clamped(Route route, Instant now) {
    Duration wait = route.groupWait();
    Duration interval = route.groupInterval();
    Instant latest = now.plus(wait.compareTo(interval) > 0 ? wait : interval);
    return nextFlush.isAfter(latest.plus(Replication.CLOCKS_APART))
        ? new GroupState(version, latest, ended)
        : this;
  }

  /// Whether this has more flushes than `other`, or as many and an earlier next one.
  boolean supersedes(GroupState other) {
    return version != other.version ? version > other.version : nextFlush.isBefore(other.nextFlush);
  }
}
