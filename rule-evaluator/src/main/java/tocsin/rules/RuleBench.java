package tocsin.rules;

import tocsin.loop.VirtualLoop;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Groups whose evaluations somebody else times: unit tests of rules. Confined to one thread.
public final class RuleBench {
    private final VirtualLoop loop;
    private final RuleContext context;
    private final List<GroupEvaluator> groups = new ArrayList<>();

    /// Groups in the order in which they are evaluated.
    ///
    /// @param loop also that of `around`
    /// @param around with an executor that runs tasks at once
    public RuleBench(
            VirtualLoop loop,
            RuleManager.Surroundings around,
            RuleSettings settings,
            List<RuleGroupSpec> specs) {
        this.loop = loop;
        this.context = around.context(settings, () -> SampleCoverage.ALL);
        for (RuleGroupSpec spec : specs) {
            List<Rule> rules = Rule.compile(spec, around.expressions());
            groups.add(new GroupEvaluator(new RuleGroup(spec, rules, context), context));
        }
    }

    /// Evaluates all groups, one after the other, at an instant, whatever their intervals.
    public void evaluate(Instant at) {
        for (GroupEvaluator group : groups) {
            var tick = GroupRun.Tick.inTime(at, true);
            group.evaluate(tick, _ -> true, _ -> {});
            loop.settle();
        }
    }

    /// The groups as they are now.
    public List<RuleGroupView> groups() {
        return groups.stream()
                .map(group -> GroupViews.of(group, group.group().key(), Optional.empty(), context))
                .toList();
    }
}
