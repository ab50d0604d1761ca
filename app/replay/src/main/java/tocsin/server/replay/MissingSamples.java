package tocsin.server.replay;

import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.parse.Parser;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds metrics that rules read and that lack samples in a replay's range. It checks whole
/// metrics, because a selector such as `{code="500"}` is often rightly empty.
final class MissingSamples {
    private static final int MAX_PERIODS = 100;
    private static final int MAX_NAMED_RULES = 3;
    private static final Duration MIN_PERIOD = Duration.ofMinutes(10);

    private MissingSamples() {}

    static List<String> warnings(ReplayRun.Input input, List<RuleGroupSpec> groups) {
        List<RuleSpec> rules = groups.stream().flatMap(group -> group.rules().stream()).toList();
        Map<String, Set<String>> readers = new TreeMap<>();
        for (RuleSpec rule : rules) {
            metrics(Parser.parse(rule.expression(), input.options().parser()))
                    .forEach(metric ->
                            readers.computeIfAbsent(metric, _ -> new TreeSet<>()).add(rule.name()));
        }
        rules.stream()
                .filter(RuleSpec.Recording.class::isInstance)
                .forEach(rule -> readers.remove(rule.name()));
        readers.keySet().removeAll(Set.of("ALERTS", "ALERTS_FOR_STATE"));
        var warnings = new ArrayList<String>();
        readers.forEach((metric, names) ->
                gap(input, metric)
                        .ifPresent(gap ->
                                warnings.add(
                                        "Missing data: %s %s (read by %s%s)"
                                                .formatted(
                                                        metric,
                                                        gap,
                                                        names.stream()
                                                                .limit(MAX_NAMED_RULES)
                                                                .collect(Collectors.joining(", ")),
                                                        names.size() > MAX_NAMED_RULES
                                                                ? " and others"
                                                                : ""))));
        return warnings;
    }

    /// Leaves out metrics whose absence the expression tests.
    private static Stream<String> metrics(Expr expr) {
        return switch (Expr.bare(expr)) {
            case Expr.VectorSelector selector ->
                    selector.matchers().stream()
                            .filter(matcher ->
                                    matcher.name().equals(Labels.METRIC_NAME)
                                            && matcher.type() == MatchType.EQUAL)
                            .map(Matcher::value);
            case Expr.MatrixSelector matrix -> metrics(matrix.selector());
            case Expr.Subquery subquery -> metrics(subquery.inner());
            case Expr.Call call when !call.function().name().startsWith("absent") ->
                    call.arguments().stream().flatMap(MissingSamples::metrics);
            case Expr.Aggregate aggregate -> metrics(aggregate.operand());
            case Expr.Binary binary when binary.operator() == Operator.UNLESS ->
                    metrics(binary.left());
            case Expr.Binary binary ->
                    Stream.concat(metrics(binary.left()), metrics(binary.right()));
            case Expr.Unary unary -> metrics(unary.inner());
            default -> Stream.empty();
        };
    }

    private static Optional<String> gap(ReplayRun.Input input, String metric) {
        long from = input.from().toEpochMilli();
        long length = input.to().toEpochMilli() - from;
        long lookback = input.options().lookback().toMillis();
        int periods = Math.clamp(length / MIN_PERIOD.toMillis(), 1, MAX_PERIODS);
        int empty = 0;
        try (SeriesSource.Selector selector =
                input.samples().prepare(List.of(Matcher.equal(Labels.METRIC_NAME, metric)))) {
            List<SeriesSource.Series> series =
                    selector.select(from - lookback, from + length).series();
            for (int i = 0; i < periods; i++) {
                empty +=
                        hasSample(
                                        series,
                                        from + length * i / periods - lookback,
                                        from + length * (i + 1) / periods)
                                ? 0
                                : 1;
            }
        } catch (SourceException e) {
            return Optional.of("cannot be read: " + e.getMessage());
        }
        return empty == 0
                ? Optional.empty()
                : Optional.of(
                        empty == periods
                                ? "has no samples in the range"
                                : "has no samples in " + 100 * empty / periods + "% of the range");
    }

    private static boolean hasSample(List<SeriesSource.Series> all, long from, long to)
            throws SourceException {
        var buffer = new SampleBuffer();
        for (SeriesSource.Series series : all) {
            if (series.mayHold(from, to)) {
                series.last(from, to, buffer);
                if (buffer.size() > 0) {
                    return true;
                }
            }
        }
        return false;
    }
}
