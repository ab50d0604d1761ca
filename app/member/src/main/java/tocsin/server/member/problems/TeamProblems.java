package tocsin.server.member.problems;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.Problem.State;
import tocsin.problem.ProblemKind;
import tocsin.quota.Limit;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamQuotas;

/// Finds the teams whose configuration is rejected, or that have reached a limit.
record TeamProblems(ActiveConfiguration config, TeamQuotas quotas) implements Detector {
  /// Names the team, whatever the label of teams is.
  static final String SCOPE = "scope";

  static final String LIMIT = "limit";

  @Override
  public List<Problem> find(Instant now) {
    var found = new ArrayList<Problem>();
    config.teams().inForce().rejections().stream()
        .collect(Collectors.groupingBy(Rejection::owner))
        .forEach((owner, rejections) -> found.add(rejected(owner, rejections)));
    String label = quotas.label();
    for (TeamQuotas.Key key : quotas.recentlyReached()) {
      long maximum = quotas.limitsOf(key.team()).of(key.limit());
      if (!label.isEmpty() && maximum > 0) {
        found.add(limitReached(label, key.team(), key.limit(), maximum));
      }
    }
    return found;
  }

  private Problem rejected(Optional<Scope> owner, List<Rejection> rejections) {
    return new Problem(
            ProblemKind.TEAM_CONFIG_REJECTED,
            owner.map(team -> Labels.of(SCOPE, team.values().getFirst())).orElse(Labels.EMPTY),
            State.FIRING,
            "A rejected team configuration is not in force: "
                + Problem.names(rejections.stream().map(Rejection::id)),
            "The Teams page has the errors.")
        .ownedBy(owner)
        .losing(
            rejections.stream()
                .filter(each -> !each.lastValidRuns())
                .flatMap(each -> each.groups().stream())
                .flatMap(this::urgentAlerts));
  }

  /// The labels that the urgent alerts of a group would have whatever their series.
  private Stream<Labels> urgentAlerts(RuleGroupSpec group) {
    if (config.current().settings().shadowRules().filter(all -> all.isShadow(group)).isPresent()) {
      return Stream.empty();
    }
    return group.rules().stream()
        .filter(RuleSpec.Alerting.class::isInstance)
        .map(rule -> Labels.of(rule.labels()).with(Labels.ALERT_NAME, rule.name()))
        .map(alert -> alert.filter(name -> !alert.get(name).contains("{{")))
        .filter(AlarmLabels::isUrgent);
  }

  /// The other limits delay something, or refuse it to a person who sees the error.
  private Problem limitReached(String label, String team, Limit limit, long maximum) {
    boolean losesPages = limit == Limit.ALERTS || limit == Limit.SERIES;
    var problem =
        new Problem(
            ProblemKind.TEAM_LIMIT_REACHED,
            Labels.of(SCOPE, team, LIMIT, limit.key()).with(label, team),
            losesPages ? State.FIRING : State.QUIET,
            "The " + limit.exceeded(team, maximum),
            "The Teams page shows its usage. Find the cause, or raise the limit and" + " reload.");
    return limit == Limit.ALERTS ? problem.losing(quotas.recentlyLost(team)) : problem;
  }
}
