package tocsin.notify;

import java.time.Instant;
import java.util.Set;
import tocsin.labels.Fingerprint;

/// A send lease. It stops binding peers when it expires or its holder leaves.
///
/// @param version the group's flush count, and at least that of the previous lease
/// @param epoch raised when the holder changes, and when it sends without all replies
/// @param inDoubt alerts in doubt: this or an earlier holder may have sent them as firing, and the
///   notification log lacks them
public record Claim(
    long version, long epoch, String holder, Instant until, Set<Fingerprint> inDoubt) {
  /// Copies the set.
  public Claim {
    inDoubt = Set.copyOf(inDoubt);
  }

  /// A copy that wins against concurrent requests for the same flush. Their epoch is one higher if
  /// this holder also had the previous lease. The lease of a later flush still wins, because it has
  /// the newer alerts in doubt.
  Claim inUse(Instant newEnd) {
    return new Claim(version, epoch + 2, holder, newEnd, inDoubt);
  }

  /// A copy that expires at `at`, with other alerts in doubt.
  Claim released(Instant at, Set<Fingerprint> before) {
    return new Claim(version, epoch, holder, at, before);
  }
}
