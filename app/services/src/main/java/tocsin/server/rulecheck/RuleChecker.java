package tocsin.server.rulecheck;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.ValueType;
import tocsin.promql.eval.QueryException;
import tocsin.reason.Reason;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.Cause;
import tocsin.server.explain.Expressions;
import tocsin.server.explain.JoinAnalysis;
import tocsin.server.explain.LiveData;
import tocsin.server.explain.RuleSource.Value;

/// Finds what keeps a rule from firing, or its alerts from being useful.
///
/// @param routing empty if the routing tree is unknown
public record RuleChecker(CheckTarget target, Optional<AlertRouting> routing, LogicCheck logic) {
  private static final int MAX_ROUTED = 10_000;
  private static final Set<ValueType> RESULTS = Set.of(ValueType.VECTOR, ValueType.SCALAR);

  /// @param rules all that are checked; the metrics that they record need not exist yet
  public RuleChecker(CheckTarget target, Optional<AlertRouting> routing, List<RuleSpec> rules) {
    this(target, routing, new LogicCheck(rules, target::types));
  }

  public List<RuleMistake> check(RuleSpec rule) {
    var data = new LiveData(target::query, List.of());
    var check = new ExpressionCheck(target, data, logic.recorded());
    var findings = new ArrayList<RuleMistake>();
    boolean opaque = target instanceof OpaqueTarget;
    Optional<Expr> expr = opaque ? Optional.empty() : Expressions.parse(rule.expression());
    if (expr.filter(each -> !RESULTS.contains(each.type())).isPresent()) {
      return List.of(
          RuleMistake.error(
              new Cause(
                  Reason.RULE_FAILED,
                  "every evaluation fails, because the result is no instant vector or scalar."
                      + " A range such as [5m] needs a function, such as rate")));
    }
    try {
      var _ = data.evaluate(rule.expression());
      expr.map(check::check).ifPresent(findings::addAll);
    } catch (QueryException e) {
      findings.add(
          RuleMistake.error(
              new Cause(Reason.RULE_FAILED, "the evaluation fails: " + e.getMessage())));
    }
    if (rule instanceof RuleSpec.Alerting alerting) {
      List<Labels> series =
          expr.flatMap(check::series).orElse(List.of()).stream()
              .map(Value::labels)
              .sorted()
              .toList();
      if (!series.isEmpty()) {
        Set<String> names = JoinAnalysis.names(series.stream());
        templates("label", alerting.labels(), names, findings);
        templates("annotation", alerting.annotations(), names, findings);
      }
      routing.flatMap(tree -> lost(tree, alerting, series)).ifPresent(findings::add);
    }
    if (!opaque) {
      findings.addAll(logic.check(rule));
    }
    return findings.stream().distinct().toList();
  }

  private static void templates(
      String kind, Map<String, String> templates, Set<String> present, List<RuleMistake> findings) {
    templates.forEach((name, template) -> {
      for (String label : TemplateLabels.needed(template)) {
        // Removing a comparison can remove or keep the metric name.
        if (!present.contains(label) && !label.equals(Labels.METRIC_NAME)) {
          Set<String> others = new TreeSet<>(present);
          others.remove(Labels.METRIC_NAME);
          findings.add(
              RuleMistake.error(
                  new Cause(
                      Reason.TEMPLATE_LABEL_MISSING,
                      "the %s %s uses the label %s, which the result lacks (it has %s)"
                          .formatted(
                              kind,
                              name,
                              label,
                              others.isEmpty() ? "no labels" : String.join(", ", others)))));
        }
      }
    });
  }

  private Optional<RuleMistake> lost(
      AlertRouting routing, RuleSpec.Alerting rule, List<Labels> series) {
    Predicate<String> templated = name -> rule.labels().getOrDefault(name, "").contains("{{");
    // Without series, only the rule's own labels are known.
    Predicate<String> unknown =
        series.isEmpty()
            ? templated.or(
                name -> !name.equals(Labels.ALERT_NAME) && !rule.labels().containsKey(name))
            : templated;
    List<Labels> alerts =
        (series.isEmpty() ? Stream.of(Labels.EMPTY) : series.stream().limit(MAX_ROUTED))
            .map(each -> {
              LabelsBuilder alert = each.without(Set.of(Labels.METRIC_NAME)).toBuilder();
              rule.labels().forEach(alert::set);
              return alert.set(Labels.ALERT_NAME, rule.name()).build();
            })
            .toList();
    List<Cause> lost =
        alerts.stream().flatMap(alert -> routing.whyLost(alert, unknown).stream()).toList();
    boolean all = lost.size() == alerts.size();
    String count =
        all
            ? "its alerts reach"
            : "%d of its %d possible alerts reach".formatted(lost.size(), alerts.size());
    // A heartbeat, or an alert that only inhibits others, is often discarded on purpose.
    boolean isForPeople = !logic.isHeartbeat(rule) && !"none".equals(rule.labels().get("severity"));
    return lost.stream()
        .findFirst()
        .map(first ->
            new RuleMistake(
                all && isForPeople,
                new Cause(first.reason(), count + " no integration: " + first.text())));
  }
}
