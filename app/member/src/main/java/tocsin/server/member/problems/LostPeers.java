package tocsin.server.member.problems;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.mesh.Links;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.server.member.cluster.MeshPart;

/// Finds unreachable peers. One raises an alert if it has vanished without leaving, or runs and
/// cannot be reached or does not admit this member. An address that never answered may be left over
/// from scaling down. One that was stopped, and is still configured, is listed once it has been
/// away for longer than a restart takes.
final class LostPeers implements Detector {
  private static final String PEERS = "peers";

  private static final Duration RESTART_TIME = Duration.ofMinutes(10);

  private final Map<String, Instant> stoppedSince = new HashMap<>();
  private final MeshPart mesh;
  private final Absences absences;
  private final boolean areListed;
  private Count previous = new Count(0, 0);

  /// The last steady count without a loss, and its time.
  private Count normal = previous;

  private Instant normalAt = Instant.EPOCH;
  private boolean hasLost;

  private record Count(int live, int missing) {}

  /// @param areListed whether `--cluster.peer` says that peers are expected
  LostPeers(MeshPart mesh, Absences absences, boolean areListed) {
    this.absences = absences;
    this.mesh = mesh;
    this.areListed = areListed;
  }

  @Override
  public List<Problem> find(Instant now) {
    List<Problem> stopped = stopped(now);
    var count = new Count(mesh.peers().size(), mesh.unreachablePeers());
    boolean hasVanished = count.live() < normal.live() && count.missing() > normal.missing();
    if (!hasVanished && count.equals(previous)) {
      normal = count;
      normalAt = now;
    }
    previous = count;
    if (!areListed) {
      Optional<Absence> absence = unlistedLoss(count, hasVanished);
      if (absence.isPresent()) {
        String advice = "Check the members that `tocsin cluster show` lacks.";
        return List.of(absence.get().problem(ProblemKind.PEER_LOST, State.FIRING, advice));
      }
    }
    if (count.missing() == 0) {
      return stopped;
    }
    hasLost |= hasVanished;
    Optional<String> cause =
        mesh.reachability().unreachable().stream()
            .findFirst()
            .map(peer -> peer.message())
            .or(this::shutOut);
    State state;
    if (cause.isPresent() || (hasVanished && areListed)) {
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
            summary(count),
            cause.orElse(
                    "Check the members that `tocsin cluster show` lacks. If one"
                        + " is gone for good, remove it from --cluster.peer")
                + "."));
  }

  /// The member that is shut out raises the alarm. Its peers cannot tell it from a stranger, who
  /// must not be able to page.
  private Optional<String> shutOut() {
    if (!mesh.peers().isEmpty() || hasLost) {
      return Optional.empty();
    }
    return mesh.absentPeers().stream()
        .filter(peer -> mesh.isConnected(peer.name()))
        .findFirst()
        .map(peer ->
            "%s answers, but does not admit this member, which notifies by itself. Add this member to that one's --cluster.peer, or give all members the same --cluster.secret-file"
                .formatted(peer.text()));
  }

  private List<Problem> stopped(Instant now) {
    List<Links.Absent> left = mesh.absentPeers().stream().filter(Links.Absent::hasLeft).toList();
    stoppedSince.keySet().retainAll(left.stream().map(Links.Absent::address).toList());
    left.forEach(peer -> stoppedSince.putIfAbsent(peer.address(), now));
    String overdue =
        left.stream()
            .filter(peer ->
                !now.isBefore(stoppedSince.getOrDefault(peer.address(), now).plus(RESTART_TIME)))
            .map(Links.Absent::text)
            .collect(Collectors.joining(", "));
    return overdue.isEmpty()
        ? List.of()
        : List.of(
            new Problem(
                ProblemKind.PEER_LOST,
                Labels.EMPTY,
                State.QUIET,
                "Cluster degraded: stopped for over ten minutes: " + overdue,
                "Start it. If it is gone for good, remove it from" + " --cluster.peer."));
  }

  private static String summary(Count count) {
    return "Cluster degraded: %d member%s unreachable"
        .formatted(count.missing(), count.missing() == 1 ? "" : "s");
  }

  /// No flag says how many peers this member should have, so it expects as many as it had.
  private Optional<Absence> unlistedLoss(Count count, boolean hasVanished) {
    if (hasVanished) {
      Labels expected = Labels.of(PEERS, String.valueOf(normal.live()));
      Absence absence =
          Absence.of(ProblemKind.PEER_LOST, Labels.EMPTY, normalAt, expected, summary(count))
              .seenBy(absences.self());
      absences.add(absence);
      if (absences.isRetired(absence)) {
        normal = count;
        absences.end(absence);
      }
    }
    for (Absence absence : absences.open(ProblemKind.PEER_LOST)) {
      if (count.live() < Integer.parseInt(absence.evidence().get(PEERS))) {
        return Optional.of(absence);
      }
      absences.end(absence);
    }
    return Optional.empty();
  }
}
