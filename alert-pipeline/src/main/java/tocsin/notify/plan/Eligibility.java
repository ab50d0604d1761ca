package tocsin.notify.plan;

/// Whether routing and muting let an alert reach an integration under a group key.
public sealed interface Eligibility {
  /// A pending flush of an unmuted route contains the alert.
  record Flushed() implements Eligibility {}

  /// An unmuted route leads here, but no pending flush of that route contains the alert.
  record Routed() implements Eligibility {}

  /// No route leads here since a configuration change.
  record Unrouted() implements Eligibility {}

  /// The alert is silenced, inhibited, or muted on every route that leads here.
  record Muted(String by) implements Eligibility {}

  /// The integration is a fallback or escalation target that does not need the alert.
  record Excluded() implements Eligibility {}
}
