package tocsin.rules.promql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Durations;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;

/// The selectors of an expression, and the time ranges that they read.
public final class Selectors {
  /// Stands for a time that is fixed with `@`, or cannot be computed.
  private static final long UNBOUNDED = Duration.ofDays(365_000).toMillis();

  private Selectors() {}

  /// A selector's range, in milliseconds before the evaluation time.
  ///
  /// @param offset the end of the range
  /// @param reach its start, without the lookback
  /// @param looksBack whether the lookback extends it
  /// @param newestOnly whether only the newest sample of each series counts
  record Read(
      List<Matcher> matchers, long offset, long reach, boolean looksBack, boolean newestOnly) {}

  /// The matchers of each selector, from left to right.
  public static List<List<Matcher>> of(Expr expr) {
    return reads(expr).stream().map(Read::matchers).toList();
  }

  /// How far before the evaluation time each selector starts to read, without the lookback, in the
  /// order of [#of].
  public static List<Duration> reaches(Expr expr) {
    return reads(expr).stream().map(read -> Duration.ofMillis(read.reach())).toList();
  }

  /// The same, with the lookback where it applies.
  public static List<Duration> reaches(Expr expr, Duration lookback) {
    return reads(expr).stream()
        .map(read -> (read.looksBack() ? lookback : Duration.ZERO).plusMillis(read.reach()))
        .toList();
  }

  /// Whether a reach stands for a time that is fixed with `@`, or cannot be computed.
  public static boolean isUnbounded(Duration reach) {
    return reach.toMillis() > UNBOUNDED / 2;
  }

  /// Whether more samples can only remove series from the result.
  static boolean reportsAbsence(Expr expr) {
    return switch (expr) {
      case Expr.NumberLiteral _ -> true;
      case Expr.Parenthesized outer -> reportsAbsence(outer.inner());
      case Expr.Binary binary ->
          binary.operator() != Operator.UNLESS
              && reportsAbsence(binary.left())
              && reportsAbsence(binary.right());
      case Expr.Call call ->
          call.function().name().equals("absent_over_time")
              && call.arguments().getFirst() instanceof Expr.MatrixSelector;
      default -> false;
    };
  }

  static List<Read> reads(Expr expr) {
    var found = new ArrayList<Read>();
    collect(expr, 0, 0, found);
    return found;
  }

  private static void collect(Expr expr, long offset, long range, List<Read> into) {
    Consumer<Expr> visit = child -> collect(child, offset, range, into);
    switch (expr) {
      case Expr.NumberLiteral _, Expr.StringLiteral _ -> {}
      case Expr.VectorSelector selector ->
          into.add(read(selector, offset, range, true, range == 0));
      case Expr.MatrixSelector(var selector, var window) ->
          into.add(
              read(
                  selector,
                  offset,
                  range + millis(window),
                  selector.extension() != Expr.Extension.NONE,
                  false));
      case Expr.Subquery subquery ->
          collect(
              subquery.inner(),
              offset + offset(subquery.modifiers()),
              range + millis(subquery.range()),
              into);
      case Expr.Call call
          when call.function().name().equals("last_over_time")
              && call.arguments().getFirst()
                  instanceof Expr.MatrixSelector(var selector, var window) ->
          into.add(read(selector, offset, range + millis(window), false, range == 0));
      case Expr.Call call -> {
        call.arguments().forEach(visit);
        if (call.function().name().equals("info")) {
          // It joins with metrics that the expression does not name.
          into.add(new Read(List.of(), offset, offset + range, true, false));
        }
      }
      case Expr.Aggregate aggregate -> {
        visit.accept(aggregate.operand());
        aggregate.parameter().ifPresent(visit);
      }
      case Expr.Binary binary -> {
        visit.accept(binary.left());
        visit.accept(binary.right());
      }
      case Expr.Unary unary -> visit.accept(unary.inner());
      case Expr.Parenthesized inner -> visit.accept(inner.inner());
    }
  }

  private static Read read(
      Expr.VectorSelector selector,
      long outerOffset,
      long range,
      boolean looksBack,
      boolean newestOnly) {
    long offset = outerOffset + offset(selector.modifiers());
    return new Read(selector.matchers(), offset, offset + range, looksBack, newestOnly);
  }

  private static long offset(Expr.Modifiers modifiers) {
    if (modifiers.at() instanceof Expr.At.Fixed) {
      return UNBOUNDED;
    }
    Durations offset = modifiers.offset();
    return offset == null ? 0 : millis(offset);
  }

  private static long millis(Durations duration) {
    try {
      return Math.clamp(Math.round(duration.seconds(0, 0) * 1e3), 0, UNBOUNDED);
    } catch (ArithmeticException _) {
      // Evaluating the rule reports the error.
      return UNBOUNDED;
    }
  }
}
