package tocsin.rules;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Decides whether this member owns a group. Both sides of a network partition may own it; the
/// higher epoch continues afterwards. Confined to the rules loop.
///
/// | State | Event | Next |
/// |---|---|---|
/// | Standby | assigned here, or first candidate of a group without an eligible owner | Restoring |
/// | Restoring | the alert state matches the checkpoint, or the sync timeout passes | CatchingUp |
/// | CatchingUp | no missed evaluation is left | Active |
/// | Active | another member should own the group | Releasing |
/// | Releasing | the running evaluation has finished | Standby |
/// | CatchingUp, Active | another member has evaluated the group | Restoring |
/// | CatchingUp, Active | no evaluation is known, and a peer's state is on its way | Restoring |
/// | any | assigned elsewhere, or no longer a candidate | Standby |

final class OwnershipStateMachine {
    private static final Logger LOG = LoggerFactory.getLogger(OwnershipStateMachine.class);

    /// How long to wait for alert state, or for any member to have the samples. Raising it delays
    /// evaluation after a failure; lowering it repeats more evaluations.
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(3);

    /// How long a member must be the first candidate before it is given the group, and the minimum
    /// time between claims. It exceeds the sync timeout so that members with conflicting views
    /// still complete evaluations.
    private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

    /// How long peers that keep rejoining may delay a group's first evaluation. Lowering it lets
    /// more members start `for` timers that a peer has already started.
    private static final Duration FIRST_SYNC_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RECHECK_INTERVAL = Duration.ofMillis(200);

    /// How long a group stays here after its previous owner stalled.
    private static final Duration STALL_PIN = Duration.ofHours(1);

    private enum State {
        STANDBY,
        RESTORING,
        CATCHING_UP,
        ACTIVE,
        RELEASING
    }

    /// The evaluations that ownership controls.
    interface Schedule {
        boolean isEvaluating();

        /// False while missed evaluations or a restoration from samples are outstanding.
        boolean isUpToDate();

        /// Continues after `restoredTo`, the last evaluation that the local alert state reflects.
        void ownershipAcquired(Instant restoredTo);

        void ownershipLost();

        /// Reviews ownership and starts any evaluation that is due.
        void refresh();
    }

    private final String key;
    private final RuleContext context;
    private final StateRecovery recovery;
    private final Schedule schedule;
    private final Deadline coverageWait;
    private final Deadline stateWait;
    private final Deadline firstSyncWait;
    private final Deadline releaseWait;
    private final Deadline claimBackoff;
    private final Deadline stallPin;
    private RuleMembers.Candidates candidates;
    private State state = State.STANDBY;
    private Instant verifiedThrough = Instant.MIN;
    private long term;
    private boolean degraded;
    private boolean recheckScheduled;

    OwnershipStateMachine(
            String key, RuleContext context, StateRecovery recovery, Schedule schedule) {
        this.key = key;
        this.context = context;
        this.recovery = recovery;
        this.schedule = schedule;
        this.candidates = context.members().candidates(key);
        this.coverageWait = new Deadline(context.loop(), SYNC_TIMEOUT);
        this.stateWait = new Deadline(context.loop(), SYNC_TIMEOUT);
        this.firstSyncWait = new Deadline(context.loop(), FIRST_SYNC_TIMEOUT);
        this.releaseWait = new Deadline(context.loop(), SETTLE_TIME);
        this.claimBackoff = new Deadline(context.loop(), SETTLE_TIME);
        this.stallPin = new Deadline(context.loop(), STALL_PIN);
    }

    /// Whether this member evaluates the rules that need an owner.
    boolean isOwner() {
        return state != State.STANDBY && state != State.RESTORING;
    }

    /// Changes whenever ownership is interrupted, which invalidates a running evaluation.
    long term() {
        return term;
    }

    long epoch() {
        return assignment().map(GroupAssignment::epoch).orElse(0L);
    }

    boolean isDegraded() {
        return degraded;
    }

    /// Whether results computed from this member's samples may be used.
    boolean hasUsableSamples() {
        return degraded || context.members().covers(key);
    }

    List<String> candidates() {
        return candidates.names();
    }

    boolean isMovable() {
        return !stallPin.isPending();
    }

    /// The live and eligible owner, if there is one. A member of release 0.1.0 advertises nothing,
    /// and keeps the groups that it considers its own.
    Optional<String> owner() {
        return assignment()
                .map(GroupAssignment::owner)
                .filter(candidates.names()::contains)
                .or(() ->
                        Optional.of(
                                        context.assignments()
                                                .legacyOwner(key, context.members().order(key)))
                                .filter(member -> context.members().status(member).isEmpty()));
    }

    private Optional<GroupAssignment> assignment() {
        return context.assignments().of(candidates.assignmentKey());
    }

    /// Makes the transitions that membership, assignments and progress call for.
    void review() {
        candidates = context.members().candidates(key);
        reviewCoverage();
        boolean evaluable = candidates.covered() || degraded;
        if (evaluable && isFirstCandidate() && owner().isEmpty()) {
            claim();
        }
        if (evaluable && owner().filter(context.self()::equals).isPresent()) {
            advance();
        } else {
            interrupt(State.STANDBY);
        }
        context.metrics().ownership(key, isOwner(), isOwner() && degraded);
    }

    private boolean isFirstCandidate() {
        return candidates.names().indexOf(context.self()) == 0;
    }

    private void reviewCoverage() {
        if (candidates.covered()) {
            coverageWait.clear();
            degraded = false;
        } else if (!degraded && hasWaited(coverageWait)) {
            degraded = true;
            LOG.atWarn()
                    .addKeyValue("group", key)
                    .log(
                            "Rule group is degraded: no member has all the samples it reads, so the"
                                    + " most complete member evaluates it");
        }
    }

    private void claim() {
        if (claimBackoff.isPending()) {
            recheckSoon();
        } else {
            claimBackoff.restart();
            assign(context.self(), false);
        }
    }

    /// Without a known evaluation there is no checkpoint to show that alert state is missing.
    private boolean awaitsFirstSync() {
        return !context.members().isInformed()
                && recovery.lastEvaluation().equals(Instant.MIN)
                && !hasWaited(firstSyncWait);
    }

    private void advance() {
        if (awaitsFirstSync()) {
            interrupt(State.RESTORING);
            return;
        }
        if (state == State.STANDBY
                || (isOwner() && recovery.lastEvaluation().isAfter(verifiedThrough))) {
            interrupt(State.RESTORING);
        }
        if (state == State.RESTORING
                && (recovery.isInSync()
                        || context.members().live().size() == 1
                        || hasWaited(stateWait))) {
            state = State.CATCHING_UP;
            verifiedThrough = recovery.lastEvaluation();
            schedule.ownershipAcquired(recovery.recover());
        }
        if (state == State.CATCHING_UP && schedule.isUpToDate()) {
            state = State.ACTIVE;
        }
        if (state == State.ACTIVE || state == State.RELEASING) {
            state = shouldRelease() ? State.RELEASING : State.ACTIVE;
        }
        if (state == State.RELEASING && !schedule.isEvaluating() && schedule.isUpToDate()) {
            release();
        }
    }

    private boolean shouldRelease() {
        if (isFirstCandidate()
                || stallPin.isPending()
                || assignment().filter(GroupAssignment::pinned).isPresent()) {
            releaseWait.clear();
            return false;
        }
        return hasWaited(releaseWait);
    }

    private void interrupt(State next) {
        boolean wasOwner = isOwner();
        state = next;
        stateWait.clear();
        releaseWait.clear();
        if (wasOwner) {
            term++;
            schedule.ownershipLost();
        }
    }

    /// Records that this member has written the checkpoint of an evaluation.
    void evaluated(Instant time) {
        if (time.isAfter(verifiedThrough)) {
            verifiedThrough = time;
        }
        context.assignments()
                .renew(candidates.assignmentKey(), context.self(), context.loop().now());
    }

    /// Hands the group to the best other candidate, if this member owns it and there is one.
    void release() {
        if (isOwner()) {
            candidates.names().stream()
                    .filter(member -> !member.equals(context.self()))
                    .findFirst()
                    .ifPresent(member -> handOver(member, false));
        }
    }

    void handOver(String member, boolean pinned) {
        assign(member, pinned);
        claimBackoff.clear();
        interrupt(State.STANDBY);
    }

    void takeFromStalledOwner() {
        stallPin.restart();
        assign(context.self(), false);
    }

    private void assign(String member, boolean pinned) {
        // A checkpoint can arrive before the assignment under which it was written.
        long highest =
                context.progress().checkpoints(key).stream()
                        .mapToLong(GroupCheckpoints.Checkpoint::epoch)
                        .reduce(epoch(), Math::max);
        context.assignments()
                .put(
                        candidates.assignmentKey(),
                        new GroupAssignment(member, highest + 1, pinned, context.loop().now()));
    }

    /// Starts the wait if necessary, and schedules another review until it is over.
    private boolean hasWaited(Deadline deadline) {
        deadline.startIfClear();
        boolean pending = deadline.isPending();
        if (pending) {
            recheckSoon();
        }
        return !pending;
    }

    private void recheckSoon() {
        if (!recheckScheduled) {
            recheckScheduled = true;
            context.loop()
                    .after(
                            RECHECK_INTERVAL,
                            () -> {
                                recheckScheduled = false;
                                schedule.refresh();
                            });
        }
    }
}
