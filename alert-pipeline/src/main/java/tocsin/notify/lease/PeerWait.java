package tocsin.notify.lease;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Why a member leaves a notification to its peers for now.
public sealed interface PeerWait {
  /// When to check again if nothing changes.
  Instant until();

  /// The state of a peer that has just joined is still arriving.
  record Syncing(Instant until) implements PeerWait {}

  /// This member only records notifications or lacks the teams' routes, and a peer may send.
  record Standby(Instant until) implements PeerWait {}

  /// Ready members precede this one in the group's order.
  record RankDelay(int rank, Instant until) implements PeerWait {}

  /// A live peer holds the lease.
  record LeaseHeld(String holder, Instant until) implements PeerWait {}

  /// This member may be on the smaller side of a partition, and `minority_hold` applies, or the
  /// notification only resolves alerts from before the partition.
  record MinorityHold(Instant until) implements PeerWait {}

  /// The reason as history and `explain` show it.
  default String text() {
    return switch (this) {
      case Syncing _ -> "synchronizing with a peer that may already have sent it";
      case Standby _ -> "this member is in shadow mode or lacks routes, and leaves it to a peer";
      case RankDelay _ -> "waiting for a preceding member to send it";
      case LeaseHeld held -> "member " + held.holder() + " is sending it";
      case MinorityHold hold ->
          "no majority of members is reachable; will send by "
              + hold.until().truncatedTo(ChronoUnit.SECONDS)
              + " (minority_hold, or a resolution from before the partition)";
    };
  }
}
