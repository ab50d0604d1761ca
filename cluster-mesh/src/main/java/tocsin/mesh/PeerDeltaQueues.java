package tocsin.mesh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Trait;

/// The delta queues of a map, one for each live peer. Those of lost peers are kept for a while, so
/// a peer that returns soon gets exactly what it missed.
final class PeerDeltaQueues<K> {
  private static final int KEPT = 16;
  private static final int MAX_RETAINED_KEYS = 10_000;
  private static final int IN_STEP_IN_LARGE = 3;
  private static final int NUMBERS_A_MILLISECOND = 1_000;
  private static final int RARER = 4;
  private static final int RARER_IF_EMPTY = 24;

  /// How long after opening a map a member waits for the first state of peers that are replying.
  /// Higher leaves a starved cluster with fewer senders; lower lets a member with an empty disk
  /// notify what its peers have sent or silenced.
  private static final Duration FIRST_SYNC_TIMEOUT = Duration.ofMinutes(5);

  /// A short partition drops no member, so only a retry resumes replication after it. Higher
  /// repeats more notifications then; lower sends more to a peer that is stuck.
  private static final Duration LONGEST_RETRY_PAUSE = Duration.ofSeconds(2);

  private final String map;

  private final boolean isAwaited;
  private final Predicate<String> hasStarted;

  private final boolean awaitsAll;

  private final EventLoop loop;
  private final Links links;
  private final MeshTiming timing;
  private final MeshMetrics metrics;
  private final PeerHealth health;
  private final long openedNanos;
  private final Map<String, PeerDeltaQueue<K>> live = new TreeMap<>();
  private final Map<String, PeerDeltaQueue<K>> gone = new LinkedHashMap<>();

  /// The peers with queued changes, which are few in a large cluster.
  private final Set<String> busy = new TreeSet<>();

  /// Members that sent data before membership reported them, and when they first did. An entry
  /// outlasts the wait, so that a dropped peer which keeps sending is awaited only once.
  private final Map<String, Long> unannounced = new LinkedHashMap<>();

  private Relay relay;

  PeerDeltaQueues(MapSchema<K, ?> schema, EventLoop loop, MapReplica.Shared with) {
    this.map = schema.name();
    this.isAwaited = schema.isAwaited();
    this.hasStarted = with.hasStarted();
    this.awaitsAll = schema.is(Trait.CONTENDED) || schema.is(Trait.READ_AFTER_WRITE);
    this.loop = loop;
    this.links = with.links();
    this.timing = with.timing();
    this.metrics = with.metrics();
    this.health = with.health();
    this.openedNanos = loop.monotonicNanos();
    this.relay = new Relay(links.self(), List.of(links.self()));
  }

  @Nullable PeerDeltaQueue<K> of(String peer) {
    return live.get(peer);
  }

  /// Whether a peer has opened the other maps of this loop and not this one, as an older release
  /// does. Nothing waits for it then.
  boolean lacksMap(String peer) {
    PeerDeltaQueue<K> queue = live.get(peer);
    return queue != null && queue.isPeerStarting() && hasStarted.test(peer);
  }

  /// Whether a missing acknowledgement is a fault. Only of an awaited map is it known who has it.
  private boolean mustAcknowledge(String peer) {
    return isAwaited && !lacksMap(peer);
  }

  Set<String> livePeers() {
    return live.keySet();
  }

  boolean isEmpty() {
    return live.isEmpty();
  }

  /// Queues local writes.
  void enqueue(List<K> keys, Confirmation confirmation) {
    for (String peer : awaitsAll ? relay.members() : relay.next(links.self())) {
      PeerDeltaQueue<K> queue = live.get(peer);
      if (queue != null && queue.isPeerStarting()) {
        keys.forEach(key -> enqueue(peer, key));
      } else if (queue != null) {
        busy.add(peer);
        Confirmation.Asked asked = confirmation.asked(peer, keys.size());
        for (K key : keys) {
          if (queue.add(key, asked, loop.monotonicNanos())) {
            metrics.dropped.labelValues(map).inc();
          }
        }
      }
    }
    keys.forEach(this::enqueueForLostPeers);
  }

  /// Relays a peer's change.
  void passOn(K key, String writer) {
    relay.next(writer).forEach(peer -> enqueue(peer, key));
    enqueueForLostPeers(key);
  }

  private void enqueueForLostPeers(K key) {
    if (gone.isEmpty()) {
      return;
    }
    gone.values().removeIf(queue -> queue.waiting() >= MAX_RETAINED_KEYS);
    gone.values().forEach(queue -> queue.add(key, loop.monotonicNanos()));
  }

  private void enqueue(String peer, K key) {
    PeerDeltaQueue<K> queue = live.get(peer);
    if (queue != null) {
      busy.add(peer);
      if (queue.add(key, loop.monotonicNanos())) {
        metrics.dropped.labelValues(map).inc();
      }
    }
  }

  /// Queues keys that anti-entropy found missing.
  void repair(String peer, List<K> keys) {
    PeerDeltaQueue<K> queue = live.get(peer);
    if (queue != null) {
      busy.add(peer);
      queue.repair(keys, loop.monotonicNanos());
    }
  }

  void pumpAll(Function<K, byte[]> encode) {
    List.copyOf(busy).forEach(peer -> pump(peer, encode));
  }

  void pump(String peer, Function<K, byte[]> encode) {
    PeerDeltaQueue<K> queue = live.get(peer);
    if (queue != null) {
      send(peer, queue, queue.next(loop.monotonicNanos(), encode));
    }
    if (queue == null || queue.isIdle()) {
      busy.remove(peer);
    }
  }

  private void send(String peer, PeerDeltaQueue<K> queue, List<byte[]> delta) {
    if (!delta.isEmpty()) {
      metrics.sent.labelValues(map).inc(delta.size());
      if (mustAcknowledge(peer)) {
        health.asked(peer);
      }
      links.send(peer, Frame.encode(new Frame.Delta(map, queue.number(), delta)));
    }
  }

  void acknowledged(String peer, Frame.Ack ack, long arrivedNanos) {
    PeerDeltaQueue<K> queue = live.get(peer);
    if (queue != null) {
      health.replied(peer, queue.inFlightNanos(ack.number(), arrivedNanos));
      queue.acknowledged(ack.number(), ack.whole(), loop.monotonicNanos());
    }
  }

  /// Retries unacknowledged deltas.
  void sendAgain() {
    for (String peer : busy) {
      PeerDeltaQueue<K> queue = live.get(peer);
      List<byte[]> delta = queue == null ? List.of() : dueRetry(peer, queue);
      if (queue != null && !delta.isEmpty()) {
        metrics.repeated.labelValues(map).inc();
        if (mustAcknowledge(peer) && queue.isStuck()) {
          links.renew(peer);
        }
        send(peer, queue, delta);
      }
    }
  }

  /// A retry would only add to the work of a slow peer, so it waits for a round trip first.
  private List<byte[]> dueRetry(String peer, PeerDeltaQueue<K> queue) {
    long lag = health.lag(peer).plus(health.backlog()).toNanos();
    return queue.again(
        loop.monotonicNanos(),
        Math.max(lag, timing.repeatAfter().toNanos()),
        mustAcknowledge(peer)
            ? Math.clamp(lag, LONGEST_RETRY_PAUSE.toNanos(), PeerDeltaQueue.SYNC_TIMEOUT.toNanos())
            : Long.MAX_VALUE);
  }

  /// The peers to compare digests with in this tick. In each pair, the member with the lower name
  /// usually starts. In a large cluster, a member takes one peer at a time.
  ///
  /// Most maps belong to features that are not in use. Two empty copies are rarely compared, and
  /// the member that gets an entry first starts at the usual pace.
  List<String> dueForComparison(long tick, boolean isEmpty) {
    if (!relay.isSmall()) {
      return live.isEmpty() || (tick % timing.compareEvery() != 0 && areInSync())
          ? List.of()
          : List.of(rotating(tick));
    }
    var due = new ArrayList<String>();
    live.forEach((peer, queue) -> {
      boolean unused = !isAwaited && queue.isPeerEmpty() && queue.isInSync();
      int rarely = unused || links.self().compareTo(peer) < 0 ? 1 : RARER;
      boolean skipped = unused && isEmpty && tick / timing.compareEvery() % RARER_IF_EMPTY != 0;
      if (queue.isCompareDue(tick, rarely * timing.compareEvery()) && !skipped) {
        due.add(peer);
      }
    });
    return due;
  }

  private String rotating(long tick) {
    List<String> members = relay.members();
    int self = members.indexOf(links.self());
    int step = 1 + (int) (((tick * 0x9E3779B97F4A7C15L) >>> 33) % (members.size() - 1));
    return members.get((self + step) % members.size());
  }

  /// Updates the live peers, and returns the new ones to compare with.
  List<String> peersChanged() {
    Set<String> now = new HashSet<>();
    links.peers().forEach(peer -> now.add(peer.name()));
    health.peersChanged(now);
    for (String peer : List.copyOf(live.keySet())) {
      PeerDeltaQueue<K> queue = now.contains(peer) ? null : live.remove(peer);
      if (queue != null) {
        queue.pause(loop.monotonicNanos());
        keep(peer, queue);
      }
    }
    var members = new TreeSet<>(now);
    members.add(links.self());
    relay = new Relay(links.self(), List.copyOf(members));
    var met = new ArrayList<String>();
    for (String peer : new TreeSet<>(now)) {
      if (!live.containsKey(peer)) {
        live.put(peer, queueOfJoined(peer));
        busy.add(peer);
        unannounced.remove(peer);
        met.add(peer);
      }
    }
    return relay.isSmall() ? met : List.of();
  }

  private PeerDeltaQueue<K> queueOfJoined(String peer) {
    PeerDeltaQueue<K> queue = gone.remove(peer);
    if (queue == null) {
      queue = new PeerDeltaQueue<>(loop.now().toEpochMilli() * NUMBERS_A_MILLISECOND);
      queue.met(loop.monotonicNanos());
    } else {
      queue.returned(loop.monotonicNanos());
    }
    return queue;
  }

  /// After a process pause, any peer may have newer state. Returns the peers to compare with.
  List<String> resyncAll() {
    live.values().forEach(queue -> queue.met(loop.monotonicNanos()));
    gone.values().forEach(queue -> queue.met(loop.monotonicNanos()));
    return relay.isSmall() ? List.copyOf(live.keySet()) : List.of();
  }

  private void keep(String peer, PeerDeltaQueue<K> queue) {
    gone.put(peer, queue);
    if (gone.size() > KEPT) {
      gone.remove(gone.keySet().iterator().next());
    }
  }

  /// Whether all peers were seen in sync; in a large cluster, several of them.
  boolean areInSync() {
    if (live.size() != links.peers().size()) {
      return false;
    }
    long inSync =
        live.entrySet().stream()
            .filter(each -> each.getValue().isInSync() || lacksMap(each.getKey()))
            .count();
    return relay.isSmall() ? inSync == live.size() : inSync >= IN_STEP_IN_LARGE;
  }

  /// Whether nothing is to be sent or awaited until the next regular comparison.
  boolean areIdle() {
    return busy.isEmpty() && !awaitsUnannounced() && (live.isEmpty() || areInSync());
  }

  /// Notes a message from a peer. One that is not yet reported as live may have more state.
  void heardFrom(String peer, boolean news) {
    PeerDeltaQueue<K> queue = live.get(peer);
    if (queue != null && news) {
      queue.learned();
    } else if (queue == null) {
      unannounced.putIfAbsent(peer, loop.monotonicNanos());
      if (unannounced.size() > KEPT) {
        unannounced.remove(unannounced.keySet().iterator().next());
      }
    }
  }

  private boolean awaitsUnannounced() {
    for (long since : unannounced.values()) {
      if (loop.monotonicNanos() - since < PeerDeltaQueue.SYNC_TIMEOUT.toNanos()) {
        return true;
      }
    }
    return false;
  }

  /// Whether the initial state of all peers has arrived or timed out; in a large cluster, that of
  /// several.
  boolean areStatesReceived() {
    long now = loop.monotonicNanos();
    boolean synced = true;
    for (Map.Entry<String, PeerDeltaQueue<K>> peer : live.entrySet()) {
      synced &= !isAwaited(peer.getKey(), peer.getValue(), now);
    }
    return !awaitsUnannounced() && (synced || (!relay.isSmall() && areInSync()));
  }

  /// A member that has just started may know nothing, so it waits for as long as the peer replies.
  private boolean isAwaited(String peer, PeerDeltaQueue<K> queue, long now) {
    if (!queue.isStateReceived(now)) {
      return true;
    }
    return queue.lacksFirstState()
        && now - openedNanos < FIRST_SYNC_TIMEOUT.toNanos()
        && relay.isSmall()
        && links.supports(peer, Mesh.REPAIR_ROUNDS)
        && !health.isSilent(peer);
  }

  /// The peers whose initial state is awaited. A large cluster waits for equal digests instead.
  List<String> awaited() {
    return live.entrySet().stream()
        .filter(each ->
            relay.isSmall() && isAwaited(each.getKey(), each.getValue(), loop.monotonicNanos()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Whether all live peers have acknowledged all that was written.
  boolean areHeard() {
    return busy.stream().noneMatch(this::mustAcknowledge);
  }

  /// The age of the oldest change that a live peer has not acknowledged. A running peer that cannot
  /// be reached is behind by as long as that has lasted.
  double lagSeconds() {
    long max = 0;
    for (String peer : busy) {
      PeerDeltaQueue<K> queue = live.get(peer);
      if (mustAcknowledge(peer) && queue != null) {
        max = Math.max(max, queue.behindNanos(loop.monotonicNanos()));
      }
    }
    for (UnreachablePeer peer : links.unreachable()) {
      max = Math.max(max, peer.duration().toNanos());
    }
    return max / 1e9;
  }

  List<MeshView.Peer> view() {
    var peers = new ArrayList<MeshView.Peer>();
    live.forEach((peer, queue) ->
        peers.add(
            new MeshView.Peer(
                peer,
                Duration.ofNanos(queue.behindNanos(loop.monotonicNanos())),
                queue.waiting(),
                queue.isInSync())));
    return peers;
  }
}
