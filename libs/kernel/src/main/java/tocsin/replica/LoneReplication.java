package tocsin.replica;

import tocsin.loop.EventLoop;

import java.util.function.UnaryOperator;

/// In-memory maps without peers, for replays and rule tests. Entries never expire.
public final class LoneReplication implements Replication {
    @Override
    public <K, V> ReplicatedMap<K, V> open(MapSchema<K, V> schema, EventLoop owner) {
        return new MemoryMap<>(schema, owner, "alone", UnaryOperator.identity());
    }
}
