package tocsin.rules;

import tocsin.loop.VirtualLoop;

import java.time.Instant;
import java.util.List;

/// Evaluates groups at times that the caller chooses, for rule unit tests. Confined to one thread.
public final class RuleBench {
    private final VirtualLoop loop;
    private final List<RuleEngine.Manual> groups;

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
        this.groups = Engines.ENGINE.compile(around, settings, specs);
    }

    /// Evaluates all groups in order at one time, ignoring their intervals.
    public void evaluate(Instant at) {
        for (RuleEngine.Manual group : groups) {
            group.evaluate(at);
            loop.settle();
        }
    }

    /// The current state of the groups.
    public List<RuleGroupView> groups() {
        return groups.stream().map(RuleEngine.Manual::view).toList();
    }
}
