package tocsin.server.shadow.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.settings.Settings;
import tocsin.config.settings.ShadowRules;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.QueryException;
import tocsin.promql.eval.Result;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.replica.Codec;
import tocsin.rules.AlertState;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.memory.MemorySeries;
import tocsin.yaml.Problems;

/// Tocsin and a server, each with real samples and the real query engine, and with alerts that a
/// test sets by hand. Both have the same rules, which run every minute.
final class Sides implements LocalRules {
  static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  final Store ours = new Store();
  final Store theirs = new Store();
  final List<RuleAlert> ourAlerts = new ArrayList<>();
  final List<Server.Alert> theirAlerts = new ArrayList<>();
  final List<Series.Source> otherReplicas = new ArrayList<>();
  Labelling labelling = Labelling.NONE;
  Labelling theirLabelling = Labelling.NONE;
  RuleComparisons comparisons = new RuleComparisons();
  Map<String, ComparisonEntry.Rule> published = Map.of();
  Instant now = START;
  boolean shadow = true;
  Duration ourOffset = Duration.ZERO;
  Duration theirDefaultOffset = Duration.ZERO;
  Duration theirInterval = INTERVAL;
  Optional<Duration> theirShownOffset = Optional.empty();
  List<InheritedTimer> timers = List.of();

  /// If there are any, Tocsin has a copy of the group for each.
  List<Labels> sources = List.of();

  private final RuleGroupSpec group;
  private final ShadowRules config =
      Settings.read(
              Path.of("t.yml"), "shadow_rules: {servers: [{urls: ['http://p']}]}", new Problems())
          .shadowRules()
          .orElseThrow();

  static final class Store implements Series.Source {
    private final MemorySeries series = new MemorySeries();
    private final Engine engine =
        new Engine(
            series,
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            new EngineMetrics(new PrometheusRegistry()));
    int queries;

    Series.Source readBy(RuleGroupSpec reader) {
      return (expression, at) -> query(SourceGroups.engineOf(reader, engine), expression, at);
    }

    /// Adds a sample every 15 s, between two times in seconds after the start.
    void add(Labels labels, long from, long to, LongToDoubleFunction value) {
      for (long second = from; second <= to; second += 15) {
        series.append(
            List.of(
                new SampleSink.Sample(
                    labels,
                    START.plusSeconds(second).toEpochMilli(),
                    value.applyAsDouble(second))));
      }
    }

    @Override
    public List<Series> query(String expression, Instant at) throws IOException {
      return query(engine, expression, at);
    }

    private List<Series> query(Engine view, String expression, Instant at) throws IOException {
      queries++;
      try {
        return evaluate(view, expression, at);
      } catch (QueryException e) {
        throw new IOException(e.getMessage(), e);
      }
    }

    private static List<Series> evaluate(Engine view, String expression, Instant at) {
      return switch (view.instant(expression, at.toEpochMilli(), Engine.QueryOptions.none())
          .value()) {
        case Result.Value.Vector(var samples) ->
            samples.stream()
                .map(each ->
                    new Series(
                        each.labels(), new TreeMap<>(Map.of(each.timestampMillis(), each.value()))))
                .toList();
        case Result.Value.Matrix(var all) -> all.stream().map(Store::series).toList();
        default -> throw new IllegalArgumentException(expression);
      };
    }

    private static Series series(Result.Series series) {
      var points = new TreeMap<Long, Double>();
      series.points().forEach(point -> points.put(point.timestampMillis(), point.value()));
      return new Series(series.labels(), points);
    }
  }

  /// @param rules in YAML, separated by commas
  Sides(String rules) {
    this("", rules);
  }

  /// @param settings those of the group in Tocsin, each followed by a comma
  Sides(String settings, String rules) {
    group =
        RuleFile.read(
                "r.yml",
                "groups: [{name: g, " + settings + " rules: [" + rules + "]}]",
                _ -> {},
                new Problems())
            .getFirst();
  }

  void theirConfig(String yaml) {
    theirLabelling = Labelling.ofPrometheus(yaml).orElseThrow();
  }

  void fireHere(Labels labels) {
    ourAlerts.add(alert(labels, new AlertState.Firing(now, now, Optional.empty())));
  }

  RuleAlert alert(Labels labels, AlertState state) {
    return new RuleAlert(
        labels, labels, Labels.EMPTY, 1, Optional.of(state), Optional.empty(), now);
  }

  void fireThere(Labels labels) {
    theirAlerts.add(new Server.Alert(labels, true, now));
  }

  List<RulePair> pairs() {
    return RulePairing.of(groups(), List.of(server()), config, UnaryOperator.identity());
  }

  List<String> warnings() {
    return SetupCheck.warnings(pairs(), groups(), List.of(server()), config, labelling);
  }

  List<String> notes() {
    return SetupCheck.notes(pairs(), List.of(server()), config, this);
  }

  private Server server() {
    List<Server.Rule> rules =
        group.rules().stream()
            .map(rule ->
                new Server.Rule(
                    new ComparisonEntry.Name(
                        "/p/r.yml", "g", rule.name(), rule instanceof RuleSpec.Alerting),
                    new Server.Group(theirInterval, Optional.of(0), theirShownOffset, now),
                    rule.expression(),
                    rule instanceof RuleSpec.Alerting alerting ? alerting.holdFor() : Duration.ZERO,
                    Duration.ZERO,
                    Labels.of(rule.labels()),
                    rule instanceof RuleSpec.Alerting alerting
                        ? Labels.of(alerting.annotations())
                        : Labels.EMPTY,
                    true,
                    "",
                    List.copyOf(theirAlerts)))
            .toList();
    return new Server(
        "p", theirLabelling, true, Optional.of(theirDefaultOffset), theirs, otherReplicas, rules);
  }

  /// Runs a round every 15 s, and passes what it publishes through its encoding.
  void pass(int seconds) {
    Codec<ComparisonEntry> codec = ComparisonSchema.MAP.values();
    for (int i = 0; i < seconds; i += 15) {
      published = comparisons.next(pairs(), published, config, this, now);
      published
          .values()
          .forEach(entry -> assertThat(codec.decode(codec.encode(entry))).isEqualTo(entry));
      now = now.plusSeconds(15);
    }
  }

  RulesReport.Rule rule(int index) {
    return RulesReport.groups(published.values(), RulesQuery.parse(_ -> null), now)
        .getFirst()
        .rules()
        .get(index);
  }

  /// The findings of the last rule, as `subject result reason`, and `ended` if they have.
  List<String> findings() {
    return rule(group.rules().size() - 1).findings().stream()
        .map(each ->
            Stream.of(
                    each.subject().label(),
                    each.result().label(),
                    each.cause().reason().label(),
                    each.until().isPresent() ? "ended" : "")
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(" ")))
        .toList();
  }

  @Override
  public List<RuleGroupView> groups() {
    return sources.isEmpty()
        ? List.of(view(group))
        : sources.stream().map(source -> view(SourceGroups.copy(group, source))).toList();
  }

  private RuleGroupView view(RuleGroupSpec spec) {
    List<RuleView> rules =
        spec.rules().stream()
            .map(rule ->
                new RuleView(
                    rule,
                    rule.expression(),
                    "",
                    "ok",
                    "",
                    Optional.of(now),
                    Duration.ZERO,
                    ourAlerts.stream()
                        .filter(alert ->
                            spec.scope().map(scope -> scope.contains(alert.labels())).orElse(true))
                        .toList(),
                    RuleGroupView.History.NONE,
                    Optional.empty()))
            .toList();
    return new RuleGroupView(
        spec,
        INTERVAL,
        rules,
        Optional.of(now),
        Duration.ZERO,
        List.of(),
        Optional.empty(),
        shadow);
  }

  @Override
  public Series.Source storageOf(RuleGroupSpec reader) {
    return ours.readBy(reader);
  }

  @Override
  public boolean readsEmbeddedStore(RuleGroupSpec any) {
    return true;
  }

  @Override
  public Duration queryOffset(RuleGroupSpec spec) {
    return spec.queryOffset().orElse(ourOffset);
  }

  @Override
  public Labelling labelling() {
    return labelling;
  }

  @Override
  public Expr parse(String expression) {
    return Parser.parse(expression, ParserOptions.SERVER);
  }

  @Override
  public void inherit(List<InheritedTimer> inherited) {
    timers = inherited;
  }
}
