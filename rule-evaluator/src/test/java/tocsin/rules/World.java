package tocsin.rules;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.replicated.GroupAssignment;
import tocsin.rules.replicated.GroupAssignmentSchema;
import tocsin.rules.replicated.GroupPlace;
import tocsin.rules.replicated.GroupPlaceSchema;
import tocsin.rules.schedule.RuleManager;
import tocsin.rules.time.Slots;
import tocsin.testkit.HomeReplication;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;
import tocsin.yaml.Problems;

/// A rule engine in virtual time, over expressions whose results a test sets by hand. A restart
/// keeps the replicated state and nothing else.
final class World implements Expressions, SampleSink, Replication {
  final SimLoop loop = new SimLoop();

  final Skewed member = new Skewed(loop, Duration.ZERO);
  final Map<String, List<Sample>> results = new HashMap<>();
  final Map<String, String> failures = new HashMap<>();
  final List<Sample> written = new ArrayList<>();
  final List<Alert> alerts = new ArrayList<>();
  final List<String> compiled = new ArrayList<>();
  final List<String> evaluated = new ArrayList<>();
  private final Map<String, ReplicatedMap<?, ?>> maps = new HashMap<>();
  private HomeReplication home = new HomeReplication("a");
  final List<List<Matcher>> lookedFor = new ArrayList<>();
  boolean owner = true;
  boolean shared;
  boolean slow;
  boolean storageIsDown;
  Duration catchUpWait = Duration.ZERO;

  /// Replaces the immediate write of each result.
  Function<List<Sample>, Receipt> queue = samples -> Receipt.of(append(samples));

  int writes;
  Runnable afterQuery = () -> {};

  /// The number of queries that fail before the storage is back.
  int failingQueries;

  Duration pace = Duration.ofSeconds(45);

  /// How long the next queries and writes take, in place of the pace.
  final Queue<Duration> delays = new ArrayDeque<>();

  RuleSettings.Operation operation = RuleSettings.Operation.DEFAULT;
  final Map<String, Long> read = new HashMap<>();

  /// Replaces the expressions that `results` gives.
  Expressions expressions = this;

  TemplateExpander templates =
      (text, data) -> text.replace("{{ $value }}", String.valueOf(data.value()));

  private Runnable ownersChanged = () -> {};
  RuleManager manager = manager();

  private RuleManager manager() {
    var dependencies =
        new RuleDependencies(
            member,
            task -> loop.after(nextDelay(), task),
            this,
            expressions,
            this,
            alerts::addAll,
            templates,
            ownership(),
            new RuleMetrics(new PrometheusRegistry()));
    var settings =
        new RuleSettings(
            Duration.ofSeconds(30),
            Duration.ZERO,
            Duration.ofMinutes(1),
            "http://tocsin",
            Labels.EMPTY,
            operation);
    var opened = RuleManager.open(dependencies, settings);
    loop.settle();
    return opened.join();
  }

  private Duration nextDelay() {
    return delays.isEmpty() ? (slow ? pace : Duration.ZERO) : delays.remove();
  }

  private GroupOwnership ownership() {
    return new GroupOwnership() {
      @Override
      public String self() {
        return "a";
      }

      @Override
      public List<String> order(String groupKey) {
        return owner ? List.of("a") : List.of("b", "a");
      }

      @Override
      public void watch(Runnable listener) {
        ownersChanged = listener;
      }
    };
  }

  void owns(boolean now) {
    changeOwner(now);
    loop.settle();
  }

  /// Like [#owns], for a task that runs on the loop.
  void changeOwner(boolean now) {
    owner = now;
    if (!now) {
      open(GroupAssignmentSchema.MAP, member)
          .put("rules.yml;g", new GroupAssignment("b", 100, false, loop.now()));
      open(GroupPlaceSchema.MAP, member).put("rules.yml;g", new GroupPlace("b", loop.now()));
    }
    ownersChanged.run();
  }

  void restart() {
    var _ = manager.stop();
    loop.settle();
    manager = manager();
  }

  /// Restarts with an empty data directory.
  void restartEmpty() {
    maps.clear();
    home = new HomeReplication("a");
    restart();
  }

  /// Replaces part of each rule key in the stored state.
  void renameRules(String part, String other) {
    ReplicatedMap<RuleAlertKey, RuleAlert> states = open(RuleStateSchema.MAP, member);
    ReplicatedMap<String, RuleGroupMark> marks = open(RuleGroupSchema.MAP, member);
    maps.clear();
    var ids = new HashMap<Long, Long>();
    ReplicatedMap<RuleAlertKey, RuleAlert> renamed = open(RuleStateSchema.MAP, member);
    states.forEach((key, alert) -> {
      String rule = key.rule().replace(part, other);
      ids.put(id(key.rule()), id(rule));
      renamed.put(new RuleAlertKey(rule, key.alert()), alert);
    });
    ReplicatedMap<String, RuleGroupMark> marked = open(RuleGroupSchema.MAP, member);
    marks.forEach((group, mark) ->
        marked.put(
            group,
            new RuleGroupMark(
                mark.slot(),
                mark.took(),
                mark.rules().stream().map(rule -> withId(rule, ids.get(rule.id()))).toList(),
                mark.ticks())));
  }

  private static RuleGroupMark.RuleMark withId(RuleGroupMark.RuleMark rule, long id) {
    return new RuleGroupMark.RuleMark(
        id,
        rule.health(),
        rule.error(),
        rule.evaluated(),
        rule.took(),
        rule.series(),
        rule.matched(),
        rule.lastFired());
  }

  private static long id(String rule) {
    return Slots.hash(Labels.of("rule", rule));
  }

  void run(RuleGroupSpec... groups) {
    var _ = manager.update(List.of(groups));
    loop.settle();
  }

  void run(String yaml) {
    var problems = new Problems();
    List<RuleGroupSpec> groups = RuleFile.read("rules.yml", yaml, this::compile, problems);
    if (!problems.isEmpty()) {
      throw new AssertionError(problems.report());
    }
    run(groups.toArray(RuleGroupSpec[]::new));
  }

  List<RuleGroupView> groups() {
    var groups = manager.groups();
    loop.settle();
    return groups.join();
  }

  void result(String expression, Labels labels, double value) {
    results.put(expression, List.of(new Sample(labels, 0, value)));
  }

  void nothing(String expression) {
    results.remove(expression);
  }

  @Override
  public Expression compile(String text) {
    compiled.add(text);
    if (text.contains("((")) {
      throw new IllegalArgumentException("1:1: parse error: unclosed left parenthesis");
    }
    return new Expression() {
      @Override
      public String canonical() {
        return text;
      }

      @Override
      public List<Sample> evaluate(long atMillis) throws EvaluationException {
        String failure = storageIsDown || failingQueries-- > 0 ? "503" : failures.get(text);
        if (failure != null) {
          throw new EvaluationException(failure);
        }
        return results.getOrDefault(text, List.of());
      }

      @Override
      public Answer answer(long atMillis) throws EvaluationException {
        List<Sample> samples = evaluate(atMillis);
        evaluated.add(text + " " + (atMillis - loop.now().toEpochMilli()) / 1000);
        afterQuery.run();
        Long in = read.get(text);
        return new Answer(samples, in == null ? OptionalLong.empty() : OptionalLong.of(in));
      }

      @Override
      public List<List<Matcher>> selectors() {
        return text.matches("[a-z_:]+")
            ? List.of(List.of(Matcher.equal(Labels.METRIC_NAME, text)))
            : Expression.super.selectors();
      }
    };
  }

  /// Reads the samples written so far.
  @Override
  public List<Sample> lastOf(List<Matcher> matchers, long fromExclusive, long toInclusive) {
    lookedFor.add(matchers);
    Map<Labels, Sample> last = new HashMap<>();
    for (Sample sample : written) {
      long at = sample.timestampMillis();
      if (at > fromExclusive && at <= toInclusive && Matcher.all(matchers, sample.labels())) {
        last.put(sample.labels(), sample);
      }
    }
    return List.copyOf(last.values());
  }

  @Override
  public Duration catchUpWait() {
    return catchUpWait;
  }

  @Override
  public List<Receipt> appendEach(List<List<Sample>> all) {
    writes++;
    return all.stream().map(queue).toList();
  }

  @Override
  public boolean isShared() {
    return shared;
  }

  @Override
  public List<Refused> append(List<Sample> samples) {
    written.addAll(samples);
    return List.of();
  }

  @Override
  @SuppressWarnings("unchecked")
  public <K, V> ReplicatedMap<K, V> open(MapSchema<K, V> schema, EventLoop owner) {
    return (ReplicatedMap<K, V>) maps.computeIfAbsent(schema.name(), _ -> home.open(schema, owner));
  }
}
