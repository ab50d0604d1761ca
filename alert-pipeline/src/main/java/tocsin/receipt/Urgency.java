package tocsin.receipt;

/// How much a firing alert needs the recipient of a notification, most urgent first.
public enum Urgency {
  /// The recipient has not been sent it.
  NEW,
  /// The recipient has been sent it, and is still asked to acknowledge it.
  UNANSWERED,
  /// It needs somebody else, as after the end of the recipient's shift.
  REASSIGNED,
  /// Somebody has acknowledged it.
  ACKNOWLEDGED;

  /// Whether the alert is a reason to wake the recipient.
  public boolean wakes() {
    return this == NEW || this == UNANSWERED;
  }

  /// The more urgent of two.
  public Urgency or(Urgency other) {
    return compareTo(other) <= 0 ? this : other;
  }
}
