package tocsin.server.ui.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.explain.PostedRule;
import tocsin.server.member.services.RuleService;
import tocsin.server.ui.graph.GraphPage;
import tocsin.server.ui.graph.Queries;

/// Finds the rule behind an alert: a loaded rule or, for an alert from Prometheus, the expression
/// in its generator URL.
public record AlertRules(RuleService rules, Queries queries) {
  private static final Duration MARGIN = Duration.ofMinutes(30);
  private static final Duration MAX_GRAPH_RANGE = Duration.ofDays(1);

  /// The rule of one alert.
  ///
  /// @param storage empty for the default storage
  /// @param series the alert's labels that came from the query result
  /// @param from a time shortly before the alert became pending
  /// @param group empty unless the rule is loaded here
  public record Rule(
      String expression,
      String storage,
      Labels series,
      Instant from,
      Instant firedAt,
      Optional<RuleGroupSpec> group) {
    /// How far back its graph reaches.
    public Duration range(Instant now) {
      return Duration.ofMinutes(
          Math.clamp(
              Duration.between(from, now).toMinutes(),
              MARGIN.toMinutes(),
              MAX_GRAPH_RANGE.toMinutes()));
    }

    String graphHref(Instant now) {
      return GraphPage.link(expression, storage)
          .with("g0.range_input", DurationText.format(range(now)))
          .with("threshold", "1")
          .with("series", selector())
          .with("fired", firedAt.toString())
          .with("posted", group.isEmpty() ? "1" : "")
          .toString();
    }

    /// The series labels as a PromQL selector; empty if there are none.
    public String selector() {
      return series.isEmpty()
          ? ""
          : series.toMap().entrySet().stream()
              .map(label -> Matcher.equal(label.getKey(), label.getValue()).toString())
              .collect(Collectors.joining(", ", "{", "}"));
    }
  }

  public Optional<Rule> find(Optional<Scope> scope, Alert alert) throws InterruptedException {
    Optional<String> linked = PostedRule.expression(alert);
    Labels series = alert.labels().without(Set.of(Labels.ALERT_NAME));
    Instant from = alert.startsAt().minus(MARGIN);
    for (RuleGroupView group : rules.groups(scope)) {
      for (RuleView rule : group.rules()) {
        if (rule.spec() instanceof RuleSpec.Alerting spec
            && spec.name().equals(alert.name())
            && mayRaise(group.spec(), alert.labels())
            && queries.storages().contains(queries.storageOf(group.spec()))
            && linked.map(rule.query()::equals).orElseGet(() -> hasStaticLabels(alert, spec))) {
          return Optional.of(
              new Rule(
                  rule.query(),
                  queries.storageOf(group.spec()),
                  series.without(spec.labels().keySet()),
                  from.minus(spec.holdFor()),
                  alert.startsAt(),
                  Optional.of(group.spec())));
        }
      }
    }
    return linked.map(expression ->
        new Rule(
            expression,
            queries.storageOfPostedAlerts().orElse(""),
            series,
            from,
            alert.startsAt(),
            Optional.empty()));
  }

  /// Teams and sources can have equal rules.
  private static boolean mayRaise(RuleGroupSpec group, Labels alert) {
    return group.scope().map(team -> team.contains(alert)).orElse(true)
        && SourceGroups.mayHold(SourceGroups.sourceOf(group), alert);
  }

  private static boolean hasStaticLabels(Alert alert, RuleSpec spec) {
    return spec.labels().entrySet().stream()
        .allMatch(label ->
            label.getValue().contains("{{")
                || alert.labels().get(label.getKey()).equals(label.getValue()));
  }
}
