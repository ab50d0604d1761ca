package tocsin.storage.replication;

import java.time.Duration;
import tocsin.cluster.ClusterTiming;

/// The timeouts and limits of sample replication.
///
/// @param pollInterval how often an idle stream confirms that it is current. Lowering it costs CPU
/// @param peerTimeout how far a stream may fall behind before this member counts as incomplete, and
///   how long a write waits for a peer. Raising it lets rules run on older data; lowering it moves
///   rule groups for a short stall
/// @param retryInterval the pause after a failure, and between checks of the membership
/// @param copyTimeout the limit for one request of a copy, which may have to write a block
/// @param logBytes memory for batches that a peer has not fetched. A peer that needs more copies
///   instead
/// @param copyBytesPerSecond the throttle for copies, or 0 for none
public record ReplicationSettings(
    Duration pollInterval,
    Duration peerTimeout,
    Duration retryInterval,
    Duration copyTimeout,
    int logBytes,
    long copyBytesPerSecond) {
  /// Checks that an idle stream counts as current.
  public ReplicationSettings {
    if (peerTimeout.compareTo(pollInterval.multipliedBy(3)) < 0) {
      throw new IllegalArgumentException("peerTimeout must be at least three poll intervals");
    }
  }

  /// The defaults with the given throttle.
  public static ReplicationSettings withCopyRate(long bytesPerSecond) {
    return new ReplicationSettings(
        Duration.ofSeconds(1),
        Duration.ofSeconds(5),
        Duration.ofMillis(250),
        Duration.ofMinutes(2),
        8 << 20,
        bytesPerSecond);
  }

  /// How often a member copies what a peer has received from a member that it cannot reach itself,
  /// and looks for needed blocks. Each such copy reads the newest chunk of every series.
  Duration recheckInterval() {
    return pollInterval.multipliedBy(30);
  }

  /// How long a peer may leave polls unanswered before this member counts as incomplete, if no
  /// other peer has more of its samples. It exceeds the time in which a silent member is dropped.
  Duration silenceLimit() {
    return ClusterTiming.DEFAULT.silenceTimeout().plus(peerTimeout);
  }

  /// How far before its cursor a copy starts. Cursors keep advancing for up to `peerTimeout` after
  /// a third member has stopped responding, and that member's last batches must be included.
  Duration copyOverlap() {
    return peerTimeout.multipliedBy(2);
  }
}
