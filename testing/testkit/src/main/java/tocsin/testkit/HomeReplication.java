package tocsin.testkit;

import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.MemoryMap;
import tocsin.replica.Replication;

/// In-memory maps that merge by their schema. Values pass through their codec, so tests also cover
/// the encoding.
public final class HomeReplication implements Replication {
  private final String member;

  /// Creates the maps of one member.
  public HomeReplication(String member) {
    this.member = member;
  }

  @Override
  public <K, V> MemoryMap<K, V> open(MapSchema<K, V> schema, EventLoop owner) {
    return new MemoryMap<>(
        schema, owner, member, value -> schema.values().decode(schema.values().encode(value)));
  }
}
