package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.RendezvousHash;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.lease.LeaseResult;
import tocsin.notify.lease.PeerWait;
import tocsin.notify.lease.PeerWaitPolicy;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Versioned;
import tocsin.replica.WriteResult;

/// This member's use of the replicated map `claims`. A lease is written even without peers: after a
/// crash it shows which alerts may have been sent. Confined to the loop of its map.
final class SendLeases {
  /// A holder waits for its replies, sends, and replicates the log entry, each at its own pace.
  private static final int ROUND_TRIPS_TO_RECORD = 3;

  /// The longest wait of a slow member for its replies. Higher delays pages while all members are
  /// far behind; lower repeats them.
  private static final int PEER_TIMEOUTS_WHEN_SLOW = 8;

  private static final Duration LONGEST_WAIT_FOR_STATE = Duration.ofMinutes(5);

  private final ReplicatedMap<LogKey, Claim> map;
  private final NotificationLog log;
  private final Peers peers;
  private final EventLoop loop;
  private final ClusterTiming timing;
  private Function<LogKey, Optional<String>> phones = _ -> Optional.empty();
  private Function<LogKey, Set<String>> last = _ -> Set.of();

  /// For the leases of this process, the alerts that are in doubt regardless of the current
  /// attempt, whose outcome it will learn.
  private final Map<LogKey, Set<Fingerprint>> inherited = new HashMap<>();

  SendLeases(
      ReplicatedMap<LogKey, Claim> map,
      NotificationLog log,
      Peers peers,
      EventLoop loop,
      ClusterTiming timing) {
    this.map = map;
    this.log = log;
    this.peers = peers;
    this.loop = loop;
    this.timing = timing;
    map.watch((key, _, after) -> {
      if (after.isEmpty()) {
        inherited.remove(key);
      }
    });
  }

  ClusterTiming timing() {
    return timing;
  }

  /// Sets which phone a key calls. One member must call it for all groups: see [CallSpacing].
  void rankCallsBy(Function<LogKey, Optional<String>> phoneOf) {
    phones = phoneOf;
  }

  /// Sets which members go last for a key: see [Standing].
  void rankLast(Function<LogKey, Set<String>> members) {
    last = members;
  }

  /// Whether another member is ready to send.
  boolean hasReadyPeer() {
    return peers.readySenders().stream().anyMatch(this::isLivePeer);
  }

  /// Calls back when a peer takes, renews or releases a lease.
  void watchPeers(Consumer<LogKey> listener) {
    map.watch((key, _, after) ->
        after.filter(lease -> !isOwn(lease)).ifPresent(_ -> listener.accept(key)));
  }

  /// All integrations of a group share one order. During a rollout an index can mean different
  /// integrations on different members, and one could otherwise be skipped by both.
  int rank(LogKey key) {
    String name = phones.apply(key).orElse(key.group());
    int usual = peers.rank(name);
    Set<String> demoted = last.apply(key);
    if (demoted.isEmpty()) {
      return usual;
    }
    List<String> order = RendezvousHash.order(peers.readySenders(), peers.self(), name);
    int own = order.indexOf(peers.self());
    if (demoted.contains(peers.self())) {
      List<String> after = order.subList(own, order.size());
      return usual + (int) after.stream().filter(each -> !demoted.contains(each)).count();
    }
    return Math.max(
        0, usual - (int) order.subList(0, own).stream().filter(demoted::contains).count());
  }

  /// @param since when the notification became due
  /// @param wasRefused whether a member has given it up, so that none waits for its turn
  PeerWaitPolicy policy(LogKey key, Instant since, boolean wasRefused, Duration minorityHold) {
    int rank = wasRefused ? 0 : rank(key);
    return new PeerWaitPolicy(
        timing,
        peers.isStandby(),
        !awaitsState(since) && !yields(since, rank),
        peers.isInMajority(),
        rank,
        ofLivePeer(key).flatMap(lease -> held(key, lease)),
        minorityHold);
  }

  /// Each wait for the peers' state is bounded, but pauses and joins can keep starting new ones.
  private boolean awaitsState(Instant since) {
    return !peers.isInformed() && loop.now().isBefore(since.plus(LONGEST_WAIT_FOR_STATE));
  }

  /// Whether this member reads its peers' replies too late to judge that they are missing.
  private boolean isSlow() {
    return peers.backlog().compareTo(timing.ackTimeout()) > 0;
  }

  /// A peer that keeps up does not wait for a member that is far behind, so that member leaves the
  /// notification to it. The peer may be unable to send, so this lasts only for its turn.
  private boolean yields(Instant since, int rank) {
    Duration farBehind = timing.pauseThreshold();
    if (peers.backlog().compareTo(farBehind) < 0
        || !loop.now().isBefore(since.plus(timing.peerTimeout().multipliedBy(rank + 2L)))) {
      return false;
    }
    return peers.readySenders().stream()
        .anyMatch(peer -> isLivePeer(peer) && peers.lag(peer).compareTo(farBehind) < 0);
  }

  /// For a slow member, a lease lasts longer: its renewal or log entry may still be on the way.
  /// Empty if the lease has ended.
  private Optional<PeerWait.LeaseHeld> held(LogKey key, Claim lease) {
    Instant until = lease.until();
    if (unrecorded(key).isPresent() && isSlow()) {
      until = until.plus(timeToRecord(lease.holder()));
    }
    if (!until.isAfter(loop.now()) || Instants.isFromFuture(lease.until(), loop.now())) {
      return Optional.empty();
    }
    return Optional.of(new PeerWait.LeaseHeld(lease.holder(), until));
  }

  /// How long a holder may still wait for its replies, which a takeover would start again. One that
  /// is far behind has acknowledged nothing recently, and so shows no lag.
  private Duration timeToRecord(String holder) {
    Duration longest = timing.peerTimeout().multipliedBy(PEER_TIMEOUTS_WHEN_SLOW);
    Duration lag = peers.lag(holder).isZero() ? longest : peers.lag(holder);
    Duration roundTrips = lag.plus(peers.backlog()).multipliedBy(ROUND_TRIPS_TO_RECORD);
    return Collections.min(List.of(roundTrips, longest.plus(peers.backlog())));
  }

  /// How long a lease request waits for slow peers. Two members send the same notification only if
  /// both stop waiting, and the package's documentation shows why at most one does.
  private Duration replyLimit(LogKey key) {
    if (isSlow()) {
      return timing.peerTimeout().multipliedBy(PEER_TIMEOUTS_WHEN_SLOW);
    }
    boolean takesOver = ofLivePeer(key).isPresent() && unrecorded(key).isPresent();
    if (rank(key) == 0 && peers.isRankAgreed() && !takesOver) {
      return Duration.ZERO;
    }
    return Collections.min(List.of(timing.pauseThreshold(), timing.peerTimeout()));
  }

  /// The keys whose last lease was not followed by a notification log entry.
  List<LogKey> unrecorded() {
    var keys = new ArrayList<LogKey>();
    map.forEach((key, _) -> unrecorded(key).ifPresent(_ -> keys.add(key)));
    return keys;
  }

  private Optional<Claim> unrecorded(LogKey key) {
    return map.versioned(key)
        .filter(lease -> log.stamp(key).filter(at -> at.compareTo(lease.stamp()) >= 0).isEmpty())
        .map(Versioned::value);
  }

  boolean isLivePeer(String member) {
    return !member.equals(peers.self()) && peers.live().contains(member);
  }

  /// Whether the last lease has no log entry, and the process that took it is gone.
  boolean isAbandoned(LogKey key) {
    return unrecorded(key)
        .filter(lease -> isOwn(lease) ? !inherited.containsKey(key) : !isLivePeer(lease.holder()))
        .isPresent();
  }

  boolean isLastHolder(LogKey key) {
    return map.get(key).filter(this::isOwn).isPresent();
  }

  /// Alerts that the receiver may have seen firing although the notification log lacks them.
  Set<Fingerprint> inDoubt(LogKey key) {
    return unrecorded(key)
        .map(lease -> isOwn(lease) ? inherited.getOrDefault(key, lease.inDoubt()) : lease.inDoubt())
        .orElse(Set.of());
  }

  /// Requests or renews a lease.
  ///
  /// @param unsent the alerts that are about to be sent for the first time
  CompletionStage<LeaseResult> acquire(LogKey key, long flushVersion, Set<Fingerprint> unsent) {
    Set<Fingerprint> earlier = inDoubt(key);
    inherited.put(key, earlier);
    var inDoubt = new HashSet<>(earlier);
    inDoubt.addAll(unsent);
    Optional<Claim> before = map.get(key);
    // The request must win the merge against the known lease, whichever flush that was for.
    long version = Math.max(flushVersion, before.map(Claim::version).orElse(0L));
    long epoch = before.map(lease -> isOwn(lease) ? lease.epoch() : lease.epoch() + 1).orElse(1L);
    var lease =
        new Claim(version, epoch, peers.self(), loop.now().plus(timing.leaseDuration()), inDoubt);
    return map.write(key, lease, replyLimit(key)).thenApply(written -> result(key, written));
  }

  private LeaseResult result(LogKey key, WriteResult written) {
    // If the winner has left since, others may have lost to it too, so all must ask again.
    Optional<Claim> winner = map.get(key).filter(lease -> !isOwn(lease));
    if (winner.isPresent()) {
      return new LeaseResult.HeldByPeer(winner.get().holder());
    }
    return switch (written) {
      case WriteResult.Replicated _ -> new LeaseResult.Granted();
      case WriteResult.LocalOnly(var reason) ->
          reason == WriteResult.Reason.NO_PEERS
              ? new LeaseResult.Granted()
              : new LeaseResult.Unconfirmed(reason);
      case WriteResult.Failed(var error) -> new LeaseResult.DiskError(error);
    };
  }

  /// Called when a send begins. If the request timed out, a peer may be making its own without
  /// knowing of it. The lease in use must win against that one, so that the reply stops the peer.
  void beginSend(LogKey key) {
    map.get(key)
        .filter(this::isOwn)
        .filter(this::hasTimedOut)
        .ifPresent(lease -> map.put(key, lease.inUse(loop.now().plus(timing.leaseDuration()))));
  }

  private boolean hasTimedOut(Claim lease) {
    Instant requested = lease.until().minus(timing.leaseDuration());
    return !loop.now().isBefore(requested.plus(timing.ackTimeout()));
  }

  /// Ends this member's lease early. After a success the lease is left to expire instead, which
  /// keeps peers waiting until the notification log entry reaches them.
  ///
  /// @param outcomeUnknown whether the receiver may have accepted the request
  /// @param continues whether another request follows at once. The lease then keeps its end, and
  ///   only its alerts in doubt change
  void release(LogKey key, boolean outcomeUnknown, boolean continues) {
    map.get(key)
        .filter(this::isOwn)
        .ifPresent(lease -> {
          Set<Fingerprint> inDoubt = outcomeUnknown ? lease.inDoubt() : inDoubt(key);
          inherited.put(key, inDoubt);
          map.put(key, lease.released(continues ? lease.until() : loop.now(), inDoubt));
        });
  }

  private Optional<Claim> ofLivePeer(LogKey key) {
    return map.get(key).filter(lease -> isLivePeer(lease.holder()));
  }

  private boolean isOwn(Claim lease) {
    return lease.holder().equals(peers.self());
  }
}
