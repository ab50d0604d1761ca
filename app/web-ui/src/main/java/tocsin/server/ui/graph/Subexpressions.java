package tocsin.server.ui.graph;

import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.metering.RequestMemory;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.Printer;
import tocsin.promql.ast.ValueType;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;

/// Takes alerting expressions apart. One that does not parse, such as a remote storage's dialect,
/// stays whole.
public final class Subexpressions {
  private static final int MAX_THRESHOLDS = 4;
  private static final int MAX_PARTS = 8;

  private Subexpressions() {}

  /// An expression without its comparisons, and what it was compared with.
  public record Condition(String value, List<String> thresholds) {}

  /// Splits `a > 5` into `a` and `5`, so that a graph also shows the values that did not fire.
  public static Condition condition(String text) {
    var thresholds = new LinkedHashSet<String>();
    String value = parse(text).map(expr -> withoutComparisons(expr, thresholds)).orElse(text);
    return thresholds.isEmpty() || thresholds.size() > MAX_THRESHOLDS
        ? new Condition(text, List.of())
        : new Condition(value, List.copyOf(thresholds));
  }

  private static String withoutComparisons(Expr expr, Set<String> thresholds) {
    if (!(Expr.bare(expr) instanceof Expr.Binary binary)) {
      return print(expr);
    }
    if (binary.operator().isComparison() && !binary.bool()) {
      boolean reversed = binary.left().type() == ValueType.SCALAR;
      thresholds.add(print(reversed ? binary.left() : binary.right()));
      return withoutComparisons(reversed ? binary.right() : binary.left(), thresholds);
    }
    if (binary.operator() == Operator.OR) {
      return "(%s) or (%s)"
          .formatted(
              withoutComparisons(binary.left(), thresholds),
              withoutComparisons(binary.right(), thresholds));
    }
    // `(a > 5) * on (instance) group_left (name) info` only attaches labels.
    boolean attachesLabels =
        binary.operator() == Operator.MUL
            && binary.matching().cardinality() == Expr.Cardinality.MANY_TO_ONE
            && thresholds.isEmpty();
    return binary.operator().isSet() || attachesLabels
        ? withoutComparisons(binary.left(), thresholds)
        : print(expr);
  }

  /// The subexpressions that can be graphed, outermost first, except the one that the condition's
  /// graph already shows.
  public static List<String> parts(String text) {
    String shown = condition(text).value();
    var parts = new LinkedHashSet<String>();
    var queue = new ArrayDeque<>(parse(text).map(Subexpressions::operands).orElse(List.of()));
    while (!queue.isEmpty() && parts.size() < MAX_PARTS) {
      Expr next = queue.remove();
      if (next.type() == ValueType.VECTOR && !print(next).equals(shown)) {
        parts.add(print(next));
      }
      queue.addAll(operands(next));
    }
    return List.copyOf(parts);
  }

  private static List<Expr> operands(Expr expr) {
    return switch (Expr.bare(expr)) {
      case Expr.Binary binary -> List.of(binary.left(), binary.right());
      case Expr.Aggregate aggregate -> List.of(aggregate.operand());
      case Expr.Call call -> call.arguments();
      case Expr.Subquery subquery -> List.of(subquery.inner());
      case Expr.Unary unary -> List.of(unary.inner());
      case Expr.MatrixSelector matrix -> List.of(matrix.selector());
      default -> List.of();
    };
  }

  private static String print(Expr expr) {
    return Printer.print(Expr.bare(expr));
  }

  private static Optional<Expr> parse(String text) {
    try (var _ = RequestMemory.temporary()) {
      return Optional.of(Parser.parse(text, ParserOptions.ALL));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
