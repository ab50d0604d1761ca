package tocsin.outbox;

/// A delivery that waits in a [DestinationQueue].
public interface QueuedDelivery {
  /// Its target has recovered, so a backoff may end.
  void destinationRecovered();

  /// Whether it may be part of a digest.
  boolean mayBeDigested();

  /// The number of alerts that it would add to a digest.
  int alertCount();
}
