package tocsin.mesh;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.DurableLog;
import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.replica.Versioned;

/// The replicated maps of a member. Thread-safe; each map belongs to the loop that opened it.
public final class Mesh implements Replication, AutoCloseable {
  /// The capability to announce on the links: a peer can pull the entries that it lacks, and so
  /// learns when it has them all.
  public static final String REPAIR_ROUNDS = "repair-rounds";

  private static final Logger LOG = LoggerFactory.getLogger(Mesh.class);

  private final Links links;
  private final LogStores logs;
  private final MeshTiming timing;
  private final HybridClock clock;
  private final MeshMetrics metrics;
  private final Skews skews;
  private final Map<String, MapReplica<?, ?>> replicas = new ConcurrentHashMap<>();
  private final Map<EventLoop, PeerHealth> health = new ConcurrentHashMap<>();
  private final Map<EventLoop, PauseCounter> pauses = new ConcurrentHashMap<>();
  private final CompletableFuture<Long> firstOpened = new CompletableFuture<>();
  private final List<Runnable> waiting = new CopyOnWriteArrayList<>();
  private final AtomicBoolean isAside = new AtomicBoolean();

  /// A mesh over these links, with no maps yet.
  ///
  /// @param wall present if the loops read their time from it, which the peers then correct
  public Mesh(
      Links links,
      LogStores logs,
      MeshTiming timing,
      PrometheusRegistry registry,
      Optional<ClusterClock> wall) {
    this.links = links;
    this.logs = logs;
    this.timing = timing;
    this.clock = new HybridClock(links.self());
    this.metrics = new MeshMetrics(registry);
    this.skews = new Skews(links, wall, metrics, () -> waiting.forEach(Runnable::run));
    links.watch(skews::peersChanged);
    links.receive(this::received);
    links.watch(() ->
        replicas
            .values()
            .forEach(replica -> replica.loop().executeUnbounded(replica::peersChanged)));
  }

  @Override
  public Optional<Instant> restoredFrom() {
    return logs.restoredFrom();
  }

  @Override
  public <K, V> ReplicatedMap<K, V> open(MapSchema<K, V> schema, EventLoop owner) {
    try {
      var shared =
          new MapReplica.Shared(
              links,
              clock,
              metrics,
              skews,
              timing,
              logs.lastAlive(),
              logs.restoredFrom(),
              health(owner),
              pauses.computeIfAbsent(owner, PauseCounter::new),
              () -> informed(owner),
              peer -> hasStarted(owner, peer));
      var replica = new MapReplica<>(schema, owner, logs.open(schema.name()), shared);
      if (replicas.putIfAbsent(schema.name(), replica) != null) {
        throw new IllegalStateException("the map " + schema.name() + " is open already");
      }
      var _ = firstOpened.complete(owner.monotonicNanos());
      replica.loop().executeUnbounded(() -> replica.open(firstOpened.resultNow()));
      return replica;
    } catch (IOException e) {
      throw new UncheckedIOException(
          "the log of " + schema.name() + " cannot be opened: " + e.getMessage(), e);
    }
  }

  /// Checks, without changing it, that the log in `folder` has no entry of a newer format.
  ///
  /// @throws tocsin.durable.NewerFormatException if it has one
  public static void checkFormat(Path folder, MapSchema<?, ?> schema) throws IOException {
    DurableLog.checkFormat(folder, record -> Entry.decode(schema, record));
  }

  /// Reads the log in `folder` without changing it. Expired entries may be among the result.
  ///
  /// @param each gets every key with its merged value
  /// @return the number of corrupt bytes that were skipped
  /// @throws IllegalArgumentException if a record does not fit the schema
  public static <K, V> long read(Path folder, MapSchema<K, V> schema, BiConsumer<K, V> each)
      throws IOException {
    var entries = new HashMap<K, Versioned<V>>();
    long corrupt =
        DurableLog.read(
            folder,
            record -> {
              switch (Entry.decode(schema, record)) {
                case Entry.Written<K, V>(K key, Versioned<V> value) ->
                    entries.merge(key, value, schema::merge);
                case Entry.Dropped<K, V>(K key, long upTo) ->
                    entries.computeIfPresent(
                        key, (_, old) -> old.stamp().hlc() <= upTo ? null : old);
              }
            });
    entries.forEach((key, entry) -> each.accept(key, entry.value()));
    return corrupt;
  }

  private void on(MapReplica<?, ?> replica, Runnable task) {
    try {
      replica.loop().execute(task);
    } catch (RejectedExecutionException e) {
      metrics.refused.labelValues("loop").inc();
    }
  }

  private void received(String from, byte[] bytes) {
    if (bytes.length > Frame.LARGEST) {
      metrics.refused.labelValues("size").inc();
      return;
    }
    try {
      Frame frame = Frame.decode(bytes);
      MapReplica<?, ?> replica = replicas.get(frame.map());
      if (frame instanceof Frame.Pull pull && (replica == null || !replica.isOpen())) {
        links.send(from, Frame.encode(new Frame.NotOpen(pull.map(), pull.number())));
      } else if (replica == null) {
        metrics.refused.labelValues("map").inc();
      } else {
        if (frame instanceof Frame.Root root) {
          // A wait in the queue of a busy loop would look like a peer's clock being
          // behind.
          skews.observe(from, root.wallMillis(), replica.loop());
        }
        long arrivedNanos = replica.loop().monotonicNanos();
        on(replica, () -> replica.received(from, frame, arrivedNanos));
      }
    } catch (IllegalArgumentException e) {
      metrics.refused.labelValues("frame").inc();
      LOG.atWarn()
          .addKeyValue("peer", from)
          .addKeyValue("err", e.getMessage())
          .log("Malformed message from a peer");
    }
  }

  private void informed(EventLoop owner) {
    if (isInformed(owner)) {
      waiting.forEach(Runnable::run);
    }
  }

  /// Whether a loop's maps have the state that each peer joined with. Until then, one map may
  /// contradict another, so callers should not act on them. That lasts at most five seconds, or
  /// five minutes after this member's own start. Call it on that loop.
  public boolean isInformed(EventLoop owner) {
    for (MapReplica<?, ?> replica : replicas.values()) {
      if (replica.loop().equals(owner) && !replica.isInformed()) {
        return false;
      }
    }
    return true;
  }

  /// Whether a loop has just stalled. Call it on that loop.
  boolean hasStalled(EventLoop owner) {
    for (MapReplica<?, ?> replica : replicas.values()) {
      if (replica.loop().equals(owner) && replica.hasStalled()) {
        return true;
      }
    }
    return false;
  }

  /// Whether a peer has yet to open a loop's maps. Call it on that loop.
  boolean isStarting(EventLoop owner, String peer) {
    for (MapReplica<?, ?> replica : replicas.values()) {
      if (replica.loop().equals(owner) && replica.isStarting(peer)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasStarted(EventLoop owner, String peer) {
    List<MapReplica<?, ?>> awaited =
        replicas.values().stream()
            .filter(each -> each.loop().equals(owner) && each.isAwaited())
            .toList();
    return 2 * awaited.stream().filter(each -> each.hasStateOf(peer)).count() > awaited.size();
  }

  /// How the peers respond to a loop's maps. Use the result on that loop.
  PeerHealth health(EventLoop owner) {
    return health.computeIfAbsent(owner, PeerHealth::new);
  }

  /// Whether this member's system clock is far from the majority's. Thread-safe.
  public boolean hasWrongClock() {
    return skews.isOwnClockWrong();
  }

  /// Sets whether this member leaves its work to its peers, which it always does while its clock is
  /// wrong. Thread-safe.
  public void stepAside(boolean aside) {
    if (isAside.getAndSet(aside) != aside) {
      waiting.forEach(Runnable::run);
    }
  }

  boolean isFit() {
    return !isAside.get() && !hasWrongClock();
  }

  /// Adds a listener that is called, on a map's loop, when `isInformed` becomes true. It is also
  /// called, on any thread, when this member steps aside or returns, and with a [ClusterClock] when
  /// a clock becomes wrong or right.
  public void whenInformed(Runnable listener) {
    waiting.add(listener);
  }

  /// Whether all live peers have acknowledged the writes to a loop's maps. Call it on that loop.
  public boolean isHeard(EventLoop owner) {
    return replicas.values().stream()
        .filter(replica -> replica.loop().equals(owner))
        .allMatch(MapReplica::isHeard);
  }

  /// Whether all maps have been seen in sync with each live peer. Must not be called on a map's
  /// loop.
  public boolean isInSync() {
    return inSync().join();
  }

  /// The asynchronous form of [#isInSync].
  public CompletableFuture<Boolean> inSync() {
    CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
    for (MapReplica<?, ?> replica : replicas.values()) {
      all =
          all.thenCombine(
              CompletableFuture.supplyAsync(replica::isInSync, replica.loop()),
              Boolean::logicalAnd);
    }
    return all;
  }

  /// The sorted, encoded entries of a map, for comparing members. Call it on the map's loop.
  public List<String> content(String map) {
    MapReplica<?, ?> replica = replicas.get(map);
    var content = new ArrayList<String>();
    if (replica != null) {
      replica.store().snapshot().forEach(bytes -> content.add(Arrays.toString(bytes)));
    }
    content.sort(Comparator.naturalOrder());
    return content;
  }

  /// The digest of a map, for comparing members. Call it on the map's loop.
  public String digest(String map) {
    MapReplica<?, ?> replica = replicas.get(map);
    return replica == null ? "" : replica.view().digest();
  }

  /// Returns the current state. Must not be called on a map's loop.
  public MeshView view() {
    List<MeshView.MapView> maps =
        replicas.values().stream()
            .map(replica -> CompletableFuture.supplyAsync(replica::view, replica.loop()))
            .toList()
            .stream()
            .map(CompletableFuture::join)
            .sorted(Comparator.comparing(MeshView.MapView::name))
            .toList();
    List<MeshView.Member> members =
        links.peers().stream()
            .map(peer -> new MeshView.Member(peer.name(), peer.address(), skews.of(peer.name())))
            .toList();
    return new MeshView(links.self(), members, maps);
  }

  /// The log records of all maps, by name. The maps of one loop are captured in one turn, so they
  /// are consistent with each other. Must not be called on a map's loop.
  public Map<String, Iterable<byte[]>> snapshot() {
    var records = new ConcurrentSkipListMap<String, Iterable<byte[]>>();
    CompletableFuture.allOf(
            replicas.values().stream()
                .map(MapReplica::loop)
                .distinct()
                .map(loop -> CompletableFuture.runAsync(() -> capture(loop, records), loop))
                .toArray(CompletableFuture[]::new))
        .join();
    return records;
  }

  private void capture(EventLoop loop, Map<String, Iterable<byte[]>> into) {
    replicas.forEach((name, replica) -> {
      if (replica.loop().equals(loop)) {
        into.put(name, replica.store().snapshot());
      }
    });
  }

  /// Stops replication. The caller closes the logs and links.
  @Override
  public void close() {
    replicas.values().forEach(replica -> on(replica, replica::close));
  }
}
