package tocsin.rules;

import tocsin.rules.RuleGroupMark.Kind;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// One evaluation of a group. A rule starts when the rules that it depends on have written their
/// results. Independent rules run concurrently, within the concurrency limit. Confined to the rules
/// loop.
final class GroupRun {
    private final RuleGroup group;
    private final RuleContext context;
    private final Tick tick;
    private final Consumer<GroupRun> onFinish;
    private final Instant started;
    private final long startedNanos;
    private final BitSet begun = new BitSet();
    private final BitSet done = new BitSet();
    private final Predicate<Rule> permitted;
    private int running;
    private boolean complete = true;

    /// A scheduled evaluation.
    ///
    /// @param owned whether the rules that need an owner run too
    /// @param kind on time or caught up
    /// @param quiet whether sending alerts is left to an evaluation that follows immediately
    /// @param again whether it repeats an evaluation of a previous owner or process
    record Tick(Instant slot, boolean owned, Kind kind, boolean quiet, boolean again) {
        static Tick inTime(Instant slot, boolean owned) {
            return new Tick(slot, owned, Kind.IN_TIME, false, false);
        }

        static Tick caughtUp(Instant slot, boolean quiet) {
            return new Tick(slot, true, Kind.CAUGHT_UP, quiet, false);
        }

        static Tick again(Instant slot) {
            return new Tick(slot, true, Kind.CAUGHT_UP, true, true);
        }

        boolean isLate(Instant now, Duration interval) {
            return Duration.between(slot, now).compareTo(interval.dividedBy(2)) > 0;
        }

        /// A late evaluation of a shared group counts as caught up, because another member may have
        /// continued the group during a process pause.
        Tick asOf(Instant now, RuleGroup group) {
            return group.isShared() && isLate(now, group.interval())
                    ? new Tick(slot, owned, Kind.CAUGHT_UP, quiet, again)
                    : this;
        }

        /// Whether this is a missed evaluation that is being caught up.
        boolean isPast() {
            return kind == Kind.CAUGHT_UP;
        }
    }

    GroupRun(
            RuleGroup group,
            RuleContext context,
            Tick tick,
            Predicate<Rule> permitted,
            Consumer<GroupRun> onFinish) {
        this.permitted = permitted;
        this.group = group;
        this.context = context;
        this.tick = tick;
        this.onFinish = onFinish;
        this.started = context.loop().now();
        this.startedNanos = context.loop().monotonicNanos();
    }

    Tick tick() {
        return tick;
    }

    Instant started() {
        return started;
    }

    Duration took() {
        return Duration.ofNanos(context.loop().monotonicNanos() - startedNanos);
    }

    /// Whether no rule's result was discarded.
    boolean isComplete() {
        return complete;
    }

    private boolean isPermitted(Rule rule) {
        boolean result = permitted.test(rule);
        complete &= result;
        return result;
    }

    void start(Set<Rule> selected) {
        for (int i = 0; i < group.rules().size(); i++) {
            Rule rule = group.rules().get(i);
            if (!selected.contains(rule) || !isPermitted(rule)) {
                begun.set(i);
                done.set(i);
            } else if (tick.again()) {
                rule.forgetSeries();
            }
        }
        pump();
    }

    private void pump() {
        var ready = new ArrayList<Integer>();
        for (int i = begun.nextClearBit(0);
                i < group.rules().size();
                i = begun.nextClearBit(i + 1)) {
            if (isReady(i)) {
                if (running > 0 && !context.permits().take()) {
                    break;
                }
                begun.set(i);
                running++;
                ready.add(i);
            }
        }
        ready.forEach(this::begin);
        if (running == 0 && done.cardinality() == group.rules().size()) {

            onFinish.accept(this);
        }
    }

    private boolean isReady(int index) {
        for (int before : group.waitsFor(index)) {
            if (!done.get(before)) {
                return false;
            }
        }
        return true;
    }

    private void begin(int index) {
        Rule rule = group.rules().get(index);
        new RuleRun(group, rule, tick, context, () -> isPermitted(rule), () -> ended(index))
                .start();
    }

    private void ended(int index) {
        done.set(index);
        running--;
        if (running > 0) {
            context.permits().giveBack();
        }
        pump();
    }
}
