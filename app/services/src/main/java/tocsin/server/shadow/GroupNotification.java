package tocsin.server.shadow;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.notify.Notification;

/// The contents of a notification, from Tocsin or from Alertmanager.
///
/// @param truncated the number of alerts that a webhook's `max_alerts` removed
public record GroupNotification(
    String receiver, String groupKey, List<Labels> firing, List<Labels> resolved, int truncated) {
  /// Reads Alertmanager's webhook payload.
  ///
  /// @throws IllegalArgumentException if it is malformed
  public static GroupNotification fromWebhook(String body) {
    return AlertmanagerJson.webhook(AlertmanagerJson.parse(body));
  }

  static GroupNotification of(Notification notification) {
    var firing = new ArrayList<Labels>();
    var resolved = new ArrayList<Labels>();
    notification
        .alerts()
        .forEach(alert ->
            (alert.isResolved(notification.now()) ? resolved : firing).add(alert.labels()));
    return new GroupNotification(
        notification.receiver(), notification.groupKey(), firing, resolved, 0);
  }

  GroupNotification without(Set<Labels> alerts) {
    return new GroupNotification(
        receiver,
        groupKey,
        firing.stream().filter(each -> !alerts.contains(each)).toList(),
        resolved.stream().filter(each -> !alerts.contains(each)).toList(),
        truncated);
  }

  /// The alerts that decide the status: the firing ones, or else the resolved ones.
  List<Labels> subject() {
    return firing.isEmpty() ? resolved : firing;
  }
}
