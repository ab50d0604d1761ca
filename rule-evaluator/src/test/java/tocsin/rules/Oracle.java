package tocsin.rules;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.promql.PromqlExpressions;

/// What Prometheus would record and send: the plain fold of rules over complete samples. It shares
/// only PromQL and [AlertState] with the rule engine.
public final class Oracle {
  /// Matches the names of the series that rules write.
  public static final String RESULTS = "ALERTS.*|.*:.*";

  final PushedStore store = new PushedStore();
  public final List<Incident> incidents = new ArrayList<>();
  private final Expressions expressions =
      new PromqlExpressions(
          new Engine(
              store,
              EngineOptions.SERVER,
              Engine.Limits.SERVER,
              new EngineMetrics(new PrometheusRegistry())));

  /// @param end [Instant#MAX] while it fires
  public record Incident(Labels labels, Instant start, Instant end) {
    public boolean overlaps(Incident other) {
      return labels.equals(other.labels) && start.isBefore(other.end) && other.start.isBefore(end);
    }
  }

  public Oracle(List<RuleGroupSpec> groups, List<Sample> samples, Instant from, Instant to) {
    this(groups, new TreeMap<>(Map.of(Instant.MIN, samples)), from, to);
  }

  /// The fold over the samples that had arrived.
  ///
  /// @param visible the samples by the earliest evaluation time that sees them
  public Oracle(
      List<RuleGroupSpec> groups,
      NavigableMap<Instant, List<Sample>> visible,
      Instant from,
      Instant to) {
    var waiting = new TreeMap<>(visible);
    var evaluations = new TreeMap<Instant, List<Fold>>();
    var folds = new ArrayList<Fold>();
    for (RuleGroupSpec group : groups) {
      List<Fold> rules = group.rules().stream().map(Fold::new).toList();
      folds.addAll(rules);
      Duration interval = group.interval().orElse(Duration.ofSeconds(15));
      for (Instant at = group.slotAtOrAfter(from, interval);
          at.isBefore(to);
          at = at.plus(interval)) {
        evaluations.put(at, rules);
      }
    }
    evaluations.forEach((at, rules) -> {
      waiting.headMap(at, true).values().forEach(store::push);
      waiting.headMap(at, true).clear();
      rules.forEach(rule -> rule.step(at.truncatedTo(ChronoUnit.MILLIS)));
    });
    folds.forEach(
        fold -> fold.states.forEach((labels, state) -> ended(labels, state, Instant.MAX)));
  }

  /// A result that only one side has.
  public record Difference(Instant at, String what) {}

  /// How the series that rules wrote before `end` differ from the oracle's, oldest first. A further
  /// stale marker is no difference, because it changes no query's result.
  public List<Difference> differences(Map<Labels, NavigableMap<Long, Double>> stored, Instant end) {
    Map<Labels, NavigableMap<Long, Double>> wanted = store.contents();
    return Stream.concat(
            onlyIn(wanted, stored).map(sample -> difference("missing", sample)),
            onlyIn(stored, wanted)
                .filter(sample -> !StaleMarker.is(sample.value()))
                .map(sample -> difference("wrong", sample)))
        .filter(difference -> difference.at().toEpochMilli() < end.toEpochMilli())
        .sorted(Comparator.comparing(Difference::at).thenComparing(Difference::what))
        .toList();
  }

  private static Stream<Sample> onlyIn(
      Map<Labels, NavigableMap<Long, Double>> series,
      Map<Labels, NavigableMap<Long, Double>> others) {
    var found = new ArrayList<Sample>();
    series.forEach((labels, values) -> {
      if (labels.get(Labels.METRIC_NAME).matches(RESULTS)) {
        Map<Long, Double> other = others.getOrDefault(labels, new TreeMap<>());
        values.forEach((at, value) -> {
          Double same = other.get(at);
          if (!value.equals(same) || StaleMarker.is(value) != StaleMarker.is(same)) {
            found.add(new Sample(labels, at, value));
          }
        });
      }
    });
    return found.stream();
  }

  private static Difference difference(String kind, Sample sample) {
    Object value = StaleMarker.is(sample.value()) ? "stale" : sample.value();
    return new Difference(
        Instant.ofEpochMilli(sample.timestampMillis()), kind + " " + sample.labels() + " " + value);
  }

  private void ended(Labels labels, AlertState state, Instant at) {
    if (state instanceof AlertState.Firing firing) {
      incidents.add(new Incident(labels, firing.firedAt(), at));
    }
  }

  private final class Fold {
    private final RuleSpec rule;
    private final Expression expression;
    private final Map<Labels, AlertState> states = new HashMap<>();
    private Set<Labels> written = Set.of();

    Fold(RuleSpec rule) {
      this.rule = rule;
      this.expression = expressions.compile(rule.expression());
    }

    void step(Instant at) {
      var result = new HashMap<Labels, Double>();
      try {
        expression
            .evaluate(at.toEpochMilli())
            .forEach(sample ->
                result.put(sample.labels().without(List.of(Labels.METRIC_NAME)), sample.value()));
      } catch (EvaluationException e) {
        throw new AssertionError(rule.expression(), e);
      }
      var output = new HashMap<Labels, Double>();
      if (rule instanceof RuleSpec.Alerting alerting) {
        advance(alerting, result.keySet(), at);
        states.forEach((labels, state) -> addSeries(labels, state, output));
      } else {
        result.forEach(
            (labels, value) -> output.put(with(labels, Labels.METRIC_NAME, rule.name()), value));
      }
      Set<Labels> live = Set.copyOf(output.keySet());
      written.forEach(labels -> output.putIfAbsent(labels, StaleMarker.VALUE));
      output.forEach((labels, value) -> store.append(new Sample(labels, at.toEpochMilli(), value)));
      written = live;
    }

    private void advance(RuleSpec.Alerting alerting, Set<Labels> result, Instant at) {
      var active = new HashSet<Labels>();
      result.forEach(labels -> active.add(with(labels, Labels.ALERT_NAME, rule.name())));
      var all = new HashSet<>(active);
      all.addAll(states.keySet());
      var delays = new AlertState.Delays(alerting.holdFor(), alerting.keepFiringFor());
      for (Labels labels : all) {
        Optional<AlertState> before = Optional.ofNullable(states.remove(labels));
        AlertState.next(before, active.contains(labels), at, delays)
            .filter(state -> !(state instanceof AlertState.Resolved))
            .ifPresentOrElse(
                state -> states.put(labels, state), () -> ended(labels, before.orElseThrow(), at));
      }
    }
  }

  private static void addSeries(Labels alert, AlertState state, Map<Labels, Double> into) {
    String word = state instanceof AlertState.Firing ? "firing" : "pending";
    into.put(with(with(alert, Labels.METRIC_NAME, "ALERTS"), "alertstate", word), 1.0);
    into.put(
        with(alert, Labels.METRIC_NAME, "ALERTS_FOR_STATE"),
        (double) state.activeAt().getEpochSecond());
  }

  private static Labels with(Labels labels, String name, String value) {
    return labels.toBuilder().set(name, value).build();
  }
}
