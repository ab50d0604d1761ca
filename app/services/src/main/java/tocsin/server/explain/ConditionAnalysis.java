package tocsin.server.explain;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.metering.internal.RequestMemory;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.Printer;
import tocsin.promql.ast.ValueType;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.server.explain.RuleSource.Value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Finds out why an expression has no result, by evaluating its operands from the outside in.
final class ConditionAnalysis {
    private static final int MAX_QUERIES = 32;

    /// @param noData whether input is missing, as opposed to a false condition
    record Cause(boolean noData, String text) {}

    private record Comparison(Labels series, double value, double threshold) {}

    private final Function<String, List<Value>> query;
    private final List<Matcher> matchers;
    private final Map<String, List<Value>> results = new HashMap<>();

    /// @param matchers select the series of interest
    ConditionAnalysis(Function<String, List<Value>> query, List<Matcher> matchers) {
        this.query = query;
        this.matchers = matchers;
    }

    /// Ignores matchers for absent labels, which the rule or the external labels may add later.
    static boolean mayMatch(List<Matcher> matchers, Labels labels) {
        return matchers.stream()
                .allMatch(matcher -> !labels.has(matcher.name()) || matcher.matches(labels));
    }

    /// Empty if the expression has a result.
    Optional<Cause> whyEmpty(String expression) {
        if (!selected(evaluate(expression)).isEmpty()) {
            return Optional.empty();
        }
        Expr parsed;
        try (var _ = RequestMemory.temporary()) {
            parsed = Parser.parse(expression, ParserOptions.ALL);
        } catch (IllegalArgumentException _) {
            return Optional.of(noResult(expression)); // a remote storage's dialect
        }
        return Optional.of(cause(parsed));
    }

    private Cause cause(Expr expr) {
        if (results.size() >= MAX_QUERIES) {
            return noResult(print(expr));
        }
        return switch (Expr.bare(expr)) {
            case Expr.VectorSelector _, Expr.MatrixSelector _ ->
                    new Cause(
                            true,
                            "the selector "
                                    + print(expr)
                                    + " matches no series"
                                    + (values(expr).isEmpty() ? "" : " with the requested labels"));
            case Expr.Binary binary -> binary(binary);
            case Expr.Call call when call.function().name().startsWith("absent") ->
                    falseCondition(print(call.argument(0)) + " is present");
            case Expr.Call call ->
                    emptyOperand(call.arguments()).orElseGet(() -> noResult(print(call)));
            case Expr.Aggregate aggregate ->
                    emptyOperand(List.of(aggregate.operand()))
                            .orElseGet(() -> noResult(print(aggregate)));
            case Expr.Subquery subquery ->
                    emptyOperand(List.of(subquery.inner()))
                            .orElseGet(() -> noResult(print(subquery)));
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
                            left.noData() && right.noData(), left.text() + ", and " + right.text());
        }
        if (binary.operator() == Operator.UNLESS) {
            return emptyOperand(List.of(binary.left()))
                    .orElseGet(() ->
                            falseCondition("the exception " + print(binary.right()) + " applies"));
        }
        return emptyOperand(List.of(binary.left(), binary.right()))
                .or(() -> binary.operator().isComparison() ? comparison(binary) : Optional.empty())
                .orElseGet(() ->
                        new Cause(
                                !binary.operator().isSet(),
                                "%s and %s have no series with matching labels"
                                        .formatted(print(binary.left()), print(binary.right()))));
    }

    private Optional<Cause> emptyOperand(List<Expr> operands) {
        return operands.stream()
                .filter(each -> each.type() == ValueType.VECTOR || each.type() == ValueType.MATRIX)
                .filter(each -> selected(values(each)).isEmpty())
                .findFirst()
                .map(this::cause);
    }

    /// Describes the series that is closest to its threshold.
    private Optional<Cause> comparison(Expr.Binary binary) {
        boolean reversed = binary.left().type() == ValueType.SCALAR;
        Expr measured = reversed ? binary.right() : binary.left();
        Map<Labels, Double> thresholds = new HashMap<>();
        selected(values(reversed ? binary.left() : binary.right()))
                .forEach(each -> thresholds.put(joinKey(binary, each.labels()), each.value()));
        var pairs = new ArrayList<Comparison>();
        for (Value each : selected(values(measured))) {
            Double threshold = thresholds.get(joinKey(binary, each.labels()));
            if (threshold != null) {
                pairs.add(
                        new Comparison(
                                each.labels().without(Set.of(Labels.METRIC_NAME)),
                                each.value(),
                                threshold));
            }
        }
        String operator =
                reversed ? mirrored(binary.operator()).symbol() : binary.operator().symbol();
        return pairs.stream()
                .min(
                        Comparator.comparingDouble((Comparison pair) ->
                                        Math.abs(pair.value() - pair.threshold()))
                                .thenComparing(Comparison::series))
                .map(pair ->
                        falseCondition(
                                "%s is %s%s%s, and the threshold is %s %s"
                                        .formatted(
                                                print(measured),
                                                number(pair.value(), pair.threshold()),
                                                pair.series().isEmpty()
                                                        ? ""
                                                        : " for " + pair.series(),
                                                pairs.size() > 1
                                                        ? " (the closest of "
                                                                + pairs.size()
                                                                + " series)"
                                                        : "",
                                                operator,
                                                number(pair.threshold(), pair.value()))));
    }

    private static Labels joinKey(Expr.Binary binary, Labels labels) {
        if (binary.left().type() == ValueType.SCALAR || binary.right().type() == ValueType.SCALAR) {
            return Labels.EMPTY;
        }
        Expr.Matching matching = binary.matching();
        return matching.on()
                ? labels.retain(matching.labels())
                : labels.without(matching.labels()).without(Set.of(Labels.METRIC_NAME));
    }

    private static Operator mirrored(Operator operator) {
        return switch (operator) {
            case LSS -> Operator.GTR;
            case LTE -> Operator.GTE;
            case GTR -> Operator.LSS;
            case GTE -> Operator.LTE;
            default -> operator;
        };
    }

    /// Rounds a fraction, unless that could hide how it differs from `other`.
    private static String number(double value, double other) {
        boolean exact =
                !Double.isFinite(value)
                        || value == Math.rint(value)
                        || Math.abs(value - other) < Math.abs(value) * 1e-5;
        return Printer.number(
                exact
                        ? value
                        : BigDecimal.valueOf(value).round(MathContext.DECIMAL32).doubleValue());
    }

    private static Cause falseCondition(String detail) {
        return new Cause(false, "the condition is false: " + detail);
    }

    private static Cause noResult(String expression) {
        return new Cause(false, expression + " has no result");
    }

    private List<Value> values(Expr expr) {
        return evaluate(
                expr.type() == ValueType.MATRIX
                        ? "last_over_time(" + print(expr) + ")"
                        : print(expr));
    }

    private List<Value> evaluate(String expression) {
        return results.computeIfAbsent(expression, query);
    }

    private List<Value> selected(List<Value> values) {
        return values.stream().filter(each -> mayMatch(matchers, each.labels())).toList();
    }

    private static String print(Expr expr) {
        return Printer.print(Expr.bare(expr));
    }
}
