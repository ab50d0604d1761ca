package tocsin.server.member.problems;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;

/// Finds the groups whose alerting rules have recently missed an evaluation that was not caught up.
/// It reads the groups' replicated history, so every member lists them.
final class SkippedEvaluations {
  private static final Duration LISTED_FOR = Duration.ofMinutes(15);

  private SkippedEvaluations() {}

  static Optional<Problem> find(
      List<RuleGroupView> groups, RuleSettings.Downtime downtime, Instant now) {
    Instant since = now.minus(LISTED_FOR);
    var names = new ArrayList<String>();
    for (RuleGroupView group : groups) {
      boolean skipped =
          group.ticks().stream()
              .anyMatch(tick -> tick.slot().isAfter(since) && isLost(tick, downtime));
      if (skipped && sendsAlerts(group)) {
        names.add(group.spec().name());
      }
    }
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.quiet(
            ProblemKind.EVALUATIONS_SKIPPED,
            "Rule evaluations were skipped in " + Problem.names(names.stream()),
            "A short incident may not have paged. Give the members more CPU, or make"
                + " these rules cheaper. The Rules page has the times."));
  }

  /// The other downtime policies skip evaluations on purpose.
  private static boolean isLost(RuleGroupMark.Tick tick, RuleSettings.Downtime downtime) {
    return switch (tick.kind()) {
      case IN_TIME, CAUGHT_UP -> false;
      case TOO_SLOW -> true;
      case LET_GO -> downtime == RuleSettings.Downtime.RECHECK && !tick.wasCutOff();
    };
  }

  private static boolean sendsAlerts(RuleGroupView group) {
    return !group.shadow()
        && group.rules().stream().anyMatch(rule -> rule.spec() instanceof RuleSpec.Alerting);
  }
}
