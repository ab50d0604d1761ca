package tocsin.server.member.problems;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleHealth;
import tocsin.rules.group.SourceGroups;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.rules.RulesPart;

/// Finds the groups that have failing rules. The copies of a group for several sources are one
/// problem. [SkippedEvaluations] shares its snapshot of the rules.
final class FailingRules implements Detector {
  private final RulesPart rules;
  private final ActiveConfiguration config;

  /// By rule, the time of its first failed evaluation. A slow group shows one failure for a long
  /// time.
  private Map<String, Optional<Instant>> firstFailures = Map.of();

  private long size;

  private record Failure(State state, RuleGroupView.RuleView rule) {}

  FailingRules(RulesPart rules, ActiveConfiguration config) {
    this.rules = rules;
    this.config = config;
  }

  /// A snapshot copies every rule's history and alerts.
  @Override
  public Duration pause() {
    return Duration.ofMillis(Math.min(200 * size, 60_000));
  }

  @Override
  public List<Problem> find(Instant now) throws InterruptedException {
    var first = new HashMap<String, Optional<Instant>>();
    var bySubject = new HashMap<Labels, List<Failure>>();
    size = 0;
    List<RuleGroupView> groups = rules.groups();
    for (RuleGroupView group : groups) {
      for (RuleGroupView.RuleView rule : group.rules()) {
        size += 1 + rule.alerts().size() / 100;
        if (rule.health().equals(RuleHealth.ERROR.word())) {
          boolean isFirst =
              first
                  .computeIfAbsent(
                      group.spec().key() + ";" + rule.spec().line(),
                      key -> firstFailures.getOrDefault(key, rule.lastEvaluation()))
                  .equals(rule.lastEvaluation());
          State state = isFirst ? State.PENDING : State.FIRING;
          bySubject
              .computeIfAbsent(subject(group.spec()), _ -> new ArrayList<>())
              .add(new Failure(group.shadow() ? State.QUIET : state, rule));
        }
      }
    }
    firstFailures = first;
    var found = new ArrayList<Problem>();
    bySubject.forEach((subject, failures) -> found.add(problem(subject, failures)));
    SkippedEvaluations.find(groups, config.settings().evaluation().operation().downtime(), now)
        .ifPresent(found::add);
    return found;
  }

  private Labels subject(RuleGroupSpec group) {
    Labels name = Labels.of("rule_group", group.name());
    return group
        .scope()
        .filter(scope ->
            SourceGroups.sourceOf(group).isEmpty()
                || config.teamLabel().equals(Optional.of(scope.label())))
        .map(team -> name.with(team.label(), team.values().getFirst()))
        .orElse(name);
  }

  private static Problem problem(Labels subject, List<Failure> failures) {
    Failure worst = Collections.max(failures, Comparator.comparing(Failure::state));
    return new Problem(
        ProblemKind.RULE_FAILING,
        subject,
        worst.state(),
        "Rules of the group %s are failing: %s"
            .formatted(
                subject.get("rule_group"),
                Problem.names(failures.stream().map(each -> each.rule().spec().name()))),
        "They detect nothing until you correct them or their storage. Last error: "
            + Problem.excerpt(worst.rule().lastError()));
  }
}
