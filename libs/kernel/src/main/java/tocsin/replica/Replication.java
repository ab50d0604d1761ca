package tocsin.replica;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

/// Opens replicated maps.
public interface Replication {
  /// The tolerated clock skew between members. Comparisons of two members' timestamps allow for it.
  Duration CLOCKS_APART = ClusterTiming.DEFAULT.maxMemberClockSkew();

  /// How long a member may be absent and keep its entries. Deletions are retained at least this
  /// long, so that a returning member cannot undo them.
  Duration LONGEST_ABSENCE = Duration.ofDays(5);

  /// When the backup was taken, if this storage has recently been restored from one.
  default Optional<Instant> restoredFrom() {
    return Optional.empty();
  }

  /// Opens a map and recovers it from disk. Call it once for each schema.
  <K, V> ReplicatedMap<K, V> open(MapSchema<K, V> schema, EventLoop owner);
}
