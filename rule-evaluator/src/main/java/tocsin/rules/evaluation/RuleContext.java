package tocsin.rules.evaluation;

import java.util.List;
import java.util.concurrent.Executor;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryBudget;
import tocsin.replica.Replication;
import tocsin.rules.AlertChanges;
import tocsin.rules.AlertSink;
import tocsin.rules.Expressions;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleGroupSchema;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.SampleSink;
import tocsin.rules.TemplateExpander;
import tocsin.rules.group.ReplicatedSink;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.AlertTimelineSchema;
import tocsin.rules.replicated.AlertTimelines;
import tocsin.rules.replicated.GroupCheckpointSchema;
import tocsin.rules.replicated.GroupProgress;
import tocsin.rules.replicated.LedgerSchema;
import tocsin.rules.replicated.RivalChanges;
import tocsin.rules.replicated.RuleStates;
import tocsin.rules.replicated.RulesVersionSchema;
import tocsin.rules.replicated.SentIncidents;
import tocsin.rules.state.AlertBatch;
import tocsin.rules.state.AlertingRules;
import tocsin.rules.state.RuleMemory;
import tocsin.rules.state.StoredAlerts;
import tocsin.rules.state.Tick;
import tocsin.rules.time.RuleTiming;

/// The services that all groups share.
///
/// @param io runs blocking work
/// @param self this member's name
/// @param permits limits the rules that run concurrently with another of their group
public record RuleContext(
    EventLoop loop,
    Executor io,
    RuleTasks tasks,
    String self,
    CurrentSettings config,
    RuleTiming timing,
    Expressions expressions,
    SampleSink samples,
    AlertSink alerts,
    TemplateExpander templates,
    AlertingRules alerting,
    StoredAlerts stored,
    RivalChanges rivals,
    GroupProgress progress,
    Permits permits,
    TeamQueries teamQueries,
    RuleMemory memory,
    EvaluationMetrics metrics) {
  /// Opens the replicated maps of alerts and progress. Call it on the rules loop.
  public static RuleContext open(
      RuleDependencies dependencies, RuleSettings settings, MemoryBudget budget) {
    EventLoop loop = dependencies.loop();
    Replication replication = dependencies.replication();
    var memory = new RuleMemory(budget);
    var stateMap = replication.open(RuleStateSchema.MAP, loop);
    var timelineMap = replication.open(AlertTimelineSchema.MAP, loop);
    memory.track(stateMap);
    memory.trackTimelines(timelineMap);
    var ledgerMap = replication.open(LedgerSchema.MAP, loop);
    memory.trackLedger(ledgerMap);
    var ledger = new SentIncidents(ledgerMap);
    var states = new RuleStates(stateMap, loop);
    var timelines = new AlertTimelines(timelineMap, loop::now);
    var config = new CurrentSettings(settings);
    return new RuleContext(
        loop,
        dependencies.io(),
        new RuleTasks(loop, dependencies.io()),
        dependencies.ownership().self(),
        config,
        RuleTiming.DEFAULT,
        dependencies.expressions(),
        dependencies.samples(),
        dependencies.alerts(),
        dependencies.templates(),
        new AlertingRules(states, timelines, ledger, memory, config::settings),
        new StoredAlerts(states, timelines, ledger),
        new RivalChanges(
            dependencies.ownership().self(), loop::now, stateMap, timelineMap, ledgerMap),
        new GroupProgress(
            replication.open(RuleGroupSchema.MAP, loop),
            replication.open(GroupCheckpointSchema.MAP, loop),
            replication.open(RulesVersionSchema.MAP, loop),
            loop::now),
        new Permits(config),
        new TeamQueries(loop, RuleTiming.DEFAULT.reportedWait()),
        memory,
        new EvaluationMetrics(dependencies.metrics().registry(), loop::monotonicNanos));
  }

  /// A group with the current settings and storages.
  public RuleGroup group(RuleGroupSpec spec, List<Rule> rules, boolean shadow) {
    return new RuleGroup(spec, rules, settings(), storageOf(spec, shadow), shadow);
  }

  /// Where a group reads and writes now.
  public RuleGroup.Storage storageOf(RuleGroupSpec spec, boolean shadow) {
    return new RuleGroup.Storage(expressions.expressionsOf(spec), sinkOf(spec, shadow));
  }

  /// Where a group's results go now. In shadow mode, another rule engine writes the same series to
  /// a remote storage.
  SampleSink sinkOf(RuleGroupSpec spec, boolean shadow) {
    SampleSink sink = samples.sinkOf(spec);
    return shadow && sink.isShared() && !(sink instanceof ReplicatedSink)
        ? DiscardedResults.INSTANCE
        : sink;
  }

  /// Keeps a rule's firing alerts from expiring while it has no new result.
  public void resendFiring(RuleGroup group, Rule rule, Tick tick) {
    send(List.of(alerting.keepAlive(group, rule, tick, true)));
  }

  public void send(List<AlertBatch> batches) {
    send(AlertChanges.join(batches.stream().map(AlertBatch::changes).toList()));
  }

  void send(AlertChanges changes) {
    if (!changes.isEmpty()) {
      metrics.missedIncidents(changes.missed().size() + changes.overtaken().size());
      alerts.acceptChanges(changes);
    }
  }

  public RuleSettings settings() {
    return config.settings;
  }

  /// The current settings. Replaced on the rules loop, and read from any thread.
  public static final class CurrentSettings {
    private volatile RuleSettings settings;

    CurrentSettings(RuleSettings settings) {
      this.settings = settings;
    }

    RuleSettings settings() {
      return settings;
    }

    public void use(RuleSettings other) {
      settings = other;
    }
  }

  /// Counts concurrently evaluated rules against the limit. Confined to the rules loop.
  public static final class Permits {
    private final CurrentSettings config;
    private int taken;

    Permits(CurrentSettings config) {
      this.config = config;
    }

    boolean take() {
      if (taken >= config.settings.operation().concurrency()) {
        return false;
      }
      taken++;
      return true;
    }

    void giveBack() {
      taken--;
    }
  }
}
