package tocsin.server.rulecheck;

import static tocsin.server.explain.LiveData.print;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.reason.Reason;
import tocsin.server.explain.Cause;
import tocsin.server.explain.ConditionAnalysis;
import tocsin.server.explain.Expressions;
import tocsin.server.explain.JoinAnalysis;
import tocsin.server.explain.LiveData;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.SelectorAnalysis;
import tocsin.yaml.Diagnostic;

/// Checks the selectors, functions and joins of one expression.
final class ExpressionCheck {
  static final Set<String> FOR_COUNTERS = Set.of("rate", "irate", "increase");
  private static final Pattern COUNTER_NAME = Pattern.compile(".*_(total|count|sum|bucket)");

  /// These have series only while an alert is active.
  static final Set<String> ALERT_METRICS = Set.of("ALERTS", "ALERTS_FOR_STATE");

  private final CheckTarget target;
  private final LiveData data;
  private final Set<String> recorded;
  private final List<RuleMistake> findings = new ArrayList<>();
  private boolean lacksInput;

  /// @param recorded the metrics of the recording rules that are checked too
  ExpressionCheck(CheckTarget target, LiveData data, Set<String> recorded) {
    this.target = target;
    this.data = data;
    this.recorded = recorded;
  }

  List<RuleMistake> check(Expr expr) {
    visit(expr, true);
    Expr unfiltered = Unfiltered.of(expr);
    if (findings.isEmpty() && !lacksInput && series(expr).filter(List::isEmpty).isPresent()) {
      new ConditionAnalysis(data, (_, cause) -> cause)
          .whyEmpty(print(unfiltered))
          .map(cause -> new RuleMistake(cause.reason() == Reason.LABEL_MISMATCH, cause))
          .ifPresent(findings::add);
    }
    findings.addAll(new DuplicateMatches(data).in(expr));
    return findings;
  }

  /// The series that an expression would have if its conditions held; empty if that is unknown.
  Optional<List<Value>> series(Expr expr) {
    return data.probe(print(Unfiltered.of(expr)));
  }

  /// @param needed whether the rule has no result if this part has none
  private void visit(Expr expr, boolean needed) {
    switch (Expr.bare(expr)) {
      case Expr.VectorSelector _, Expr.MatrixSelector _ -> selector(expr, needed);
      case Expr.Call call when Expressions.isAbsence(call) -> visit(call.argument(0), false);
      case Expr.Binary binary when binary.operator() == Operator.OR -> {
        boolean bothEmpty =
            Expressions.operands(binary).stream()
                .allMatch(side -> series(side).filter(List::isEmpty).isPresent());
        Expressions.operands(binary).forEach(side -> visit(side, needed && bothEmpty));
      }
      case Expr.Binary binary -> {
        boolean rightNeeded =
            needed && binary.operator() != Operator.UNLESS && !binary.matching().fills();
        visit(binary.left(), needed && !binary.matching().fills());
        visit(binary.right(), rightNeeded);
        join(binary, rightNeeded);
      }
      case Expr.Subquery query ->
          visit(
              query.inner(),
              needed
                  && series(query.inner()).isPresent()
                  && data.probe("last_over_time(" + print(Unfiltered.of(query)) + ")")
                      .filter(List::isEmpty)
                      .isPresent());
      case Expr.Call call -> {
        int before = findings.size();
        call.arguments().forEach(argument -> visit(argument, needed));
        new SelectorAnalysis(data)
            .shortWindow(call)
            .ifPresent(cause -> {
              findings
                  .subList(before, findings.size())
                  .removeIf(each -> each.cause().reason() == Reason.WINDOW_TOO_SHORT);
              findings.add(RuleMistake.error(cause));
            });
        gauge(call).ifPresent(findings::add);
      }
      case Expr other -> Expressions.operands(other).forEach(operand -> visit(operand, needed));
    }
  }

  private void selector(Expr expr, boolean needed) {
    boolean isRange = expr.type() == ValueType.MATRIX;
    String instant = isRange ? "last_over_time(" + print(expr) + ")" : print(expr);
    boolean isEmpty = data.probe("count(" + instant + ")").filter(List::isEmpty).isPresent();
    lacksInput |= isEmpty;
    String metric = Expressions.selector(expr).flatMap(Expressions::metric).orElse("");
    if (ALERT_METRICS.contains(metric)) {
      return;
    }
    var analysis = new SelectorAnalysis(data);
    Optional<Cause> found = isEmpty ? Optional.of(analysis.whyEmpty(expr)) : analysis.gaps(expr);
    if (found.isEmpty()) {
      return;
    }
    Cause cause = found.get();
    if (cause.reason() == Reason.WINDOW_TOO_SHORT) {
      // The server's lookback may be longer than the default.
      findings.add(new RuleMistake(needed && isRange, cause));
    } else if (!recorded.contains(metric)) {
      findings.add(new RuleMistake(needed && cause.reason() != Reason.TOO_FEW_SAMPLES, cause));
    } else if (cause.reason() == Reason.LABEL_MISMATCH) {
      // The recording rule in these files may be newer than the one that runs.
      findings.add(RuleMistake.warning(cause));
    }
  }

  private void join(Expr.Binary binary, boolean needed) {
    if (binary.left().type() != ValueType.VECTOR || binary.right().type() != ValueType.VECTOR) {
      return;
    }
    var join =
        new JoinAnalysis(
            withoutCopiedName(binary),
            series(binary.left()).orElse(List.of()),
            series(binary.right()).orElse(List.of()));
    if (join.left().isEmpty() || join.right().isEmpty()) {
      return;
    }
    if (join.matches()) {
      join.idleLabels().map(RuleMistake::warning).ifPresent(findings::add);
      join.uncopiedLabels().map(RuleMistake::error).ifPresent(findings::add);
    } else if (join.lacksLabels() || binary.operator() != Operator.UNLESS) {
      findings.add(new RuleMistake(needed, join.mismatch()));
    }
  }

  /// `group_left(__name__)` is a way to drop the name, so neither side needs to have one.
  private static Expr.Binary withoutCopiedName(Expr.Binary binary) {
    Expr.Matching matching = binary.matching();
    return new Expr.Binary(
        binary.operator(),
        binary.left(),
        binary.right(),
        binary.bool(),
        new Expr.Matching(
            matching.cardinality(),
            matching.on(),
            matching.written(),
            matching.labels(),
            matching.include().stream().filter(name -> !name.equals(Labels.METRIC_NAME)).toList(),
            matching.fillLeft(),
            matching.fillRight()),
        binary.operatorPosition());
  }

  /// Without a declared type, a series that falls at one sample in ten counts as a gauge.
  private Optional<RuleMistake> gauge(Expr.Call call) {
    if (!FOR_COUNTERS.contains(call.function().name())
        || !(call.argument(0) instanceof Expr.MatrixSelector range)) {
      return Optional.empty();
    }
    return Expressions.metric(range.selector())
        .flatMap(metric -> {
          Set<String> types = target.types(metric);
          if (types.equals(Set.of("gauge"))) {
            return Optional.of(metric + " is a gauge");
          }
          String samples =
              LiveData.plain(range.selector().name(), range.selector().matchers()) + "[2h]";
          return !types.contains("counter")
                  && !COUNTER_NAME.matcher(metric).matches()
                  && !data.probe(
                          "resets(%s) > 2 and resets(%s) > count_over_time(%s) / 10"
                              .formatted(samples, samples, samples))
                      .orElse(List.of())
                      .isEmpty()
              ? Optional.of(metric + " rises and falls like a gauge")
              : Optional.empty();
        })
        .map(fact ->
            new RuleMistake(
                true,
                Reason.RATE_OF_GAUGE,
                new Diagnostic(
                    "%s, but %s takes each decrease for a counter reset"
                        .formatted(fact, call.function().name()),
                    "use deriv or delta"),
                Optional.empty()));
  }
}
