package tocsin.promql;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ast.Expr;

/// Puts a scope's matcher into the selectors of an expression.
///
/// That does not confine `info()`, which selects series by itself. An expression for another server
/// must therefore pass [#requireConfinable].

public final class ScopedSelectors {
  private final UnaryOperator<List<Matcher>> change;
  private final String label;
  private boolean callsInfo;

  private ScopedSelectors(String label, UnaryOperator<List<Matcher>> change) {
    this.label = label;
    this.change = change;
  }

  /// For ad-hoc queries: the matcher is added, and those of the query still hold.
  public static Expr restrict(Expr expr, Scope scope) {
    return new ScopedSelectors(scope.label(), matchers -> with(matchers.stream(), scope))
        .rewrite(expr);
  }

  /// For rules: the matcher replaces all others on its label, as in the Prometheus Operator.
  public static Expr replace(Expr expr, Scope scope) {
    return new ScopedSelectors(
            scope.label(),
            matchers ->
                with(matchers.stream().filter(each -> !each.name().equals(scope.label())), scope))
        .rewrite(expr);
  }

  /// For the rules of a source: the matcher is added, except where a selector requires the label
  /// itself, and so reads an exporter's own.
  static Expr forSource(Expr expr, Scope scope) {
    String label = scope.label();
    return new ScopedSelectors(
            label,
            matchers ->
                matchers.stream().anyMatch(each -> each.name().equals(label) && !each.matches(""))
                    ? matchers
                    : with(matchers.stream().filter(each -> !each.name().equals(label)), scope))
        .rewrite(expr);
  }

  private static List<Matcher> with(Stream<Matcher> matchers, Scope scope) {
    return Stream.concat(matchers, Stream.of(scope.matcher())).distinct().toList();
  }

  /// Checks that an expression reads only through its selectors.
  ///
  /// @throws IllegalArgumentException if it calls `info()`
  public static void requireConfinable(Expr expr, Scope scope) {
    var walk = new ScopedSelectors(scope.label(), UnaryOperator.identity());
    var _ = walk.rewrite(expr);
    if (walk.callsInfo) {
      throw new IllegalArgumentException(
          "info() cannot be confined to "
              + scope
              + " on a remote query storage; join with the info metric instead");
    }
  }

  private Expr rewrite(Expr expr) {
    return switch (expr) {
      case Expr.NumberLiteral _, Expr.StringLiteral _ -> expr;
      case Expr.VectorSelector selector -> selector(selector);
      case Expr.MatrixSelector(var selector, var range) ->
          new Expr.MatrixSelector(selector(selector), range);
      case Expr.Subquery(var inner, var range, var step, var modifiers, var extension) ->
          new Expr.Subquery(rewrite(inner), range, step, modifiers, extension);
      case Expr.Call call -> call(call);
      case Expr.Aggregate(var aggregator, var operand, var parameter, var grouping, int at) ->
          new Expr.Aggregate(
              aggregator, rewrite(operand), parameter.map(this::rewrite), grouping, at);
      case Expr.Binary(var operator, var left, var right, boolean bool, var matching, int at) ->
          new Expr.Binary(operator, rewrite(left), rewrite(right), bool, matching, at);
      case Expr.Unary(boolean minus, var inner, int at) ->
          new Expr.Unary(minus, rewrite(inner), at);
      case Expr.Parenthesized(var inner, int at) -> new Expr.Parenthesized(rewrite(inner), at);
    };
  }

  private Expr.VectorSelector selector(Expr.VectorSelector selector) {
    return new Expr.VectorSelector(
        selector.name(),
        change.apply(selector.matchers()),
        selector.modifiers(),
        selector.extension(),
        selector.position());
  }

  private Expr call(Expr.Call call) {
    boolean info = call.function().name().equals("info");
    callsInfo |= info;
    var arguments = new ArrayList<Expr>();
    for (Expr argument : call.arguments()) {
      // The second argument of `info` lists the labels to copy, so it gets no further one.
      boolean kept = info && arguments.size() == 1 && !namesLabel(argument);
      arguments.add(kept ? argument : rewrite(argument));
    }
    return new Expr.Call(call.function(), arguments, call.position());
  }

  private boolean namesLabel(Expr argument) {
    return Expr.bare(argument) instanceof Expr.VectorSelector selector
        && selector.matchers().stream().anyMatch(each -> each.name().equals(label));
  }
}
