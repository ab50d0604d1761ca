package tocsin.server.rulecheck;

import static java.lang.Double.NEGATIVE_INFINITY;
import static java.lang.Double.POSITIVE_INFINITY;

import java.util.function.DoubleBinaryOperator;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.Printer;

/// The values that an expression can have, including both ends. When in doubt, it is too wide.
record Bounds(double min, double max) {
  static final Bounds ANY = new Bounds(NEGATIVE_INFINITY, POSITIVE_INFINITY);
  static final Bounds NOT_NEGATIVE = new Bounds(0, POSITIVE_INFINITY);
  static final Bounds COUNT = new Bounds(1, POSITIVE_INFINITY);
  static final Bounds FRACTION = new Bounds(0, 1);

  static Bounds of(double value) {
    return between(value, value);
  }

  private static Bounds between(double min, double max) {
    return min <= max ? new Bounds(min, max) : ANY;
  }

  boolean isConstant() {
    return min == max;
  }

  Bounds union(Bounds other) {
    return new Bounds(Math.min(min, other.min), Math.max(max, other.max));
  }

  /// The sum of one or more such values.
  Bounds summed() {
    return new Bounds(min >= 0 ? min : NEGATIVE_INFINITY, max <= 0 ? max : POSITIVE_INFINITY);
  }

  Bounds apply(Operator operator, Bounds right) {
    return switch (operator) {
      case ADD -> between(min + right.min, max + right.max);
      case SUB -> between(min - right.max, max - right.min);
      case MUL -> corners(right, (a, b) -> a == 0 || b == 0 ? 0 : a * b);
      case DIV -> {
        if (right.isConstant() && right.min != 0) {
          yield corners(right, (a, b) -> a / b);
        }
        yield min >= 0 && right.min >= 0 ? NOT_NEGATIVE : ANY;
      }
      default -> ANY;
    };
  }

  /// Applies a function that is monotonic in each argument.
  Bounds corners(Bounds right, DoubleBinaryOperator function) {
    return of(function.applyAsDouble(min, right.min))
        .union(of(function.applyAsDouble(min, right.max)))
        .union(of(function.applyAsDouble(max, right.min)))
        .union(of(function.applyAsDouble(max, right.max)));
  }

  /// Whether a comparison is true for some values of both sides.
  boolean may(Operator comparison, Bounds right) {
    return switch (comparison) {
      case GTR -> max > right.min;
      case GTE -> max >= right.min;
      case LSS -> min < right.max;
      case LTE -> min <= right.max;
      case EQL -> min <= right.max && max >= right.min;
      default -> !isConstant() || !right.isConstant() || min != right.min;
    };
  }

  /// Whether a comparison is true for all values of both sides.
  boolean must(Operator comparison, Bounds right) {
    Operator opposite =
        switch (comparison) {
          case GTR -> Operator.LTE;
          case GTE -> Operator.LSS;
          case LSS -> Operator.GTE;
          case LTE -> Operator.GTR;
          case EQL -> Operator.NEQ;
          default -> Operator.EQL;
        };
    return !may(opposite, right);
  }

  /// The values that pass a comparison.
  Bounds passing(Operator comparison, Bounds right) {
    return switch (comparison) {
      case GTR, GTE -> between(Math.max(min, right.min), max);
      case LSS, LTE -> between(min, Math.min(max, right.max));
      case EQL -> passing(Operator.GTE, right).passing(Operator.LTE, right);
      default -> this;
    };
  }

  /// The words that follow "is".
  String text() {
    if (isConstant()) {
      return "always " + number(min);
    }
    if (max == POSITIVE_INFINITY) {
      return "at least " + number(min);
    }
    return min == NEGATIVE_INFINITY
        ? "at most " + number(max)
        : "between " + number(min) + " and " + number(max);
  }

  /// Adding zero removes the sign of a negative zero.
  private static String number(double value) {
    return Printer.number(value + 0.0);
  }
}
