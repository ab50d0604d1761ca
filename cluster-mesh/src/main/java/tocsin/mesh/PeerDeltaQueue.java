package tocsin.mesh;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import tocsin.cluster.ClusterTiming;

/// The changes of a map that one peer has not acknowledged. It queues keys, so a frequently changed
/// key is sent once. One delta is in flight at a time, and is retried with backoff. At the limit
/// the oldest key is dropped, and anti-entropy repairs it.
final class PeerDeltaQueue<K> {
  /// The maximum number of queued keys.
  static final int LIMIT = 200_000;

  /// The longest wait for a peer's state.
  static final Duration SYNC_TIMEOUT = ClusterTiming.DEFAULT.syncTimeout();

  /// A peer that returns within this time, as after a long garbage collection, is not waited for.
  /// With the time to detect its loss, it was away for less than the pause threshold. Higher acts
  /// on older state; lower lets one slow member delay the notifications of all.
  private static final Duration BRIEF_ABSENCE = ClusterTiming.DEFAULT.ackTimeout().multipliedBy(2);

  /// The pause in repairs after a peer could not store a delta. A peer that is out of memory or
  /// disk space would otherwise be sent the whole difference over and over.
  static final Duration REPAIR_PAUSE = Duration.ofSeconds(2);

  static final int LARGEST_DELTA = 512 << 10;
  private static final int MAX_ENTRIES = 2_000;
  private static final int MAX_BACKOFF = 16;
  private static final int STUCK_AT = 4;
  private static final int SLOWEST_COMPARING = 64;

  private final Map<K, List<Confirmation.Asked>> dirty = new LinkedHashMap<>();
  private final ArrayDeque<K> repairs = new ArrayDeque<>();
  private Map<K, List<Confirmation.Asked>> inFlight = Map.of();
  private List<byte[]> delta = List.of();
  private long number;
  private long firstSentAtNanos;
  private long sentAtNanos;
  private long behindSinceNanos;
  private int backoff = 1;
  private boolean inSync;
  private boolean peerIsEmpty;
  private long compareAtTick;
  private int comparePause = 1;
  private long metAtNanos;
  private long lostAtNanos;
  private Sync sync = Sync.AWAITED;
  private boolean hadState;
  private boolean isRepairing;
  private OptionalLong rejectedAtNanos = OptionalLong.empty();

  /// Whether this member has the entries that the peer had when they met.
  ///
  /// | State | Event | Next |
  /// |---|---|---|
  /// | any | the peer joins, or this process was paused | AWAITED |
  /// | AWAITED | the peer has yet to open the map | PEER_STARTING |
  /// | PEER_STARTING | any other message about the map | AWAITED |
  /// | AWAITED | a round of [RepairRounds] completes, or the digests are equal | RECEIVED |
  private enum Sync {
    /// Notifications wait, for at most [PeerDeltaQueue#SYNC_TIMEOUT].
    AWAITED,
    /// Nothing waits for the peer, as if it were still down.
    PEER_STARTING,
    RECEIVED
  }

  /// Numbers deltas from `number` on, which must exceed those of earlier processes.
  PeerDeltaQueue(long number) {
    this.number = number;
  }

  /// Queues a key, and returns whether another was dropped to make space.
  boolean add(K key, long nowNanos) {
    waitingFor(key, nowNanos);
    if (dirty.size() <= LIMIT) {
      return false;
    }
    var oldest = dirty.entrySet().iterator();
    oldest.next().getValue().forEach(Confirmation.Asked::lost);
    oldest.remove();
    inSync = false;
    return true;
  }

  boolean add(K key, Confirmation.Asked asked, long nowNanos) {
    waitingFor(key, nowNanos).add(asked);
    return add(key, nowNanos);
  }

  /// Queues keys that anti-entropy found missing. They have no limit, and yield to new writes.
  void repair(List<K> keys, long nowNanos) {
    if (isIdle()) {
      behindSinceNanos = nowNanos;
    }
    repairs.addAll(keys);
  }

  private List<Confirmation.Asked> waitingFor(K key, long nowNanos) {
    if (isIdle()) {
      behindSinceNanos = nowNanos;
    }
    return dirty.computeIfAbsent(key, _ -> new ArrayList<>(1));
  }

  /// Whether this member has had all of the peer's entries since it joined.
  boolean hasPeerState() {
    return sync == Sync.RECEIVED;
  }

  boolean isPeerStarting() {
    return sync == Sync.PEER_STARTING;
  }

  boolean isIdle() {
    return dirty.isEmpty() && inFlight.isEmpty() && repairs.isEmpty();
  }

  /// Keys that the peer has not acknowledged.
  int waiting() {
    return dirty.size() + inFlight.size() + repairs.size();
  }

  /// How long the peer has been behind; 0 when it is not.
  long behindNanos(long nowNanos) {
    return isIdle() ? 0 : nowNanos - behindSinceNanos;
  }

  /// Whether the two copies have been seen to be equal.
  boolean isInSync() {
    return inSync;
  }

  void inSync() {
    inSync = true;
    stateReceived();
    comparePause = 1;
  }

  /// The peer has joined, and may have entries that this member lacks.
  void met(long nowNanos) {
    metAtNanos = nowNanos;
    sync = Sync.AWAITED;
  }

  /// A lost peer is live again.
  void returned(long nowNanos) {
    if (nowNanos - lostAtNanos >= BRIEF_ABSENCE.toNanos()) {
      met(nowNanos);
    }
  }

  /// This member has all entries of the peer.
  void stateReceived() {
    sync = Sync.RECEIVED;
    hadState = true;
  }

  void peerStarting(long nowNanos) {
    pause(nowNanos);
    sync = Sync.PEER_STARTING;
  }

  /// Notes a message about the map, and returns whether the peer has just opened it. What it
  /// dropped before is then sent again without a backoff.
  boolean peerOpen(long nowNanos) {
    if (sync != Sync.PEER_STARTING) {
      return false;
    }
    pause(nowNanos);
    met(nowNanos);
    return true;
  }

  /// Whether the state that the peer joined with has arrived, or the wait has timed out.
  boolean isStateReceived(long nowNanos) {
    return sync != Sync.AWAITED || nowNanos - metAtNanos >= SYNC_TIMEOUT.toNanos();
  }

  /// Whether this process has never received the peer's state, although the peer could send it.
  boolean lacksFirstState() {
    return sync == Sync.AWAITED && !hadState;
  }

  /// Notes the size of the copy that the peer has reported.
  void peerHas(long entries) {
    peerIsEmpty = entries == 0;
  }

  boolean isPeerEmpty() {
    return peerIsEmpty;
  }

  /// A new entry arrived, so the next comparison should follow soon.
  void learned() {
    comparePause = 1;
  }

  /// Whether to compare digests now: every `every` ticks if the peer was in sync, otherwise
  /// immediately and then with backoff.
  boolean isCompareDue(long tick, int every) {
    if (!isIdle() || tick < compareAtTick) {
      return false;
    }
    compareAtTick = inSync ? (tick / every + 1) * every : tick + comparePause;
    comparePause = Math.min(2 * comparePause, SLOWEST_COMPARING);
    return true;
  }

  /// Returns the next delta; empty if one is in flight or nothing is queued.
  ///
  /// @param encode encodes a key's entry; empty if it has expired
  List<byte[]> next(long nowNanos, Function<K, byte[]> encode) {
    if (!inFlight.isEmpty() || !hasKeyToSend(nowNanos)) {
      return List.of();
    }
    Map<K, List<Confirmation.Asked>> taken = new LinkedHashMap<>();
    var entries = new ArrayList<byte[]>();
    int size = 0;
    int pendingRepairs = repairs.size();
    while (size < LARGEST_DELTA && entries.size() < MAX_ENTRIES && hasKeyToSend(nowNanos)) {
      K key = dirty.isEmpty() ? repairs.remove() : dirty.keySet().iterator().next();
      List<Confirmation.Asked> asked = dirty.remove(key);
      if (taken.putIfAbsent(key, asked == null ? List.of() : asked) == null) {
        byte[] entry = encode.apply(key);
        size += entry.length;
        if (entry.length > 0) {
          entries.add(entry);
        }
      }
    }
    inFlight = taken;
    isRepairing = repairs.size() < pendingRepairs;
    delta = entries;
    number++;
    firstSentAtNanos = nowNanos;
    sentAtNanos = nowNanos;
    if (entries.isEmpty()) {
      acknowledged(number, true, nowNanos);
    }
    return entries;
  }

  private boolean hasKeyToSend(long nowNanos) {
    boolean paused =
        rejectedAtNanos.isPresent()
            && nowNanos - rejectedAtNanos.getAsLong() < REPAIR_PAUSE.toNanos();
    return !dirty.isEmpty() || (!repairs.isEmpty() && !paused);
  }

  long number() {
    return number;
  }

  /// How long the delta with this number has been in flight; 0 if it is not.
  long inFlightNanos(long delta, long nowNanos) {
    return delta == number && !inFlight.isEmpty() ? nowNanos - firstSentAtNanos : 0;
  }

  /// Handles an acknowledgement. Unless it is `whole`, the writes do not count as replicated.
  void acknowledged(long acknowledged, boolean whole, long nowNanos) {
    if (acknowledged == number) {
      if (!whole && isRepairing) {
        rejectedAtNanos = OptionalLong.of(nowNanos);
      }
      inFlight.values().forEach(all -> all.forEach(asked -> asked.acknowledged(whole)));
      inFlight = Map.of();
      delta = List.of();
      backoff = 1;
      behindSinceNanos = nowNanos;
    }
  }

  /// Returns the delta in flight if its retry is due. Later changes wait for the next delta.
  ///
  /// @param longestNanos the limit of the backoff
  List<byte[]> again(long nowNanos, long afterNanos, long longestNanos) {
    long pause = Math.min(backoff * afterNanos, longestNanos);
    if (inFlight.isEmpty() || nowNanos - sentAtNanos < pause) {
      return List.of();
    }
    backoff = Math.min(2 * backoff, MAX_BACKOFF);
    sentAtNanos = nowNanos;
    return delta;
  }

  /// Whether so many retries have failed that the connection may be broken.
  boolean isStuck() {
    return backoff >= STUCK_AT;
  }

  /// Stops writers from waiting for a lost peer, and keeps its queue.
  void pause(long nowNanos) {
    lostAtNanos = nowNanos;
    inFlight.values().forEach(all -> all.forEach(Confirmation.Asked::lost));
    dirty.values().forEach(all -> all.forEach(Confirmation.Asked::lost));
    inFlight.keySet().forEach(key -> dirty.put(key, new ArrayList<>(1)));
    dirty.replaceAll((_, _) -> new ArrayList<>(1));
    repairs.clear();
    inFlight = Map.of();
    delta = List.of();
    backoff = 1;
    inSync = false;
    comparePause = 1;
    compareAtTick = 0;
  }
}
