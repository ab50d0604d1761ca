package tocsin.outbox;

import java.time.Duration;
import java.util.Optional;

/// The limits of a [DestinationQueue].
///
/// @param concurrency the requests in flight from this member, to all targets together
/// @param rate the limit across all members
/// @param digestAbove more deliveries than this must wait for a digest; 0 disables digests
/// @param digestAfter how long the oldest must have waited for a digest
public record QueueLimits(
    int concurrency, Optional<Rate> rate, int digestAbove, Duration digestAfter) {
  /// A token bucket with one token for each request.
  public record Rate(double perSecond, int burst) {}
}
