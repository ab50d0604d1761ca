package tocsin.rules;

import tocsin.rules.RuleGroupMark.Kind;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// What a group owes: slots that nobody evaluated while its member was down or another one had it,
/// and what the history says of slots that were passed over. Confined to the rules loop.
final class CatchUpPlanner {
    /// Evaluations that a new owner repeats to learn which series exist, and to rewrite results
    /// that were still in the previous owner's remote-write queue.
    private static final int REWRITTEN = 2;

    /// How long catching up may take.
    private static final Duration SOON = Duration.ofMinutes(1);

    private final RuleGroup group;
    private final RuleContext context;
    private final Slots slots;
    private final List<RuleGroupMark.Tick> passed = new ArrayList<>();

    /// Slots up to here are not owed, though nothing may have come of them yet.
    private Instant settledTo = Instant.MIN;

    CatchUpPlanner(RuleGroup group, RuleContext context, Slots slots) {
        this.group = group;
        this.context = context;
        this.slots = slots;
    }

    void continueFrom(CatchUpPlanner before) {
        settledTo = before.settledTo;
    }

    /// Forgets what was planned, because another member may continue the group.
    void reset() {
        settledTo = Instant.MIN;
        passed.clear();
    }

    /// A slot is evaluated, or waits for it.
    void settled(Instant slot) {
        settledTo = slot;
    }

    /// From this slot on nothing came of what was given out: it is owed still.
    void giveBack(Instant slot) {
        if (!slot.isAfter(settledTo)) {
            settledTo = slot.minusMillis(1);
        }
    }

    /// Plans a new owner's evaluations before `end`: those to repeat, then those that were missed.
    ///
    /// @param stateKey the key under which the group was last evaluated
    /// @param restoredTo the last evaluation that the local alert state reflects
    List<GroupRun.Tick> resume(
            String stateKey, Instant restoredTo, boolean knowsSeries, Instant end) {
        var ticks = new ArrayList<GroupRun.Tick>();
        if (stateKey.equals(group.key())) {
            ticks.addAll(toRepeat(restoredTo, knowsSeries ? 0 : REWRITTEN, end));
        } else {
            settledTo = context.progress().lastEvaluation(stateKey);
        }
        ticks.addAll(missedBefore(end));
        return ticks;
    }

    /// Applies the downtime policy to evaluations missed before `end`, and returns those to run.
    List<GroupRun.Tick> missedBefore(Instant end) {
        Instant known = context.progress().lastEvaluation(group.key());
        Instant from = known.isAfter(settledTo) ? known : settledTo;
        if (from.equals(Instant.MIN)) {
            return List.of();
        }
        List<Instant> owed =
                slots.between(from, end, context.settings().operation().mostCaughtUp() + 1);
        return recover(owed, letGo(from, owed.isEmpty() ? end : owed.getFirst()));
    }

    private List<GroupRun.Tick> toRepeat(Instant restoredTo, int minimum, Instant end) {
        RuleSettings.Operation operation = context.settings().operation();
        RuleGroupMark mark = context.progress().of(group.key()).orElse(null);
        Instant oldest = end.minus(group.interval().multipliedBy(operation.mostCaughtUp() + 2L));
        if (mark == null
                || operation.downtime() != RuleSettings.Downtime.RECHECK
                || !mark.slot().isBefore(end)
                || !mark.slot().isAfter(oldest)) {
            return List.of();
        }
        var ticks = new ArrayList<GroupRun.Tick>();
        for (RuleGroupMark.Tick past : mark.ticks()) {
            boolean evaluated = past.kind() == Kind.IN_TIME || past.kind() == Kind.CAUGHT_UP;
            if (evaluated && (ticks.size() < minimum || past.slot().isAfter(restoredTo))) {
                ticks.add(GroupRun.Tick.again(past.slot()));
            }
        }
        return ticks.reversed();
    }

    /// Slots too far back to be caught up.
    private long letGo(Instant from, Instant first) {
        long count = Duration.between(from, first).plusMillis(1).dividedBy(group.interval()) - 1;
        if (count > 0) {
            passed.add(tick(Slots.millis(first.minus(group.interval())), Kind.LET_GO));
            context.metrics().beats(group.spec().key(), count, count);
        }
        return Math.max(0, count);
    }

    private List<GroupRun.Tick> recover(List<Instant> owed, long left) {
        var ticks = new ArrayList<GroupRun.Tick>();
        long frozen = left;
        switch (context.settings().operation().downtime()) {
            case RECHECK -> recheck(owed, ticks);
            case COUNT -> {
                frozen = 0;
                owed.forEach(at -> passed.add(tick(at, Kind.LET_GO)));
            }
            case FREEZE -> {
                frozen += owed.size();
                owed.forEach(at -> passed.add(tick(at, Kind.LET_GO)));
            }
        }
        if (!owed.isEmpty()) {
            settledTo = owed.getLast();
        }
        if (frozen > 0) {
            freeze(group.interval().multipliedBy(frozen));
        }
        return ticks;
    }

    /// As many as can be caught up soon, the newest among them: while they are, nobody is paged. A
    /// `for` goes on over those between them.
    private void recheck(List<Instant> owed, List<GroupRun.Tick> ticks) {
        Duration took =
                context.progress()
                        .of(group.spec().key())
                        .map(RuleGroupMark::took)
                        .filter(Duration::isPositive)
                        .orElse(Duration.ofNanos(1));
        long most = Math.max(2, SOON.dividedBy(took));
        int step = (int) Math.ceilDiv(owed.size(), most);
        for (int i = 0; i < owed.size(); i++) {
            int left = owed.size() - 1 - i;
            if (step > 0 && left % step == 0) {
                ticks.add(GroupRun.Tick.caughtUp(owed.get(i), left > 0));
            } else {
                passed.add(tick(owed.get(i), Kind.LET_GO));
                context.metrics().beats(group.spec().key(), 1, 1);
            }
        }
    }

    private void freeze(Duration by) {
        Instant at = context.loop().now();
        group.rules().stream()
                .filter(rule -> rule.spec() instanceof RuleSpec.Alerting)
                .forEach(rule -> context.alerting().freeze(rule, by, at));
    }

    private RuleGroupMark.Tick tick(Instant slot, Kind kind) {
        return new RuleGroupMark.Tick(slot, context.self(), Duration.ZERO, Duration.ZERO, 0, kind);
    }

    /// Passes over a slot, for the evaluation before is still under way.
    void skip(Instant slot) {
        settledTo = slot;
        passed.add(tick(settledTo, Kind.TOO_SLOW));
        if (passed.size() > RuleGroupMark.MOST_TICKS) {
            passed.removeFirst();
        }
        Instant now = context.loop().now();
        group.rules()
                .forEach(rule ->
                        rule.history()
                                .add(
                                        EvaluationHistory.Evaluation.skipped(
                                                settledTo,
                                                now,
                                                "the evaluation before was still running")));
    }

    /// The group's history once a slot has been evaluated.
    List<RuleGroupMark.Tick> historyAfter(GroupRun run) {
        int failed =
                (int)
                        group.rules().stream()
                                .filter(rule -> rule.health() == RuleHealth.ERROR)
                                .count();
        Duration late = Duration.between(run.tick().slot(), run.started());
        passed.add(
                new RuleGroupMark.Tick(
                        run.tick().slot(),
                        context.self(),
                        late.isNegative() ? Duration.ZERO : late,
                        run.took(),
                        failed,
                        run.tick().kind()));
        List<RuleGroupMark.Tick> before =
                context.progress()
                        .of(group.spec().key())
                        .map(RuleGroupMark::ticks)
                        .orElse(List.of());
        List<RuleGroupMark.Tick> all = RuleGroupMark.joined(before, passed);
        passed.clear();
        return all;
    }
}
