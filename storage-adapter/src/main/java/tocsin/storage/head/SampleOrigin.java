package tocsin.storage.head;

/// Where the samples of a batch came from.
public enum SampleOrigin {
  /// Remote write or OTLP.
  CLIENT,
  /// A recording rule, which every member evaluates for itself.
  RECORDING_RULE,
  /// One member alone: its own metrics, or the `ALERTS` series of the groups that it owns.
  MEMBER
}
