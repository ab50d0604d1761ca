package tocsin.integration;

import tocsin.notify.Notification;

/// The configured templates.
@FunctionalInterface
public interface NotificationTemplates {
  /// Binds the templates to one notification.
  BoundTemplates about(Notification notification);

  /// Binds them to a notification from which `max_alerts` has removed some alerts.
  default BoundTemplates about(Notification notification, int truncatedAlerts) {
    return about(notification);
  }
}
