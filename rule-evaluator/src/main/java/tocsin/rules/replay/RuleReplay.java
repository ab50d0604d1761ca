package tocsin.rules.replay;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.labels.Labels;
import tocsin.loop.VirtualLoop;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.Parser;
import tocsin.promql.source.SeriesSource;
import tocsin.replica.LoneReplication;
import tocsin.rules.AlertSink;
import tocsin.rules.GroupOwnership;
import tocsin.rules.Restoration;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleManager;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleCoverage;
import tocsin.rules.TemplateExpander;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.memory.Overlay;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Evaluates rules over stored samples in virtual time, with the server's scheduler. Recorded
/// series stay in memory for as long as any rule can read them.
public final class RuleReplay {
    private static final Duration SPARE = Duration.ofMinutes(10);
    private static final double FOR_EVER = 1e9;

    private final VirtualLoop loop;
    private final RuleManager rules;
    private final MemorySeries written = new MemorySeries();
    private final Duration reach;
    private final BoundedResults results;

    /// The inputs of a replay.
    ///
    /// @param history the stored samples
    public record Parts(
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

    /// Starts a replay at the loop's time.
    ///
    /// @param end the latest evaluation time
    /// @param alerts called on the loop
    public RuleReplay(VirtualLoop loop, Parts parts, Instant end, AlertSink alerts) {
        this.loop = loop;
        Set<String> names = names(parts.groups());
        MemoryBudget memory = parts.limits().evaluations().budget();
        this.results = new BoundedResults(written, memory.pool(MemoryUse.SERIES));
        var registry = new PrometheusRegistry();
        var engine =
                new Engine(
                        new Overlay(parts.history(), written, names),
                        parts.options(),
                        parts.limits(),
                        new EngineMetrics(registry));
        var around =
                new RuleManager.Surroundings(
                        loop,
                        Runnable::run,
                        new LoneReplication(),
                        new WindowedExpressions(
                                engine, names, end.toEpochMilli(), parts.limits().plans()),
                        results,
                        alerts,
                        parts.templating()
                                .of(
                                        engine,
                                        parts.settings().externalUrl(),
                                        parts.settings().externalLabels()),
                        GroupOwnership.ALL,
                        new RuleMetrics(registry));
        var opened =
                RuleManager.open(
                        around,
                        parts.settings().with(Restoration.NONE),
                        () -> SampleCoverage.ALL,
                        memory);
        loop.settle();
        this.rules = opened.join();
        this.reach = reach(parts);
        var updated = rules.update(parts.groups());
        loop.settle();
        updated.join();
    }

    private static Set<String> names(List<RuleGroupSpec> groups) {
        var names = new HashSet<>(Set.of("ALERTS", "ALERTS_FOR_STATE"));
        for (RuleGroupSpec group : groups) {
            for (RuleSpec rule : group.rules()) {
                if (rule instanceof RuleSpec.Recording) {
                    names.add(rule.name());
                }
            }
        }
        return names;
    }

    private static Duration reach(Parts parts) {
        double most = 0;
        for (RuleGroupSpec group : parts.groups()) {
            for (RuleSpec rule : group.rules()) {
                var expr = Parser.parse(rule.expression(), parts.options().parser());
                most = Math.max(most, Reach.seconds(expr, parts.options().lookback()));
            }
        }
        return Duration.ofSeconds((long) Math.min(most, FOR_EVER)).plus(SPARE);
    }

    /// Advances to a time, and drops results that no rule can read any more.
    public void advanceTo(Instant at) {
        loop.advanceTo(at);
        results.dropBefore(at.minus(reach).toEpochMilli());
    }

    /// The groups as they are now.
    public List<RuleGroupView> groups() {
        var groups = rules.groups();
        loop.settle();
        return groups.join();
    }
}
