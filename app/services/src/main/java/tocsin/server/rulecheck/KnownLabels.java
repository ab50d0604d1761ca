package tocsin.server.rulecheck;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.server.explain.Expressions;
import tocsin.yaml.Diagnostic;

/// What the text of an expression shows about the labels of its series.
final class KnownLabels {
  /// These set, remove or rename labels.
  private static final Set<String> RELABELLING =
      Set.of(
          "label_replace",
          "label_join",
          "info",
          "histogram_quantile",
          "histogram_quantiles",
          "histogram_fraction");

  private KnownLabels() {}

  /// Why no series of one side can match one of the other; empty if some can.
  static Optional<Diagnostic> conflict(Expr.Binary join) {
    if (!isJoin(join)) {
      return Optional.empty();
    }
    List<Matcher> left = matchers(join.left()).filter(each -> isMatched(join, each)).toList();
    for (Matcher right : matchers(join.right()).toList()) {
      for (Matcher other : left) {
        if (other.name().equals(right.name())
            && (excludes(other, right) || excludes(right, other))) {
          return Optional.of(
              new Diagnostic(
                  "its sides are joined on the label %s, and require %s and %s"
                      .formatted(right.name(), other, right),
                  "leave that label out with ignoring, on or sum"));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean excludes(Matcher fixed, Matcher other) {
    return fixed.type() == MatchType.EQUAL && !other.matches(fixed.value());
  }

  private static boolean isJoin(Expr.Binary binary) {
    return binary.left().type() == ValueType.VECTOR && binary.right().type() == ValueType.VECTOR;
  }

  private static boolean isMatched(Expr.Binary join, Matcher matcher) {
    return join.matching().on() == join.matching().labels().contains(matcher.name());
  }

  private static boolean keeps(Expr.Aggregate aggregate, String label) {
    return switch (aggregate.aggregator()) {
      case TOPK, BOTTOMK, LIMITK, LIMIT_RATIO -> true;
      default -> aggregate.grouping().without() != aggregate.grouping().labels().contains(label);
    };
  }

  /// Matchers that every series of the result satisfies.
  private static Stream<Matcher> matchers(Expr expr) {
    return switch (Expr.bare(expr)) {
      case Expr.VectorSelector selector ->
          selector.matchers().stream().filter(each -> !each.name().equals(Labels.METRIC_NAME));
      case Expr.MatrixSelector range -> matchers(range.selector());
      case Expr.Subquery query -> matchers(query.inner());
      case Expr.Unary unary -> matchers(unary.inner());
      case Expr.Aggregate sum when sum.aggregator() != Aggregator.COUNT_VALUES ->
          matchers(sum.operand()).filter(each -> keeps(sum, each.name()));
      case Expr.Call call
          when call.type() == ValueType.VECTOR
              && !RELABELLING.contains(call.function().name())
              && !Expressions.isAbsence(call) ->
          Estimator.series(call).stream().flatMap(KnownLabels::matchers);
      case Expr.Binary binary when !isJoin(binary) ->
          matchers(binary.left().type() == ValueType.VECTOR ? binary.left() : binary.right());
      case Expr.Binary join when join.operator() != Operator.OR && !join.matching().fills() ->
          matchers(join.left()).filter(each -> isMatched(join, each));
      default -> Stream.empty();
    };
  }

  /// The sum in which the buckets of a classic histogram lose their label `le`. A native histogram
  /// needs none, and its name does not end with `_bucket`.
  static Optional<Expr> withoutBuckets(Expr expr) {
    return switch (Expr.bare(expr)) {
      case Expr.Aggregate sum when keeps(sum, "le") -> withoutBuckets(sum.operand());
      case Expr.Aggregate sum ->
          Estimator.metrics(sum).allMatch(metric -> metric.endsWith("_bucket"))
              ? Optional.of(sum)
              : Optional.empty();
      default -> Optional.empty();
    };
  }
}
