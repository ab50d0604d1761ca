package tocsin.rules;

import tocsin.loop.VirtualLoop;
import tocsin.memory.MemoryBudget;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Evaluates groups at times that the caller chooses, for rule unit tests. Confined to one thread.
public final class RuleBench {
    private final VirtualLoop loop;
    private final RuleContext context;
    private final List<GroupEvaluator> groups = new ArrayList<>();

    /// Compiles groups, which are evaluated in the given order.
    ///
    /// @param loop the same loop as in `around`
    /// @param around must have an executor that runs tasks immediately
    public RuleBench(
            VirtualLoop loop,
            RuleManager.Surroundings around,
            RuleSettings settings,
            List<RuleGroupSpec> specs) {
        this.loop = loop;
        this.context =
                around.context(
                        settings,
                        () -> SampleCoverage.ALL,
                        new RuleMemory(MemoryBudget.unlimited()));
        for (RuleGroupSpec spec : specs) {
            List<Rule> rules = Rule.compile(spec, around.expressions());
            groups.add(new GroupEvaluator(new RuleGroup(spec, rules, context), context));
        }
    }

    /// Evaluates all groups in order at one time, ignoring their intervals.
    public void evaluate(Instant at) {
        for (GroupEvaluator group : groups) {
            var tick = GroupRun.Tick.inTime(at, true);
            group.evaluate(tick, _ -> true, _ -> {});
            loop.settle();
        }
    }

    /// The current state of the groups.
    public List<RuleGroupView> groups() {
        return groups.stream()
                .map(group -> GroupViews.of(group, group.group().key(), Optional.empty(), context))
                .toList();
    }
}
