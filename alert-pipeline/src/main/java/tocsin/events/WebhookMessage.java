package tocsin.events;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.alert.AlertPool.Description;
import tocsin.labels.Labels;

/// What the webhook of Alertmanager or Grafana says about one group.
///
/// @param groupKey empty if the sender has none
/// @param isResolved whether nothing in the group fires at the sender
public record WebhookMessage(
    String groupKey, boolean isResolved, Cause cause, List<Item> firing, List<Item> resolved) {

  /// Why the sender has sent a message.
  public enum Cause {
    /// It says that its repeat interval has elapsed.
    REPEAT,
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
