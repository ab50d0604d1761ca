package tocsin.server.explain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.metering.RequestMemory;
import tocsin.promql.ast.Expr;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;

/// Reads the structure of PromQL expressions.
public final class Expressions {
  private Expressions() {}

  /// Empty if the text is in a remote storage's dialect.
  public static Optional<Expr> parse(String expression) {
    try (var _ = RequestMemory.temporary()) {
      return Optional.of(Parser.parse(expression, ParserOptions.ALL));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// The direct operands. A range selector has none.
  public static List<Expr> operands(Expr expr) {
    return Expr.operands(expr);
  }

  /// An expression and everything in it, outermost first.
  static Stream<Expr> parts(Expr expr) {
    return Stream.concat(Stream.of(expr), operands(expr).stream().flatMap(Expressions::parts));
  }

  /// The selector of an instant or range selector.
  public static Optional<Expr.VectorSelector> selector(Expr expr) {
    return switch (Expr.bare(expr)) {
      case Expr.VectorSelector selector -> Optional.of(selector);
      case Expr.MatrixSelector range -> Optional.of(range.selector());
      default -> Optional.empty();
    };
  }

  static Stream<Expr.VectorSelector> selectors(Expr expr) {
    return selector(expr)
        .map(Stream::of)
        .orElseGet(() -> operands(expr).stream().flatMap(Expressions::selectors));
  }

  /// The value that matchers require of a label.
  static Optional<String> required(List<Matcher> matchers, String label) {
    return matchers.stream()
        .filter(each ->
            each.name().equals(label) && each.type() == MatchType.EQUAL && !each.value().isEmpty())
        .map(Matcher::value)
        .findFirst();
  }

  /// The one metric that a selector names.
  public static Optional<String> metric(Expr.VectorSelector selector) {
    return required(selector.matchers(), Labels.METRIC_NAME);
  }

  /// Whether a call tests that something has no series.
  public static boolean isAbsence(Expr.Call call) {
    return call.function().name().startsWith("absent");
  }
}
