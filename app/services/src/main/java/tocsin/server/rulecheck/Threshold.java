package tocsin.server.rulecheck;

import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;

/// A comparison, turned so that the side whose values it keeps comes first.
record Threshold(Expr measured, Operator operator, Expr limit) {
  static Threshold of(Expr.Binary comparison) {
    Expr left = Expr.bare(comparison.left());
    Expr right = Expr.bare(comparison.right());
    if (left.type() != ValueType.SCALAR) {
      return new Threshold(left, comparison.operator(), right);
    }
    Operator mirrored =
        switch (comparison.operator()) {
          case GTR -> Operator.LSS;
          case GTE -> Operator.LTE;
          case LSS -> Operator.GTR;
          case LTE -> Operator.GTE;
          default -> comparison.operator();
        };
    return new Threshold(right, mirrored, left);
  }

  /// Whether an operation drops the series for which a comparison is false.
  static boolean isFilter(Expr.Binary binary) {
    return binary.operator().isComparison() && !binary.bool();
  }
}
