package tocsin.notify;

import tocsin.nflog.LogKey;

/// An integration that is notified about a group, and why.
record DeliveryTarget(LogKey key, Integration integration, Role role) {
  sealed interface Role {}

  /// The integration belongs to the route's receiver.
  record Primary() implements Role {}

  /// It is notified while the route's receiver is overdue.
  record Fallback() implements Role {}

  /// It is notified about alerts that were not acknowledged in time.
  ///
  /// @param cause why, for the history; empty if it gets only resolutions
  record Escalation(String cause) implements Role {}
}
