package tocsin.replica;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;

/// The declaration of a replicated map: its encoding, merge and retention. Start with [#of].
///
/// @param name the same on all members and in all versions
/// @param expiry the wall time from which an entry may be removed
/// @param merger merges two writes to one key. It must be commutative, associative and idempotent
/// @param longestAbsence how long a member may be away and still hand its entries to peers that
///   kept running. It must not exceed the time for which the map remembers that an entry has ended
/// @param <K> the key
/// @param <V> the value, immutable
public record MapSchema<K, V>(
    String name,
    Sync sync,
    Codec<K> keys,
    Codec<V> values,
    BiFunction<K, V, Instant> expiry,
    BinaryOperator<Versioned<V>> merger,
    Duration longestAbsence,
    Set<Trait> traits) {
  /// Whether a member needs its peers' entries before it acts on the maps of the same loop.
  public enum Sync {
    /// A notification or an evaluation could be wrong without them. Nobody waits for a peer that
    /// lacks the map.
    AWAITED,
    /// They arrive in the background.
    BACKGROUND
  }

  /// What sets a map apart from most.
  public enum Trait {
    /// Its entries stand for work to do, and so are dropped at once if they expired while the
    /// member was away. Those of other maps are kept for an hour, in case the clock is wrong.
    PERISHABLE,

    /// Writes are rejected while the disk fails. An alert is still useful in memory, but a silence
    /// whose creation failed must not mute anything. Such a write is therefore visible only once it
    /// is durable.
    REFUSED_WITHOUT_DISK,

    /// Members compete for keys, as they do for leases. [ReplicatedMap#write] then waits for every
    /// live peer, and each replies with its own entry if that wins the merge. Of concurrent writers
    /// that get all replies, only one still finds its own value in the map.
    CONTENDED,

    /// A client may read its write from any member at once. A write then waits for every live peer,
    /// and for longer than usual, so that a slow peer either confirms it or is declared failed.
    READ_AFTER_WRITE
  }

  /// A map in which the newest write wins, and nothing expires.
  public static <K, V> MapSchema<K, V> of(String name, Sync sync, Codec<K> keys, Codec<V> values) {
    return new MapSchema<>(
        name,
        sync,
        keys,
        values,
        (_, _) -> Instant.MAX,
        (a, b) -> Versioned.newest(a, b, values),
        Replication.LONGEST_ABSENCE,
        EnumSet.noneOf(Trait.class));
  }

  /// The same, with entries that expire.
  public MapSchema<K, V> expiring(BiFunction<K, V, Instant> at) {
    return new MapSchema<>(name, sync, keys, values, at, merger, longestAbsence, traits);
  }

  /// The same with another merge.
  public MapSchema<K, V> merging(BinaryOperator<Versioned<V>> other) {
    return new MapSchema<>(name, sync, keys, values, expiry, other, longestAbsence, traits);
  }

  /// The same, but the greatest value wins, and only among equals the newest write.
  public MapSchema<K, V> greatestBy(Comparator<V> order) {
    return merging((a, b) -> {
      int comparison = order.compare(a.value(), b.value());
      return comparison == 0 ? Versioned.newest(a, b, values) : comparison > 0 ? a : b;
    });
  }

  /// The same, but two values are joined, and get the later stamp.
  public MapSchema<K, V> joinedBy(BinaryOperator<V> join) {
    return merging((a, b) ->
        new Versioned<>(
            join.apply(a.value(), b.value()), Collections.max(List.of(a.stamp(), b.stamp()))));
  }

  /// The same with another [#longestAbsence].
  public MapSchema<K, V> survivingAbsenceOf(Duration longest) {
    return new MapSchema<>(name, sync, keys, values, expiry, merger, longest, traits);
  }

  /// The same with these traits.
  public MapSchema<K, V> with(Trait first, Trait... more) {
    return new MapSchema<>(
        name, sync, keys, values, expiry, merger, longestAbsence, EnumSet.of(first, more));
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  public boolean isAwaited() {
    return sync == Sync.AWAITED;
  }

  public Versioned<V> merge(Versioned<V> a, Versioned<V> b) {
    return merger.apply(a, b);
  }

  public Instant expiresAt(K key, V value) {
    return expiry.apply(key, value);
  }
}
