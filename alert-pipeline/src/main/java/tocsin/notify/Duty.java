package tocsin.notify;

import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;
import tocsin.notify.DutySchema.Shift;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Tracks which members are ready to send. A member that is still synchronizing, or has another
/// routing tree during a rollout, may never flush a group, so no peer waits for it. Confined to the
/// loop of its map.
public final class Duty implements Peers {

    private final Peers peers;
    private final ReplicatedMap<String, Shift> statuses;
    private final EventLoop loop;
    private Shift status;

    /// Announces this member as not ready.
    public Duty(
            Peers peers, ReplicatedMap<String, Shift> statuses, EventLoop loop, Route routingTree) {
        this.peers = peers;
        this.statuses = statuses;
        this.loop = loop;
        this.status = new Shift(false, loop.now(), hash(routingTree));
        write(status);
    }

    /// Announces this member as ready, except while its clock is wrong.
    public void begin() {
        announce();
        // The announcement expires, and a member without one counts as ready.
        watch(() ->
                loop.surely(() -> {
                    if (statuses.get(self()).map(Shift::begun).orElse(true) == hasWrongClock()) {
                        announce();
                    }
                }));
    }

    private void announce() {
        write(new Shift(!hasWrongClock(), loop.now(), status.routes()));
    }

    /// Announces a new routing tree.
    public void use(Route routingTree) {
        write(new Shift(status.begun(), status.since(), hash(routingTree)));
    }

    private void write(Shift now) {
        status = now;
        var _ = statuses.put(self(), now);
    }

    /// Equal on all members, because Java specifies the hash codes of strings and lists.
    private static int hash(Route routingTree) {
        var routes = new ArrayList<String>();
        routingTree.walk(route -> {
            routes.add(route.key());
            routes.add(route.receiver());
            routes.add(route.continues() + " " + route.groupBy().all());
            routes.addAll(route.groupBy().names());
        });
        return routes.hashCode();
    }

    @Override
    public List<String> telling() {
        var ready = new ArrayList<String>();
        for (String member : live()) {
            if (!isStarting(member)
                    && statuses.get(member).map(this::isReadyWithSameRoutes).orElse(true)) {
                ready.add(member);
            }
        }
        return ready;
    }

    private boolean isReadyWithSameRoutes(Shift other) {
        return other.begun() && (other.routes() == 0 || other.routes() == status.routes());
    }

    @Override
    public boolean isAnyBeginning() {
        Instant before = loop.now().minus(ClusterTiming.DEFAULT.syncTimeout());
        return live().stream()
                .flatMap(member -> statuses.get(member).stream())
                .anyMatch(status -> !status.begun() || status.since().isAfter(before));
    }

    /// Whether a peer was up to receive a refresh of this alert.
    public boolean wouldHaveHeard(Alert alert) {
        Instant latest = alert.refreshDueAt();
        return live().stream()
                .filter(member -> !member.equals(self()))
                .anyMatch(member -> {
                    Optional<Shift> status = statuses.get(member);
                    return status.isEmpty()
                            || (status.get().begun() && status.get().since().isBefore(latest));
                });
    }

    @Override
    public String self() {
        return peers.self();
    }

    @Override
    public List<String> live() {
        return peers.live();
    }

    @Override
    public boolean isStandby() {
        return peers.isStandby();
    }

    @Override
    public boolean isInMajority() {
        return peers.isInMajority();
    }

    @Override
    public boolean isInformed() {
        return peers.isInformed();
    }

    @Override
    public boolean hasWrongClock() {
        return peers.hasWrongClock();
    }

    @Override
    public boolean isStarting(String peer) {
        return peers.isStarting(peer);
    }

    @Override
    public boolean hasStalled() {
        return peers.hasStalled();
    }

    @Override
    public void watch(Runnable listener) {
        peers.watch(listener);
        statuses.watch((_, _, _) -> listener.run());
    }
}
