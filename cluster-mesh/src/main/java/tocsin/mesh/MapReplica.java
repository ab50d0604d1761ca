package tocsin.mesh;

import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NotDurableException;
import tocsin.durable.RecordLog;
import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Trait;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Versioned;
import tocsin.replica.WriteResult;

/// One member's copy of a map. Confined to the map's loop.
///
/// A write is merged, logged and sent to live peers, which acknowledge it once it is on their disk.
/// Members also compare digests when they meet, and every few seconds.
///
/// In a map that refuses writes without a disk, a local write is logged first, and merged and sent
/// only once it is durable.
final class MapReplica<K, V> implements ReplicatedMap<K, V> {
  private static final Logger LOG = LoggerFactory.getLogger(MapReplica.class);

  /// The size limit for a peer's entry, well below that of the log.
  private static final int LARGEST_ENTRY = 8 << 20;

  /// How long start-up waits for a map that peers may not have.
  private static final Duration ASKED_FOR = Duration.ofSeconds(2);

  /// How many acknowledgement timeouts a write waits if it must be readable everywhere. Higher
  /// delays clients while a live peer is stuck; lower lets a slow peer serve an older value.
  private static final int READ_AFTER_WRITE_TIMEOUTS = 10;

  /// The ticks between the beats of the [PauseCounter].
  private static final int HEARTBEAT_TICKS = 4;

  private final MapSchema<K, V> schema;
  private final EventLoop loop;
  private final Shared with;
  private final MeshMetrics metrics;
  private final GaugeDataPoint lagGauge;
  private final ReplicaStore<K, V> store;
  private final PeerDeltaQueues<K> queues;
  private final AntiEntropy<K, V> antiEntropy;
  private final RepairRounds rounds;
  private final ArrayDeque<Confirmation> waiting = new ArrayDeque<>();
  private BiPredicate<K, V> admission = (_, _) -> true;
  private boolean pumping;
  private volatile boolean opened;
  private boolean closed;
  private final long openedNanos;
  private long handledPauses;
  private final StallDetector stalls;
  private boolean informed = true;
  private long tickOrigin;

  /// The number of the scheduled tick, counted from [#tickOrigin].
  private long nextTick = Long.MAX_VALUE;

  private EventLoop.Timer tickTimer = () -> {};

  /// What the maps of a member share.
  ///
  /// @param lastAlive when this member last ran, in epoch milliseconds; 0 if unknown
  /// @param restoredFrom when the backup was taken, after a restore
  /// @param health shared by the maps of one loop, like `pauses`
  /// @param informed called when a map has received the state of all peers
  /// @param hasStarted whether a peer has opened most awaited maps of the loop
  record Shared(
      Links links,
      HybridClock clock,
      MeshMetrics metrics,
      Skews skews,
      MeshTiming timing,
      long lastAlive,
      Optional<Instant> restoredFrom,
      PeerHealth health,
      PauseCounter pauses,
      Runnable informed,
      Predicate<String> hasStarted) {}

  MapReplica(MapSchema<K, V> schema, EventLoop loop, RecordLog log, Shared with) {
    this.schema = schema;
    this.loop = loop;
    this.openedNanos = loop.monotonicNanos();
    with.pauses().beat();
    this.handledPauses = with.pauses().count();
    this.stalls = new StallDetector(loop, with.timing());
    this.with = with;
    this.metrics = with.metrics();
    this.lagGauge = metrics.lag.labelValues(schema.name());
    this.store = new ReplicaStore<>(schema, loop, log, with);
    this.queues = new PeerDeltaQueues<>(schema, loop, with);
    var speaker = new Speaker();
    this.antiEntropy = new AntiEntropy<>(store, loop, speaker);
    this.rounds = new RepairRounds(schema.name(), loop, with.timing(), speaker::send);
  }

  /// @param origin on the monotonic clock; the maps of a mesh share it
  void open(long origin) {
    tickOrigin = origin;
    opened = true;
    peersChanged();
  }

  /// Brings the next tick forward if there is new work. All maps tick on the same grid, so that
  /// their loops and connections wake up once.
  private void scheduleTick() {
    if (!opened) {
      return;
    }
    long length = with.timing().tick().toNanos();
    long elapsed = loop.monotonicNanos() - tickOrigin;
    long step = tickSpacing();
    long due = (Math.floorDiv(elapsed, length * step) + 1) * step;
    if (due < nextTick) {
      nextTick = due;
      tickTimer.cancel();
      tickTimer = loop.after(Duration.ofNanos(due * length - elapsed), this::tick);
    }
  }

  /// An idle map ticks only to compare digests, unless it must notice that its loop has stopped.
  private long tickSpacing() {
    if (watchesStalls()
        || !informed
        || !waiting.isEmpty()
        || !queues.areIdle()
        || !store.isIdle()) {
      return 1;
    }
    return schema.isAwaited() ? HEARTBEAT_TICKS : with.timing().compareEvery();
  }

  /// Thread-safe.
  boolean isOpen() {
    return opened;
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
    return Optional.ofNullable(store.get(key));
  }

  @Override
  public void forEach(BiConsumer<K, V> each) {
    store.forEach(each);
  }

  @Override
  public int size() {
    return store.size();
  }

  @Override
  public void watch(Watcher<K, V> watcher) {
    store.watch(watcher);
  }

  @Override
  public void admitFromPeers(BiPredicate<K, V> test) {
    admission = test;
  }

  @Override
  public CompletionStage<Void> put(K key, V value) {
    Writes<K, V> single = writes();
    single.put(key, value);
    return single.done();
  }

  @Override
  public CompletionStage<WriteResult> write(K key, V value) {
    return write(key, value, Duration.ZERO);
  }

  @Override
  public CompletionStage<WriteResult> write(K key, V value, Duration limit) {
    if (schema.is(Trait.REFUSED_WITHOUT_DISK)) {
      return writeAhead(List.of(Map.entry(key, value))).thenCompose(first -> result(first, limit));
    }
    store.write(key, value);
    return result(replicate(List.of(key)), limit);
  }

  private CompletionStage<WriteResult> result(Confirmation first, Duration limit) {
    long endNanos = loop.monotonicNanos() + limit.toNanos();
    first.waitLongerFor(peer ->
        loop.monotonicNanos() - endNanos < 0
            && with.health().lag(peer).compareTo(limit) < 0
            && !with.health().isSilent(peer));
    return first.result();
  }

  /// Completes once the disk has answered, however long that takes: a write that was reported as
  /// failed must not be applied later.
  private CompletionStage<Confirmation> writeAhead(List<Map.Entry<K, V>> writes) {
    var answered = new CompletableFuture<Confirmation>();
    Consumer<Optional<Exception>> then =
        failure -> {
          Confirmation confirmation = confirmation();
          if (failure.isPresent()) {
            confirmation.failed(failure.get());
          } else {
            await(writes.stream().map(Map.Entry::getKey).toList(), confirmation);
            pumpSoon();
            confirmation.durable();
          }
          scheduleTick();
          answered.complete(confirmation);
        };
    store
        .trouble()
        .ifPresentOrElse(
            cause -> then.accept(Optional.of(new NotDurableException(cause))),
            () -> store.writeAhead(writes, then));
    return answered;
  }

  @Override
  public Writes<K, V> writes() {
    return schema.is(Trait.REFUSED_WITHOUT_DISK) ? new DurableWrites() : new ImmediateWrites();
  }

  private final class ImmediateWrites implements Writes<K, V> {
    private final List<K> keys = new ArrayList<>();

    @Override
    public void put(K key, V value) {
      store.write(key, value);
      keys.add(key);
      if (keys.size() == 1) {
        scheduleTick();
      }
    }

    @Override
    public CompletionStage<Void> done() {
      return keys.isEmpty() ? CompletableFuture.completedFuture(null) : replicate(keys).stage();
    }
  }

  private final class DurableWrites implements Writes<K, V> {
    private final List<Map.Entry<K, V>> writes = new ArrayList<>();

    @Override
    public void put(K key, V value) {
      writes.add(Map.entry(key, value));
    }

    @Override
    public CompletionStage<Void> done() {
      return writes.isEmpty()
          ? CompletableFuture.completedFuture(null)
          : writeAhead(writes).thenCompose(Confirmation::stage);
    }
  }

  private Confirmation confirmation() {
    Duration within =
        with.timing()
            .confirmWithin()
            .multipliedBy(schema.is(Trait.READ_AFTER_WRITE) ? READ_AFTER_WRITE_TIMEOUTS : 1);
    return new Confirmation(
        loop.monotonicNanos() + within.toNanos(),
        schema.is(Trait.CONTENDED) || schema.is(Trait.READ_AFTER_WRITE));
  }

  private Confirmation replicate(List<K> keys) {
    Confirmation confirmation = confirmation();
    await(keys, confirmation);
    store.whenDurable(
        failure -> failure.ifPresentOrElse(confirmation::failed, confirmation::durable));
    pumpSoon();
    return confirmation;
  }

  /// Queues keys for the live peers, whose answers go to the confirmation.
  private void await(List<K> keys, Confirmation confirmation) {
    queues.enqueue(keys, confirmation);
    waiting.add(confirmation);
    scheduleTick();
  }

  /// Sends at the end of the turn, to batch its writes.
  private void pumpSoon() {
    if (!pumping && !queues.isEmpty()) {
      pumping = true;
      try {
        loop.execute(this::pumpAll);
      } catch (RejectedExecutionException e) {
        // The loop is full; the next tick sends the queue.
        pumping = false;
      }
    }
  }

  private void pumpAll() {
    pumping = false;
    if (!closed) {
      queues.pumpAll(store::encoded);
    }
  }

  /// @param arrivedNanos when the frame reached this process
  void received(String from, Frame frame, long arrivedNanos) {
    if (closed) {
      return;
    }
    with.pauses().beat();
    with.health().reads(arrivedNanos);
    PeerDeltaQueue<K> queue = queues.of(from);
    if (queue != null
        && !(frame instanceof Frame.NotOpen)
        && queue.peerOpen(loop.monotonicNanos())) {
      fetchAwaitedState();
      pumpSoon();
    }
    switch (frame) {
      case Frame.Delta delta -> receive(from, delta);
      case Frame.Ack ack -> {
        queues.acknowledged(from, ack, arrivedNanos);
        queues.pump(from, store::encoded);
      }
      case Frame.ConflictReply reply -> {
        merge(from, reply.winners(), new ArrayList<>());
        queues.acknowledged(from, reply.ack(), arrivedNanos);
        queues.pump(from, store::encoded);
      }
      case Frame.Root root -> {
        if (antiEntropy.received(from, root)) {
          metrics.repairs.labelValues(schema.name()).inc();
        }
        isInformed();
      }
      case Frame.Nodes nodes -> antiEntropy.received(from, nodes);
      case Frame.Items items -> antiEntropy.received(from, items);
      case Frame.Want want -> antiEntropy.received(from, want);
      case Frame.Pull pull -> antiEntropy.received(from, pull);
      case Frame.Pulled reply -> {
        with.health().replied(from, 0);
        if (queue != null && rounds.awaits(from, reply.number())) {
          pulled(from, queue, reply);
        }
      }
      case Frame.NotOpen reply -> {
        if (queue != null && rounds.awaits(from, reply.number())) {
          queue.peerStarting(loop.monotonicNanos());
          rounds.end(from);
          isInformed();
        }
      }
    }
    scheduleTick();
  }

  private void pulled(String from, PeerDeltaQueue<K> queue, Frame.Pulled reply) {
    metrics.received.labelValues(schema.name()).inc(reply.entries().size());
    merge(from, reply.entries(), new ArrayList<>());
    if (rounds.advance(from, reply, antiEntropy.received(from, reply))) {
      queue.stateReceived();
      isInformed();
    }
  }

  /// A peer that is not connected, and so has no capabilities, is awaited until the digests are
  /// equal.
  private void fetchAwaitedState() {
    var peers = new TreeSet<String>();
    if (!isInformed()) {
      peers.addAll(queues.awaited());
    }
    peers.removeIf(peer -> !with.links().supports(peer, Mesh.REPAIR_ROUNDS));
    peers.forEach(with.health()::asked);
    rounds.runWith(peers);
  }

  private void receive(String from, Frame.Delta delta) {
    metrics.received.labelValues(schema.name()).inc(delta.entries().size());
    long before = store.changes();
    var conflicts = new ArrayList<K>();
    boolean readable = merge(from, delta.entries(), conflicts);
    queues.heardFrom(from, store.changes() != before);
    acknowledge(from, delta.number(), readable, conflicts);
    pumpSoon();
  }

  /// Merges a peer's entries and returns whether all were accepted. In a contended map, adds the
  /// keys where the local entry won to `conflicts`.
  private boolean merge(String from, List<byte[]> entries, List<K> conflicts) {
    boolean whole = true;
    for (byte[] bytes : entries) {
      try {
        if (bytes.length > LARGEST_ENTRY) {
          throw new IllegalArgumentException("oversized entry of " + bytes.length + " bytes");
        }
        whole &= take(Entry.decode(schema, bytes), conflicts);
      } catch (IllegalArgumentException e) {
        whole = false;
        refused(from, e.getMessage());
      }
    }
    return whole;
  }

  /// Even known entries must be durable here before they are acknowledged. If the disk fails or
  /// stalls, a negative acknowledgement lets the peer continue sending.
  private void acknowledge(String peer, long number, boolean readable, List<K> conflicts) {
    EventLoop.Timer timeout =
        loop.after(
            with.timing().confirmWithin(), () -> acknowledged(peer, number, false, conflicts));
    store.whenDurable(failure -> {
      timeout.cancel();
      acknowledged(peer, number, readable && failure.isEmpty(), conflicts);
    });
  }

  private void acknowledged(String peer, long number, boolean whole, List<K> conflicts) {
    if (!closed) {
      var ack = new Frame.Ack(schema.name(), number, whole);
      Frame reply =
          schema.is(Trait.CONTENDED)
              ? new Frame.ConflictReply(
                  ack,
                  conflicts.stream().map(store::encoded).filter(entry -> entry.length > 0).toList())
              : ack;
      with.links().send(peer, Frame.encode(reply));
    }
  }

  private void refused(String from, @Nullable String reason) {
    metrics.refused.labelValues("entry").inc();
    LOG.atWarn()
        .addKeyValue("map", schema.name())
        .addKeyValue("peer", from)
        .addKeyValue("err", String.valueOf(reason))
        .log("Malformed entry from a peer");
  }

  private boolean take(Entry<K, V> entry, List<K> conflicts) {
    return switch (entry) {
      case Entry.Written<K, V>(K key, Versioned<V> value) -> {
        long wall = loop.now().toEpochMilli();
        if (!with.clock().observe(value.stamp(), wall)) {
          metrics.skewed.labelValues(schema.name()).inc();
        }
        if (store.get(key) == null && !admission.test(key, value.value())) {
          yield false;
        }
        if (store.merge(key, value)) {
          queues.passOn(key, value.stamp().member());
        } else if (schema.is(Trait.CONTENDED)) {
          conflicts.add(key);
        }
        yield true;
      }
      case Entry.Dropped<K, V> _ -> {
        refused("a peer", "drop records are not replicated");
        yield false;
      }
    };
  }

  void peersChanged() {
    if (!closed) {
      queues.peersChanged().forEach(antiEntropy::begin);
      fetchAwaitedState();
      scheduleTick();
    }
  }

  /// Whether this copy has been seen equal to its peers', or is optional and has timed out.
  boolean isInSync() {
    return queues.areInSync()
        || (!schema.isAwaited() && loop.monotonicNanos() - openedNanos > ASKED_FOR.toNanos());
  }

  /// Whether all live peers have acknowledged the local writes.
  boolean isHeard() {
    return queues.areHeard();
  }

  /// Whether the initial state of all peers has arrived or timed out.
  boolean isInformed() {
    boolean before = informed;
    informed = !schema.isAwaited() || (!wasPaused() && queues.areStatesReceived());
    if (informed && !before) {
      with.informed().run();
    }
    return informed;
  }

  private boolean wasPaused() {
    return with.pauses().count() != handledPauses;
  }

  boolean isStarting(String peer) {
    PeerDeltaQueue<K> queue = queues.of(peer);
    return queue != null && queue.isPeerStarting() && !queues.lacksMap(peer);
  }

  boolean hasStateOf(String peer) {
    PeerDeltaQueue<K> queue = queues.of(peer);
    return queue != null && queue.hasPeerState();
  }

  boolean isAwaited() {
    return schema.isAwaited();
  }

  boolean hasStalled() {
    return watchesStalls() && stalls.hasStalled();
  }

  /// Only the leases must know of a stall, which takes a tick several times a second.
  private boolean watchesStalls() {
    return schema.is(Trait.CONTENDED) && schema.isAwaited();
  }

  private void tick() {
    if (closed) {
      return;
    }
    long tick = nextTick;
    nextTick = Long.MAX_VALUE;
    try {
      maintain(tick);
    } finally {
      scheduleTick();
    }
  }

  private void maintain(long tick) {
    with.pauses().beat();
    if (schema.isAwaited() && wasPaused()) {
      handledPauses = with.pauses().count();
      queues.livePeers().forEach(rounds::end);
      queues.resyncAll().forEach(antiEntropy::begin);
    }
    if (watchesStalls()) {
      excuse(stalls.beat());
    }
    fetchAwaitedState();
    store.tick();
    giveUp(loop.monotonicNanos());
    lagGauge.set(queues.lagSeconds());
    queues.sendAgain();
    queues.pumpAll(store::encoded);
    queues.dueForComparison(tick, store.size() == 0).forEach(antiEntropy::begin);
  }

  /// A loop that has stalled may not have read its peers' replies, so no wait counts that time.
  private void excuse(long stallNanos) {
    if (stallNanos > 0) {
      waiting.forEach(confirmation -> confirmation.postpone(stallNanos));
      with.health().stalled(stallNanos);
    }
  }

  /// Completes the writes that no peer confirmed in time.
  private void giveUp(long now) {
    for (int left = waiting.size(); left > 0; left--) {
      Confirmation next = waiting.remove();
      if (next.expire(now)) {
        metrics.unconfirmed.labelValues(schema.name()).inc();
      } else if (next.isOpen()) {
        waiting.add(next);
      }
    }
  }

  ReplicaStore<K, V> store() {
    return store;
  }

  MeshView.MapView view() {
    long root = store.digestAt(store.horizon()).root();
    return new MeshView.MapView(
        schema.name(),
        store.size(),
        "%016x".formatted(root),
        store.trouble().orElse(""),
        queues.view());
  }

  private final class Speaker implements AntiEntropy.Replica<K> {
    @Override
    public String map() {
      return schema.name();
    }

    @Override
    public long systemMillis() {
      return with.skews().systemMillis(loop);
    }

    @Override
    public void send(String peer, Frame frame) {
      with.links().send(peer, Frame.encode(frame));
    }

    @Override
    public @Nullable PeerDeltaQueue<K> queue(String peer) {
      return queues.of(peer);
    }

    @Override
    public void enqueue(String peer, List<K> keys) {
      queues.repair(peer, keys);
      queues.pump(peer, store::encoded);
    }
  }
}
