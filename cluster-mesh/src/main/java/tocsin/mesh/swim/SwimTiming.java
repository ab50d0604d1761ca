package tocsin.mesh.swim;

import java.time.Duration;

/// The timing of membership.
///
/// @param probeInterval the interval between rounds of probes
/// @param probeTimeout the timeout of a probe; indirect probes start after half of it
/// @param gossipInterval the interval between rounds of gossip
/// @param syncInterval the interval between full state exchanges with one member
/// @param reconnectInterval the interval between attempts to reach dead members and seeds
/// @param missedFor how long dead members are remembered
public record SwimTiming(
    Duration probeInterval,
    Duration probeTimeout,
    Duration gossipInterval,
    Duration syncInterval,
    Duration reconnectInterval,
    Duration missedFor) {

  private static final int SUSPICION_ROUNDS = 3;
  private static final int SUSPICION_STRETCH = 4;

  /// For members in one data centre.
  public static SwimTiming defaults() {
    return new SwimTiming(
        Duration.ofMillis(500),
        Duration.ofMillis(500),
        Duration.ofMillis(200),
        Duration.ofMinutes(1),
        Duration.ofSeconds(1),
        Duration.ofHours(6));
  }

  /// The resolution of timers.
  Duration tick() {
    long finest = Math.min(probeTimeout.toMillis() / 8, gossipInterval.toMillis() / 2);
    return Duration.ofMillis(Math.clamp(finest, 5, 100));
  }

  /// The suspicion timeout. It shrinks with each confirmation, and grows with the logarithm of the
  /// cluster size.
  long suspicionNanos(int members, int agreeing, int expected) {
    double shortest = SUSPICION_ROUNDS * probeInterval.toNanos() * Math.max(1, Math.log10(members));
    if (agreeing >= expected) {
      return (long) shortest;
    }
    double longest = SUSPICION_STRETCH * shortest;
    double share = Math.log(agreeing + 1.0) / Math.log(expected + 1.0);
    return (long) Math.max(shortest, longest - (longest - shortest) * share);
  }
}
