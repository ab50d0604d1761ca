package tocsin.server.member.problems;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.health.MemberHealth;

/// Finds wrong clocks, the faults of this member's disk, and why it has stepped aside.
record MachineFaults(MeshPart mesh, MemberHealth health) implements Detector {
  @Override
  public List<Problem> find(Instant now) {
    String self = mesh.self();
    Labels member = Labels.of("member", self);
    var found = new ArrayList<Problem>();
    // Two members blame each other, so the labels name neither.
    mesh.clockProblems().stream()
        .findFirst()
        .ifPresent(text ->
            found.add(
                new Problem(
                    ProblemKind.CLOCK_SKEWED,
                    Labels.EMPTY,
                    State.FIRING,
                    text,
                    "The member " + self + " reports this. Check NTP on all members.")));
    health
        .diskError()
        .ifPresent(error ->
            found.add(
                new Problem(
                    ProblemKind.DISK_FAILING,
                    member,
                    State.FIRING,
                    "The member %s cannot write to disk: %s"
                        .formatted(self, Problem.excerpt(error)),
                    "Free space in its data directory, or replace the disk.")));
    health
        .reasonToStepAside()
        .ifPresent(reason ->
            found.add(
                Problem.quiet(
                    ProblemKind.STEPPED_ASIDE,
                    "This member leaves rules and notifications to its peers,"
                        + " because it "
                        + reason,
                    "It returns by itself a few minutes after that is" + " fixed.")));
    return found;
  }
}
