package tocsin.promql.eval;

import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.promql.ast.Durations;
import tocsin.promql.ast.Expr;

/// Finds how far an expression looks back, if its result at a step depends only on that step's time
/// and on samples up to it. Such a result stays valid until those samples change.
final class QueryLookback {
  /// These depend on the range of the whole query.
  private static final Set<String> OF_QUERY = Set.of("start", "end", "range", "step", "info");

  private static final OptionalLong NONE = OptionalLong.of(0);

  private QueryLookback() {}

  /// The sum of ranges and offsets in milliseconds, without the lookback period.
  static OptionalLong of(Expr expr) {
    return switch (expr) {
      case Expr.NumberLiteral _, Expr.StringLiteral _ -> NONE;
      case Expr.VectorSelector selector -> of(selector.modifiers(), selector.extension());
      case Expr.MatrixSelector(var selector, var range) -> sum(of(selector), of(range));
      case Expr.Subquery subquery ->
          of(subquery.step()).isEmpty()
              ? OptionalLong.empty()
              : sum(
                  sum(of(subquery.inner()), of(subquery.range())),
                  of(subquery.modifiers(), subquery.extension()));
      case Expr.Unary unary -> of(unary.inner());
      case Expr.Parenthesized inner -> of(inner.inner());
      case Expr.Binary binary -> longest(Stream.of(binary.left(), binary.right()));
      case Expr.Aggregate aggregate ->
          longest(Stream.concat(Stream.of(aggregate.operand()), aggregate.parameter().stream()));
      case Expr.Call call ->
          OF_QUERY.contains(call.function().name())
              ? OptionalLong.empty()
              : longest(call.arguments().stream());
    };
  }

  private static OptionalLong of(Expr.Modifiers modifiers, Expr.Extension extension) {
    return modifiers.at() != null || extension == Expr.Extension.SMOOTHED
        ? OptionalLong.empty()
        : of(modifiers.offset());
  }

  private static OptionalLong of(@Nullable Durations duration) {
    return switch (duration) {
      case null -> NONE;
      case Durations.Literal(double seconds, _) when seconds >= 0 ->
          OptionalLong.of(Math.round(seconds * 1e3));
      default -> OptionalLong.empty();
    };
  }

  private static OptionalLong sum(OptionalLong a, OptionalLong b) {
    return a.isEmpty() || b.isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(a.getAsLong() + b.getAsLong());
  }

  private static OptionalLong longest(Stream<Expr> parts) {
    return parts
        .map(QueryLookback::of)
        .reduce(
            NONE,
            (a, b) -> a.isEmpty() || (b.isPresent() && a.getAsLong() >= b.getAsLong()) ? a : b);
  }
}
