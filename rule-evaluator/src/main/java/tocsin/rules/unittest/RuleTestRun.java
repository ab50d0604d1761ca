package tocsin.rules.unittest;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.loop.VirtualLoop;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.replica.LoneReplication;
import tocsin.rules.AlertState;
import tocsin.rules.GroupOwnership;
import tocsin.rules.Restoration;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.TemplateExpander;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.promql.PromqlExpressions;
import tocsin.rules.schedule.RuleBench;
import tocsin.rules.unittest.RuleTestFile.AlertCheck;
import tocsin.rules.unittest.RuleTestFile.ExpectedAlert;
import tocsin.rules.unittest.RuleTestFile.Test;

/// Runs one test in virtual time. Each step appends input, evaluates all groups, and checks the
/// assertions that are due before the next step.
public final class RuleTestRun {
  /// A rule that a member can evaluate must pass. promtool allows only 10,000 samples, but does not
  /// count the empty steps of a subquery, as this engine does.
  private static final Engine.Limits LIMITS = Engine.Limits.SERVER.withinHeap();

  private static final Duration RESEND = Duration.ofMinutes(1);

  private final RuleTestFile file;
  private final Test test;
  private final Onward onward;
  private final List<Failure> failures = new ArrayList<>();
  private final MemorySeries series = new MemorySeries();
  private final VirtualLoop loop;
  private final Engine engine;
  private final Optional<ServerRules> server;
  private final Function<Instant, List<RuleBench>> benchesAt;
  private List<RuleBench> benches = List.of();

  /// The dependencies of a run.
  ///
  /// @param onward creates the destination of a test's alerts
  public record Dependencies(
      EngineOptions options, Templating templating, BiFunction<Test, VirtualLoop, Onward> onward) {}

  /// Creates the expander of rule templates.
  @FunctionalInterface
  public interface Templating {
    /// An expander whose `query` function uses this engine.
    TemplateExpander of(Engine engine, String externalUrl, Labels externalLabels);
  }

  /// Routes a test's alerts and checks its routing assertions. Confined to the run's loop.
  public interface Onward {
    /// Discards alerts.
    Onward NOWHERE =
        new Onward() {
          @Override
          public void accept(List<Alert> alerts) {}

          @Override
          public void step(Instant now) {}

          @Override
          public List<Failure> check(Instant fromInclusive, Instant toExclusive) {
            return List.of();
          }
        };

    /// Receives the alerts of rules.
    void accept(List<Alert> alerts);

    /// Called at the start of each step.
    void step(Instant now);

    /// Checks the assertions in a time range, and may advance the loop within it.
    List<Failure> check(Instant fromInclusive, Instant toExclusive);
  }

  private RuleTestRun(RuleTestFile file, Test test, List<RuleGroupSpec> groups, Dependencies with) {
    this.file = file;
    this.test = test;
    this.loop = new VirtualLoop(test.start());
    this.onward = with.onward().apply(test, loop);
    var registry = new PrometheusRegistry();
    this.server = onward instanceof ServerRules rules ? Optional.of(rules) : Optional.empty();
    this.engine =
        new Engine(
            server.map(rules -> rules.attach(series)).orElse(series),
            with.options(),
            LIMITS,
            new EngineMetrics(registry));

    List<RuleGroupSpec> written = ordered(groups);
    if (server.isPresent()) {
      // Groups come and go with their sources, and the others must keep their state.
      var compiled = new HashMap<RuleGroupSpec, RuleBench>();
      this.benchesAt =
          at ->
              server.orElseThrow().groups(written, at).stream()
                  .map(group -> compiled.computeIfAbsent(group, _ -> bench(List.of(group), with)))
                  .toList();
    } else {
      List<RuleBench> fixed = List.of(bench(written, with));
      this.benchesAt = _ -> fixed;
    }
  }

  private RuleBench bench(List<RuleGroupSpec> groups, Dependencies with) {
    var dependencies =
        new RuleDependencies(
            loop,
            Runnable::run,
            new LoneReplication(),
            new PromqlExpressions(engine),
            series,
            onward::accept,
            with.templating().of(engine, test.externalUrl(), test.externalLabels()),
            GroupOwnership.ALL,
            new RuleMetrics(new PrometheusRegistry()));
    var settings =
        new RuleSettings(
            test.interval(),
            Duration.ZERO,
            RESEND,
            test.externalUrl(),
            test.externalLabels(),
            RuleSettings.Operation.DEFAULT.with(Restoration.NONE));
    return new RuleBench(loop, dependencies, settings, groups);
  }

  private List<RuleGroupView> views() {
    return benches.stream().flatMap(each -> each.groups().stream()).toList();
  }

  /// Runs a test.
  ///
  /// @return the failed assertions
  public static List<Failure> run(
      RuleTestFile file, Test test, List<RuleGroupSpec> groups, Dependencies with) {
    return run(file, test, groups, with, _ -> {});
  }

  /// Runs a test, then passes its input and recorded series to `inspect`.
  public static List<Failure> run(
      RuleTestFile file,
      Test test,
      List<RuleGroupSpec> groups,
      Dependencies with,
      Consumer<SeriesSource> inspect) {
    try {
      var run = new RuleTestRun(file, test, groups, with);
      var input = new Input(test);
      run.steps(input);
      inspect.accept(run.series);
      if (!run.failures.isEmpty()) {
        input
            .firstIgnored()
            .ifPresent(line ->
                run.failures.add(
                    Failure.of(
                        test,
                        "input_series from \""
                            + line
                            + "\" on were ignored, as in promtool,"
                            + " because an empty line precedes them;"
                            + " use >- instead of > or |")));
      }
      return run.failures;
    } catch (IllegalArgumentException e) {
      return List.of(Failure.of(test, String.valueOf(e.getMessage())));
    }
  }

  /// Sorts by `group_eval_order`. Unlisted groups rank with the first.
  private List<RuleGroupSpec> ordered(List<RuleGroupSpec> groups) {
    Map<String, Integer> places = new HashMap<>();
    file.groupOrder().forEach(name -> places.put(name, places.size()));
    var sorted = new ArrayList<>(groups);
    sorted.sort(Comparator.comparingInt(group -> places.getOrDefault(group.name(), 0)));
    return sorted;
  }

  private void steps(Input input) {
    Instant end = server.map(ServerRules::end).orElse(test.end());
    Duration interval = file.evaluationInterval();
    for (Instant at = test.start(); !at.isAfter(end); at = at.plus(interval)) {
      loop.advanceTo(at);
      series.append(input.until(at));
      onward.step(at);
      benches = benchesAt.apply(at);
      for (RuleBench bench : benches) {
        bench.evaluate(at);
      }
      List<Failure> broken = broken(at);
      if (!broken.isEmpty()) {
        failures.addAll(broken);
        return;
      }
      checkAlerts(at, at.plus(interval));
      failures.addAll(onward.check(at, at.plus(interval)));
    }
    failures.addAll(new ExpressionChecks(file, test, engine).failures());
  }

  private List<Failure> broken(Instant at) {
    var broken = new ArrayList<Failure>();
    for (RuleGroupView group : views()) {
      for (RuleView rule : group.rules()) {
        if (!rule.lastError().isEmpty()) {
          broken.add(
              Failure.of(
                  test,
                  "rule: "
                      + rule.spec().name()
                      + ", time: "
                      + since(at)
                      + ", err: "
                      + rule.lastError()));
        }
      }
    }
    return broken;
  }

  private String since(Instant at) {
    return DurationText.format(Duration.between(test.start(), at));
  }

  private void checkAlerts(Instant from, Instant to) {
    for (AlertCheck check : test.alertChecks()) {
      Instant at = test.start().plus(check.evalTime());
      if (!at.isBefore(from) && at.isBefore(to)) {
        List<ExpectedAlert> got = firing(check.alertname());
        if (!sorted(got).equals(sorted(check.expected()))) {
          failures.add(Failure.ofAlerts(test, check, sorted(check.expected()), sorted(got)));
        }
      }
    }
  }

  private static List<ExpectedAlert> sorted(List<ExpectedAlert> alerts) {
    return alerts.stream()
        .sorted(
            Comparator.comparing(ExpectedAlert::labels).thenComparing(ExpectedAlert::annotations))
        .toList();
  }

  private List<ExpectedAlert> firing(String name) {
    var found = new ArrayList<ExpectedAlert>();
    for (RuleGroupView group : views()) {
      for (RuleView rule : group.rules()) {
        if (rule.spec() instanceof RuleSpec.Alerting && rule.spec().name().equals(name)) {
          rule.alerts().stream()
              .filter(alert -> alert.state().orElse(null) instanceof AlertState.Firing)
              .map(alert -> new ExpectedAlert(alert.labels(), alert.annotations()))
              .forEach(found::add);
        }
      }
    }
    return found;
  }
}
