package tocsin.notify;

import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;
import tocsin.notify.DutySchema.Shift;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The members that tell: one that has only just started is alive, and waits until it knows what
/// the others know, and one with other routes, as during a rollout, may never form a group that is
/// known here. Nobody leaves those the first word. Confined to the loop of its map.
public final class Duty implements Peers {

    private final Peers peers;
    private final ReplicatedMap<String, Shift> shifts;
    private final EventLoop loop;
    private Shift shift;

    /// This member listens from now on, and tells nothing yet.
    public Duty(
            Peers peers, ReplicatedMap<String, Shift> shifts, EventLoop loop, Route routingTree) {
        this.peers = peers;
        this.shifts = shifts;
        this.loop = loop;
        this.shift = new Shift(false, loop.now(), hash(routingTree));
        write(shift);
    }

    /// This member tells from now on.
    public void begin() {
        write(new Shift(true, loop.now(), shift.routes()));
    }

    /// This member forms groups by these routes from now on.
    public void use(Route routingTree) {
        write(new Shift(shift.begun(), shift.since(), hash(routingTree)));
    }

    private void write(Shift now) {
        shift = now;
        var _ = shifts.put(self(), now);
    }

    /// The same on all members: the hashes of texts and lists are laid down by their contracts.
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
        return live().stream()
                .filter(member -> shifts.get(member).map(this::isLikeThis).orElse(true))
                .toList();
    }

    private boolean isLikeThis(Shift other) {
        return other.begun() && (other.routes() == 0 || other.routes() == shift.routes());
    }

    @Override
    public boolean isAnyBeginning() {
        Instant before = loop.now().minus(ClusterTiming.DEFAULT.syncTimeout());
        return live().stream()
                .flatMap(member -> shifts.get(member).stream())
                .anyMatch(shift -> !shift.begun() || shift.since().isAfter(before));
    }

    /// Whether another member would have heard it, had anybody said once more that an alert fires:
    /// who sends says so several times before the end that was predicted.
    public boolean wouldHaveHeard(Alert alert) {
        Duration believed = Duration.between(alert.updatedAt(), alert.endsAt());
        Instant latest = alert.updatedAt().plus(believed.dividedBy(2));
        return live().stream()
                .filter(member -> !member.equals(self()))
                .anyMatch(member -> {
                    Optional<Shift> shift = shifts.get(member);
                    return shift.isEmpty()
                            || (shift.get().begun() && shift.get().since().isBefore(latest));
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
    public boolean isInMajority() {
        return peers.isInMajority();
    }

    @Override
    public boolean isInformed() {
        return peers.isInformed();
    }

    @Override
    public void watch(Runnable listener) {
        peers.watch(listener);
        shifts.watch((_, _, _) -> listener.run());
    }
}
