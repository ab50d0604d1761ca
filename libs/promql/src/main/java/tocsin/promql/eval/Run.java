package tocsin.promql.eval;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tocsin.promql.ast.Durations;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Expr.Modifiers;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.value.FloatHistogram;

/// What all nodes of one evaluation share.
///
/// @param asked the time that the whole query asks about
/// @param lookback how old a sample may be, in milliseconds
/// @param view replaces each selected series; null for none
record Run(
    QueryRange asked,
    long lookback,
    Budget budget,
    Annotations notes,
    @Nullable UnaryOperator<SeriesSource.Series> view) {
  private static final double MILLIS = 1e3;

  /// The steps of the whole query.
  Grid query() {
    return asked.steps();
  }

  /// A duration in milliseconds.
  long millis(Durations duration, boolean positive) {
    double seconds;
    try {
      seconds = duration.seconds(query().step() / MILLIS, asked.seconds());
    } catch (ArithmeticException e) {
      throw new QueryException(String.valueOf(e.getMessage()));
    }
    if (duration.isLiteral()) {
      return Math.round(seconds * MILLIS);
    }
    if (Double.isNaN(seconds) || Double.isInfinite(seconds)) {
      throw new QueryException("duration is NaN or infinite");
    }
    if (positive && seconds <= 0) {
      throw new QueryException("duration must be greater than 0");
    }
    if (Math.abs(seconds) > Long.MAX_VALUE / 1e9) {
      throw new QueryException("duration is out of range");
    }
    return (long) (seconds * MILLIS);
  }

  long offset(Modifiers modifiers) {
    Durations offset = modifiers.offset();
    return offset == null ? 0 : millis(offset, false);
  }

  /// The moment that `@` names; null without one.
  @Nullable Long at(Modifiers modifiers) {
    return switch (modifiers.at()) {
      case null -> null;
      case Expr.At.Fixed(long millis) -> millis;
      case Expr.At.Start() -> query().start();
      case Expr.At.End() -> asked.end();
    };
  }

  /// Counts a result against the budget.
  Vector held(Vector vector) {
    budget.hold(vector.values().length);
    if (vector.histograms() != null) {
      for (FloatHistogram each : vector.histograms()) {
        if (each != null) {
          budget.hold(MemoryCost.of(each));
        }
      }
    }
    return vector;
  }
}
