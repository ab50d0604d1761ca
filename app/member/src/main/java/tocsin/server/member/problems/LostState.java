package tocsin.server.member.problems;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.samples.SampleIngestion;

/// Finds what the disk has lost and no peer has restored. It may be gone for good, so its alert
/// ends by itself.
final class LostState implements Detector {
  private final MeshPart mesh;
  private final SampleIngestion samples;
  private final Instant started;
  private boolean hasMetPeer;

  LostState(MeshPart mesh, SampleIngestion samples, Instant started) {
    this.mesh = mesh;
    this.samples = samples;
    this.started = started;
  }

  @Override
  public List<Problem> find(Instant now) {
    hasMetPeer |= !mesh.peers().isEmpty();
    Instant recently = now.minus(Problem.RECENT);
    if (mesh.hasLostRecords() && !hasMetPeer && started.isAfter(recently)) {
      return problem(State.FIRING, "some of its state, such as silences or stored rules");
    }
    return samples.damage().stream()
        .map(found -> found.filter(at -> !Instants.isFromFuture(at, now)).orElse(started))
        .max(Comparator.naturalOrder())
        .map(found ->
            problem(
                found.isAfter(recently) ? State.FIRING : State.QUIET,
                "samples that rules may read"))
        .orElse(List.of());
  }

  private List<Problem> problem(State state, String what) {
    return List.of(
        new Problem(
            ProblemKind.STATE_LOST,
            Labels.of("member", mesh.self()),
            state,
            "The member %s has lost %s".formatted(mesh.self(), what),
            "Its log names the damaged files. Check the disk, and restore a backup if"
                + " you need what is lost."));
  }
}
