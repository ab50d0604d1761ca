package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleCoverage;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.ownership.OwnershipStateMachine;
import tocsin.rules.ownership.RuleMembers;
import tocsin.rules.ownership.StateRecovery;
import tocsin.rules.rewind.RewindableGroup;

/// Says how far back the rules of a group may be evaluated again. Confined to the rules loop.
final class RewindReach implements RewindableGroup.Reach {
  private final RuleGroup group;
  private final RuleContext context;
  private final RuleMembers members;
  private final StateRecovery recovery;
  private final OwnershipStateMachine ownership;
  private final SlotTimer timer;

  /// Whether the rules know since when they have applied.
  private boolean knowsPast;

  RewindReach(
      RuleGroup group,
      RuleContext context,
      RuleMembers members,
      StateRecovery recovery,
      OwnershipStateMachine ownership,
      SlotTimer timer) {
    this.group = group;
    this.context = context;
    this.members = members;
    this.recovery = recovery;
    this.ownership = ownership;
    this.timer = timer;
  }

  /// After a reload, each unchanged rule takes its past from its predecessor.
  void continueFrom(RewindReach before) {
    before.learnPast();
    knowsPast = true;
  }

  /// Rules that another member or process has evaluated have applied since then.
  void learnPast() {
    if (!knowsPast && group.readsPushedSamples()) {
      knowsPast = true;
      if (context.settings().operation().downtime() == RuleSettings.Downtime.RECHECK) {
        Instant since = context.progress().evaluatedSince(recovery.stateKey(), group.rulesHash());
        group.rules().forEach(rule -> rule.state().definedSince(since));
      }
    }
  }

  @Override
  public Instant horizon() {
    Duration reach =
        group
            .interval()
            .multipliedBy(context.settings().operation().maxCatchUp())
            .plus(timer.settle());
    return context
        .loop()
        .now()
        .minus(Collections.min(List.of(reach, context.timing().rewinding().reach())));
  }

  @Override
  public Instant floor(Rule rule) {
    learnPast();
    Duration reach =
        rule.expression().embeddedStoreReach().orElse(Duration.ZERO).plus(group.queryOffset());
    long complete = members.completeSince();
    return ownership.isDegraded() || complete == SampleCoverage.ALL || reach.isZero()
        ? rule.state().definedSince()
        : Collections.max(
            List.of(rule.state().definedSince(), Instant.ofEpochMilli(complete).plus(reach)));
  }
}
