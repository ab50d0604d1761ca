package tocsin.server.member.problems;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.ClusterView;
import tocsin.duration.Instants;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.member.cluster.MeshPart;

/// Says what a member holds back while it reaches no majority. It cannot tell a cluster that was
/// scaled down from a partition in which the senders reach only the other side.
final class NoMajority implements Detector {
  private static final Logger LOG = LoggerFactory.getLogger(NoMajority.class);

  /// A restart of a peer usually takes less.
  private static final Duration LISTED_AFTER = Duration.ofMinutes(1);

  private static final Problem PROBLEM =
      Problem.quiet(
          ProblemKind.NO_MAJORITY,
          "This member reaches no majority of its cluster, so it does not report a dead"
              + " Prometheus or a missing heartbeat, and keeps expired alerts firing"
              + " for up to an hour",
          "Bring the other members back. If they are gone for good, remove them from"
              + " --cluster.peer and restart this member.");

  private final MeshPart mesh;
  private final ClusterView cluster;
  private Instant listedFrom = Instant.MAX;
  private boolean isLogged;

  NoMajority(MeshPart mesh, ClusterView cluster) {
    this.mesh = mesh;
    this.cluster = cluster;
  }

  @Override
  public List<Problem> find(Instant now) {
    if (!mesh.isSettled() || cluster.isInMajority()) {
      listedFrom = Instant.MAX;
      isLogged = false;
      return List.of();
    }
    listedFrom = Instants.earlier(listedFrom, now.plus(LISTED_AFTER));
    if (now.isBefore(listedFrom)) {
      return List.of();
    }
    if (!isLogged) {
      isLogged = true;
      LOG.atWarn().addKeyValue("advice", PROBLEM.advice()).log(PROBLEM.summary());
    }
    return List.of(PROBLEM);
  }
}
