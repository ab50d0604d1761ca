package tocsin.server.explain;

import static tocsin.server.explain.LiveData.print;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.Printer;
import tocsin.promql.ast.ValueType;
import tocsin.reason.Reason;
import tocsin.server.explain.RuleSource.Value;

/// Finds out why an expression has no result, by evaluating its operands from the outside in.
public final class ConditionAnalysis {
  private static final int MAX_QUERIES = 64;

  private record Comparison(Labels series, double value, double threshold) {}

  private final LiveData data;
  private final BiFunction<Expr.VectorSelector, Cause, Cause> upstream;

  /// @param upstream may replace the cause of an empty selector with one that samples do not show
  public ConditionAnalysis(LiveData data, BiFunction<Expr.VectorSelector, Cause, Cause> upstream) {
    this.data = data;
    this.upstream = upstream;
  }

  /// Empty if the expression has a result.
  public Optional<Cause> whyEmpty(String expression) {
    return data.evaluate(expression).isEmpty()
        ? Optional.of(
            Expressions.parse(expression).map(this::cause).orElseGet(() -> noResult(expression)))
        : Optional.empty();
  }

  Cause cause(Expr expr) {
    if (data.queries() >= MAX_QUERIES) {
      return noResult(print(expr));
    }
    return switch (Expr.bare(expr)) {
      case Expr.VectorSelector _, Expr.MatrixSelector _ ->
          upstream.apply(
              Expressions.selector(expr).orElseThrow(), new SelectorAnalysis(data).whyEmpty(expr));
      case Expr.Binary binary -> binary(binary);
      case Expr.Call call when Expressions.isAbsence(call) ->
          falseCondition(print(call.argument(0)) + " is present");
      case Expr.Call call ->
          emptyOperand(call.arguments())
              .or(() -> new SelectorAnalysis(data).whyOneSample(call))
              .orElseGet(() -> noResult(call));
      case Expr.Aggregate aggregate ->
          emptyOperand(List.of(aggregate.operand())).orElseGet(() -> noResult(print(aggregate)));
      case Expr.Subquery subquery ->
          emptyOperand(List.of(subquery.inner())).orElseGet(() -> noResult(print(subquery)));
      case Expr.Unary unary -> cause(unary.inner());
      default -> noResult(print(expr));
    };
  }

  private Cause binary(Expr.Binary binary) {
    if (binary.operator() == Operator.OR) {
      Cause left = cause(binary.left());
      Cause right = cause(binary.right());
      return left.equals(right)
          ? left
          : new Cause(
              (left.isNoData() && !right.isNoData() ? right : left).reason(),
              left.text() + ", and " + right.text());
    }
    if (binary.operator() == Operator.UNLESS) {
      return emptyOperand(List.of(binary.left()))
          .orElseGet(() -> falseCondition("the exception " + print(binary.right()) + " applies"));
    }
    return emptyOperand(List.of(binary.left(), binary.right()))
        .or(() -> binary.operator().isComparison() ? comparison(binary) : Optional.empty())
        .orElseGet(() -> join(binary));
  }

  private Cause join(Expr.Binary binary) {
    var join = new JoinAnalysis(binary, data.values(binary.left()), data.values(binary.right()));
    if (join.left().isEmpty() || join.right().isEmpty() || join.matches()) {
      return noResult(print(binary));
    }
    // Two conditions that hold for different series are no fault.
    return binary.operator().isSet() && !join.lacksLabels()
        ? falseCondition(join.mismatch().text())
        : join.mismatch();
  }

  private Cause noResult(Expr.Call call) {
    Cause cause = noResult(print(call));
    return call.function().name().equals("histogram_quantile")
            && data.values(call.argument(1)).stream().noneMatch(each -> each.labels().has("le"))
        ? new Cause(Reason.LABEL_MISMATCH, cause.text() + ", because its input lacks the label le")
        : cause;
  }

  private Optional<Cause> emptyOperand(List<Expr> operands) {
    return operands.stream()
        .filter(each -> each.type() == ValueType.VECTOR || each.type() == ValueType.MATRIX)
        .filter(each -> data.values(each).isEmpty())
        .findFirst()
        .map(this::cause);
  }

  /// Describes the series that is closest to its threshold.
  private Optional<Cause> comparison(Expr.Binary binary) {
    boolean reversed = binary.left().type() == ValueType.SCALAR;
    Expr measured = reversed ? binary.right() : binary.left();
    Map<Labels, Double> thresholds = new HashMap<>();
    data.values(reversed ? binary.left() : binary.right())
        .forEach(each -> thresholds.put(JoinAnalysis.key(binary, each.labels()), each.value()));
    var pairs = new ArrayList<Comparison>();
    for (Value each : data.values(measured)) {
      Double threshold = thresholds.get(JoinAnalysis.key(binary, each.labels()));
      if (threshold != null) {
        pairs.add(
            new Comparison(
                each.labels().without(Set.of(Labels.METRIC_NAME)), each.value(), threshold));
      }
    }
    String operator = reversed ? mirrored(binary.operator()).symbol() : binary.operator().symbol();
    return pairs.stream()
        .min(
            Comparator.comparingDouble(
                    (Comparison pair) -> Math.abs(pair.value() - pair.threshold()))
                .thenComparing(Comparison::series))
        .map(pair ->
            falseCondition(
                "%s is %s%s%s, and the threshold is %s %s"
                    .formatted(
                        print(measured),
                        number(pair.value(), pair.threshold()),
                        pair.series().isEmpty() ? "" : " for " + pair.series(),
                        pairs.size() > 1 ? " (the closest of " + pairs.size() + " series)" : "",
                        operator,
                        number(pair.threshold(), pair.value()))));
  }

  static Operator mirrored(Operator operator) {
    return switch (operator) {
      case LSS -> Operator.GTR;
      case LTE -> Operator.GTE;
      case GTR -> Operator.LSS;
      case GTE -> Operator.LTE;
      default -> operator;
    };
  }

  /// Rounds a fraction, unless that could hide how it differs from `other`.
  static String number(double value, double other) {
    boolean exact =
        !Double.isFinite(value)
            || value == Math.rint(value)
            || Math.abs(value - other) < Math.abs(value) * 1e-5;
    return Printer.number(
        exact ? value : BigDecimal.valueOf(value).round(MathContext.DECIMAL32).doubleValue());
  }

  private static Cause falseCondition(String detail) {
    return new Cause(Reason.CONDITION_FALSE, "the condition is false: " + detail);
  }

  private static Cause noResult(String expression) {
    return new Cause(Reason.NO_RESULT, expression + " has no result");
  }
}
