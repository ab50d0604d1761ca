package tocsin.server.rulecheck;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Durations;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.server.explain.Expressions;

import java.util.List;
import java.util.stream.Stream;

/// Rewrites an expression without its conditions. The result has the series that the rule would
/// have if its conditions held, so their labels can be checked while all is well.
final class Unfiltered {
    private static final Matcher NO_METRIC =
            Matcher.equal(Labels.METRIC_NAME, "no_such_metric_exists");

    private Unfiltered() {}

    static Expr of(Expr expr) {
        return switch (expr) {
            case Expr.Binary binary -> binary(binary);
            case Expr.Call call when Expressions.isAbsence(call) -> absence(call);
            case Expr.Call call ->
                    new Expr.Call(
                            call.function(),
                            call.arguments().stream().map(Unfiltered::of).toList(),
                            0);
            case Expr.Aggregate sum ->
                    new Expr.Aggregate(
                            sum.aggregator(),
                            of(sum.operand()),
                            sum.parameter(),
                            sum.grouping(),
                            0);
            case Expr.Subquery query ->
                    new Expr.Subquery(
                            of(query.inner()),
                            query.range(),
                            query.step(),
                            query.modifiers(),
                            query.extension());
            case Expr.Unary unary -> new Expr.Unary(unary.minus(), of(unary.inner()), 0);
            case Expr.Parenthesized group -> new Expr.Parenthesized(of(group.inner()), 0);
            case Expr.VectorSelector _,
                    Expr.MatrixSelector _,
                    Expr.NumberLiteral _,
                    Expr.StringLiteral _ ->
                    expr;
        };
    }

    private static Expr binary(Expr.Binary binary) {
        Operator operator = binary.operator();
        if (operator == Operator.AND || operator == Operator.UNLESS) {
            return of(binary.left());
        }
        if (operator.isComparison() && !binary.bool()) {
            if (binary.right().type() == ValueType.SCALAR) {
                return of(binary.left());
            }
            if (binary.left().type() == ValueType.SCALAR) {
                return of(binary.right());
            }
        }
        return new Expr.Binary(
                operator,
                of(binary.left()),
                of(binary.right()),
                operator.isComparison(),
                binary.matching(),
                0);
    }

    /// `absent` takes its labels from the matchers, so it gets a metric that does not exist.
    private static Expr absence(Expr.Call call) {
        Stream<Matcher> kept =
                Expressions.selector(call.argument(0)).stream()
                        .flatMap(selector -> selector.matchers().stream())
                        .filter(each -> !each.name().equals(Labels.METRIC_NAME));
        var missing =
                new Expr.VectorSelector(
                        NO_METRIC.value(),
                        Stream.concat(kept, Stream.of(NO_METRIC)).toList(),
                        Expr.Modifiers.NONE,
                        Expr.Extension.NONE,
                        0);
        Expr argument = call.argument(0);
        if (argument.type() == ValueType.MATRIX) {
            return new Expr.Call(
                    call.function(),
                    List.of(new Expr.MatrixSelector(missing, new Durations.Literal(60, 0))),
                    0);
        }
        return new Expr.Call(call.function(), List.of(missing), 0);
    }
}
