package tocsin.cluster;

import java.time.Duration;

/// The timeouts that decide which member sends a notification, and when. The server, replays and
/// simulations all start from [#DEFAULT].
///
/// @param peerTimeout wait for each ready member that precedes this one. Higher delays a page when
///   a live member cannot send it; lower makes more members compete for leases
/// @param syncTimeout wait for the state of a peer that has joined. Higher delays pages after a
///   restart or partition; lower risks repeating what that peer has sent
/// @param ackTimeout wait for peers to acknowledge a write, and the lag above which a peer counts
///   as slow. Higher delays pages while a peer is unresponsive; lower sends more pages without a
///   confirmed lease
/// @param leaseDuration lifetime of a lease, which is renewed at half. Higher delays the takeover
///   from a live but stuck sender; lower costs more writes during slow sends
/// @param drainTimeout wait for sends in flight at shutdown. Higher risks being killed by the
///   supervisor; lower risks duplicates
/// @param maxMemberClockSkew tolerated difference between members' clocks. Higher repeats more
///   resolved notifications after a partition; lower can lose one
/// @param maxSourceClockSkew how far an alert source's clock may be ahead. Higher takes more new
///   occurrences for old ones; lower notifies again for alerts that kept firing
/// @param pauseThreshold event loop delay that counts as a process pause. Higher lets a member act
///   on stale state; lower makes a busy member resynchronize needlessly
public record ClusterTiming(
    Duration peerTimeout,
    Duration syncTimeout,
    Duration ackTimeout,
    Duration leaseDuration,
    Duration drainTimeout,
    Duration maxMemberClockSkew,
    Duration maxSourceClockSkew,
    Duration pauseThreshold) {
  /// The production values. Only the peer timeout has a flag.
  public static final ClusterTiming DEFAULT =
      new ClusterTiming(
          Duration.ofSeconds(15),
          Duration.ofSeconds(5),
          Duration.ofSeconds(1),
          Duration.ofSeconds(10),
          Duration.ofSeconds(10),
          Duration.ofSeconds(5),
          Duration.ofMinutes(5),
          Duration.ofSeconds(5));

  /// Checks the relations that the delivery protocol relies on.
  public ClusterTiming {
    require(ackTimeout.isPositive(), "ackTimeout must be positive");
    require(ackTimeout.compareTo(syncTimeout) < 0, "syncTimeout must exceed ackTimeout");
    require(ackTimeout.compareTo(drainTimeout) < 0, "drainTimeout must exceed ackTimeout");
    Duration halfLease = leaseDuration.dividedBy(2);
    require(ackTimeout.compareTo(halfLease) < 0, "half of leaseDuration must exceed ackTimeout");
    require(
        maxMemberClockSkew.compareTo(halfLease) <= 0,
        "half of leaseDuration must cover maxMemberClockSkew");
    require(
        pauseThreshold.compareTo(halfLease) <= 0,
        "half of leaseDuration must cover pauseThreshold");
  }

  /// The same with the value of `--cluster.peer-timeout`.
  public ClusterTiming withPeerTimeout(Duration timeout) {
    return new ClusterTiming(
        timeout,
        syncTimeout,
        ackTimeout,
        leaseDuration,
        drainTimeout,
        maxMemberClockSkew,
        maxSourceClockSkew,
        pauseThreshold);
  }

  /// How long a peer that does not reply stays a member: the peer timeout, within limits. It is
  /// never below [#pauseThreshold], so a member that was dropped for a pause knows that it must
  /// synchronize. It is never above the default, because the peer's rule groups wait meanwhile.
  public Duration silenceTimeout() {
    if (peerTimeout.compareTo(pauseThreshold) < 0) {
      return pauseThreshold;
    }
    return peerTimeout.compareTo(DEFAULT.peerTimeout) > 0 ? DEFAULT.peerTimeout : peerTimeout;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }
}
