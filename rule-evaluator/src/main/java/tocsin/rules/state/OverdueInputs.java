package tocsin.rules.state;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import tocsin.labels.Labels;
import tocsin.rules.EvaluationException;
import tocsin.rules.LateData;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.Lateness;
import tocsin.rules.group.PushedExpression.InputSeries;
import tocsin.rules.group.RuleIndex;

/// Which of the alerts that have left a rule's result depend on series that lack samples, or whose
/// backlog is just arriving. A gap counts while a window has it. If the rule can remember the gap,
/// through `keep_firing_for` or `ALERTS`, it counts until it is filled.
///
/// A job that pushes 0 at 12:00:03 and exits has ended `backlog > 10` itself, although its next
/// sample is overdue at 12:00:10. So where only the newest sample counts, and the rule remembers
/// nothing, a series lacks none if that sample is new since the previous evaluation, unless it is
/// scraped.
///
/// An alert depends on those series of each selector that agree with it on all labels that both
/// have. If none agrees, as after `label_replace` or a join on other labels, it depends on all of
/// them. Nothing is read while there is no such alert.
///
/// @param arriving those of the alerts whose series have late samples that no rewind has covered
/// @param summary the overdue series, if an alert depends on one
/// @param silent the alerts that [SilentInputs] keeps open
public record OverdueInputs(
    Set<Labels> alerts, Set<Labels> arriving, Optional<LateData> summary, Set<Labels> silent) {
  public static final OverdueInputs NONE =
      new OverdueInputs(Set.of(), Set.of(), Optional.empty(), Set.of());

  /// Checks the open alerts that a result lacks. Blocks.
  ///
  /// @param open each with the time at which it left the result, in the clock of `at`
  /// @throws EvaluationException if the storage fails
  public static OverdueInputs find(
      RuleSpec.Alerting rule,
      List<RuleIndex.Source> sources,
      Map<Labels, Long> open,
      List<AlertResult> results,
      long at,
      Function<Labels, Lateness> lateness)
      throws EvaluationException {
    var absent = new HashMap<>(open);
    results.forEach(result -> absent.remove(result.labels()));
    if (absent.isEmpty()) {
      return NONE;
    }
    var ignored = new HashSet<>(rule.labels().keySet());
    ignored.add(Labels.ALERT_NAME);
    long since = absent.values().stream().reduce(at, Math::min);
    boolean remembers =
        rule.keepFiringFor().isPositive()
            || sources.stream().anyMatch(RuleIndex.Source::readsAlerts);
    long kept = rule.keepFiringFor().toMillis();
    long latest = Collections.max(absent.values());
    BiPredicate<Evidence, Long> holds =
        (evidence, left) ->
            evidence.completeFrom() > (remembers ? left : at)
                || evidence.confirmedBefore() <= left + kept;
    var alerts = new HashSet<Labels>();
    var arriving = new HashSet<Labels>();
    int series = 0;
    long lag = 0;
    for (RuleIndex.Source source : sources) {
      long freshFor = source.newestOnly() && !remembers ? source.delay() : 0;
      List<InputSeries> inputs =
          source.expression().inputs(source.read(), since - source.delay(), at, freshFor, lateness);
      List<InputSeries> overdue =
          inputs.stream()
              .filter(input ->
                  holds.test(Evidence.of(input), since) || holds.test(Evidence.of(input), latest))
              .toList();
      if (overdue.isEmpty()) {
        continue;
      }
      var index = new Index(inputs);
      List<Labels> waiting =
          absent.entrySet().stream()
              .filter(
                  alert -> holds.test(index.of(alert.getKey().without(ignored)), alert.getValue()))
              .map(Map.Entry::getKey)
              .toList();
      if (!waiting.isEmpty()) {
        alerts.addAll(waiting);
        waiting.stream()
            .filter(alert -> index.of(alert.without(ignored)).completeFrom() == Long.MAX_VALUE)
            .forEach(arriving::add);
        series += overdue.size();
        lag = overdue.stream().mapToLong(InputSeries::lag).reduce(lag, Math::max);
      }
    }
    return series == 0
        ? NONE
        : new OverdueInputs(
            alerts,
            arriving,
            Optional.of(new LateData(series, Duration.ofMillis(lag), true)),
            Set.of());
  }

  /// The same, with the alerts that stay open while their source is silent.
  public OverdueInputs withSilent(Set<Labels> keptOpen) {
    return keptOpen.isEmpty() ? this : new OverdueInputs(alerts, arriving, summary, keptOpen);
  }

  IncidentDiff.Input of(Labels alert) {
    if (arriving.contains(alert)) {
      return IncidentDiff.Input.ARRIVING;
    }
    return alerts.contains(alert) ? IncidentDiff.Input.OVERDUE : IncidentDiff.Input.COMPLETE;
  }

  /// The times of [InputSeries], for several series together.
  private record Evidence(long completeFrom, long confirmedBefore) {
    static Evidence of(InputSeries input) {
      return new Evidence(input.completeFrom(), input.confirmedBefore());
    }

    Evidence and(Evidence other) {
      return new Evidence(
          Math.max(completeFrom, other.completeFrom),
          Math.min(confirmedBefore, other.confirmedBefore));
    }
  }

  /// The series of one selector.
  private static final class Index {
    private final List<InputSeries> inputs;
    private final Evidence ofAll;

    /// By an alert's label names, then by those that a series shares, then by their values.
    private final Map<Set<String>, Map<Set<String>, Map<Labels, Evidence>>> byNames =
        new HashMap<>();

    Index(List<InputSeries> inputs) {
      this.inputs = inputs;
      this.ofAll = inputs.stream().map(Evidence::of).reduce(Evidence::and).orElseThrow();
    }

    /// The evidence in the series that an alert depends on.
    Evidence of(Labels alert) {
      return byNames.computeIfAbsent(alert.toMap().keySet(), this::project).entrySet().stream()
          .map(shared -> shared.getValue().get(alert.retain(shared.getKey())))
          .filter(Objects::nonNull)
          .reduce(Evidence::and)
          .orElse(ofAll);
    }

    private Map<Set<String>, Map<Labels, Evidence>> project(Set<String> names) {
      var index = new HashMap<Set<String>, Map<Labels, Evidence>>();
      for (InputSeries input : inputs) {
        Labels shared = input.labels().retain(names);
        index
            .computeIfAbsent(shared.toMap().keySet(), _ -> new HashMap<>())
            .merge(shared, Evidence.of(input), Evidence::and);
      }
      return index;
    }
  }
}
