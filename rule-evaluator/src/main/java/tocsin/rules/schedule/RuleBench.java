package tocsin.rules.schedule;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.loop.VirtualLoop;
import tocsin.memory.MemoryBudget;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSettings;
import tocsin.rules.evaluation.GroupEvaluator;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.state.LateSamples;
import tocsin.rules.state.Tick;

/// Evaluates groups at times that the caller chooses, for rule unit tests. Confined to one thread.
public final class RuleBench {
  private final VirtualLoop loop;
  private final RuleContext context;
  private final List<GroupEvaluator> groups;

  /// Compiles groups, which are evaluated in the given order.
  ///
  /// @param loop the same loop as in `dependencies`
  /// @param dependencies must have an executor that runs tasks immediately
  public RuleBench(
      VirtualLoop loop,
      RuleDependencies dependencies,
      RuleSettings settings,
      List<RuleGroupSpec> specs) {
    this.loop = loop;
    this.context = RuleContext.open(dependencies, settings, MemoryBudget.unlimited());
    this.groups =
        specs.stream()
            .map(spec ->
                context.group(
                    spec,
                    Rule.compile(spec, dependencies.expressions().expressionsOf(spec)),
                    false))
            .map(group -> new GroupEvaluator(group, context, LateSamples.NONE))
            .toList();
  }

  /// Evaluates all groups in order at one time, ignoring their intervals.
  public void evaluate(Instant at) {
    for (GroupEvaluator group : groups) {
      group.evaluate(Tick.inTime(at, true), _ -> true, _ -> {});
      loop.settle();
    }
  }

  /// The current state of the groups.
  public List<RuleGroupView> groups() {
    return groups.stream()
        .map(each -> GroupViews.of(each, each.group().key(), Optional.empty(), context))
        .toList();
  }
}
