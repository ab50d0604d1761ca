package tocsin.rules.replay;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import tocsin.labels.Labels;
import tocsin.loop.VirtualLoop;
import tocsin.memory.MemoryBudget;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.Parser;
import tocsin.promql.source.SeriesSource;
import tocsin.replica.LoneReplication;
import tocsin.rules.AlertSink;
import tocsin.rules.GroupOwnership;
import tocsin.rules.Restoration;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleCoverage;
import tocsin.rules.TemplateExpander;
import tocsin.rules.schedule.RuleManager;

/// Evaluates rules over stored samples in virtual time, with the server's scheduler. Recorded
/// series stay in memory for as long as any rule can read them.
public final class RuleReplay {
  private static final Duration SPARE = Duration.ofMinutes(10);
  private static final double FOR_EVER = 1e9;

  private final VirtualLoop loop;
  private final RuleManager rules;
  private final Duration reach;
  private final ReplayedStorages storages;

  /// The inputs of a replay.
  ///
  /// @param history the stored samples
  public record Dependencies(
      SeriesSource history,
      List<RuleGroupSpec> groups,
      RuleSettings settings,
      EngineOptions options,
      Engine.Limits limits,
      Templating templating) {}

  /// Creates the expander of rule templates.
  @FunctionalInterface
  public interface Templating {
    /// An expander whose `query` function uses this engine.
    TemplateExpander of(Engine engine, String externalUrl, Labels externalLabels);
  }

  /// Starts a replay whose groups read different storages.
  ///
  /// @param historyOf the stored samples of a group; the same instance for the same storage
  public RuleReplay(
      VirtualLoop loop,
      Dependencies parts,
      Function<RuleGroupSpec, SeriesSource> historyOf,
      Instant end,
      AlertSink alerts) {
    this(loop, parts, historyOf, parts.groups(), end, alerts);
  }

  /// Starts a replay with only some of its groups.
  ///
  /// @param first those of `parts` that run until [#use] is called
  public RuleReplay(
      VirtualLoop loop,
      Dependencies parts,
      Function<RuleGroupSpec, SeriesSource> historyOf,
      List<RuleGroupSpec> first,
      Instant end,
      AlertSink alerts) {
    this.loop = loop;
    this.storages = new ReplayedStorages(parts, historyOf, end.toEpochMilli());
    MemoryBudget memory = parts.limits().evaluations().budget();
    var dependencies =
        new RuleDependencies(
            loop,
            Runnable::run,
            new LoneReplication(),
            storages,
            storages,
            alerts,
            storages,
            GroupOwnership.ALL,
            new RuleMetrics(new PrometheusRegistry()));
    var opened =
        RuleManager.open(
            dependencies,
            parts.settings().with(Restoration.NONE),
            () -> SampleCoverage.ALL,
            memory);
    loop.settle();
    this.rules = opened.join();
    this.reach = reach(parts, historyOf);
    use(first);
  }

  /// Chooses which of the groups run from now on, as a reload does.
  public void use(List<RuleGroupSpec> groups) {
    var updated = rules.update(groups);
    loop.settle();
    updated.join();
  }

  private static Duration reach(
      Dependencies parts, Function<RuleGroupSpec, SeriesSource> historyOf) {
    double most = 0;
    for (RuleGroupSpec group : parts.groups()) {
      if (historyOf.apply(group) instanceof OpaqueSource) {
        continue;
      }
      for (RuleSpec rule : group.rules()) {
        var expr = Parser.parse(rule.expression(), parts.options().parser());
        most = Math.max(most, ReplayLookback.seconds(expr, parts.options().lookback()));
      }
    }
    return Duration.ofSeconds((long) Math.min(most, FOR_EVER)).plus(SPARE);
  }

  /// Advances to a time, and drops results that no rule can read any more.
  public void advanceTo(Instant at) {
    loop.advanceTo(at);
    storages.dropResultsBefore(at.minus(reach).toEpochMilli());
  }

  /// The groups as they are now.
  public List<RuleGroupView> groups() {
    var groups = rules.groups();
    loop.settle();
    return groups.join();
  }
}
