package tocsin.rules;

import org.jspecify.annotations.Nullable;

import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides when a group is evaluated. Evaluations never overlap: while one is slow, the newest due
/// evaluation waits and the others are skipped. Evaluations missed during downtime run later, at
/// their original timestamps. Confined to the rules loop.

final class GroupScheduler implements OwnershipStateMachine.Schedule {
    /// This many overruns in a row indicate a slow group. A single one may be a process pause.
    private static final int SLOW_AFTER_OVERRUNS = 2;

    private final RuleGroup group;
    private final RuleContext context;
    private final Duration interval;
    private final Slots slots;
    private final GroupEvaluator evaluator;
    private final StateRecovery recovery;
    private final OwnershipStateMachine ownership;
    private final CatchUpPlanner planner;
    private final ArrayDeque<GroupRun.Tick> due = new ArrayDeque<>();
    private Set<String> inputs = Set.of();
    private EventLoop.@Nullable Timer timer;
    private Optional<Instant> lastSlot = Optional.empty();
    private int overruns;
    private boolean running;
    private boolean catchingUp;
    private boolean stopped;
    private Runnable onStopped = () -> {};

    /// Whether the previous evaluation's series were written by this process.
    private boolean knowsSeries;

    GroupScheduler(RuleGroup group, RuleContext context) {
        this.group = group;
        this.context = context;
        this.interval = group.interval();
        this.slots = Slots.of(group.spec().file(), group.spec().name(), interval);
        this.evaluator = new GroupEvaluator(group, context);
        this.recovery = new StateRecovery(group, context);
        this.planner = new CatchUpPlanner(group, context, slots);
        this.ownership = new OwnershipStateMachine(group.key(), context, recovery, this);
    }

    RuleGroup group() {
        return group;
    }

    GroupEvaluator evaluator() {
        return evaluator;
    }

    StateRecovery recovery() {
        return recovery;
    }

    OwnershipStateMachine ownership() {
        return ownership;
    }

    /// Whether no rule of the group runs on this member.
    boolean isElsewhere() {
        return group.isShared() && !ownership.isOwner();
    }

    boolean isIdle() {
        return !running && due.isEmpty();
    }

    @Override
    public boolean isEvaluating() {
        return running;
    }

    @Override
    public boolean isUpToDate() {
        return !hasMissedEvaluations()
                && group.rules().stream()
                        .noneMatch(rule -> rule.awaitsRestoration() && !rule.isFresh());
    }

    private boolean hasMissedEvaluations() {
        return due.stream().anyMatch(GroupRun.Tick::isPast);
    }

    /// Sets the groups that record this group's inputs.
    void waitsFor(Set<String> groups) {
        inputs = groups;
    }

    /// Continues the schedule of the version of this group before a reload.
    void continueFrom(GroupScheduler before) {
        if (before.interval.equals(interval)) {
            lastSlot = before.lastSlot;
        }
        knowsSeries = before.knowsSeries;
        planner.continueFrom(before.planner);
        evaluator.continueFrom(before.evaluator);
    }

    void start() {
        if (stopped) {
            return;
        }
        Instant last = lastSlot.orElse(slots.atOrBefore(context.loop().now()));
        lastSlot = Optional.of(last);
        context.metrics().groupStarted(group.key(), interval, group.rules().size());
        context.barrier().begins(group.key(), slots, last.plus(interval));
        arm(last.plus(interval));
        recovery.recoverInputState();
        refresh();
        if (!ownership.isOwner()) {
            ownershipLost();
        }
    }

    @Override
    public void refresh() {
        if (!stopped && lastSlot.isPresent()) {
            ownership.review();
            startNext();
        }
    }

    @Override
    public void ownershipAcquired(Instant restoredTo) {
        // Rule state and alerts replicate separately, so a crash can lose the alert alone.
        Instant lastEvaluation = Collections.max(List.of(restoredTo, Instant.EPOCH));
        group.rules()
                .forEach(rule ->
                        rule.unconfirmedSince(
                                lastEvaluation.minus(ClusterTiming.DEFAULT.syncTimeout())));
        String stateKey = recovery.stateKey();
        context.progress()
                .of(stateKey)
                .ifPresent(mark -> Rule.recall(group.rules(), stateKey, mark));
        List<GroupRun.Tick> missed =
                planner.resume(
                        stateKey, restoredTo, knowsSeries, lastSlot.orElseThrow().plus(interval));
        if (!missed.isEmpty()) {
            due.clear();
            due.addAll(missed);
            catchingUp = true;
        }
    }

    /// Writes no stale markers, because the new owner continues the series.
    @Override
    public void ownershipLost() {
        group.rules().stream().filter(group::needsOwner).forEach(Rule::disown);
        knowsSeries &= !group.isShared();
        planner.reset();
        List<GroupRun.Tick> local =
                due.stream()
                        .filter(tick -> !group.isShared() && !tick.isPast())
                        .map(tick -> GroupRun.Tick.inTime(tick.slot(), false))
                        .toList();
        due.clear();
        due.addAll(local);
    }

    private void arm(Instant next) {
        // The cap matters when the wall clock has briefly jumped back by hours.
        Duration left = Duration.between(context.loop().now(), next);
        timer = context.loop().after(left.compareTo(interval) < 0 ? left : interval, this::onTimer);
    }

    private void onTimer() {
        if (stopped) {
            return;
        }
        Instant now = context.loop().now();
        if (now.isBefore(lastSlot.orElseThrow())) {
            rewindTo(now);
        }
        Instant last = lastSlot.orElseThrow();
        Instant next = last.plus(interval);
        if (now.isBefore(next)) {
            arm(next);
            return;
        }
        // A late timer indicates a process pause, not a slow evaluation.
        catchingUp |= now.isAfter(next.plus(interval.dividedBy(10)));
        Instant slot = slots.atOrBefore(now);
        arm(slot.plus(interval));
        ownership.review();
        lastSlot = Optional.of(slot);
        onDue(slot, Math.max(1, Duration.between(last, slot).dividedBy(interval)));
    }

    /// Handles a wall clock that was set back: the times after `now` will come again.
    private void rewindTo(Instant now) {
        Instant last = slots.atOrBefore(now);
        lastSlot = Optional.of(last);
        due.removeIf(tick -> tick.slot().isAfter(now));
        context.barrier().startsOver(group.key(), last.plus(interval));
    }

    private void onDue(Instant slot, long iterations) {
        if (isElsewhere()) {
            if (!recovery.stateKey().equals(group.key())) {
                // The owner has another path, and so other evaluation times, for this group.
                context.barrier().done(group.key(), slot);
            }
        } else if (running && !isCatchingUp()) {
            waitForSlowEvaluation(slot, iterations);
        } else {
            if (ownership.isOwner()) {
                due.addAll(planner.missedBefore(slot));
            }
            long caughtUp = Math.min(due.size(), iterations - 1);
            context.metrics()
                    .iterations(group.key(), iterations - caughtUp, iterations - 1 - caughtUp);
            enqueue(slot);
            startNext();
        }
    }

    private void enqueue(Instant slot) {
        due.add(GroupRun.Tick.inTime(Slots.millis(slot), ownership.isOwner()));
        if (ownership.isOwner()) {
            planner.settled(Slots.millis(slot));
        }
    }

    /// As in Prometheus, only the newest due evaluation waits.
    private void waitForSlowEvaluation(Instant slot, long iterations) {
        if (ownership.isOwner()) {
            group.rules().forEach(rule -> context.resendFiring(rule, interval, slot));
        }
        long skipped = iterations;
        if (hasMissedEvaluations()) {
            planner.skip(Slots.millis(slot));
        } else {
            skipped += due.size() - 1;
            due.forEach(tick -> planner.skip(tick.slot()));
            due.clear();
            enqueue(slot);
        }
        context.metrics().iterations(group.key(), iterations, skipped);
    }

    /// Whether the group is behind because of downtime, so that due evaluations may queue up.
    private boolean isCatchingUp() {
        return catchingUp
                && overruns < SLOW_AFTER_OVERRUNS
                && due.size() < context.settings().operation().mostCaughtUp();
    }

    private void startNext() {
        if (running || due.isEmpty()) {
            return;
        }
        running = true;
        GroupRun.Tick next = due.remove();
        Instant now = context.loop().now();
        GroupRun.Tick tick = next.asOf(now, group);
        catchingUp = tick.isPast() || next.isLate(now, interval);
        long term = ownership.term();
        context.barrier()
                .await(
                        inputs,
                        tick.slot(),
                        context.settings().operation().inputWait(),
                        missingInputs -> {
                            if (!missingInputs.isEmpty()) {
                                context.metrics().inputWaitTimedOut(group.key());
                            }
                            run(tick, term);
                        });
    }

    private void run(GroupRun.Tick tick, long term) {
        if (!ownership.hasUsableSamples()) {
            planner.giveBack(tick.slot());
            finish(tick);
            return;
        }
        evaluator.evaluate(
                tick,
                rule ->
                        ownership.hasUsableSamples()
                                && (!group.needsOwner(rule) || ownership.term() == term),
                run -> {
                    overruns = run.took().compareTo(interval) < 0 ? 0 : overruns + 1;
                    if (run.isComplete() && ownership.term() == term) {
                        commit(run);
                    }
                    finish(tick);
                });
    }

    private void commit(GroupRun run) {
        GroupRun.Tick tick = run.tick();
        knowsSeries = true;
        if (tick.owned() && !tick.again()) {
            ownership.evaluated(tick.slot());
            evaluator.checkpoint(tick.slot(), ownership.epoch(), planner.historyAfter(run));
        }
    }

    private void finish(GroupRun.Tick tick) {
        running = false;
        if (stopped) {
            close();
        } else {
            context.barrier().done(group.key(), tick.slot());
            refresh();
        }
    }

    /// Stops scheduling, and calls `then` when any running evaluation has finished.
    void stop(Runnable then) {
        stopped = true;
        due.stream()
                .filter(tick -> !tick.again())
                .findFirst()
                .ifPresent(tick -> planner.giveBack(tick.slot()));
        due.clear();
        if (timer != null) {
            timer.cancel();
        }
        onStopped = then;
        if (!running) {
            close();
        }
    }

    private void close() {
        context.metrics().groupStopped(group.key());
        group.close();
        onStopped.run();
    }
}
