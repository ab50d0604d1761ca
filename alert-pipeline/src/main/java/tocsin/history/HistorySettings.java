package tocsin.history;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// The settings of a member's history.
///
/// @param host the name that pages show for this member
/// @param maxBytes the disk space for the events of all members
/// @param maxAge zero for no limit
/// @param indexBytes the heap for Bloom filters. Older events beyond it are searched without them
public record HistorySettings(
    String member,
    String host,
    long maxBytes,
    Duration maxAge,
    long indexBytes,
    InstantSource clock) {
  /// Settings for use outside a cluster, without an age limit.
  public static HistorySettings standalone(long maxBytes) {
    return new HistorySettings(
        "local", "local", maxBytes, Duration.ZERO, 4 << 20, InstantSource.fixed(Instant.EPOCH));
  }

  Instant cutoff() {
    return maxAge.isZero() ? Instant.EPOCH : clock.instant().minus(maxAge);
  }
}
