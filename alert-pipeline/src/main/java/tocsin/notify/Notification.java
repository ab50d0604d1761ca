package tocsin.notify;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

/// The unmuted alerts of a group at one instant, for one integration.
///
/// @param groupKey in Alertmanager's format: `{}/{team="x"}:{alertname="y"}`
/// @param alerts in Alertmanager's order; each is firing or resolved at `now`
/// @param reason in Alertmanager's wording: `first notification`
/// @param receiverData the state that the last delivery returned
/// @param idempotencyKey equal on all members and retries, and different for each occurrence and
///   repeat
public record Notification(
    String groupKey,
    String receiver,
    Labels groupLabels,
    Labels routeLabels,
    List<Alert> alerts,
    String reason,
    Instant now,
    Map<String, String> receiverData,
    String idempotencyKey) {

  /// The annotation of each alert that says who has acknowledged alerts of the group.
  public static final String RESPONDERS = "tocsin_responders";

  /// The annotation of each alert with the group's latest note.
  public static final String NOTE = "tocsin_note";

  /// Copies the collections.
  public Notification {
    alerts = List.copyOf(alerts);
    receiverData = Map.copyOf(receiverData);
  }

  /// A copy with other alerts.
  public Notification with(List<Alert> others) {
    return new Notification(
        groupKey,
        receiver,
        groupLabels,
        routeLabels,
        others,
        reason,
        now,
        receiverData,
        idempotencyKey);
  }

  /// Whether any alert fires.
  public boolean isFiring() {
    return alerts.stream().anyMatch(alert -> !alert.isResolved(now));
  }
}
