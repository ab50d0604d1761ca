package tocsin.rules.internal.schedule;

import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleManager;
import tocsin.rules.internal.evaluation.RuleContext;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleGroup;
import tocsin.rules.internal.group.RuleIndex;
import tocsin.rules.internal.replicated.MapWrites;
import tocsin.rules.internal.replicated.RewindStatus;
import tocsin.rules.internal.replicated.RewindStatusSchema;
import tocsin.rules.internal.state.LateSamples;
import tocsin.rules.internal.time.Deadline;
import tocsin.rules.internal.time.RuleTiming;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Makes rules give Prometheus's results although their samples are pushed, and may be late.
///
/// A late sender looks like a dead one, so nothing is guessed. Every result is plain PromQL on the
/// samples that are stored, and three mechanisms surround it:
///
/// 1. **Settle.** The evaluation for time T starts a little after T, so that scrapes are whole
///    ([Settle]).
/// 2. **Hold.** An alert that leaves the result while its series are overdue keeps its state, for
///    at most the tolerance (`AlertFold`).
/// 3. **Rewind.** A sample for a time that was already evaluated marks the rules that read it
///    ([RewindQueue]). When the backlog has arrived, they are evaluated again from that time
///    ([RewindRound]). Stored results are replaced, missed incidents are sent, and wrong ones are
///    resolved (`Reconciliation`). Until then, a new alert on a backlog's series ([LaggedSeries])
///    is not sent, because a missed incident cannot be notified once a later one is.
///
/// So punctual senders give Prometheus's pages and values, except for later resolutions. Within the
/// tolerance, a lag ends no alert. Once the samples are complete, every incident in them has been
/// sent, and the recorded series are Prometheus's. Repeating a rewind changes nothing, so a restart
/// or a new owner repeats any that may not have finished.
///
/// Confined to the rules loop.
final class Rewinder implements LateSamples {
    /// The pause after a rewind is this fraction of the time that it covered.
    private static final int PAUSE_DIVISOR = 4;

    private final RuleContext context;
    private final EventLoop loop;
    private final RuleTiming.Rewinding timing;
    private final GroupOwnership cluster;
    private final ReplicatedMap<String, RewindStatus> statuses;
    private final Settle settle;
    private final LaggedSeries lagged;
    private final Arrivals arrivals;
    private final RewindQueue queue;
    private final BacklogWait wait;
    private final RewindMetrics metrics;
    private Optional<RewindRound> round = Optional.empty();

    /// Whether late samples are among the causes of the queue's marks, and of the running rewind.
    private boolean backlogQueued;

    private boolean backlogInRound;

    /// Whether marks of a group that was taken over are queued. Its alerts are held until they are
    /// rewound, so they do not wait for the pause.
    private boolean takeoverQueued;

    private boolean checkScheduled;
    private boolean started;
    private boolean stopped;
    private boolean inMajority = true;
    private Instant majorityLostAt = Instant.MIN;
    private final Deadline rejoinWait;

    /// On the monotonic clock: until when evaluations pause after a restart, and when the last
    /// round ended.
    private long resumesAt;

    private long roundEndedAt;
    private Duration roundTook = Duration.ZERO;

    /// The time that the last round covered; zero if it was interrupted.
    private Duration roundCovered = Duration.ZERO;

    /// The oldest time that a rewind has started from since the status was last renewed.
    private Instant recentlyRewound = Instant.MAX;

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
        this.lagged = new LaggedSeries(loop, maxSettle);
        this.arrivals = new Arrivals(loop, settle, lagged, this::checkSoon);
        this.wait = new BacklogWait(loop, timing);
        this.queue = new RewindQueue(groups, this::onMarked);
        this.metrics = new RewindMetrics(context.metrics().registry(), settle);
        this.rejoinWait = new Deadline(loop, timing.rejoinWait());
        this.resumesAt = loop.monotonicNanos();
        this.roundEndedAt = resumesAt;
        cluster.watch(() -> loop.surely(this::onMembersChanged));
    }

    /// Call it when the groups have been replaced, and before the new ones start.
    void rulesLoaded() {
        queue.rulesLoaded();
        arrivals.separate(
                queue.index().all().stream()
                        .flatMap(entry -> entry.rule().scope().stream())
                        .distinct()
                        .toList());
        lagged.watch(queue.index().readMetrics());
        context.expressions().watch(arrivals);
        if (!started && !queue.index().all().isEmpty()) {
            started = true;
            statuses.forEach((_, status) -> settle.assume(status.settle()));
            statuses.get(context.self()).ifPresent(this::continueFrom);
        }
    }

    /// After a restart, groups wait one settle time for what the senders have queued. They are
    /// rewound for the time that the previous process left unfinished, and for the samples that
    /// arrived before the rules were loaded.
    private void continueFrom(RewindStatus status) {
        resumesAt = loop.monotonicNanos() + settle.get().toNanos();
        Instant unseen = status.updatedAt().minus(context.settings().operation().maxSettle());
        Instant from = status.pending().filter(unseen::isAfter).orElse(unseen);
        for (RuleIndex.Entry entry : queue.index().all()) {
            Instant unwatched = Instant.ofEpochMilli(entry.expression().oldestUnwatched());
            queue.mark(entry.rule().key(), Collections.min(List.of(from, unwatched)));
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
        arrivals.drain((origin, range) -> {
            queue.late(origin, range);
            backlogQueued |= wait.isRunning();
        });
    }

    void recorded(RuleGroup group, Instant slot) {
        queue.recorded(group, slot);
    }

    void acquired(RuleGroup group) {
        var unfinished = new ArrayList<>(List.of(Instant.MAX));
        Instant reach = loop.now().minus(timing.reach());
        statuses.forEach((_, status) ->
                status.pending()
                        .filter(_ -> status.updatedAt().isAfter(reach))
                        .ifPresent(unfinished::add));
        queue.acquired(group, Collections.min(unfinished));
        takeoverQueued |= group.alertingRules().stream().map(Rule::key).anyMatch(queue::contains);
    }

    @Override
    public List<RuleIndex.Source> sources(Rule rule) {
        return queue.index().sources(rule);
    }

    @Override
    public Predicate<Labels> lagged(Rule rule) {
        return lagged.since(rule.state().lastRewindBegan());
    }

    @Override
    public boolean awaitsRewind(Rule rule) {
        noticeLateSamples();
        return queue.contains(rule.key())
                || round.filter(running -> running.contains(rule.key())).isPresent();
    }

    @Override
    public boolean awaitsBacklog(Rule rule) {
        return awaitsRewind(rule) && (backlogQueued || backlogInRound);
    }

    @Override
    public void rewind(Rule rule, Instant from) {
        queue.mark(rule.key(), from);
    }

    @Override
    public boolean isInMajority() {
        return cluster.isInMajority();
    }

    @Override
    public boolean isCutOffSince(Instant time) {
        Instant received = arrivals.lastReceived();
        return !cluster.isInMajority()
                && (received.isBefore(time) || received.isBefore(majorityLostAt));
    }

    /// Whether rewinds wait because this member is cut off. They would date what its old samples
    /// show at the present, and so override what the majority has seen since.
    boolean isSuspended() {
        onMembersChanged();
        return isCutOffSince(Instant.MIN)
                && loop.now().isBefore(majorityLostAt.plus(context.timing().isolationHold()));
    }

    @Override
    public boolean hasJustRejoined() {
        onMembersChanged();
        return rejoinWait.isPending();
    }

    private void onMembersChanged() {
        boolean now = cluster.isInMajority();
        if (inMajority && !now) {
            majorityLostAt = loop.now();
        } else if (now && !inMajority) {
            rejoinWait.restart();
        }
        inMajority = now;
    }

    private void onMarked(Instant from) {
        wait.marked(from);
        checkSoon();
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
        Instant oldest = oldestPending();
        if (oldest.isBefore(
                statuses.get(context.self()).flatMap(RewindStatus::pending).orElse(Instant.MAX))) {
            publish(oldest);
        }
        if (round.isEmpty() && isDue()) {
            startRound();
        }
        oldest = oldestPending();
        metrics.lag(
                oldest.isBefore(loop.now()) ? Duration.between(oldest, loop.now()) : Duration.ZERO);
        if (oldest.isBefore(Instant.MAX)) {
            checkSoon();
        }
    }

    private Instant oldestPending() {
        return round.map(RewindRound::oldest)
                .filter(queue.oldest()::isAfter)
                .orElse(queue.oldest());
    }

    /// Whether the backlog has arrived and all groups can take part, or waiting has taken as long
    /// as the samples were late.
    private boolean isDue() {
        if (!wait.isRunning() || (isPausing() && !takeoverQueued)) {
            return false;
        }
        return wait.hasTimedOut(queue.oldest())
                || (wait.hasArrived() && queue.groups().noneMatch(GroupScheduler::isResuming));
    }

    /// The pause is at least as long as the last round took, so rewinds use at most half a core. It
    /// is longer only between two rounds that both cover a long time.
    private boolean isPausing() {
        Duration next = Duration.between(queue.oldest(), loop.now());
        Duration share = Collections.min(List.of(roundCovered, next)).dividedBy(PAUSE_DIVISOR);
        Duration pause = Collections.min(List.of(share, timing.maxPause()));
        return loop.monotonicNanos() - roundEndedAt
                < Collections.max(List.of(roundTook, pause)).toNanos();
    }

    private void startRound() {
        long start = loop.monotonicNanos();
        Duration covered = Duration.between(queue.oldest(), loop.now());
        boolean backlog = backlogQueued;
        wait.end();
        var planned = new RewindRound(context, queue, metrics, () -> onRoundEnd(start, covered));
        boolean hasWork = planned.plan(this);
        backlogQueued &= wait.isRunning();
        takeoverQueued &= wait.isRunning();
        if (hasWork) {
            round = Optional.of(planned);
            backlogInRound = backlog;
            recentlyRewound = Collections.min(List.of(recentlyRewound, planned.oldest()));
            planned.advance();
        }
    }

    private void onRoundEnd(long start, Duration covered) {
        roundCovered = round.orElseThrow().wasInterrupted() ? Duration.ZERO : covered;
        round = Optional.empty();
        backlogInRound = false;
        roundEndedAt = loop.monotonicNanos();
        roundTook = Duration.ofNanos(roundEndedAt - start);
        metrics.rewound(roundTook);
        checkSoon();
    }

    /// Renews this member's status. A finished rewind stays in it until the next call, because its
    /// groups may have been handed over just before.
    void renew() {
        queue.age();
        lagged.forgetBefore(loop.now().minus(timing.budget()));
        if (!queue.index().all().isEmpty()) {
            publish(Collections.min(List.of(oldestPending(), recentlyRewound)));
        }
        recentlyRewound = Instant.MAX;
    }

    private void publish(Instant pending) {
        MapWrites.put(
                statuses,
                context.self(),
                new RewindStatus(
                        Optional.of(pending).filter(Instant.MAX::isAfter),
                        settle.get(),
                        loop.now()));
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
