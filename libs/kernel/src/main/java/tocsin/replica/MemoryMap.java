package tocsin.replica;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import tocsin.loop.EventLoop;

/// A map in memory that merges by its schema, and sends nothing to peers. Confined to one loop.
public final class MemoryMap<K, V> implements ReplicatedMap<K, V> {
  private final Map<K, Versioned<V>> entries = new HashMap<>();
  private final List<Watcher<K, V>> watchers = new ArrayList<>();
  private final MapSchema<K, V> schema;
  private final EventLoop loop;
  private final String member;
  private final UnaryOperator<V> stored;
  private long hlc;

  /// An empty map of one member.
  ///
  /// @param stored gives what to keep of a value that is put
  public MemoryMap(MapSchema<K, V> schema, EventLoop loop, String member, UnaryOperator<V> stored) {
    this.schema = schema;
    this.loop = loop;
    this.member = member;
    this.stored = stored;
  }

  @Override
  public Optional<V> get(K key) {
    return versioned(key).map(Versioned::value);
  }

  @Override
  public Optional<Versioned<V>> versioned(K key) {
    return Optional.ofNullable(entries.get(key));
  }

  @Override
  public void forEach(BiConsumer<K, V> each) {
    entries.forEach((key, entry) -> each.accept(key, entry.value()));
  }

  @Override
  public int size() {
    return entries.size();
  }

  @Override
  public CompletionStage<Void> put(K key, V value) {
    V copy = stored.apply(value);
    hlc = Math.max(hlc + 1, loop.now().toEpochMilli() << 16);
    receive(key, new Versioned<>(copy, new Stamp(hlc, member)));
    return CompletableFuture.completedFuture(null);
  }

  /// Merges an entry as if a peer had sent it.
  public void receive(K key, Versioned<V> incoming) {
    hlc = Math.max(hlc, incoming.stamp().hlc());
    Versioned<V> before = entries.get(key);
    Versioned<V> after = before == null ? incoming : schema.merge(before, incoming);
    if (after.equals(before)) {
      return;
    }
    entries.put(key, after);
    Optional<V> was = Optional.ofNullable(before).map(Versioned::value);
    watchers.forEach(watcher -> watcher.changed(key, was, Optional.of(after.value())));
  }

  /// Merges all entries of another map.
  public void receiveAll(MemoryMap<K, V> peer) {
    List.copyOf(peer.entries.entrySet())
        .forEach(entry -> receive(entry.getKey(), entry.getValue()));
  }

  /// Removes expired entries, as the mesh does each minute.
  public void removeExpired() {
    Instant now = loop.now();
    for (var entry : List.copyOf(entries.entrySet())) {
      K key = entry.getKey();
      V value = entry.getValue().value();
      if (!schema.expiresAt(key, value).isAfter(now)) {
        entries.remove(key);
        watchers.forEach(watcher -> watcher.changed(key, Optional.of(value), Optional.empty()));
      }
    }
  }

  @Override
  public void watch(Watcher<K, V> watcher) {
    watchers.add(watcher);
  }
}
