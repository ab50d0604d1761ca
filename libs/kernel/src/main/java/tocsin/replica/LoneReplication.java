package tocsin.replica;

import java.util.function.UnaryOperator;
import tocsin.loop.EventLoop;

/// In-memory maps without peers, for replays and rule tests. Entries never expire.
public final class LoneReplication implements Replication {
  @Override
  public <K, V> ReplicatedMap<K, V> open(MapSchema<K, V> schema, EventLoop owner) {
    return new MemoryMap<>(schema, owner, "alone", UnaryOperator.identity());
  }
}
