package tocsin.replica;

import java.time.Duration;
import java.time.Instant;

/// The encoding, merge function and retention of a replicated map.
///
/// @param <K> the key
/// @param <V> the value, immutable
public interface MapSchema<K, V> {
  /// The map's name, the same on all members and in all versions.
  String name();

  /// The key codec.
  Codec<K> keys();

  /// The value codec.
  Codec<V> values();

  /// Merges two writes to one key. It must be commutative, associative and idempotent. By default
  /// the newest wins, and the encoded value breaks ties.
  default Versioned<V> merge(Versioned<V> a, Versioned<V> b) {
    int order = a.stamp().compareTo(b.stamp());
    if (order == 0) {
      order =
          java.util.Arrays.compareUnsigned(values().encode(a.value()), values().encode(b.value()));
    }
    return order >= 0 ? a : b;
  }

  /// The wall time from which an entry may be removed; `Instant.MAX` for never.
  Instant expiresAt(K key, V value);

  /// How long a member may be away and still hand its entries to peers that kept running. It must
  /// not exceed the time for which the map remembers that an entry has ended.
  default Duration longestAbsence() {
    return Replication.LONGEST_ABSENCE;
  }

  /// Whether entries that expired during a longer absence are kept for an hour, in case the clock
  /// is wrong. Entries that stand for work to do must not be.
  default boolean outlastsAbsence() {
    return true;
  }

  /// Whether notifications wait until this map is in sync with peers. A new map must return false,
  /// because older members never sync it.
  default boolean isAwaited() {
    return true;
  }

  /// Whether writes are rejected while the disk fails. An alert is still useful in memory, but a
  /// silence whose creation failed must not mute anything. Such a write is therefore visible only
  /// once it is durable.
  default boolean isRefusedWithoutDisk() {
    return false;
  }

  /// Whether members compete for keys, as they do for leases. [ReplicatedMap#write] then waits for
  /// every live peer, and each replies with its own entry if that wins the merge. Of concurrent
  /// writers that get all replies, only one still finds its own value in the map.
  default boolean isContended() {
    return false;
  }

  /// Whether a client may read its write from any member at once. A write then waits for every live
  /// peer, and for longer than usual, so that a slow peer either confirms it or is declared failed.
  default boolean isReadAfterWrite() {
    return false;
  }
}
