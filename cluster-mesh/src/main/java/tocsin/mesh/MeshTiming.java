package tocsin.mesh;

import java.time.Duration;
import tocsin.cluster.ClusterTiming;

/// The timing of map replication.
///
/// @param tick the interval of periodic work
/// @param compareEvery the ticks between digest comparisons with a peer that is in sync
/// @param repeatAfter the delay before an unacknowledged delta is retried
/// @param confirmWithin how long a write waits for a peer
public record MeshTiming(
    Duration tick, int compareEvery, Duration repeatAfter, Duration confirmWithin) {

  /// For members in one data centre.
  public static MeshTiming defaults() {
    return new MeshTiming(
        Duration.ofMillis(250), 20, Duration.ofMillis(750), ClusterTiming.DEFAULT.ackTimeout());
  }
}
