package tocsin.notify;

/// The result of a flush, over all integrations.
public enum Outcome {
  /// Nothing is left to send, or only resolved alerts that have become dead letters.
  DONE,
  /// A delivery failed; the next flush will try again.
  FAILED,
  /// A newer flush superseded this one.
  OVERTAKEN
}
