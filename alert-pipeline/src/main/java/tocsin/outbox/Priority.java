package tocsin.outbox;

/// The classes of waiting deliveries, most urgent first.
enum Priority {
  FIRING,
  FIRING_RETRY,
  RESOLVED,
  RESOLVED_RETRY;

  static Priority of(boolean firing, boolean retry) {
    if (firing) {
      return retry ? FIRING_RETRY : FIRING;
    }
    return retry ? RESOLVED_RETRY : RESOLVED;
  }

  boolean isRetry() {
    return this == FIRING_RETRY || this == RESOLVED_RETRY;
  }
}
