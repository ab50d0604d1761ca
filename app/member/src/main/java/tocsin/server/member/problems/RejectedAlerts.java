package tocsin.server.member.problems;

import java.time.Instant;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.problem.Detector;
import tocsin.problem.LostAlerts.Lost;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.member.alerts.PipelinePart;

/// Finds the alerts that a limit of the whole server has refused. A lack of memory has an alarm of
/// its own.
record RejectedAlerts(PipelinePart part) implements Detector {
  @Override
  public List<Problem> find(Instant now) {
    List<Lost> lost = part.pipeline().overLimit().recent(now).toList();
    if (lost.isEmpty()) {
      return List.of();
    }
    List<Labels> unmuted =
        part.loop()
            .ask(() -> lost.stream().map(Lost::alert).filter(part.pipeline()::wouldNotify).toList())
            .join();
    return List.of(
        new Problem(
                ProblemKind.ALERTS_REJECTED,
                Labels.EMPTY,
                unmuted.isEmpty() ? Problem.State.PENDING : Problem.State.FIRING,
                "New alerts are rejected: " + Problem.excerpt(lost.getFirst().cause()),
                "Correct the rule or the sender that causes them, or raise that limit.")
            .losing(unmuted.stream()));
  }
}
