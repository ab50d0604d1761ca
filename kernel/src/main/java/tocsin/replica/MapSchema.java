package tocsin.replica;

import java.time.Instant;

/// What a replicated map holds, how two writes to one key become one, and how long an entry is
/// kept.
///
/// @param <K> the key
/// @param <V> the value, immutable
public interface MapSchema<K, V> {
    /// The map's name, the same on all members and in all versions.
    String name();

    /// The bytes of keys.
    Codec<K> keys();

    /// The bytes of values.
    Codec<V> values();

    /// Joins two writes to one key. Must be commutative, associative and idempotent. Members call
    /// it with the stamps compared first, so that the default is "the newest wins, ties fall to
    /// content".
    default Versioned<V> merge(Versioned<V> a, Versioned<V> b) {
        int order = a.stamp().compareTo(b.stamp());
        if (order == 0) {
            order =
                    java.util.Arrays.compareUnsigned(
                            values().encode(a.value()), values().encode(b.value()));
        }
        return order >= 0 ? a : b;
    }

    /// From when on an entry may be forgotten, by wall time; `Instant.MAX` for never.
    Instant expiresAt(K key, V value);

    /// Whether a member tells nobody anything before it knows what others hold of the map. Older
    /// members, which do not know a new one, would be waited for in vain.
    default boolean isAwaited() {
        return true;
    }

    /// Whether a write is refused, and has no effect, while the disk takes none. An alert is worth
    /// having in memory alone; a silence whose author is told that it failed must not mute.
    default boolean isRefusedWithoutDisk() {
        return false;
    }

    /// Whether members compete for keys, as they do for leases. [ReplicatedMap#write] then waits
    /// for every live peer, and each replies with its own entry if that wins the merge. Of
    /// concurrent writers that get all replies, only one still finds its own value in the map.
    default boolean isContended() {
        return false;
    }
}
