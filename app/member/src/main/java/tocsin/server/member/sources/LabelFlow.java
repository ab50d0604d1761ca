package tocsin.server.member.sources;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.promql.source.SourceException;
import tocsin.rules.group.SourceGroups;
import tocsin.server.explain.Expressions;

/// Follows the labels of series through an expression, without their values. It reads only the
/// selectors below an aggregation or a join.
record LabelFlow(Selected selected) {
  /// Gives the labels of a selector's series, or those among them that matter.
  @FunctionalInterface
  interface Selected {
    Set<Labels> labelsOf(List<Matcher> selector) throws SourceException;
  }

  /// Whether one source can make up for another in the result. The selectors must give only the
  /// labels of sources.
  boolean merges(Expr expr, Set<Labels> sources) throws SourceException {
    boolean merges =
        switch (expr) {
          case Expr.Aggregate aggregate ->
              confuses(labelsOf(aggregate.operand()), keyOf(aggregate));
          case Expr.Binary join when isJoin(join) ->
              confuses(union(labelsOf(join.left()), labelsOf(join.right())), keyOf(join));
          case Expr.Call call when call.function().name().equals("scalar") ->
              confuses(labelsOf(call.argument(0)), _ -> Labels.EMPTY);
          case Expr.Call call when Expressions.isAbsence(call) -> mayReadSeveral(call, sources);
          default -> false;
        };
    for (Expr operand : operands(expr)) {
      merges = merges || merges(operand, sources);
    }
    return merges;
  }

  /// Whether series of different sources have the same key.
  private static boolean confuses(Set<Labels> series, UnaryOperator<Labels> key) {
    var byKey = new HashMap<Labels, List<Labels>>();
    for (Labels each : series) {
      List<Labels> same = byKey.computeIfAbsent(key.apply(each), _ -> new ArrayList<>());
      if (same.stream().anyMatch(other -> !SourceGroups.mayHold(each, other))) {
        return true;
      }
      same.add(each);
    }
    return false;
  }

  /// A source may lack the series already, so only the matchers can exclude it.
  private static boolean mayReadSeveral(Expr expr, Set<Labels> sources) {
    if (!(expr instanceof Expr.VectorSelector selector)) {
      return operands(expr).stream().anyMatch(operand -> mayReadSeveral(operand, sources));
    }
    List<Matcher> matchers = selector.matchers();
    if (matchers.contains(Matcher.equal("job", WithoutOwnSeries.JOB))) {
      return false;
    }
    return sources.stream().filter(source -> allows(matchers, source)).count() > 1;
  }

  private static boolean allows(List<Matcher> matchers, Labels source) {
    return matchers.stream().allMatch(each -> !source.has(each.name()) || each.matches(source));
  }

  /// Whether a join has series that match only if one that lacks the label counts as having it.
  boolean reliesOn(Expr expr, String label) throws SourceException {
    if (expr instanceof Expr.Binary join && isJoin(join)) {
      Set<Labels> left = map(labelsOf(join.left()), keyOf(join));
      Set<Labels> right = map(labelsOf(join.right()), keyOf(join));
      if (differOnlyIn(label, left, right) || differOnlyIn(label, right, left)) {
        return true;
      }
    }
    for (Expr operand : operands(expr)) {
      if (reliesOn(operand, label)) {
        return true;
      }
    }
    return false;
  }

  private static boolean differOnlyIn(String label, Set<Labels> having, Set<Labels> lacking) {
    Set<Labels> unmatched =
        having.stream()
            .filter(each -> each.has(label) && !lacking.contains(each))
            .collect(Collectors.toSet());
    return !Collections.disjoint(map(unmatched, each -> each.without(List.of(label))), lacking);
  }

  private Set<Labels> labelsOf(Expr expr) throws SourceException {
    if (expr.type() == ValueType.SCALAR) {
      return Set.of();
    }
    return switch (expr) {
      case Expr.VectorSelector selector -> selected.labelsOf(selector.matchers());
      case Expr.Aggregate aggregate when !aggregate.aggregator().selects() ->
          map(labelsOf(aggregate.operand()), keyOf(aggregate));
      case Expr.Binary join when isJoin(join) && join.operator() != Operator.OR ->
          switch (join.matching().cardinality()) {
            case ONE_TO_ONE -> map(labelsOf(join.left()), keyOf(join));
            case MANY_TO_ONE, MANY_TO_MANY -> labelsOf(join.left());
            case ONE_TO_MANY -> labelsOf(join.right());
          };
      case Expr.Call call when Expressions.isAbsence(call) -> Set.of();
      case Expr.Call call when call.function().name().equals("vector") -> Set.of(Labels.EMPTY);
      default -> {
        Set<Labels> all = Set.of();
        for (Expr operand : operands(expr)) {
          all = union(all, labelsOf(operand));
        }
        yield all;
      }
    };
  }

  private static boolean isJoin(Expr.Binary binary) {
    return binary.left().type() == ValueType.VECTOR && binary.right().type() == ValueType.VECTOR;
  }

  private static UnaryOperator<Labels> keyOf(Expr.Aggregate aggregate) {
    return keyOf(!aggregate.grouping().without(), aggregate.grouping().labels());
  }

  private static UnaryOperator<Labels> keyOf(Expr.Binary join) {
    return keyOf(join.matching().on(), join.matching().labels());
  }

  private static UnaryOperator<Labels> keyOf(boolean keeps, List<String> names) {
    return series -> keeps ? series.retain(names) : series.without(names);
  }

  private static List<Expr> operands(Expr expr) {
    return expr instanceof Expr.MatrixSelector matrix
        ? List.of(matrix.selector())
        : Expr.operands(expr);
  }

  private static Set<Labels> map(Set<Labels> series, UnaryOperator<Labels> change) {
    return series.stream().map(change).collect(Collectors.toSet());
  }

  private static Set<Labels> union(Set<Labels> some, Set<Labels> others) {
    var all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }
}
