package tocsin.rules.ownership;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.GroupCheckpoints.Checkpoint;
import tocsin.rules.replicated.GroupProgress;
import tocsin.rules.state.TimerRestoration;

/// Finds the alert state from which a new owner continues, also after a rename. Confined to the
/// rules loop.
public final class StateRecovery {
  private final RuleGroup group;
  private final RuleContext context;
  private final RuleMembers members;
  private final GroupProgress progress;

  public StateRecovery(RuleGroup group, RuleContext context, RuleMembers members) {
    this.members = members;
    this.group = group;
    this.context = context;
    this.progress = context.progress();
  }

  /// The key under which the group was last evaluated. It differs from the local key after a
  /// rename, and when the owner has its rule files in another directory.
  public String stateKey() {
    Set<String> keys = members.aliases(group.key());
    for (String key : progress.groupsWithRules(group.rulesHash())) {
      if (!keys.contains(key) && isNewer(key, group.key()) && !members.isLoaded(key)) {
        keys.add(key);
      }
    }
    return keys.stream().reduce(group.key(), (newest, key) -> isNewer(key, newest) ? key : newest);
  }

  private boolean isNewer(String key, String other) {
    return progress.lastEvaluation(key).isAfter(progress.lastEvaluation(other)) && isRecent(key);
  }

  private boolean isRecent(String key) {
    return progress
        .lastEvaluation(key)
        .isAfter(context.loop().now().minus(context.timing().renameGap()).minus(group.interval()));
  }

  /// The time of the last evaluation on any member, or [Instant#MIN].
  public Instant lastEvaluation() {
    return progress.lastEvaluation(stateKey());
  }

  /// Whether the local alert state is that of the last evaluation, or cannot be checked.
  boolean isInSync() {
    String key = stateKey();
    List<Checkpoint> checkpoints = progress.checkpoints(key);
    if (checkpoints.isEmpty() || wasEvaluatedByAbsentMember(key)) {
      return true;
    }
    Checkpoint newest = checkpoints.getFirst();
    return !newest.evaluationTime().isBefore(progress.lastEvaluation(key))
        && (newest.rulesHash() != group.rulesHash()
            || newest.stateDigest() == context.stored().digest(key, group.rules()));
  }

  private boolean wasEvaluatedByAbsentMember(String key) {
    return lastEvaluator(key).filter(member -> members.status(member).isEmpty()).isPresent();
  }

  /// Whether only a fault explains that this member takes the group from its last evaluator. The
  /// other reason is that it is the first to load a change.
  public boolean followsFault() {
    boolean unchanged = lastEvaluation().isAfter(members.changedAt(group.key()));
    return lastEvaluator(stateKey())
        .filter(member ->
            !members.live().contains(member) || (unchanged && !member.equals(context.self())))
        .isPresent();
  }

  /// Whether this member ran the last evaluation, as far as it knows.
  public boolean ranLastEvaluation() {
    return lastEvaluator(stateKey()).filter(context.self()::equals).isPresent();
  }

  /// Whether the last evaluation time was passed by a member that was cut off.
  public boolean wasSkipped() {
    return lastTick(stateKey())
        .filter(tick -> tick.kind() == RuleGroupMark.Kind.LET_GO)
        .isPresent();
  }

  private Optional<String> lastEvaluator(String key) {
    return lastTick(key).map(RuleGroupMark.Tick::member);
  }

  private Optional<RuleGroupMark.Tick> lastTick(String key) {
    return progress.of(key).stream().flatMap(mark -> mark.ticks().stream()).findFirst();
  }

  /// Prepares the alert state for evaluation on this member.
  ///
  /// @return the last evaluation that the state reflects; later ones must be repeated
  Instant recover() {
    String key = stateKey();
    boolean inSync = isInSync();
    for (Rule rule : group.alertingRules()) {
      recover(rule, key);
      context.stored().adoptReleased(rule);
    }
    return inSync ? progress.lastEvaluation(key) : matchingCheckpoint(key);
  }

  private void recover(Rule rule, String key) {
    Instant ownProgress = progress.lastEvaluation(group.key());
    String source =
        progress.knows(key, rule)
            ? key
            : previousGroupOf(rule).or(() -> twinWith(rule)).orElse(null);
    if (source == null) {
      // The rule was removed and added again, so its conditions may have ended in between.
      Instant added = members.changedAt(group.key());
      context.stored().forget(rule, Collections.min(List.of(added, ownProgress)));
      return;
    }
    if (rule.state().isFresh()) {
      rule.state().cancelRestoration();
    }

    if (!source.equals(group.key())) {
      context
          .stored()
          .copyState(
              source,
              rule,
              Collections.max(List.of(progress.lastEvaluation(source), ownProgress.plusMillis(1))));
    }
  }

  /// The group from which a rule with alerts was moved, preferring a similar name.
  private Optional<String> previousGroupOf(Rule rule) {
    RuleGroupSpec spec = group.spec();
    return context.stored().groupsWithOrphanedState(rule).stream()
        .filter(key -> isRecent(key) && progress.knows(key, rule))
        .max(
            Comparator.comparing((String key) -> key.endsWith(GroupDefinitions.shortKey(spec)))
                .thenComparing(key -> key.endsWith(";" + spec.name()))
                .thenComparing(key -> key.startsWith(spec.file() + ";"))
                .thenComparing(progress::lastEvaluation));
  }

  /// A group that is renamed by creating the new one first has the old one beside it.
  private Optional<String> twinWith(Rule rule) {
    return context
        .stored()
        .twinsOf(group)
        .filter(key -> isRecent(key) && progress.knows(key, rule))
        .max(Comparator.comparing(progress::lastEvaluation));
  }

  private Instant matchingCheckpoint(String key) {
    context.metrics().restoredWithoutSync(group.key());
    long digest = context.stored().digest(key, group.rules());
    List<Checkpoint> checkpoints = progress.checkpoints(key);
    for (Checkpoint checkpoint : checkpoints) {
      if (checkpoint.stateDigest() == digest) {
        return checkpoint.evaluationTime();
      }
    }
    Instant newest = checkpoints.getFirst().evaluationTime();
    if (context.stored().changedAfter(key, group.rules(), newest)) {
      // The owner failed during the next evaluation. Its earlier changes were sent first.
      return newest;
    }
    Instant oldest = checkpoints.getLast().evaluationTime().minusMillis(1);
    group.rules().forEach(rule -> restoreFromSamples(rule, oldest));
    return oldest;
  }

  /// Makes a rule without alert state look for it in `ALERTS_FOR_STATE`.
  public void restoreFromSamples(Rule rule, Instant since) {
    if (rule.spec() instanceof RuleSpec.Alerting alerting
        && new TimerRestoration(context.settings().operation().restoration())
            .concerns(alerting.holdFor())
        && context.stored().active(rule.key()).isEmpty()) {
      rule.state().awaitRestoration(since);
    }
  }
}
