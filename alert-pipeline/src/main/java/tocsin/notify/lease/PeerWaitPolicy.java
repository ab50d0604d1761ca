package tocsin.notify.lease;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.cluster.ClusterTiming;

/// Decides from a snapshot of the cluster whether this member may request a lease.
///
/// @param rank the number of ready members that precede this one in the group's order
/// @param lease the unexpired lease of a live peer
public record PeerWaitPolicy(
    ClusterTiming timing,
    boolean standby,
    boolean inSync,
    boolean inMajority,
    int rank,
    Optional<PeerWait.LeaseHeld> lease,
    Duration minorityHold) {
  /// The time that preceding members get to send.
  public Duration rankDelay() {
    return timing.peerTimeout().multipliedBy(rank);
  }

  /// What to wait for, if anything.
  ///
  /// @param since when the notification became due. Waiting again after every flush would never end
  ///   if `group_interval` is shorter than the rank delay
  /// @param attempted whether an attempt has already failed
  public Optional<PeerWait> check(Instant since, boolean attempted, Instant now) {
    if (standby) {
      return Optional.of(new PeerWait.Standby(now.plus(timing.syncTimeout())));
    }
    if (!inSync) {
      return Optional.of(new PeerWait.Syncing(now.plus(timing.syncTimeout())));
    }
    Instant turn = since.plus(rankDelay());
    if (!attempted && turn.isAfter(now)) {
      return Optional.of(new PeerWait.RankDelay(rank, turn));
    }
    if (lease.isPresent()) {
      return Optional.of(lease.get());
    }
    return inMajority ? Optional.empty() : hold(since, now);
  }

  /// What to wait for after a lease request. A lease that was not granted may be the first sign of
  /// a partition.
  public Optional<PeerWait> check(LeaseResult result, Instant since, Instant now) {
    Optional<PeerWait> wait = check(since, true, now);
    boolean uncertain =
        result instanceof LeaseResult.Unconfirmed || result instanceof LeaseResult.DiskError;
    return wait.isEmpty() && uncertain ? hold(since, now) : wait;
  }

  private Optional<PeerWait> hold(Instant since, Instant now) {
    Instant until = since.plus(minorityHold);
    return until.isAfter(now) ? Optional.of(new PeerWait.MinorityHold(until)) : Optional.empty();
  }
}
