package tocsin.rules.internal.state;

import tocsin.labels.Labels;
import tocsin.rules.EvaluationException;
import tocsin.rules.LateData;
import tocsin.rules.RuleSpec;
import tocsin.rules.internal.group.PushedExpression.InputSeries;
import tocsin.rules.internal.group.RuleIndex;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Which of the alerts that leave a rule's result, or are about to fire, depend on series that are
/// overdue or have lagged.
///
/// An alert depends on those series of each selector that agree with it on all labels that both
/// have. If none agrees, as after `label_replace` or a join on other labels, it depends on all of
/// them. Nothing is read while there is no such alert.
///
/// @param complete the alerts that have left the result, and for which no sample is missing
/// @param premature the alerts that are about to fire on overdue series
/// @param lagged the alerts that are about to fire on series whose backlog awaits a rewind
/// @param summary the overdue series, if an alert that has left the result depends on one
public record OverdueInputs(
        Set<Labels> complete,
        Set<Labels> premature,
        Set<Labels> lagged,
        Optional<LateData> summary) {
    public static final OverdueInputs NONE =
            new OverdueInputs(Set.of(), Set.of(), Set.of(), Optional.empty());

    /// What decides whether a new alert may have to wait.
    ///
    /// @param alerts selects the alerts that are about to fire
    /// @param laggedSeries selects the series with a backlog that no rewind has covered
    public record Firing(Predicate<Labels> alerts, Predicate<Labels> laggedSeries) {
        public static final Firing NONE = new Firing(_ -> false, _ -> false);
    }

    /// Checks the active alerts that a result lacks, and those that are about to fire. Blocks.
    ///
    /// @param active each with the time from which its input matters, in the clock of `at`
    /// @throws EvaluationException if the storage fails
    public static OverdueInputs find(
            RuleSpec rule,
            List<RuleIndex.Source> sources,
            Map<Labels, Long> active,
            List<AlertResult> results,
            Firing aboutToFire,
            long at)
            throws EvaluationException {
        var absent = new HashMap<>(active);
        results.forEach(result -> absent.remove(result.labels()));
        // An alert that has waited for a rewind may leave the result before it is sent.
        List<Labels> firing =
                Stream.concat(results.stream().map(AlertResult::labels), absent.keySet().stream())
                        .filter(aboutToFire.alerts())
                        .toList();
        if (absent.isEmpty() && firing.isEmpty()) {
            return NONE;
        }
        var ignored = new HashSet<>(rule.labels().keySet());
        ignored.add(Labels.ALERT_NAME);
        long since = absent.values().stream().reduce(at, Math::min);
        var complete = new HashSet<>(absent.keySet());
        var premature = new HashSet<Labels>();
        var lagged = new HashSet<Labels>();
        int series = 0;
        long lag = 0;
        for (RuleIndex.Source source : sources) {
            List<InputSeries> inputs =
                    source.expression().inputs(source.read(), since - source.delay(), at);
            Predicate<InputSeries> hasLagged =
                    input -> aboutToFire.laggedSeries().test(input.labels());
            if (!firing.isEmpty() && inputs.stream().anyMatch(hasLagged)) {
                var index = new Index(inputs, hasLagged);
                firing.stream()
                        .filter(alert -> index.affects(alert.without(ignored)))
                        .forEach(lagged::add);
            }
            List<InputSeries> overdue = inputs.stream().filter(input -> input.lag() > 0).toList();
            if (!overdue.isEmpty()) {
                var index = new Index(inputs, input -> input.lag() > 0);
                Predicate<Labels> isOverdue = alert -> index.affects(alert.without(ignored));
                firing.stream().filter(isOverdue).forEach(premature::add);
                List<Labels> waiting = absent.keySet().stream().filter(isOverdue).toList();
                waiting.forEach(complete::remove);
                if (!waiting.isEmpty()) {
                    series += overdue.size();
                    lag = overdue.stream().mapToLong(InputSeries::lag).reduce(lag, Math::max);
                }
            }
        }
        return new OverdueInputs(
                complete,
                premature,
                lagged,
                series == 0
                        ? Optional.empty()
                        : Optional.of(new LateData(series, Duration.ofMillis(lag), true)));
    }

    /// The series of one selector, of which some are marked.
    private static final class Index {
        private final List<InputSeries> inputs;
        private final Predicate<InputSeries> isMarked;

        /// By an alert's label names, then by those that a series shares, then by their values.
        private final Map<Set<String>, Map<Set<String>, Map<Labels, Boolean>>> marked =
                new HashMap<>();

        Index(List<InputSeries> inputs, Predicate<InputSeries> isMarked) {
            this.inputs = inputs;
            this.isMarked = isMarked;
        }

        /// Whether an alert depends on a marked series.
        boolean affects(Labels alert) {
            return marked.computeIfAbsent(alert.toMap().keySet(), this::project).entrySet().stream()
                    .map(shared -> shared.getValue().get(alert.retain(shared.getKey())))
                    .filter(Objects::nonNull)
                    .reduce(Boolean::logicalOr)
                    .orElse(true);
        }

        private Map<Set<String>, Map<Labels, Boolean>> project(Set<String> names) {
            var index = new HashMap<Set<String>, Map<Labels, Boolean>>();
            for (InputSeries input : inputs) {
                Labels shared = input.labels().retain(names);
                index.computeIfAbsent(shared.toMap().keySet(), _ -> new HashMap<>())
                        .merge(shared, isMarked.test(input), Boolean::logicalOr);
            }
            return index;
        }
    }
}
