package tocsin.rules.evaluation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.rules.LateData;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.GroupCheckpoints;
import tocsin.rules.state.LateSamples;
import tocsin.rules.state.Tick;

/// Runs evaluations of a group and records their outcome. Confined to the rules loop.
public final class GroupEvaluator {
  private final RuleGroup group;
  private final RuleContext context;
  private final LateSamples late;

  /// Series of rules that a reload removed. The next evaluation marks them stale.
  private final List<Labels> orphans = new ArrayList<>();

  private Duration lastDuration = Duration.ZERO;
  private Optional<Instant> lastEvaluation = Optional.empty();

  public GroupEvaluator(RuleGroup group, RuleContext context, LateSamples late) {
    this.late = late;
    this.group = group;
    this.context = context;
  }

  public RuleGroup group() {
    return group;
  }

  public Duration lastDuration() {
    return lastDuration;
  }

  public Optional<Instant> lastEvaluation() {
    return lastEvaluation;
  }

  /// Starts an evaluation.
  ///
  /// @param permitted checked before a rule runs, and again before its result is used
  public GroupRun evaluate(Tick tick, Predicate<Rule> permitted, Consumer<GroupRun> onFinish) {

    // A new owner has already run the local recording rules for the times that it catches up.
    boolean recorded =
        tick.isPast() && lastEvaluation.filter(last -> !last.isBefore(tick.slot())).isPresent();
    List<Rule> rules =
        group.rules().stream()
            .filter(rule -> group.needsOwner(rule) ? tick.owned() : !recorded)
            .toList();
    if (!tick.again()) {
      rules.forEach(rule -> rule.state().definedSince(tick.slot()));
    }
    var started =
        new GroupRun(
            group,
            context,
            late,
            tick,
            permitted,
            run -> {
              if (!tick.again()) {
                markOrphansStale(tick.slot());
              }
              lastDuration = run.took();
              if (!recorded) {
                lastEvaluation = Optional.of(tick.slot());
              }
              updateMetrics(tick);
              onFinish.accept(run);
            });
    started.start(Set.copyOf(rules));
    return started;
  }

  /// Evaluates some rules of a finished evaluation again.
  public void retry(Tick tick, Set<Rule> rules, Predicate<Rule> permitted, Runnable then) {
    new GroupRun(
            group,
            context,
            late,
            tick,
            permitted,
            _ -> {
              context.metrics().groupResults(group.key(), group.rules());
              then.run();
            })
        .start(rules);
  }

  private void updateMetrics(Tick tick) {
    context.metrics().groupEvaluated(group.key(), lastDuration, context.loop().now());
    context.metrics().groupResults(group.key(), group.rules());
    if (tick.isPast() && !tick.again()) {
      context.metrics().caughtUp(group.key());
    }
  }

  /// Publishes a completed evaluation. Its alert state has been written already.
  public void checkpoint(Instant time, long epoch, List<RuleGroupMark.Tick> history) {
    context
        .progress()
        .put(
            group.key(),
            new RuleGroupMark(
                time, lastDuration, group.rules().stream().map(Rule::mark).toList(), history),
            checkpoint(time, epoch),
            lateData(),
            group.readsPushedSamples());
  }

  /// Publishes the errors of an evaluation that will be repeated.
  public void publishHealth(long epoch) {
    context
        .progress()
        .of(group.key())
        .ifPresent(last -> checkpoint(last.slot(), epoch, last.ticks()));
  }

  /// Publishes the alert state that a rewind has left for the last evaluation.
  public void checkpointAgain(Instant time, long epoch) {
    context.metrics().groupResults(group.key(), group.rules());
    context
        .progress()
        .put(group.key(), checkpoint(time, epoch), lateData(), group.readsPushedSamples());
  }

  private GroupCheckpoints.Checkpoint checkpoint(Instant time, long epoch) {
    return new GroupCheckpoints.Checkpoint(
        epoch, time, group.rulesHash(), context.stored().digest(group.key(), group.rules()));
  }

  private Map<Long, LateData> lateData() {
    var lateData = new HashMap<Long, LateData>();
    group
        .rules()
        .forEach(rule -> rule.state().lateData().ifPresent(data -> lateData.put(rule.id(), data)));
    return lateData;
  }

  /// Continues from the version of this group before a reload.
  public void continueFrom(GroupEvaluator before) {
    lastDuration = before.lastDuration;
    lastEvaluation = before.lastEvaluation;
    var previous = new HashMap<String, Rule>();
    before.group.rules().forEach(rule -> previous.put(rule.key(), rule));
    for (Rule rule : group.rules()) {
      Rule old = previous.remove(rule.key());
      if (old != null) {
        rule.continueFrom(old);
      }
    }
    orphans.addAll(before.orphans);
    previous.values().forEach(rule -> orphans.addAll(rule.state().abandonedSeries()));
  }

  private void markOrphansStale(Instant time) {
    markStale(orphans, time);
    orphans.clear();
  }

  /// Ends the series of a removed group. The delay lets another group continue them first.
  public void retire(Instant removedAt) {
    group.rules().forEach(rule -> orphans.addAll(rule.state().abandonedSeries()));
    context.loop().after(group.interval().multipliedBy(2), () -> markOrphansStale(removedAt));
  }

  private void markStale(List<Labels> series, Instant time) {
    if (!series.isEmpty()) {
      List<Sample> markers = StaleMarkers.of(series, group.sampleMillis(time));
      context.io().execute(() -> group.sink().append(markers));
    }
  }
}
