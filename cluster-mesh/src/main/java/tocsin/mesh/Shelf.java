package tocsin.mesh;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.durable.RecordLog;
import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.NewerVersionException;
import tocsin.replica.ReplicatedMap.Watcher;
import tocsin.replica.Replication;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The entries of a map with their log and their digest: all that one member knows, and nothing of
/// others. Confined to the loop of the map's owner.
final class Shelf<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(Shelf.class);

    private final MapSchema<K, V> schema;
    private final EventLoop loop;
    private final HybridClock clock;
    private final RecordLog log;
    private final MeshMetrics metrics;
    private final Contents<K, V> contents;
    private final Draft<K, V> draft;
    private final Horizon horizon;
    private final Journal<K> journal;
    private final List<Watcher<K, V>> watchers = new ArrayList<>();

    private long newest;
    private long changes;

    /// Callers read one key several times in a row, and hashing it means encoding it.
    private @Nullable K lastRead;

    private long lastPlace;

    /// Records in the log, those that others took the place of included.
    private long logged;

    Shelf(MapSchema<K, V> schema, EventLoop loop, RecordLog log, MapReplica.Shared with) {
        this.schema = schema;
        this.loop = loop;
        this.clock = with.clock();
        this.log = log;
        this.metrics = with.metrics();
        this.contents = new Contents<>(schema, Long.MIN_VALUE);
        this.draft = new Draft<>(schema);
        this.journal = new Journal<>(schema.name(), loop, log, metrics, this::encoded);
        var recovery = new Recovery<>(schema, this::recover);
        log.recover(recovery);
        recovery.finish();
        if (newest > 0) {
            // In a quiet map the newest write may be days old though the member ran a minute ago.
            newest = Math.max(newest, Math.min(with.lastAlive(), loop.now().toEpochMilli()));
        }
        this.horizon = new Horizon(firstHorizon(), loop.monotonicNanos());
        contents.over(horizon.minute()).forEach(contents::remove);
        contents.digestAt(horizon.minute());
    }

    /// A member that starts with a wrong clock must not forget everything: when the newest write is
    /// very old, either may be, and forgetting begins there and waits.
    private long firstHorizon() {
        long wall = Horizon.minuteOf(loop.now());
        return wasAway() ? newest / 60_000 : wall;
    }

    /// When this member last ran, by the newest write found on disk or what else is known of it, in
    /// milliseconds since 1970; 0 when nothing was found.
    long newest() {
        return newest;
    }

    /// Whether that is so long ago that what the others forgot meanwhile may still be here.
    boolean wasAway() {
        return newest > 0
                && loop.now().toEpochMilli() - newest > Replication.LONGEST_ABSENCE.toMillis();
    }

    private void recover(Recovery.Found<K, V> found) {
        logged++;
        switch (found) {
            case Recovery.Found.Written<K, V>(Held<K, V> held) -> {
                Held<K, V> before = contents.get(held.place(), held.key());
                Stamp stamp = held.entry().stamp();
                clock.observe(stamp, loop.now().toEpochMilli());
                newest = Math.max(newest, stamp.millis());
                if (before == null) {
                    contents.add(held);
                } else {
                    contents.replace(before, joined(before, held));
                }
            }
            case Recovery.Found.Dropped<K, V>(K key, long upTo) -> {
                Held<K, V> before = find(key);
                if (before != null && before.hlc() <= upTo) {
                    contents.remove(before);
                }
            }
            // Skipping the entry would let the next compaction delete it.
            case Recovery.Found.Broken<K, V>(NewerVersionException newer) ->
                    throw new NewerVersionException(
                            "replicated map " + schema.name() + ": " + newer.getMessage());
            case Recovery.Found.Broken<K, V>(IllegalArgumentException error) -> {
                metrics.refused.labelValues("recovery").inc();
                LOG.atWarn()
                        .addKeyValue("map", schema.name())
                        .addKeyValue("err", error.getMessage())
                        .log("A record on disk could not be read; peers may fill the gap");
            }
        }
    }

    private Held<K, V> joined(Held<K, V> before, Held<K, V> later) {
        Versioned<V> after = schema.merge(before.entry(), later.entry());
        long place = draft.begin(later.key());
        return new Held<>(later.key(), after, place, draft.finish(after));
    }

    private @Nullable Held<K, V> find(K key) {
        return contents.get(draft.begin(key), key);
    }

    @Nullable Versioned<V> get(K key) {
        if (!key.equals(lastRead)) {
            lastPlace = draft.begin(key);
            lastRead = key;
        }
        Held<K, V> held = contents.get(lastPlace, key);
        return held == null ? null : held.entry();
    }

    /// Counts what was merged and changed something.
    long changes() {
        return changes;
    }

    int size() {
        return contents.size();
    }

    void forEach(BiConsumer<K, V> each) {
        contents.all().forEach(held -> each.accept(held.key(), held.value()));
    }

    void watch(Watcher<K, V> watcher) {
        watchers.add(watcher);
    }

    /// The minutes since 1970 by whose end entries are forgotten.
    long horizon() {
        return horizon.minute();
    }

    /// The digest of what is not over by a horizon that is not before this member's.
    DigestTree<Held<K, V>> digestAt(long at) {
        return contents.digestAt(at);
    }

    /// A write of this member, stamped above what is known of the key.
    void write(K key, V value) {
        long place = draft.begin(key);
        Held<K, V> before = contents.get(place, key);
        long above = before == null ? 0 : before.hlc();
        Stamp stamp = clock.next(loop.now().toEpochMilli(), above);
        merge(before, place, key, new Versioned<>(value, stamp));
    }

    /// Merges an entry and logs what came of it. Whether it changed anything.
    boolean merge(K key, Versioned<V> incoming) {
        long place = draft.begin(key);
        return merge(contents.get(place, key), place, key, incoming);
    }

    /// @param place the hash of the key, with which the draft has begun
    private boolean merge(@Nullable Held<K, V> before, long place, K key, Versioned<V> incoming) {
        if (before == null && isOver(key, incoming.value())) {
            return false;
        }
        Versioned<V> after = before == null ? incoming : schema.merge(before.entry(), incoming);
        long hash = draft.finish(after);
        if (before != null && before.hash() == hash) {
            return false;
        }
        K known = before == null ? key : before.key();
        var held = new Held<>(known, after, place, hash);
        if (before == null) {
            contents.add(held);
        } else {
            contents.replace(before, held);
        }
        changes++;
        append(known, draft.bytes());
        tell(known, Optional.ofNullable(before).map(Held::value), Optional.of(after.value()));
        return true;
    }

    private boolean isOver(K key, V value) {
        return Horizon.overBy(schema.expiresAt(key, value)) <= horizon.minute();
    }

    /// Drops an entry that the others deleted and forgot while this member was away.
    void drop(Held<K, V> held, long upTo) {
        if (removed(held)) {
            append(held.key(), Entry.encodeDropped(schema, held.key(), upTo));
            tell(held.key(), Optional.of(held.value()), Optional.empty());
        }
    }

    /// Removes an entry, unless another took its place: those who were told of one that went before
    /// it may have written.
    private boolean removed(Held<K, V> held) {
        boolean known = contents.get(held.place(), held.key()) == held;
        if (known) {
            contents.remove(held);
        }
        return known;
    }

    private void tell(K key, Optional<V> before, Optional<V> after) {
        List.copyOf(watchers).forEach(watcher -> watcher.changed(key, before, after));
    }

    private void append(K key, byte[] bytes) {
        logged++;
        journal.append(key, bytes);
    }

    /// Why writes are not durable at present, if so.
    Optional<String> trouble() {
        return journal.trouble();
    }

    /// Calls back on the loop once everything merged so far is on disk, or with why it is not.
    void whenSafe(Consumer<Optional<Exception>> then) {
        journal.whenSafe(then);
    }

    /// The bytes of an entry; none when it was forgotten.
    byte[] encoded(K key) {
        Held<K, V> held = find(key);
        if (held == null) {
            return new byte[0];
        }
        draft.finish(held.entry());
        return draft.bytes();
    }

    /// Everything, as records that are made one by one, on any thread.
    Iterable<byte[]> snapshot() {
        List<Held<K, V>> all = List.copyOf(contents.all());
        return () -> {
            Iterator<Held<K, V>> each = all.iterator();
            var ours = new Draft<>(schema);
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return each.hasNext();
                }

                @Override
                public byte[] next() {
                    Held<K, V> held = each.next();
                    ours.begin(held.key());
                    ours.finish(held.entry());
                    return ours.bytes();
                }
            };
        };
    }

    /// What is to be done now and then.
    void tick() {
        forget();
        journal.tick();
        if (isHalfOver() && log.isWorthCompacting()) {
            logged = contents.size();
            log.compact(snapshot());
        }
        metrics.entries.labelValues(schema.name()).set(contents.size());
    }

    /// Whether at least half of the log is no longer needed. A storm of new alerts leaves nothing
    /// to make smaller, and to write all of them again would cost as much as to take them in.
    private boolean isHalfOver() {
        return logged >= 2L * contents.size();
    }

    /// Forgets what is over; once a minute.
    private void forget() {
        if (!horizon.advance(loop.now(), loop.monotonicNanos())) {
            return;
        }
        for (Held<K, V> held : contents.over(horizon.minute())) {
            if (removed(held)) {
                tell(held.key(), Optional.of(held.value()), Optional.empty());
            }
        }
    }
}
