package tocsin.server.member.problems;

import tocsin.labels.Labels;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.Problem.State;
import tocsin.problem.internal.ProblemKind;
import tocsin.server.member.cluster.MeshPart;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Finds unreachable peers. One raises an alert if it has vanished without leaving, or runs and
/// cannot be reached. An address that never answered may be left over from scaling down.
final class LostPeers implements Detector {
    private final MeshPart mesh;
    private final boolean areListed;
    private Count previous = new Count(0, 0);

    /// The last steady count without a loss, and its time.
    private Count normal = previous;

    private Instant normalAt = Instant.EPOCH;
    private boolean hasLost;

    private record Count(int live, int missing) {}

    /// @param areListed whether `--cluster.peer` says that peers are expected
    LostPeers(MeshPart mesh, boolean areListed) {
        this.mesh = mesh;
        this.areListed = areListed;
    }

    @Override
    public List<Problem> find(Instant now) {
        var count = new Count(mesh.peers().size(), mesh.unreachablePeers());
        boolean hasVanished = count.live() < normal.live() && count.missing() > normal.missing();
        if (!hasVanished && count.equals(previous)) {
            normal = count;
            normalAt = now;
        }
        previous = count;
        if (count.missing() == 0) {
            return List.of();
        }
        Optional<String> cause =
                mesh.reachability().unreachable().stream().findFirst().map(peer -> peer.message());
        hasLost |= hasVanished;
        State state;
        if (cause.isPresent()
                || (hasVanished
                        && (areListed || normalAt.plus(Problem.MAYBE_INTENDED).isAfter(now)))) {
            state = State.FIRING;
        } else {
            // After a restart, only an alert that still fires says that the peer is needed.
            state = areListed && !hasLost ? State.PENDING : State.QUIET;
        }
        return List.of(
                new Problem(
                        ProblemKind.PEER_LOST,
                        Labels.EMPTY,
                        state,
                        "Cluster degraded: %d member%s unreachable"
                                .formatted(count.missing(), count.missing() == 1 ? "" : "s"),
                        cause.orElse(
                                        "Check the members that `tocsin cluster show` lacks. If one"
                                            + " is gone for good, remove it from --cluster.peer")
                                + "."));
    }
}
