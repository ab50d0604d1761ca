package tocsin.notify;

/// What a flush of its group would do for a firing alert, if nothing muted it.
public enum AlertProgress {
  /// Nothing: its receiver has it.
  SENT,
  /// Nothing, unless a silence stops the steps of its escalation.
  ESCALATING,
  /// Send or repeat it.
  UNSENT,
  /// Start the steps of its escalation.
  STOPPED;

  /// Whether the alert needs a flush.
  public boolean isOutstanding() {
    return this == UNSENT || this == STOPPED;
  }
}
