package tocsin.rules.schedule;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.EvaluationView;
import tocsin.rules.RuleGroupView.History;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.evaluation.GroupEvaluator;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.EvaluationHistory;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.ownership.OwnershipStateMachine;

/// Builds snapshots of groups for the API. Confined to the rules loop.
final class GroupViews {
  private GroupViews() {}

  static RuleGroupView of(GroupScheduler scheduler, RuleContext context) {
    OwnershipStateMachine ownership = scheduler.ownership();
    return of(
        scheduler.evaluator(),
        scheduler.recovery().stateKey(),
        ownership
            .owner()
            .map(member ->
                new RuleGroupView.Owner(member, ownership.epoch(), ownership.isDegraded())),
        context);
  }

  /// @param stateKey the key under which the group was last evaluated, on any member
  static RuleGroupView of(
      GroupEvaluator evaluator,
      String stateKey,
      Optional<RuleGroupView.Owner> owner,
      RuleContext context) {
    RuleGroup group = evaluator.group();
    Optional<RuleGroupMark> mark = context.progress().of(stateKey);
    // While the owner catches up, its own results are newer than the errors of the outage.
    if (evaluator.lastEvaluation().isEmpty()
        || owner.filter(each -> each.member().equals(context.self())).isEmpty()) {
      mark.ifPresent(found -> Rule.recall(group.rules(), stateKey, found));
    }
    Instant local = evaluator.lastEvaluation().orElse(Instant.MIN);
    Optional<RuleGroupMark> newer = mark.filter(found -> found.slot().isAfter(local));
    return new RuleGroupView(
        group.spec(),
        group.interval(),
        group.rules().stream().map(rule -> of(rule, stateKey, context)).toList(),
        newer.map(RuleGroupMark::slot).or(evaluator::lastEvaluation),
        // A member that is not the owner evaluates only the recording rules.
        mark.map(RuleGroupMark::took)
            .filter(took -> newer.isPresent() || took.compareTo(evaluator.lastDuration()) > 0)
            .orElse(evaluator.lastDuration()),
        mark.map(RuleGroupMark::ticks).orElse(List.of()),
        owner,
        group.isShadow());
  }

  private static RuleView of(Rule rule, String stateKey, RuleContext context) {
    String key = rule.keyIn(stateKey);
    List<RuleAlert> alerts = context.stored().active(key);
    return new RuleView(
        rule.spec(),
        rule.expression().canonical(),
        state(rule, alerts),
        rule.state().health().word(),
        rule.state().lastError(),
        rule.state().lastEvaluation(),
        rule.state().lastDuration(),
        alerts,
        new History(
            rule.state().history().newestFirst().stream().map(GroupViews::of).toList(),
            rule.matchedNothing(),
            rule.state().lastFired()),
        context.progress().lateData(stateKey, rule),
        context.stored().late(key),
        key);
  }

  private static EvaluationView of(EvaluationHistory.Evaluation evaluation) {
    return new EvaluationView(
        evaluation.due(),
        evaluation.started(),
        evaluation.took(),
        evaluation.samplesIn(),
        evaluation.seriesOut(),
        evaluation.error(),
        evaluation.skipped());
  }

  private static String state(Rule rule, List<RuleAlert> alerts) {
    boolean firing =
        alerts.stream().anyMatch(alert -> alert.state().orElse(null) instanceof AlertState.Firing);
    if (firing) {
      return "firing";
    }
    if (!alerts.isEmpty()) {
      return "pending";
    }
    return rule.state().lastEvaluation().isPresent() ? "inactive" : "unknown";
  }
}
