package tocsin.mesh;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.durable.NotDurableException;
import tocsin.durable.RecordLog;
import tocsin.loop.EventLoop;
import tocsin.loop.Heartbeat;
import tocsin.replica.MapSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Versioned;
import tocsin.replica.WriteResult;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;

/// One member's copy of a map. Confined to the loop of the map's owner.
///
/// A write is merged, logged, and told to live peers, which acknowledge it once it is on their
/// disk. Beside that, members compare digests: at once when they meet, and every few seconds.
final class MapReplica<K, V> implements ReplicatedMap<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(MapReplica.class);

    /// Bytes of an entry that a peer may send: every log takes it, with room to spare.
    private static final int LARGEST_ENTRY = 8 << 20;

    /// How long peers are asked for a map that they may not know before a start goes on without.
    private static final Duration ASKED_FOR = Duration.ofSeconds(2);

    private final MapSchema<K, V> schema;
    private final EventLoop loop;
    private final Shared with;
    private final MeshMetrics metrics;
    private final Shelf<K, V> shelf;
    private final Feeds<K> feeds;
    private final Comparison<K, V> comparison;
    private final ArrayDeque<Confirmation> waiting = new ArrayDeque<>();
    private boolean pumping;
    private boolean closed;
    private final long openedNanos;
    private final Heartbeat heart;
    private boolean informed = true;

    /// What the maps of a member share.
    ///
    /// @param lastAlive when this member last ran, in milliseconds since 1970; 0 when it is not
    ///   known
    /// @param informed called when a map has heard all peers out
    record Shared(
            Links links,
            HybridClock clock,
            MeshMetrics metrics,
            Skews skews,
            MeshTiming timing,
            long lastAlive,
            Runnable informed) {}

    MapReplica(MapSchema<K, V> schema, EventLoop loop, RecordLog log, Shared with) {
        this.schema = schema;
        this.loop = loop;
        this.openedNanos = loop.monotonicNanos();
        this.heart = new Heartbeat(loop);
        this.with = with;
        this.metrics = with.metrics();
        this.shelf = new Shelf<>(schema, loop, log, with);
        this.feeds = new Feeds<>(schema, loop, with);
        this.comparison = new Comparison<>(shelf, loop, new Speaker());
    }

    void open() {
        peersChanged();
        loop.after(with.timing().tick(), this::tick);
    }

    void close() {
        closed = true;
    }

    EventLoop loop() {
        return loop;
    }

    @Override
    public Optional<V> get(K key) {
        return versioned(key).map(Versioned::value);
    }

    @Override
    public Optional<Versioned<V>> versioned(K key) {
        return Optional.ofNullable(shelf.get(key));
    }

    @Override
    public void forEach(BiConsumer<K, V> each) {
        shelf.forEach(each);
    }

    @Override
    public int size() {
        return shelf.size();
    }

    @Override
    public void watch(Watcher<K, V> watcher) {
        shelf.watch(watcher);
    }

    @Override
    public CompletionStage<Void> put(K key, V value) {
        Writes<K, V> single = writes();
        single.put(key, value);
        return single.done();
    }

    @Override
    public CompletionStage<WriteResult> write(K key, V value) {
        Optional<String> refusal = refusal();
        if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(new WriteResult.Failed(refusal.get()));
        }
        shelf.write(key, value);
        Confirmation first = replicate(List.of(key));
        if (!schema.isContended()) {
            return first.result();
        }
        // A 0.1.0 peer sends its competing entry separately. A second round trip lets it arrive.
        return first.result()
                .thenCompose(
                        _ -> (first.mayHideConflicts() ? replicate(List.of(key)) : first).result());
    }

    private Optional<String> refusal() {
        return schema.isRefusedWithoutDisk() ? shelf.trouble() : Optional.empty();
    }

    @Override
    public Writes<K, V> writes() {
        return new Together();
    }

    private final class Together implements Writes<K, V> {
        private final List<K> keys = new ArrayList<>();
        private Optional<String> refused = Optional.empty();

        @Override
        public void put(K key, V value) {
            Optional<String> trouble = refusal();
            if (trouble.isPresent()) {
                refused = trouble;
                return;
            }
            shelf.write(key, value);
            keys.add(key);
        }

        @Override
        public CompletionStage<Void> done() {
            if (refused.isPresent()) {
                feeds.tell(keys, confirmation());
                pumpSoon();
                return CompletableFuture.failedFuture(new NotDurableException(refused.get()));
            }
            return keys.isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : replicate(keys).stage();
        }
    }

    private Confirmation confirmation() {
        return new Confirmation(
                loop.monotonicNanos() + with.timing().confirmWithin().toNanos(),
                schema.isContended());
    }

    private Confirmation replicate(List<K> keys) {
        Confirmation confirmation = confirmation();
        feeds.tell(keys, confirmation);
        waiting.add(confirmation);
        shelf.whenSafe(
                failure -> failure.ifPresentOrElse(confirmation::failed, confirmation::durable));
        pumpSoon();
        return confirmation;
    }

    /// At the end of the turn, so that what is written together travels together.
    private void pumpSoon() {
        if (!pumping && !feeds.isEmpty()) {
            pumping = true;
            try {
                loop.execute(this::pumpAll);
            } catch (RejectedExecutionException e) {
                // The loop is full: the next tick sends what waits.
                pumping = false;
            }
        }
    }

    private void pumpAll() {
        pumping = false;
        if (!closed) {
            feeds.pumpAll(shelf::encoded);
        }
    }

    /// Takes a frame from a peer.
    void received(String from, Frame frame) {
        if (closed) {
            return;
        }
        switch (frame) {
            case Frame.Delta delta -> receive(from, delta);
            case Frame.Ack ack -> {
                feeds.acknowledged(from, ack, false);
                feeds.pump(from, shelf::encoded);
            }
            case Frame.ConflictReply reply -> {
                merge(from, reply.winners(), new ArrayList<>());
                feeds.acknowledged(from, reply.ack(), true);
                feeds.pump(from, shelf::encoded);
            }
            case Frame.Root root -> {
                long ahead = root.wallMillis() - loop.now().toEpochMilli();
                with.skews().observe(from, ahead);
                if (comparison.received(from, root)) {
                    metrics.repairs.labelValues(schema.name()).inc();
                }
                isInformed();
            }
            case Frame.Nodes nodes -> comparison.received(from, nodes);
            case Frame.Items items -> comparison.received(from, items);
            case Frame.Want want -> comparison.received(from, want);
        }
    }

    private void receive(String from, Frame.Delta delta) {
        metrics.received.labelValues(schema.name()).inc(delta.entries().size());
        long before = shelf.changes();
        var conflicts = new ArrayList<K>();
        boolean readable = merge(from, delta.entries(), conflicts);
        feeds.heardFrom(from, shelf.changes() != before);
        acknowledge(from, delta.number(), readable, conflicts);
        pumpSoon();
    }

    /// Merges a peer's entries and returns whether all were readable. In a contended map, adds the
    /// keys where the local entry won to `conflicts`.
    private boolean merge(String from, List<byte[]> entries, List<K> conflicts) {
        boolean whole = true;
        for (byte[] bytes : entries) {
            try {
                if (bytes.length > LARGEST_ENTRY) {
                    throw new IllegalArgumentException("an entry of " + bytes.length + " bytes");
                }
                whole &= take(Entry.decode(schema, bytes), conflicts);
            } catch (IllegalArgumentException e) {
                whole = false;
                refused(from, e.getMessage());
            }
        }
        return whole;
    }

    /// Also what was known already must be on this disk before the peer counts on it. A disk that
    /// refuses, or does not answer, keeps the peer from counting on this member, and not from
    /// telling it more.
    private void acknowledge(String peer, long number, boolean readable, List<K> conflicts) {
        EventLoop.Timer patience =
                loop.after(
                        with.timing().confirmWithin(),
                        () -> acknowledged(peer, number, false, conflicts));
        shelf.whenSafe(failure -> {
            patience.cancel();
            acknowledged(peer, number, readable && failure.isEmpty(), conflicts);
        });
    }

    private void acknowledged(String peer, long number, boolean whole, List<K> conflicts) {
        if (!closed) {
            var ack = new Frame.Ack(schema.name(), number, whole);
            Frame reply =
                    schema.isContended() && with.links().supports(peer, Mesh.CONFLICT_REPLIES)
                            ? new Frame.ConflictReply(
                                    ack,
                                    conflicts.stream()
                                            .map(shelf::encoded)
                                            .filter(entry -> entry.length > 0)
                                            .toList())
                            : ack;
            with.links().send(peer, Frame.encode(reply));
        }
    }

    private void refused(String from, @Nullable String why) {
        metrics.refused.labelValues("entry").inc();
        LOG.atWarn()
                .addKeyValue("map", schema.name())
                .addKeyValue("peer", from)
                .addKeyValue("err", String.valueOf(why))
                .log("A peer sent an entry that cannot be read");
    }

    private boolean take(Entry<K, V> entry, List<K> conflicts) {
        return switch (entry) {
            case Entry.Written<K, V>(K key, Versioned<V> value) -> {
                long wall = loop.now().toEpochMilli();
                if (!with.clock().observe(value.stamp(), wall)) {
                    metrics.skewed.labelValues(schema.name()).inc();
                }
                if (shelf.merge(key, value)) {
                    feeds.passOn(key, value.stamp().member());
                } else if (schema.isContended()) {
                    conflicts.add(key);
                }
                yield true;
            }
            case Entry.Dropped<K, V> _ -> {
                refused("a peer", "what is dropped concerns one disk only");
                yield false;
            }
        };
    }

    /// Takes the live view anew.
    void peersChanged() {
        if (!closed) {
            feeds.peersChanged().forEach(comparison::begin);
            isInformed();
        }
    }

    /// Whether this copy was once seen equal to those of its peers, or need not be.
    boolean isInStep() {
        return feeds.areInStep()
                || (!schema.isAwaited()
                        && loop.monotonicNanos() - openedNanos > ASKED_FOR.toNanos());
    }

    /// Whether all live peers hold what was written here.
    boolean isHeard() {
        return feeds.areHeard();
    }

    /// Whether what the peers held when they came into sight is here, or was waited for in vain.
    boolean isInformed() {
        boolean before = informed;
        informed = !schema.isAwaited() || (!heart.isMissed() && feeds.areHeardOut());
        if (informed && !before) {
            with.informed().run();
        }
        return informed;
    }

    private void tick() {
        if (closed) {
            return;
        }
        // First, so that whatever goes wrong below does not end the ticks.
        loop.after(with.timing().tick(), this::tick);
        if (heart.isMissed()) {
            feeds.metAnew().forEach(comparison::begin);
        }
        heart.beat();
        isInformed();
        shelf.tick();
        giveUp(loop.monotonicNanos());
        metrics.lag.labelValues(schema.name()).set(feeds.lagSeconds());
        feeds.sendAgain();
        feeds.pumpAll(shelf::encoded);
        feeds.dueForComparison().forEach(comparison::begin);
    }

    /// Answers writes that no peer confirmed in time.
    private void giveUp(long now) {
        while (!waiting.isEmpty()) {
            Confirmation oldest = waiting.element();
            if (oldest.expire(now)) {
                metrics.unconfirmed.labelValues(schema.name()).inc();
            } else if (oldest.isOpen()) {
                return;
            }
            waiting.remove();
        }
    }

    /// The shelf, for those who look on from the same loop.
    Shelf<K, V> shelf() {
        return shelf;
    }

    /// The map as the outside sees it.
    MeshView.MapView view() {
        long root = shelf.digestAt(shelf.horizon()).root();
        return new MeshView.MapView(
                schema.name(),
                shelf.size(),
                "%016x".formatted(root),
                shelf.trouble().orElse(""),
                feeds.view());
    }

    private final class Speaker implements Comparison.Told<K> {
        @Override
        public String map() {
            return schema.name();
        }

        @Override
        public void send(String peer, Frame frame) {
            with.links().send(peer, Frame.encode(frame));
        }

        @Override
        public @Nullable Feed<K> feed(String peer) {
            return feeds.of(peer);
        }

        @Override
        public void tell(String peer, List<K> keys) {
            feeds.repair(peer, keys);
            feeds.pump(peer, shelf::encoded);
        }
    }
}
