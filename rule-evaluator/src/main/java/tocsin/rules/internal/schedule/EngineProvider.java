package tocsin.rules.internal.schedule;

import tocsin.memory.MemoryBudget;
import tocsin.replica.MapSchema;
import tocsin.rules.RuleEngine;
import tocsin.rules.RuleGroupSchema;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleManager;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.SampleCoverage;
import tocsin.rules.internal.evaluation.GroupEvaluator;
import tocsin.rules.internal.evaluation.RuleContext;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleGroup;
import tocsin.rules.internal.replicated.AlertTimelineSchema;
import tocsin.rules.internal.replicated.GroupAssignmentSchema;
import tocsin.rules.internal.replicated.GroupCheckpointSchema;
import tocsin.rules.internal.replicated.GroupPlaceSchema;
import tocsin.rules.internal.replicated.LagStartSchema;
import tocsin.rules.internal.replicated.LedgerSchema;
import tocsin.rules.internal.replicated.MemberStatusSchema;
import tocsin.rules.internal.replicated.RewindStatusSchema;
import tocsin.rules.internal.replicated.RulesVersionSchema;
import tocsin.rules.internal.state.LateSamples;
import tocsin.rules.internal.state.Tick;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Assembles the rule engine.
public final class EngineProvider implements RuleEngine {
    /// For the service loader.
    public EngineProvider() {}

    @Override
    public Scheduled schedule(
            RuleManager.Surroundings around,
            RuleSettings settings,
            SampleCoverage coverage,
            MemoryBudget budget) {
        return new ScheduledEngine(around, RuleContext.open(around, settings, budget), coverage);
    }

    @Override
    public List<Manual> compile(
            RuleManager.Surroundings around, RuleSettings settings, List<RuleGroupSpec> specs) {
        RuleContext context = RuleContext.open(around, settings, MemoryBudget.unlimited());
        var groups = new ArrayList<Manual>();
        for (RuleGroupSpec spec : specs) {
            RuleGroup group =
                    context.group(
                            spec,
                            Rule.compile(spec, around.expressions().expressionsOf(spec)),
                            false);
            groups.add(
                    new ManualGroup(new GroupEvaluator(group, context, LateSamples.NONE), context));
        }
        return groups;
    }

    private record ManualGroup(GroupEvaluator evaluator, RuleContext context) implements Manual {
        @Override
        public void evaluate(Instant at) {
            evaluator.evaluate(Tick.inTime(at, true), _ -> true, _ -> {});
        }

        @Override
        public RuleGroupView view() {
            return GroupViews.of(evaluator, evaluator.group().key(), Optional.empty(), context);
        }
    }

    @Override
    public List<MapSchema<?, ?>> schemas() {
        return List.of(
                new RuleStateSchema(),
                new RuleGroupSchema(),
                new GroupPlaceSchema(),
                new MemberStatusSchema(),
                new GroupAssignmentSchema(),
                new GroupCheckpointSchema(),
                new AlertTimelineSchema(),
                new LedgerSchema(),
                new RewindStatusSchema(),
                new LagStartSchema(),
                new RulesVersionSchema());
    }
}
