package tocsin.integration;

import tocsin.notify.Notification;

/// The configured templates.
@FunctionalInterface
public interface Wording {
    /// Binds the templates to one notification.
    Words about(Notification notification);

    /// Binds them to a notification from which `max_alerts` has removed some alerts.
    default Words about(Notification notification, int truncatedAlerts) {
        return about(notification);
    }
}
