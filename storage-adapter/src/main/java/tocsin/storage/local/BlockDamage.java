package tocsin.storage.local;

import java.time.Instant;
import java.util.Optional;

/// A damaged block that has been neither replaced nor expired.
///
/// @param block the name of its directory
/// @param minTime inclusive; [Long#MIN_VALUE] if no file gives the range
/// @param maxTime exclusive; when the block was written, if no file gives the range
/// @param samples how many it should have; 0 if that is unknown
/// @param partlyReadable whether queries still read its intact parts
/// @param foundAt empty if the block could not be marked on disk
/// @param error the first fault, for people
public record BlockDamage(
    String block,
    long minTime,
    long maxTime,
    long samples,
    boolean partlyReadable,
    FoundBy foundBy,
    Optional<Instant> foundAt,
    String error) {
  /// What found the damage in this process.
  public enum FoundBy {
    START,
    READ,
    PERIODIC_CHECK,
    COMPACTION,
    BACKUP,
    PEER_REQUEST
  }

  /// Whether any of its files gives its time range.
  public boolean hasKnownRange() {
    return minTime != Long.MIN_VALUE;
  }

  /// Whether the block overlaps `[from, to)`.
  public boolean overlaps(long from, long to) {
    return minTime < to && from < maxTime;
  }

  /// The [tocsin.rules.SampleCoverage] that it leaves. A member that reads a part of the block
  /// ranks just above one that has none of it.
  public long completeSince() {
    return partlyReadable ? maxTime - 1 : maxTime;
  }
}
