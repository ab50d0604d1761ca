package tocsin.notify;

import tocsin.cluster.ClusterTiming;
import tocsin.duration.internal.Instants;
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

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/// This member's use of the replicated map `claims`. A lease is written even without peers: after a
/// crash it shows which alerts may have been sent. Confined to the loop of its map.
final class SendLeases {
    private final ReplicatedMap<LogKey, Claim> map;
    private final NotificationLog log;
    private final Peers peers;
    private final EventLoop loop;
    private final ClusterTiming timing;
    private Function<LogKey, Optional<String>> phones = _ -> Optional.empty();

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

    /// Calls back when a peer takes, renews or releases a lease.
    void watchPeers(Consumer<LogKey> listener) {
        map.watch((key, _, after) ->
                after.filter(lease -> !isOwn(lease)).ifPresent(_ -> listener.accept(key)));
    }

    /// All integrations of a group share one order. During a rollout an index can mean different
    /// integrations on different members, and one could otherwise be skipped by both.
    int rank(LogKey key) {
        return peers.rank(phones.apply(key).orElse(key.group()));
    }

    /// @param since when the notification became due
    PeerWaitPolicy policy(LogKey key, Instant since, Duration minorityHold) {
        int rank = rank(key);
        Optional<PeerWait.LeaseHeld> held =
                ofLivePeer(key)
                        .filter(lease -> lease.until().isAfter(loop.now()))
                        .filter(lease -> !Instants.isFromFuture(lease.until(), loop.now()))
                        .map(lease -> new PeerWait.LeaseHeld(lease.holder(), lease.until()));
        return new PeerWaitPolicy(
                timing,
                peers.isStandby(),
                peers.isInformed() && !yields(since, rank),
                peers.isInMajority(),
                rank,
                held,
                minorityHold);
    }

    /// A member that has stalled cannot trust its log or a lease, so it leaves the notification to
    /// its peers. They may be stalling too, so it does that only until one has had a whole turn.
    private boolean yields(Instant since, int rank) {
        return peers.hasStalled()
                && peers.live().size() > 1
                && loop.now().isBefore(since.plus(timing.peerTimeout().multipliedBy(rank + 2L)));
    }

    /// The keys whose last lease was not followed by a notification log entry.
    List<LogKey> unrecorded() {
        var keys = new ArrayList<LogKey>();
        map.forEach((key, _) -> unrecorded(key).ifPresent(_ -> keys.add(key)));
        return keys;
    }

    private Optional<Claim> unrecorded(LogKey key) {
        return map.versioned(key)
                .filter(lease ->
                        log.stamp(key).filter(at -> at.compareTo(lease.stamp()) >= 0).isEmpty())
                .map(Versioned::value);
    }

    boolean isLivePeer(String member) {
        return !member.equals(peers.self()) && peers.live().contains(member);
    }

    boolean isLastHolder(LogKey key) {
        return map.get(key).filter(this::isOwn).isPresent();
    }

    /// Alerts that the receiver may have seen firing although the notification log lacks them.
    Set<Fingerprint> inDoubt(LogKey key) {
        return unrecorded(key)
                .map(lease ->
                        isOwn(lease)
                                ? inherited.getOrDefault(key, lease.inDoubt())
                                : lease.inDoubt())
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
        long epoch =
                before.map(lease -> isOwn(lease) ? lease.epoch() : lease.epoch() + 1).orElse(1L);
        var lease =
                new Claim(
                        version,
                        epoch,
                        peers.self(),
                        loop.now().plus(timing.leaseDuration()),
                        inDoubt);
        return map.write(key, lease).thenApply(written -> result(key, written));
    }

    private LeaseResult result(LogKey key, WriteResult written) {
        Optional<Claim> winner = ofLivePeer(key);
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
                .ifPresent(lease -> map.put(key, lease.inUse()));
    }

    private boolean hasTimedOut(Claim lease) {
        Instant requested = lease.until().minus(timing.leaseDuration());
        return !loop.now().isBefore(requested.plus(timing.ackTimeout()));
    }

    /// Ends this member's lease early. After a success the lease is left to expire instead, which
    /// keeps peers waiting until the notification log entry reaches them.
    ///
    /// @param outcomeUnknown whether the receiver may have accepted the request
    void release(LogKey key, boolean outcomeUnknown) {
        map.get(key)
                .filter(this::isOwn)
                .ifPresent(lease -> {
                    Set<Fingerprint> inDoubt = outcomeUnknown ? lease.inDoubt() : inDoubt(key);
                    inherited.put(key, inDoubt);
                    map.put(key, lease.released(loop.now(), inDoubt));
                });
    }

    private Optional<Claim> ofLivePeer(LogKey key) {
        return map.get(key).filter(lease -> isLivePeer(lease.holder()));
    }

    private boolean isOwn(Claim lease) {
        return lease.holder().equals(peers.self());
    }
}
