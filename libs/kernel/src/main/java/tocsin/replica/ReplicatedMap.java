package tocsin.replica;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;

/// A map that all members share. Its methods and watchers run on the loop that opened it.
///
/// A write is visible locally at once, or once it is durable if the schema asks for that. Its
/// timestamp exceeds all seen for the key, so a slow clock cannot lose it.
///
/// @param <K> the key
/// @param <V> the value, immutable
public interface ReplicatedMap<K, V> {
  /// The value of a key, if there is one.
  Optional<V> get(K key);

  /// The value of a key with its stamp, if there is one.
  Optional<Versioned<V>> versioned(K key);

  /// Visits the entries in no particular order. The map must not be modified meanwhile.
  void forEach(BiConsumer<K, V> each);

  /// The number of entries.
  int size();

  /// Writes a value. The stage completes on this loop once the write is on this member's disk and a
  /// peer has confirmed it or none did in time. It fails if the disk refuses. Use [#write] to learn
  /// whether a peer confirmed.
  CompletionStage<Void> put(K key, V value);

  /// Writes a value and reports how far it got. The stage completes on this loop and never fails.
  /// The default is for maps without peers.
  default CompletionStage<WriteResult> write(K key, V value) {
    return put(key, value)
        .handle((_, error) ->
            error == null
                ? new WriteResult.LocalOnly(WriteResult.Reason.NO_PEERS)
                : new WriteResult.Failed(String.valueOf(error.getMessage())));
  }

  /// Like [#write], but waits beyond the usual timeout for a slow peer, up to `limit`. It does not
  /// wait for one that has long replied to nothing, or whose replies take longer than that.
  default CompletionStage<WriteResult> write(K key, V value, Duration limit) {
    return write(key, value);
  }

  /// Starts a batch of writes with one acknowledgement. A map that refuses writes refuses all or
  /// none.
  default Writes<K, V> writes() {
    return new Writes<>() {
      private CompletableFuture<Void> all = CompletableFuture.completedFuture(null);

      @Override
      public void put(K key, V value) {
        all =
            CompletableFuture.allOf(all, ReplicatedMap.this.put(key, value).toCompletableFuture());
      }

      @Override
      public CompletionStage<Void> done() {
        return all;
      }
    };
  }

  /// A batch of writes.
  ///
  /// @param <K> the key
  /// @param <V> the value
  interface Writes<K, V> {
    /// Writes a value.
    void put(K key, V value);

    /// Completes once all writes are acknowledged. Call it once, after the last write.
    CompletionStage<Void> done();
  }

  /// Adds a watcher, which is called after each local or replicated change.
  void watch(Watcher<K, V> watcher);

  /// Sets a test that a peer's entry must pass if its key is new here. A rejected entry is not
  /// acknowledged, and anti-entropy offers it again.
  default void admitFromPeers(BiPredicate<K, V> test) {}

  /// Observes changes.
  ///
  /// @param <K> the key
  /// @param <V> the value
  @FunctionalInterface
  interface Watcher<K, V> {
    /// An entry changed. `before` is empty for a new one, and `after` for a removed one.
    void changed(K key, Optional<V> before, Optional<V> after);
  }
}
