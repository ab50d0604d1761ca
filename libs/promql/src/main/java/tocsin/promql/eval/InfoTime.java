package tocsin.promql.eval;

import java.util.List;
import java.util.stream.Stream;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.ValueType;

/// The time at which `info()` looks up info series: the time that its input was selected at, or the
/// evaluation time if the input's selectors disagree.
///
/// @param fixed whether `millis` is a timestamp, and not a shift from the evaluation time
record InfoTime(boolean fixed, long millis) {
  private static final InfoTime EVALUATION = new InfoTime(false, 0);

  static InfoTime of(Expr input, Run run) {
    List<InfoTime> times = EVALUATION.sources(input, run).distinct().toList();
    return times.size() == 1 ? times.getFirst() : EVALUATION;
  }

  /// The steps at which to select, given those of the evaluation.
  Grid shift(Grid grid) {
    return fixed ? grid : new Grid(grid.start() + millis, grid.step(), grid.steps());
  }

  Expr.Modifiers modifiers() {
    return fixed ? new Expr.Modifiers(null, new Expr.At.Fixed(millis)) : Expr.Modifiers.NONE;
  }

  /// The time of each part of `expr` that produces series, when `expr` is evaluated at this time.
  private Stream<InfoTime> sources(Expr expr, Run run) {
    if (!hasSeries(expr)) {
      return Stream.empty();
    }
    return switch (expr) {
      case Expr.VectorSelector selector -> Stream.of(with(selector.modifiers(), run));
      case Expr.MatrixSelector(var selector, _) -> sources(selector, run);
      case Expr.Subquery subquery -> with(subquery.modifiers(), run).sources(subquery.inner(), run);
      case Expr.Unary unary -> sources(unary.inner(), run);
      case Expr.Parenthesized inner -> sources(inner.inner(), run);
      case Expr.Aggregate aggregate -> sources(aggregate.operand(), run);
      case Expr.Binary binary ->
          Stream.concat(sources(binary.left(), run), sources(binary.right(), run));
      case Expr.Call call ->
          call.arguments().stream()
              .filter(InfoTime::hasSeries)
              .findFirst()
              .map(argument -> sources(argument, run))
              .orElseGet(() -> Stream.of(EVALUATION));
      case Expr.NumberLiteral _, Expr.StringLiteral _ -> Stream.empty();
    };
  }

  private static boolean hasSeries(Expr expr) {
    return expr.type() == ValueType.VECTOR || expr.type() == ValueType.MATRIX;
  }

  private InfoTime with(Expr.Modifiers modifiers, Run run) {
    Long at = run.at(modifiers);
    return new InfoTime(fixed || at != null, (at == null ? millis : at) - run.offset(modifiers));
  }
}
