package tocsin.replica;

import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

import java.time.Duration;

/// Opens replicated maps. The product's is the mesh; a single member's keeps everything at home.
public interface Replication {
    /// How far the clocks of members may be apart without harm: NTP keeps them within a fraction of
    /// that. What depends on the order of what two members heard allows for it.
    Duration CLOCKS_APART = ClusterTiming.DEFAULT.maxMemberClockSkew();

    /// How long a member may be away and still count what it holds. What was ended early is
    /// remembered at least as long, or who comes back would bring it back to life.
    Duration LONGEST_ABSENCE = Duration.ofDays(5);

    /// Opens a map, recovered from disk, on the loop that shall own it. Once per schema.
    <K, V> ReplicatedMap<K, V> open(MapSchema<K, V> schema, EventLoop owner);
}
