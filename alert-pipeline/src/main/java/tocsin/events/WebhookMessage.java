package tocsin.events;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.alert.AlertPool.Description;
import tocsin.labels.Labels;

/// What the webhook of Alertmanager or Grafana says about one group.
///
/// @param groupKey empty if the sender has none
/// @param isResolved whether its `status` says so, which is about the listed alerts only
/// @param truncated the number of alerts that the sender has left out
/// @param invalid the number of alerts that were refused, and so are in neither list
public record WebhookMessage(
    String groupKey,
    boolean isResolved,
    Cause cause,
    int truncated,
    int invalid,
    List<Item> firing,
    List<Item> resolved) {

  /// Whether the sender knows of no alert in the group that fires.
  boolean endsGroup() {
    return isResolved && firing.isEmpty() && (truncated <= 0 || cause == Cause.ALL_RESOLVED);
  }

  /// Whether the repeat interval alone may have caused it. A resolution explains a message, even if
  /// the same alerts fire as before. So may an alert that was left out or refused.
  boolean mayRepeat() {
    return (cause == Cause.REPEAT || cause == Cause.UNKNOWN)
        && resolved.isEmpty()
        && truncated <= 0
        && invalid == 0;
  }

  /// Why the sender has sent a message.
  public enum Cause {
    /// It says that its repeat interval has elapsed.
    REPEAT,
    /// It says that all alerts are resolved, also those that it has left out.
    ALL_RESOLVED,
    /// It gives another reason.
    CHANGE,
    /// It gives none.
    UNKNOWN
  }

  /// One alert.
  ///
  /// @param sent its labels in the message
  /// @param alert with the labels that a new alert gets
  public record Item(
      Labels sent, Description alert, Optional<Instant> startsAt, Optional<Instant> endsAt) {}
}
