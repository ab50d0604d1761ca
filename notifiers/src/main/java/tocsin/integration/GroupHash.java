package tocsin.integration;

import tocsin.notify.Notification;

/// Identifies a group to providers by the SHA-256 of its key, as Alertmanager does.
public final class GroupHash {
  private GroupHash() {}

  /// The hash of a notification's group.
  public static String of(Notification notification) {
    return Sha256.hex(notification.groupKey());
  }
}
