package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import tocsin.duration.Instants;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.RuleHealth;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.evaluation.GroupRun;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.EvaluationHistory;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.state.Tick;
import tocsin.rules.time.Slots;

/// Plans the evaluations that a group missed during downtime or a change of owner, and records
/// skipped ones. Confined to the rules loop.
final class CatchUpPlanner {

  /// The length of a group's evaluation history.
  private static final int MAX_HISTORY = 32;

  private final RuleGroup group;
  private final RuleContext context;
  private final Slots slots;
  private final List<RuleGroupMark.Tick> unpublished = new ArrayList<>();

  /// Evaluations up to this time are already scheduled or skipped.
  private Instant plannedTo = Instant.MIN;

  /// A group that nobody has evaluated yet has missed the times after this.
  private Instant loadedAfter = Instant.MIN;

  CatchUpPlanner(RuleGroup group, RuleContext context, Slots slots) {
    this.group = group;
    this.context = context;
    this.slots = slots;
  }

  void continueFrom(CatchUpPlanner before) {
    plannedTo = before.plannedTo;
  }

  /// Call it when the group starts, with the evaluation time before its first.
  void start(Instant last) {
    loadedAfter = last;
  }

  /// Forgets what was planned, because another member may continue the group.
  void reset() {
    plannedTo = Instant.MIN;
    unpublished.clear();
  }

  /// Records that an evaluation is scheduled.
  void planned(Instant slot) {
    plannedTo = slot;
  }

  /// Makes the scheduled evaluations from this time on count as missed again.
  void giveBack(Instant slot) {
    if (!slot.isAfter(plannedTo)) {
      plannedTo = slot.minusMillis(1);
      unpublished.removeIf(tick -> !tick.slot().isBefore(slot));
    }
  }

  /// Plans a new owner's evaluations before `end`: those to repeat, then those that were missed.
  ///
  /// @param stateKey the key under which the group was last evaluated
  /// @param restoredTo the last evaluation that the local alert state reflects
  /// @param repeated how many evaluations to repeat at least
  List<Tick> resume(String stateKey, Instant restoredTo, int repeated, Instant end) {
    var ticks = new ArrayList<Tick>();
    if (stateKey.equals(group.key())) {
      ticks.addAll(toRepeat(restoredTo, repeated, end));
    } else {
      plannedTo = context.progress().lastEvaluation(stateKey);
    }
    ticks.addAll(missedBefore(end));
    return ticks;
  }

  /// Applies the downtime policy to evaluations missed before `end`, and returns those to run.
  List<Tick> missedBefore(Instant end) {
    Instant known = context.progress().lastEvaluation(group.key());
    Instant last = Instants.later(known, plannedTo);
    Instant from = last.equals(Instant.MIN) ? loadedAfter : last;
    List<Instant> missed =
        slots.between(from, end, context.settings().operation().maxCatchUp() + 1);
    return recover(missed, skipTooOld(from, missed.isEmpty() ? end : missed.getFirst()));
  }

  private List<Tick> toRepeat(Instant restoredTo, int minimum, Instant end) {
    RuleSettings.Operation operation = context.settings().operation();
    RuleGroupMark mark = context.progress().of(group.key()).orElse(null);
    Instant oldest = end.minus(group.interval().multipliedBy(operation.maxCatchUp() + 2L));
    if (mark == null
        || operation.downtime() != RuleSettings.Downtime.RECHECK
        || !mark.slot().isBefore(end)
        || !mark.slot().isAfter(oldest)) {
      return List.of();
    }
    var ticks = new ArrayList<Tick>();
    for (RuleGroupMark.Tick past : mark.ticks()) {
      boolean evaluated = past.kind() == Kind.IN_TIME || past.kind() == Kind.CAUGHT_UP;
      if (evaluated && (ticks.size() < minimum || past.slot().isAfter(restoredTo))) {
        ticks.add(Tick.again(past.slot()));
      }
    }
    return ticks.reversed();
  }

  /// Skips and counts the evaluations that are too old to catch up.
  private long skipTooOld(Instant from, Instant first) {
    long count = Duration.between(from, first).plusMillis(1).dividedBy(group.interval()) - 1;
    if (count > 0) {
      unpublished.add(tick(Slots.millis(first.minus(group.interval())), Kind.LET_GO));
      context.metrics().iterations(group.spec().key(), count, count);
    }
    return Math.max(0, count);
  }

  private List<Tick> recover(List<Instant> missed, long left) {
    var ticks = new ArrayList<Tick>();
    long frozen = left;
    switch (context.settings().operation().downtime()) {
      case RECHECK -> recheck(missed, ticks);
      case COUNT -> {
        frozen = 0;
        missed.forEach(at -> unpublished.add(tick(at, Kind.LET_GO)));
      }
      case FREEZE -> {
        frozen += missed.size();
        missed.forEach(at -> unpublished.add(tick(at, Kind.LET_GO)));
      }
    }
    if (!missed.isEmpty()) {
      plannedTo = missed.getLast();
      if (ticks.isEmpty()) {
        // A rewind would undo the policy.
        group.rules().forEach(rule -> rule.state().neverRewindBefore(plannedTo.plusMillis(1)));
      }
    }
    if (frozen > 0) {
      freeze(group.interval().multipliedBy(frozen));
    }
    return ticks;
  }

  /// Picks evenly spaced evaluations that fit the time budget, including the newest, because no
  /// alert is sent until catching up ends. `for` timers continue across the skipped ones.
  private void recheck(List<Instant> missed, List<Tick> ticks) {
    Duration took =
        context
            .progress()
            .of(group.spec().key())
            .map(this::expectedDuration)
            .filter(Duration::isPositive)
            .orElse(Duration.ofNanos(1));
    long most = Math.max(2, context.timing().catchUpBudget().dividedBy(took));
    int step = (int) Math.ceilDiv(missed.size(), most);
    for (int i = 0; i < missed.size(); i++) {
      int left = missed.size() - 1 - i;
      if (step > 0 && left % step == 0) {
        ticks.add(Tick.caughtUp(missed.get(i), left > 0));
      } else {
        markSkipped(missed.get(i));
      }
    }
  }

  /// A remote storage is often slow just before it fails, so the last evaluation alone would thin
  /// out the catch-up.
  private Duration expectedDuration(RuleGroupMark mark) {
    return group.readsPushedSamples()
        ? mark.took()
        : mark.ticks().stream()
            .filter(tick -> tick.kind() == Kind.IN_TIME || tick.kind() == Kind.CAUGHT_UP)
            .map(RuleGroupMark.Tick::took)
            .min(Duration::compareTo)
            .orElse(mark.took());
  }

  /// The pause that lets the storage show the results of one missed evaluation to the next.
  Duration pauseBetween(int evaluations) {
    return group.readsSharedResults()
        ? Collections.min(
            List.of(
                context.timing().outage().visibility(),
                group.interval().dividedBy(5),
                context.timing().catchUpBudget().dividedBy(2L * Math.max(1, evaluations))))
        : Duration.ZERO;
  }

  /// Skips a missed evaluation for lack of time.
  void markSkipped(Instant slot) {
    unpublished.add(tick(slot, Kind.LET_GO));
    context.metrics().iterations(group.spec().key(), 1, 1);
  }

  private void freeze(Duration by) {
    Instant at = context.loop().now();
    group.rules().stream()
        .filter(rule -> rule.spec() instanceof RuleSpec.Alerting)
        .forEach(rule -> context.stored().freeze(rule, by, at));
  }

  private RuleGroupMark.Tick tick(Instant slot, Kind kind) {
    return new RuleGroupMark.Tick(slot, context.self(), Duration.ZERO, Duration.ZERO, 0, kind);
  }

  /// Skips an evaluation because the previous one is still running.
  void skip(Instant slot) {
    plannedTo = slot;
    unpublished.add(tick(plannedTo, Kind.TOO_SLOW));
    if (unpublished.size() > MAX_HISTORY) {
      unpublished.removeFirst();
    }
    Instant now = context.loop().now();
    group
        .rules()
        .forEach(rule ->
            rule.state()
                .history()
                .add(
                    EvaluationHistory.Evaluation.skipped(
                        plannedTo, now, "the previous evaluation was still running")));
  }

  /// The group's evaluation history, including a run that has just finished.
  List<RuleGroupMark.Tick> historyAfter(GroupRun run) {
    int failed =
        (int)
            group.rules().stream()
                .filter(rule -> rule.state().health() == RuleHealth.ERROR)
                .count();
    Duration late = Duration.between(run.tick().slot(), run.started());
    Duration least =
        run.kind() == Kind.LET_GO ? RuleGroupMark.Tick.CUT_OFF_LATENESS : Duration.ZERO;
    unpublished.add(
        new RuleGroupMark.Tick(
            run.tick().slot(),
            context.self(),
            Collections.max(List.of(late, least)),
            run.took(),
            failed,
            run.kind()));
    List<RuleGroupMark.Tick> before =
        context.progress().of(group.spec().key()).map(RuleGroupMark::ticks).orElse(List.of());
    List<RuleGroupMark.Tick> all =
        Stream.concat(unpublished.reversed().stream(), before.stream())
            .filter(tick -> !Instants.isFromFuture(tick.slot(), run.started()))
            .limit(MAX_HISTORY)
            .toList();
    unpublished.clear();
    return all;
  }
}
