package tocsin.server.member.problems;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.Detector;
import tocsin.problem.Detectors;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.member.configuration.ActiveConfiguration;

/// Notices that a reload has left no rules at all, as when their folder was emptied. Rules that are
/// paused, in shadow mode or stored in the cluster show that the change was meant.
final class RemovedRules implements Detector {
  private final ActiveConfiguration config;
  private final Absences absences;
  private Optional<Instant> lastSeen = Optional.empty();

  RemovedRules(ActiveConfiguration config, Absences absences) {
    this.absences = absences;
    this.config = config;
  }

  @Override
  public List<Problem> find(Instant now) {
    if (config.current().rules().stream()
        .anyMatch(group -> !group.rules().isEmpty() || group.extensions().paused())) {
      if (!config.serverRules().isEmpty()) {
        lastSeen = Optional.of(now);
      } else {
        // A reload replaces the files a moment before the rules in force.
        lastSeen = lastSeen.filter(now.minus(Detectors.INTERVAL.multipliedBy(2))::isBefore);
      }
      absences.open(ProblemKind.RULES_REMOVED).forEach(absences::end);
      return List.of();
    }
    if (lastSeen.isPresent()) {
      String cause = "A reload has removed all rules, and resolved their alerts";
      absences.add(
          Absence.of(ProblemKind.RULES_REMOVED, Labels.EMPTY, lastSeen.get(), Labels.EMPTY, cause)
              .seenBy(absences.self()));
      lastSeen = Optional.empty();
    }
    return absences.open(ProblemKind.RULES_REMOVED).stream()
        .map(absence ->
            absence.problem(
                ProblemKind.RULES_REMOVED,
                Problem.State.FIRING,
                "Restore the rule files, and reload."))
        .toList();
  }
}
