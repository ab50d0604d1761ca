package tocsin.server.member.problems;

import tocsin.labels.Labels;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.Problem.State;
import tocsin.problem.internal.ProblemKind;
import tocsin.server.member.cluster.MeshPart;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Finds wrong clocks, and the faults of this member's disk.
record MachineFaults(MeshPart mesh) implements Detector {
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
                                        "The member "
                                                + self
                                                + " reports this. Check NTP on all members.")));
        mesh.diskError()
                .ifPresent(error ->
                        found.add(
                                new Problem(
                                        ProblemKind.DISK_FAILING,
                                        member,
                                        State.FIRING,
                                        "The member %s cannot write to disk: %s"
                                                .formatted(self, Problem.excerpt(error)),
                                        "Free space in its data directory, or replace the disk.")));
        return found;
    }
}
