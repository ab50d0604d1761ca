package tocsin.rules.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.SampleCoverage;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.GroupAssignment;
import tocsin.rules.replicated.GroupAssignments;
import tocsin.rules.replicated.GroupCheckpoints;
import tocsin.rules.time.Deadline;
import tocsin.rules.time.RuleTiming;

/// Decides whether this member owns a group. Both sides of a network partition may own it; the
/// higher epoch continues afterwards. Confined to the rules loop.
///
/// | State | Event | Next |
/// |---|---|---|
/// | Standby | assigned here | Restoring |
/// | Standby | first candidate of a group without an eligible owner: assigns it here | Restoring |
/// | Standby | the owner has stalled: assigns it here, and keeps it for an hour | Restoring |
/// | Restoring | the alert state matches the checkpoint, or the sync timeout passes | CatchingUp |
/// | CatchingUp | no missed evaluation is left | Active |
/// | Active | another member should own the group, and is steady | Releasing |
/// | Releasing | this member should own it after all | Active |
/// | Releasing | the running evaluation has finished, and its results are sent: assigns it to that member | Standby |
/// | owner, idle | this member is the busiest: pins it to a less loaded one | Standby |
/// | owner | this member stops, and its results are sent: assigns it to the next candidate | Standby |
/// | owner | another member has evaluated the group | Restoring |
/// | owner | no evaluation is known, and a peer's state is on its way | Restoring |
/// | any | assigned elsewhere, or no longer a candidate | Standby |
///
/// A member is the owner while it is CatchingUp, Active or Releasing. Every assignment raises the
/// epoch, and every loss of ownership discards the running evaluation.
///
/// An owner gives a group away only when its results have left the remote-write queue. So a member
/// that is given a group writes none of them again, while one that takes a group does.
public final class OwnershipStateMachine {
  private static final Logger LOG = LoggerFactory.getLogger(OwnershipStateMachine.class);

  private enum State {
    STANDBY,
    RESTORING,
    CATCHING_UP,
    ACTIVE,
    RELEASING
  }

  /// Why this member assigns a group.
  private enum Reason {
    NO_OWNER,
    OWNER_STALLED,
    BETTER_CANDIDATE,
    LOAD,
    SHUTDOWN
  }

  /// The evaluations that ownership controls.
  public interface Schedule {
    /// Whether no evaluation is running or due.
    boolean isIdle();

    boolean isEvaluating();

    /// False while missed evaluations or a restoration from samples are outstanding.
    boolean isUpToDate();

    /// Whether the results of past evaluations have left this member.
    boolean hasSentResults();

    /// Continues after `restoredTo`, the last evaluation that the local alert state reflects.
    ///
    /// @param handedOver whether the previous owner has sent all its results
    void ownershipAcquired(Instant restoredTo, boolean handedOver);

    void ownershipLost();

    /// Reviews ownership and starts any evaluation that is due.
    void refresh();
  }

  private final RuleGroup group;
  private final String key;
  private final RuleMembers members;
  private final GroupAssignments assignments;
  private final RuleTiming.Ownership timing;
  private final StallDetector stalls;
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

  /// Whether another member has owned the group since this one last took it or evaluated it.
  private boolean ownedElsewhere;

  /// The epoch in which this member took the group from a live owner that had stepped aside.
  private long takenFromUnfitAt = -1;

  private boolean recheckScheduled;

  public OwnershipStateMachine(
      RuleGroup group,
      RuleContext context,
      RuleMembers members,
      GroupAssignments assignments,
      StateRecovery recovery,
      Schedule schedule) {
    this.group = group;
    this.key = group.key();
    this.members = members;
    this.assignments = assignments;
    this.timing = context.timing().ownership();
    this.stalls = new StallDetector(group.interval(), timing.stallTimeout());
    this.context = context;
    this.recovery = recovery;
    this.schedule = schedule;
    this.candidates = members.candidates(key);
    this.coverageWait = new Deadline(context.loop(), timing.syncTimeout());
    this.stateWait = new Deadline(context.loop(), timing.syncTimeout());
    this.firstSyncWait = new Deadline(context.loop(), timing.firstSyncTimeout());
    this.releaseWait = new Deadline(context.loop(), timing.handOverDelay());
    this.claimBackoff = new Deadline(context.loop(), timing.handOverDelay());
    this.stallPin = new Deadline(context.loop(), timing.stallPin());
  }

  public String key() {
    return key;
  }

  /// Whether this member is the owner, or about to become it.
  public boolean isAssigned() {
    return state != State.STANDBY;
  }

  /// Whether this member evaluates the rules that need an owner.
  public boolean isOwner() {
    return state != State.STANDBY && state != State.RESTORING;
  }

  /// Changes whenever ownership is interrupted, which invalidates a running evaluation.
  public long term() {
    return term;
  }

  public long epoch() {
    return assignment().map(GroupAssignment::epoch).orElse(0L);
  }

  /// Whether the previous owner has stepped aside. Its errors were then its own, and say nothing
  /// about the storage.
  public boolean followsUnfitOwner() {
    return takenFromUnfitAt == epoch();
  }

  public boolean isDegraded() {
    return degraded;
  }

  /// Whether results computed from this member's samples may be used.
  public boolean hasUsableSamples() {
    return degraded || members.covers(key);
  }

  /// The live and eligible owner, if there is one. A member that is starting has advertised nothing
  /// yet, and keeps the groups that were placed on it.
  public Optional<String> owner() {
    return assignment()
        .map(GroupAssignment::owner)
        .filter(candidates.names()::contains)
        .or(() ->
            Optional.of(assignments.placedOwner(key, members.order(key)))
                .filter(member -> members.status(member).isEmpty()));
  }

  private Optional<GroupAssignment> assignment() {
    return assignments.of(candidates.assignmentKey());
  }

  /// Makes the transitions that membership, assignments and progress call for.
  public void review() {
    candidates = members.candidates(key);
    reviewCoverage();
    boolean evaluable = candidates.covered() || degraded;
    if (evaluable && isFirstCandidate() && owner().isEmpty()) {
      claim();
    }
    if (evaluable && owner().filter(context.self()::equals).isPresent()) {
      advance();
    } else {
      ownedElsewhere |= owner().filter(member -> !member.equals(context.self())).isPresent();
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
    } else if (!degraded && (lacksOnlyMemory() || hasWaited(coverageWait))) {
      degraded = true;
      LOG.atWarn()
          .addKeyValue("group", key)
          .log(
              "Rule group is degraded: no member has all the samples it reads, so the"
                  + " most complete member evaluates it");
    }
  }

  /// The wait is for a copy of samples to finish. None would bring the series that were refused.
  private boolean lacksOnlyMemory() {
    return members.completeSince() == SampleCoverage.OVER_CAPACITY;
  }

  private void claim() {
    if (claimBackoff.isPending()) {
      recheckSoon();
    } else {
      claimBackoff.restart();
      boolean wasLeft =
          assignment().map(GroupAssignment::owner).filter(members::isAside).isPresent();
      assign(context.self(), Reason.NO_OWNER);
      takenFromUnfitAt = wasLeft ? epoch() : -1;
    }
  }

  /// Without a known evaluation there is no checkpoint to show that alert state is missing.
  private boolean awaitsFirstSync() {
    return !members.isInformed()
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
        && (recovery.isInSync() || members.live().size() == 1 || hasWaited(stateWait))) {
      state = State.CATCHING_UP;
      verifiedThrough = recovery.lastEvaluation();
      boolean handedOver = ownedElsewhere;
      ownedElsewhere = false;
      schedule.ownershipAcquired(recovery.recover(), handedOver);
    }
    if (state == State.CATCHING_UP && schedule.isUpToDate()) {
      state = State.ACTIVE;
    }
    if (state == State.ACTIVE || state == State.RELEASING) {
      state = shouldRelease() ? State.RELEASING : State.ACTIVE;
    }
    if (state == State.RELEASING && !schedule.isEvaluating() && schedule.isUpToDate()) {
      release(Reason.BETTER_CANDIDATE);
      if (isOwner()) {
        recheckSoon();
      }
    }
  }

  private boolean shouldRelease() {
    if (isFirstCandidate()
        || !members.isSteady(candidates.names().getFirst())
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
  public void evaluated(Instant time) {
    if (time.isAfter(verifiedThrough)) {
      verifiedThrough = time;
    }
    assignments.renew(candidates.assignmentKey(), context.self(), context.loop().now(), false);
  }

  /// Shows the other members that a slow evaluation is making progress.
  public void progressed() {
    if (isOwner() && members.live().size() > 1) {
      assignments.renew(candidates.assignmentKey(), context.self(), context.loop().now(), true);
    }
  }

  /// Hands the group over because this member stops. With unsent results, it leaves the group to be
  /// taken.
  public void shutDown() {
    release(Reason.SHUTDOWN);
  }

  /// Hands the group to the best other candidate, if this member owns it and there is one.
  private void release(Reason reason) {
    if (isOwner() && schedule.hasSentResults()) {
      candidates.names().stream()
          .filter(member -> !member.equals(context.self()))
          .findFirst()
          .ifPresent(member -> handOver(member, reason));
    }
  }

  /// The owner and cost of a shared group, for balancing among these members. Waiting for a storage
  /// that takes no results is no load, so such a group of this member is left out.
  Optional<Balance.Placed> placement(List<String> ready) {
    return !isOwner() || schedule.hasSentResults()
        ? owner()
            .filter(owner -> group.isShared() && ready.contains(owner))
            .map(owner ->
                new Balance.Placed(
                    key,
                    owner,
                    cost(),
                    schedule.isIdle()
                        && !stallPin.isPending()
                        && candidates.names().containsAll(ready)))
        : Optional.empty();
  }

  /// The duration of the last evaluation as a fraction of the interval.
  private double cost() {
    return (double) took().toNanos() / group.interval().toNanos();
  }

  private Duration took() {
    return context
        .progress()
        .of(recovery.stateKey())
        .map(RuleGroupMark::took)
        .orElse(Duration.ZERO);
  }

  /// Pins the group to a less loaded member.
  void moveForLoad(String member) {
    if (isOwner() && schedule.isIdle() && schedule.hasSentResults() && members.isSteady(member)) {
      LOG.atInfo()
          .addKeyValue("group", key)
          .addKeyValue("to", member)
          .log("Moving rule group to a less loaded member");
      context.metrics().movedForLoad();
      handOver(member, Reason.LOAD);
    }
  }

  private void handOver(String member, Reason reason) {
    assign(member, reason);
    claimBackoff.clear();
    interrupt(State.STANDBY);
  }

  /// Takes the group if its owner has stalled. Call it periodically.
  public void checkForStall() {
    Instant now = context.loop().now();
    stalls.observe(recovery.lastEvaluation(), assignment(), now);
    var successors = new ArrayList<>(candidates.names());
    owner().ifPresent(successors::remove);
    int rank = successors.indexOf(context.self());
    if (rank >= 0 && stalls.isStalled(rank, took(), now)) {
      LOG.atWarn()
          .addKeyValue("group", key)
          .addKeyValue("owner", owner().orElse(""))
          .log("Taking over a rule group whose owner has stopped evaluating it");
      context.metrics().takenFromStalledOwner();
      stallPin.restart();
      assign(context.self(), Reason.OWNER_STALLED);
    }
  }

  private void assign(String member, Reason reason) {
    LOG.atDebug()
        .addKeyValue("group", key)
        .addKeyValue("to", member)
        .addKeyValue("reason", reason)
        .log("Assigning rule group");
    ownedElsewhere = !member.equals(context.self());
    // A checkpoint can arrive before the assignment under which it was written.
    long highest =
        context.progress().checkpoints(key).stream()
            .mapToLong(GroupCheckpoints.Checkpoint::epoch)
            .reduce(epoch(), Math::max);
    assignments.put(
        candidates.assignmentKey(),
        new GroupAssignment(member, highest + 1, reason == Reason.LOAD, context.loop().now()));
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
      context
          .loop()
          .after(
              timing.recheckInterval(),
              () -> {
                recheckScheduled = false;
                schedule.refresh();
              });
    }
  }
}
