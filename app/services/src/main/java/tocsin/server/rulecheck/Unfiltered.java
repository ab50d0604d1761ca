package tocsin.server.rulecheck;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Durations;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Functions;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.server.explain.Expressions;
import tocsin.server.explain.LiveData;

/// Rewrites an expression without its conditions. The result has the series that the rule would
/// have if its conditions held, so their labels can be checked while all is well.
public final class Unfiltered {
  private static final Matcher NO_METRIC =
      Matcher.equal(Labels.METRIC_NAME, "no_such_metric_exists");

  private Unfiltered() {}

  /// An expression and all expressions in it, from the outside in.
  public static List<Expr> parts(Expr expr) {
    var all = new ArrayList<>(List.of(expr));
    for (int i = 0; i < all.size(); i++) {
      all.addAll(Expressions.operands(all.get(i)));
    }
    return all;
  }

  /// What a rule's conditions look at. These vectors have series while all is well, so two engines
  /// can be compared by them.
  public static List<Expr> measurements(Expr expr) {
    var all = new LinkedHashMap<String, Expr>();
    Stream.concat(Stream.of(of(expr)), parts(expr).stream().flatMap(Unfiltered::measuredBy))
        .filter(each -> each.type() == ValueType.VECTOR && Estimator.readsSeries(each))
        .forEach(each -> all.putIfAbsent(LiveData.print(each), each));
    return List.copyOf(all.values());
  }

  /// The parts of a condition that [#of] leaves out.
  private static Stream<Expr> measuredBy(Expr part) {
    return switch (part) {
      case Expr.Binary set
          when set.operator() == Operator.AND || set.operator() == Operator.UNLESS -> {
        Expr left = new Expr.Parenthesized(of(set.left()), 0);
        Expr right = new Expr.Parenthesized(of(set.right()), 0);
        yield Stream.of(
            right, new Expr.Binary(Operator.AND, left, right, false, set.matching(), 0));
      }
      case Expr.Binary comparison when comparison.operator().isComparison() ->
          Expressions.operands(comparison).stream().flatMap(side -> Stream.of(of(side), side));
      case Expr.Call call when Expressions.isAbsence(call) -> {
        Expr present = of(call.argument(0));
        if (present.type() == ValueType.MATRIX) {
          present =
              new Expr.Call(
                  Objects.requireNonNull(Functions.find("last_over_time")), List.of(present), 0);
        }
        yield Stream.of(
            new Expr.Aggregate(
                Aggregator.COUNT,
                present,
                Optional.empty(),
                new Expr.Grouping(false, List.of()),
                0));
      }
      default -> Stream.empty();
    };
  }

  static Expr of(Expr expr) {
    return switch (expr) {
      case Expr.Binary binary -> binary(binary);
      case Expr.Call call when Expressions.isAbsence(call) -> absence(call);
      case Expr.Call call ->
          new Expr.Call(call.function(), call.arguments().stream().map(Unfiltered::of).toList(), 0);
      case Expr.Aggregate sum ->
          new Expr.Aggregate(
              sum.aggregator(), of(sum.operand()), sum.parameter(), sum.grouping(), 0);
      case Expr.Subquery query ->
          new Expr.Subquery(
              of(query.inner()), query.range(), query.step(), query.modifiers(), query.extension());
      case Expr.Unary unary -> new Expr.Unary(unary.minus(), of(unary.inner()), 0);
      case Expr.Parenthesized group -> new Expr.Parenthesized(of(group.inner()), 0);
      case Expr.VectorSelector _,
          Expr.MatrixSelector _,
          Expr.NumberLiteral _,
          Expr.StringLiteral _ ->
          expr;
    };
  }

  private static Expr binary(Expr.Binary binary) {
    Operator operator = binary.operator();
    if (operator == Operator.AND || operator == Operator.UNLESS) {
      return of(binary.left());
    }
    if (operator.isComparison() && !binary.bool()) {
      if (binary.right().type() == ValueType.SCALAR) {
        return of(binary.left());
      }
      if (binary.left().type() == ValueType.SCALAR) {
        return of(binary.right());
      }
    }
    return new Expr.Binary(
        operator,
        of(binary.left()),
        of(binary.right()),
        operator.isComparison(),
        binary.matching(),
        0);
  }

  /// `absent` takes its labels from the matchers, so it gets a metric that does not exist.
  private static Expr absence(Expr.Call call) {
    Stream<Matcher> kept =
        Expressions.selector(call.argument(0)).stream()
            .flatMap(selector -> selector.matchers().stream())
            .filter(each -> !each.name().equals(Labels.METRIC_NAME));
    var missing =
        new Expr.VectorSelector(
            NO_METRIC.value(),
            Stream.concat(kept, Stream.of(NO_METRIC)).toList(),
            Expr.Modifiers.NONE,
            Expr.Extension.NONE,
            0);
    Expr argument = call.argument(0);
    if (argument.type() == ValueType.MATRIX) {
      return new Expr.Call(
          call.function(),
          List.of(new Expr.MatrixSelector(missing, new Durations.Literal(60, 0))),
          0);
    }
    return new Expr.Call(call.function(), List.of(missing), 0);
  }
}
