package tocsin.rules.internal.schedule;

import static tocsin.duration.internal.Instants.earlier;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleManager;
import tocsin.rules.internal.evaluation.RuleContext;
import tocsin.rules.internal.group.PushedExpression;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleGroup;
import tocsin.rules.internal.group.RuleIndex;
import tocsin.rules.internal.group.SeriesName;
import tocsin.rules.internal.replicated.AlertTimeline.Span;
import tocsin.rules.internal.replicated.MapWrites;
import tocsin.rules.internal.replicated.RewindStatus;
import tocsin.rules.internal.replicated.RewindStatusSchema;
import tocsin.rules.internal.state.LateSamples;
import tocsin.rules.internal.time.Deadline;
import tocsin.rules.internal.time.RuleTiming;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Makes rules give Prometheus's results although their samples are pushed, and may be late.
///
/// A late sender looks like a dead one, so nothing is guessed. Every result is plain PromQL on the
/// samples that are stored, and three mechanisms surround it:
///
/// 1. **Settle.** The evaluation for time T starts a little after T, so that scrapes are whole
///    ([Settle]).
/// 2. **Hold.** The resolution of an alert whose series are overdue is postponed (`Sender`).
/// 3. **Rewind.** A sender that has delivered a backlog ([Backlogs]) marks the rules that select
///    its series ([RewindQueue]). They are evaluated again from that time ([RewindRound]), which
///    replaces their state and results. The `Sender` then sends the difference.
///
/// Repeating a rewind changes nothing, so a restart or a new owner repeats any that may not have
/// finished. The teams' rewinds take turns, one step at a time. Confined to the rules loop.
final class Rewinder implements LateSamples {
    /// A member's status names the unfinished rewinds of alerting rules, which a new owner repeats.
    /// Its status with this suffix has all that its own next process must repeat.
    private static final String OWN = "/own";

    private final RuleContext context;
    private final EventLoop loop;
    private final RuleTiming.Rewinding timing;
    private final GroupOwnership cluster;
    private final ReplicatedMap<String, RewindStatus> statuses;
    private final Settle settle;
    private final Arrivals arrivals;
    private final Isolation isolation;
    private final RewindQueue queue;
    private final RewindMetrics metrics;
    private final Map<Optional<Scope>, Lane> lanes = new LinkedHashMap<>();

    /// The running step of a rewind, and those of other lanes that wait for it.
    private final ArrayDeque<Runnable> steps = new ArrayDeque<>();

    private boolean checkScheduled;
    private boolean started;
    private boolean stopped;

    /// On the monotonic clock: until when evaluations pause after a restart.
    private long resumesAt;

    /// The marks of the rewinds that have started since the status was last renewed.
    private OldestMarks recentlyRewound = OldestMarks.NONE;

    /// The rewinds of one team.
    private final class Lane {
        private final Optional<Scope> team;
        private final Deadline quiet = new Deadline(loop, timing.quiet());
        private final Deadline maxWait = new Deadline(loop, timing.maxWait());
        private Deadline pause = new Deadline(loop, Duration.ZERO);
        private boolean marked;
        private Optional<RewindRound> round = Optional.empty();

        Lane(Optional<Scope> team) {
            this.team = team;
        }

        void marked() {
            marked = true;
            quiet.restart();
            maxWait.startIfClear();
            checkSoon();
        }

        /// Whether the marks have stopped and all groups can take part, or the wait is over.
        boolean isDue() {
            return marked
                    && round.isEmpty()
                    && !pause.isPending()
                    && (!maxWait.isPending()
                            || (!quiet.isPending()
                                    && queue.groups(team).noneMatch(GroupScheduler::isResuming)));
        }

        void start() {
            marked = false;
            maxWait.clear();
            long start = loop.monotonicNanos();
            var planned =
                    new RewindRound(
                            context,
                            queue,
                            metrics,
                            team,
                            Rewinder.this::step,
                            () -> ended(Duration.ofNanos(loop.monotonicNanos() - start)));
            if (planned.plan(Rewinder.this, Rewinder.this::isRunning)) {
                round = Optional.of(planned);
                recentlyRewound = recentlyRewound.with(planned.oldest());
                planned.advance();
            }
        }

        /// The pause is as long as the rewind took, so one team's use at most half a core.
        private void ended(Duration took) {
            round = Optional.empty();
            pause = new Deadline(loop, took);
            pause.restart();
            metrics.rewound(took);
            checkSoon();
        }
    }

    /// @param groups a live view of the running groups
    Rewinder(
            RuleManager.Surroundings around,
            RuleContext context,
            Map<String, GroupScheduler> groups) {
        this.context = context;
        this.loop = context.loop();
        this.timing = context.timing().rewinding();
        this.cluster = around.ownership();
        this.statuses = around.replication().open(new RewindStatusSchema(), loop);
        Supplier<Duration> maxSettle = () -> context.settings().operation().maxSettle();
        this.settle = new Settle(loop, context.timing().settling(), maxSettle);
        var lagStarts = new LagStarts(around.replication(), loop);
        this.arrivals = new Arrivals(loop, settle, timing, maxSettle, lagStarts, this::checkSoon);
        this.queue =
                new RewindQueue(
                        groups,
                        loop,
                        context.timing().ownership(),
                        team -> lanes.computeIfAbsent(team, Lane::new).marked());
        this.isolation = new Isolation(context, cluster, arrivals, this::markAll);
        this.metrics = new RewindMetrics(context.metrics().registry(), settle);
        this.resumesAt = loop.monotonicNanos();
        context.rivals().follow(queue::evaluates);
        cluster.watch(() -> loop.surely(this::onMembersChanged));
    }

    /// Call it when the groups have been replaced, and before the new ones start.
    void rulesLoaded() {
        queue.rulesLoaded();
        arrivals.watch(queue.index().readMetrics());
        context.expressions().watch(arrivals);
        if (!started && !queue.index().all().isEmpty()) {
            started = true;
            statuses.forEach((_, status) -> settle.assume(status.settle()));
            statuses.get(context.self()).ifPresent(this::continueFrom);
            statuses.get(context.self() + OWN).ifPresent(this::continueFrom);
        }
    }

    /// After a restart, groups wait one settle time for what the senders have queued. They are
    /// rewound for the time that the previous process left unfinished, and for the samples that
    /// arrived before the rules were loaded. Either is part of a backlog, whose first samples that
    /// process may have received without recognizing it.
    private void continueFrom(RewindStatus status) {
        resumesAt = loop.monotonicNanos() + settle.get().toNanos();
        Instant unseen = status.updatedAt().minus(context.settings().operation().maxSettle());
        arrivals.backlogs().continueFrom(unseen);
        for (RuleIndex.Entry entry : queue.index().all()) {
            Instant unwatched = Instant.ofEpochMilli(entry.expression().oldestUnwatched());
            Instant known = status.pending().filter(unwatched::isAfter).orElse(unwatched);
            queue.mark(
                    entry.rule().key(),
                    known.isBefore(unseen)
                            ? known.minus(timing.currentAge().multipliedBy(2))
                            : unseen);
        }
    }

    /// How long a group's evaluations wait after their time.
    Duration settle(RuleGroup group) {
        Duration left = settle.get().minus(group.queryOffset());
        return group.readsPushedSamples() && left.isPositive() ? left : Duration.ZERO;
    }

    /// How long a group still waits after a restart; negative when it does not.
    Duration untilResumed(RuleGroup group) {
        return group.readsPushedSamples()
                ? Duration.ofNanos(resumesAt - loop.monotonicNanos())
                : Duration.ZERO;
    }

    /// Call it before a group reads the samples for a time.
    void evaluating(RuleGroup group, Instant slot) {
        if (group.readsPushedSamples()) {
            arrivals.evaluating(group.sampleMillis(slot));
        }
    }

    /// Marks the rules that late samples affect. A group calls it before it moves on to a new time,
    /// which has then seen them.
    void noticeLateSamples() {
        arrivals.drain().forEach(queue::late);
    }

    void recorded(RuleGroup group, Instant slot) {
        queue.recorded(group, slot);
    }

    /// A peer that hands a group over has evaluated it meanwhile, so no sender has a queue that is
    /// worth waiting for.
    void acquired(RuleGroup group, boolean handedOver) {
        if (handedOver && group.readsPushedSamples()) {
            resumesAt = loop.monotonicNanos();
        }
        queue.acquired(group, unfinishedElsewhere(), handedOver);
    }

    /// From where the members were rewinding alerting rules, or [Instant#MAX].
    private Instant unfinishedElsewhere() {
        var times = new ArrayList<Instant>();
        Instant since = loop.now().minus(timing.reach());
        statuses.forEach((key, status) ->
                status.pending()
                        .filter(_ -> !key.endsWith(OWN) && status.updatedAt().isAfter(since))
                        .ifPresent(times::add));
        return times.stream().min(Comparator.naturalOrder()).orElse(Instant.MAX);
    }

    @Override
    public List<RuleIndex.Source> sources(Rule rule) {
        return queue.index().sources(rule);
    }

    @Override
    public boolean awaitsRewind(Rule rule) {
        noticeLateSamples();
        return queue.contains(rule.key()) || isRunning(rule.key());
    }

    @Override
    public boolean isContested(Rule rule, Fingerprint alert) {
        return context.rivals().contains(new RuleAlertKey(rule.key(), alert));
    }

    @Override
    public boolean isArriving(RuleGroup group, Labels series) {
        return arrivals.backlogs()
                .isArriving(series, group.queryOffset().toMillis(), loop.now().toEpochMilli());
    }

    @Override
    public Optional<ToLongFunction<Labels>> firstUnseen(
            RuleGroup group, PushedExpression expression, Instant slot) {
        Backlogs backlogs = arrivals.backlogs();
        for (String metric : backlogs.oldMetrics()) {
            var name = new SeriesName(metric, "");
            if (expression.reads().stream().anyMatch(read -> name.isReadBy(read.matchers()))) {
                long start = slot.plus(settle(group)).toEpochMilli();
                return Optional.of(series -> backlogs.firstUnseenAt(series, start));
            }
        }
        return Optional.empty();
    }

    private boolean isRunning(String ruleKey) {
        return rounds().anyMatch(round -> round.contains(ruleKey));
    }

    private Stream<RewindRound> rounds() {
        return lanes.values().stream().flatMap(lane -> lane.round.stream());
    }

    /// Asks for a rule's evaluations from this time on to be repeated.
    void rewind(Rule rule, Instant from) {
        queue.mark(rule.key(), from);
    }

    private void markAll(Instant from) {
        queue.index().all().forEach(entry -> rewind(entry.rule(), from));
    }

    @Override
    public boolean isInMajority() {
        return cluster.isInMajority();
    }

    @Override
    public boolean awaitsPeers(Instant at) {
        return isolation.awaitsPeers(at);
    }

    @Override
    public Optional<Span> lastCutOff() {
        return isolation.lastCutOff();
    }

    @Override
    public Optional<Instant> cutOffSince() {
        return isolation.cutOffSince();
    }

    boolean hasJustRejoined() {
        return isolation.hasJustRejoined();
    }

    private void onMembersChanged() {
        isolation.update();
        Instant now = loop.now();
        arrivals.backlogs()
                .disturbed(
                        now.minus(context.timing().senderSilence()).toEpochMilli(),
                        now.plus(timing.currentAge()).toEpochMilli());
    }

    private void checkSoon() {
        if (!checkScheduled && !stopped) {
            checkScheduled = true;
            loop.after(timing.checkInterval(), this::check);
        }
    }

    private void check() {
        checkScheduled = false;
        if (stopped) {
            return;
        }
        noticeLateSamples();
        publish(/* mayAdvance= */ false);
        lanes.values()
                .removeIf(lane -> !lane.marked && lane.round.isEmpty() && !lane.pause.isPending());
        List<Lane> due = lanes.values().stream().filter(Lane::isDue).toList();
        if (!due.isEmpty()) {
            context.rivals().drainLostStarts(queue::mark);
        }
        if (lanes.isEmpty() || !due.isEmpty()) {
            arrivals.backlogs().sweep(loop.now().toEpochMilli());
            arrivals.backlogs().takeDueBeforeStart().ifPresent(this::markAll);
            noticeLateSamples();
            due.forEach(Lane::start);
        }
        Instant oldest = unfinished().any();
        metrics.lag(
                oldest.isBefore(loop.now()) ? Duration.between(oldest, loop.now()) : Duration.ZERO);
        if (!lanes.isEmpty()) {
            checkSoon();
        }
    }

    /// Runs a step of a rewind off the loop, after those that were asked for before.
    private void step(Runnable step) {
        steps.add(step);
        if (steps.size() == 1) {
            runStep();
        }
    }

    private void runStep() {
        Runnable step = steps.element();
        context.io()
                .execute(() -> {
                    try {
                        step.run();
                    } finally {
                        loop.surely(() -> {
                            steps.remove();
                            if (!steps.isEmpty()) {
                                runStep();
                            }
                        });
                    }
                });
    }

    private OldestMarks unfinished() {
        return rounds().map(RewindRound::oldest).reduce(queue.oldest(), OldestMarks::with);
    }

    /// Renews this member's status. A finished rewind stays in it until the next call, because its
    /// groups may have been handed over just before.
    void renew() {
        arrivals.backlogs().forgetOld(loop.now().toEpochMilli());
        isolation.alert(
                queue.index().all().stream()
                        .anyMatch(entry ->
                                entry.rule().alertsOnPushedSamples() && !entry.group().isShadow()));
        if (!queue.index().all().isEmpty()) {
            publish(/* mayAdvance= */ true);
        }
        recentlyRewound = OldestMarks.NONE;
    }

    /// A new process would see only the rest of a backlog that is still arriving.
    private void publish(boolean mayAdvance) {
        OldestMarks marks = unfinished().with(recentlyRewound);
        Instant arriving = arrivals.backlogs().oldestArriving();
        publish(context.self(), marks.alerting(), mayAdvance);
        publish(context.self() + OWN, earlier(marks.any(), arriving), mayAdvance);
    }

    private void publish(String key, Instant pending, boolean mayAdvance) {
        if (mayAdvance
                || pending.isBefore(
                        statuses.get(key).flatMap(RewindStatus::pending).orElse(Instant.MAX))) {
            MapWrites.put(
                    statuses,
                    key,
                    new RewindStatus(
                            Optional.of(pending).filter(Instant.MAX::isAfter),
                            settle.get(),
                            loop.now()));
        }
    }

    /// Leaves the unfinished rewinds to the next owner or process.
    void stop() {
        if (!stopped) {
            noticeLateSamples();
            renew();
            stopped = true;
        }
    }
}
