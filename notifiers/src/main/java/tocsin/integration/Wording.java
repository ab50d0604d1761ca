package tocsin.integration;

import tocsin.notify.Notification;

/// The configured templates.
@FunctionalInterface
public interface Wording {
    /// Binds the templates to one notification.
    Words about(Notification notification);
}
