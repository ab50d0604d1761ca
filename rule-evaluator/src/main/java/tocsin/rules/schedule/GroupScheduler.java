package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.cluster.ClusterTiming;
import tocsin.rules.RuleSettings;
import tocsin.rules.StorageAccess;
import tocsin.rules.evaluation.GroupEvaluator;
import tocsin.rules.evaluation.GroupRun;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.ownership.OwnershipStateMachine;
import tocsin.rules.ownership.RuleMembers;
import tocsin.rules.ownership.StateRecovery;
import tocsin.rules.replicated.GroupAssignments;
import tocsin.rules.rewind.RewindableGroup;
import tocsin.rules.rewind.Rewinder;
import tocsin.rules.state.Tick;
import tocsin.rules.time.Deadline;
import tocsin.rules.time.Slots;

/// Decides when a group is evaluated. The evaluation for a time starts one settle time later.
/// Evaluations never overlap: while one is slow, the newest due evaluation waits and the others are
/// skipped. Evaluations missed during downtime, an outage of the storage or a hung write run later,
/// at their original timestamps. Confined to the rules loop.
final class GroupScheduler
    implements OwnershipStateMachine.Schedule,
        SlotTimer.Listener,
        StorageOutage.Listener,
        RewindableGroup {
  /// This many overruns in a row indicate a slow group. A single one may be a process pause.
  private static final int SLOW_AFTER_OVERRUNS = 2;

  /// A new owner repeats one evaluation to learn which series exist. After a failure it repeats
  /// this many, whose results may still be in the previous owner's remote-write queue.
  private static final int REWRITTEN = 2;

  private static final Duration HANGS_AFTER = Duration.ofSeconds(10);

  private final RuleGroup group;
  private final RuleContext context;
  private final DependencyBarrier barrier;
  private final PushedSamples samples;
  private final Rewinder rewinder;
  private final Duration interval;
  private final Slots slots;
  private final GroupEvaluator evaluator;
  private final StateRecovery recovery;
  private final OwnershipStateMachine ownership;
  private final CatchUpPlanner planner;
  private final SlotTimer timer;
  private final StorageOutage outage;
  private final RewindReach reach;
  private final ArrayDeque<Tick> due = new ArrayDeque<>();
  private Set<String> inputs = Set.of();
  private Instant startedThrough = Instant.MIN;
  private Instant finishedThrough = Instant.MIN;
  private Optional<GroupRun> current = Optional.empty();

  /// The rules of the current evaluation that had finished when its progress was last shown.
  private int shownProgress;

  /// The pause between the evaluations that an outage has left.
  private Deadline pace;

  private Duration catchUpTime = Duration.ZERO;
  private int overruns;
  private boolean running;
  private boolean catchingUp;
  private boolean stopped;
  private boolean startScheduled;

  /// Whether the version before a reload has yet to pass on its state.
  private boolean awaitsPredecessor;

  private Runnable onStopped = () -> {};

  /// The rules that failed in the last evaluation, although their storage was available.
  private Set<Rule> knownToFail = Set.of();

  /// Whether the previous evaluation's series were written by this process.
  private boolean knowsSeries;

  /// Whether the results of the last evaluation, and of the one before, have left this member.
  private BooleanSupplier lastSent = () -> true;

  private BooleanSupplier previousSent = () -> true;

  /// What all schedulers share.
  record Shared(
      RuleContext context,
      RuleMembers members,
      GroupAssignments assignments,
      DependencyBarrier barrier,
      PushedSamples samples) {}

  GroupScheduler(RuleGroup group, Shared shared) {
    this.group = group;
    this.context = shared.context();
    RuleMembers members = shared.members();
    this.barrier = shared.barrier();
    this.samples = shared.samples();
    this.rewinder = samples.rewinder();
    this.interval = group.interval();
    this.slots =
        Slots.of(
            SourceGroups.writtenFile(group.spec().file()),
            group.spec().name(),
            group.spec().extensions().phase(),
            interval);
    this.evaluator = new GroupEvaluator(group, context, samples);
    this.recovery = new StateRecovery(group, context, members);
    this.outage = new StorageOutage(group, context, this);
    this.pace = new Deadline(context.loop(), Duration.ZERO);
    this.planner = new CatchUpPlanner(group, context, slots);
    this.ownership =
        new OwnershipStateMachine(group, context, members, shared.assignments(), recovery, this);
    this.timer = new SlotTimer(context.loop(), slots, interval, () -> samples.settle(group), this);
    this.reach = new RewindReach(group, context, members, recovery, ownership, timer);
  }

  @Override
  public RuleGroup group() {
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

  @Override
  public boolean isIdle() {
    return !running && due.isEmpty() && outage.isOver();
  }

  @Override
  public boolean isEvaluating() {
    return running;
  }

  @Override
  public boolean isUpToDate() {
    return !hasMissedEvaluations()
        && group.rules().stream()
            .noneMatch(rule -> rule.state().awaitsRestoration() && !rule.state().isFresh());
  }

  /// A slow group is never idle for long enough to see its last results leave.
  @Override
  public boolean hasSentResults() {
    return (isSlow() ? previousSent : lastSent).getAsBoolean();
  }

  private boolean hasMissedEvaluations() {
    return due.stream().anyMatch(Tick::isPast);
  }

  /// Only the owner's evaluations say anything about this member's way to the storage.
  Stream<StorageAccess> storageAccess() {
    if (group.readsPushedSamples() || group.isShadow() || group.rules().isEmpty()) {
      return Stream.of();
    }
    boolean isOwner = ownership.isOwner();
    return Stream.of(
        new StorageAccess(
            group.spec(),
            StorageAccess.Kind.QUERY,
            isOwner && areQueriesSuspect(),
            outage::queryError),
        new StorageAccess(
            group.spec(),
            StorageAccess.Kind.WRITE,
            isOwner && areWritesSuspect(),
            group.sink()::check));
  }

  /// A query that hangs is suspect long before it times out.
  private boolean areQueriesSuspect() {
    boolean hangs =
        running && current.filter(run -> run.took().compareTo(HANGS_AFTER) > 0).isPresent();
    return hangs
        || !outage.isOver()
        || group.rules().stream().allMatch(rule -> rule.state().hasFailed());
  }

  private boolean areWritesSuspect() {
    return group.rules().stream()
        .anyMatch(rule -> rule.state().lastWrite().problem().get().isPresent());
  }

  /// Sets the groups that record this group's inputs.
  void waitsFor(Set<String> groups) {
    inputs = groups;
  }

  /// Stops the version of this group before a reload, and continues from it when its running
  /// evaluation has finished. If this version is replaced meanwhile, it passes that state on.
  void startAfter(GroupScheduler before) {
    awaitsPredecessor = true;
    before.stop(() -> {
      awaitsPredecessor = false;
      continueFrom(before);
      if (stopped) {
        close();
      } else {
        start();
      }
    });
  }

  private void continueFrom(GroupScheduler before) {
    reach.continueFrom(before.reach);
    knowsSeries = before.knowsSeries;
    lastSent = before.lastSent;
    previousSent = before.previousSent;
    timer.continueFrom(before.timer);
    planner.continueFrom(before.planner);
    evaluator.continueFrom(before.evaluator);
    if (before.interval.equals(interval)
        && before.group.spec().extensions().phase().equals(group.spec().extensions().phase())
        && before.group.queryOffset().equals(group.queryOffset())) {
      startedThrough = before.startedThrough;
      finishedThrough = before.finishedThrough;
    } else {
      group.rules().forEach(rule -> rule.state().neverRewindBefore(context.loop().now()));
    }
  }

  void start() {
    Instant now = context.loop().now();
    // A remote storage has the samples from before the group's start, so nothing is awaited.
    Instant last =
        timer.start(context.progress().of(group.key()).isPresent() || !group.readsPushedSamples());
    planner.start(Slots.millis(last));
    if (startedThrough.equals(Instant.MIN)) {
      startedThrough = Slots.millis(last);
      finishedThrough = startedThrough;
    }
    samples.evaluating(group, startedThrough);
    group.rules().forEach(rule -> rule.state().definedSince(now));
    context.metrics().groupStarted(group.key(), interval, group.rules().size());
    barrier.begins(group.key(), slots, last.plus(interval));
    refresh();
    if (!ownership.isOwner()) {
      ownershipLost();
    }
  }

  @Override
  public void refresh() {
    if (!stopped && timer.lastSlot().isPresent()) {
      ownership.review();
      startNext();
    }
  }

  @Override
  public void ownershipAcquired(Instant restoredTo, boolean handedOver) {
    // Rule state and alerts replicate separately, so a crash can lose the alert alone.
    Instant lastEvaluation = Collections.max(List.of(restoredTo, Instant.EPOCH));
    group
        .rules()
        .forEach(rule ->
            rule.state()
                .unconfirmedSince(lastEvaluation.minus(ClusterTiming.DEFAULT.syncTimeout())));
    String stateKey = recovery.stateKey();
    context.progress().of(stateKey).ifPresent(mark -> Rule.recall(group.rules(), stateKey, mark));
    if (!ownership.followsUnfitOwner()) {
      context.progress().of(stateKey).ifPresent(outage::continueFrom);
    }
    // The last results of a failed owner may be on its disk only, or beside those of a rival.
    boolean lacksResults = recovery.wasSkipped() || (!handedOver && recovery.followsFault());
    // A changed group goes to whichever member loads it first, while its owner keeps sending.
    Instant followedThrough = knowsSeries && !lacksResults ? restoredTo : Instant.MIN;
    Instant ofPrevious = handedOver ? recovery.lastEvaluation() : followedThrough;
    // Results that arrive for this member's own evaluation are a rival's, and need a rewind.
    Instant storedThrough = knowsSeries && recovery.ranLastEvaluation() ? Instant.MIN : ofPrevious;
    group.rules().stream()
        .filter(group::needsOwner)
        .forEach(rule -> rule.state().storedThrough(storedThrough));
    List<Tick> missed =
        planner.resume(
            stateKey,
            restoredTo,
            knowsSeries ? 0 : handedOver && group.isShared() ? 1 : REWRITTEN,
            timer.lastSlot().orElseThrow().plus(interval));
    if (!missed.isEmpty()) {
      due.clear();
      due.addAll(missed);
      catchingUp = true;
    }
    samples.acquired(group, handedOver);
    if (lacksResults) {
      group.alertingRules().forEach(rule -> rewinder.rewind(rule, recovery.lastEvaluation()));
    }
  }

  /// Writes no stale markers, because the new owner continues the series. Rules that run on every
  /// member keep the evaluations that this one has not reached.
  @Override
  public void ownershipLost() {
    group.rules().stream().filter(group::needsOwner).forEach(rule -> rule.state().disown());
    knowsSeries &= !group.isShared();
    planner.reset();
    outage.cancel();
    List<Tick> local =
        due.stream()
            .filter(tick -> !group.isShared() && tick.slot().isAfter(startedThrough))
            .map(tick -> Tick.inTime(tick.slot(), false))
            .toList();
    due.clear();
    due.addAll(local);
  }

  @Override
  public void clockSetBack(Instant now) {
    Instant last = slots.atOrBefore(now);
    startedThrough = Slots.millis(last);
    finishedThrough = startedThrough;
    due.removeIf(tick -> tick.slot().isAfter(now));
    barrier.startsOver(group.key(), last.plus(interval));
  }

  @Override
  public void becomingDue(boolean afterPause) {
    catchingUp |= afterPause;
    ownership.review();
  }

  /// Keeps the alerts and the ownership of a group whose evaluation is still running.
  private void keepAlive(GroupRun run, Instant slot) {
    Tick tick = Tick.inTime(slot, true).settledFor(timer.settle());
    group.rules().forEach(rule -> context.resendFiring(group, rule, tick));
    if (run.finished() > shownProgress) {
      shownProgress = run.finished();
      ownership.progressed();
    }
  }

  @Override
  public void onDue(Instant slot, long iterations) {
    catchingUp |= running && current.filter(GroupRun::waitsForDisk).isPresent();
    if (running && ownership.isOwner()) {
      current
          .filter(run -> !isCatchingUp() || run.took().compareTo(interval) >= 0)
          .ifPresent(run -> keepAlive(run, slot));
    }
    if (isElsewhere()) {
      if (!recovery.stateKey().equals(group.key())) {
        // The owner has another path, and so other evaluation times, for this group.
        barrier.done(group.key(), slot);
      }
    } else if (!outage.isOver()) {
      outage.postpone(Slots.millis(slot));
      keepAliveDuringOutage();
    } else if (running && !isCatchingUp()) {
      waitForSlowEvaluation(slot, iterations);
    } else {
      if (ownership.isOwner()) {
        due.addAll(planner.missedBefore(slot));
      } else if (iterations > 1) {
        recordLater(slot.minus(interval.multipliedBy(iterations - 1)));
      }
      long caughtUp = Math.min(due.size(), iterations - 1);
      context.metrics().iterations(group.key(), iterations - caughtUp, iterations - 1 - caughtUp);
      enqueue(slot);
      startNext();
    }
  }

  private void enqueue(Instant slot) {
    boolean owned = ownership.isOwner() && !wasEvaluatedElsewhere(Slots.millis(slot));
    due.add(Tick.inTime(Slots.millis(slot), owned));
    if (owned) {
      planner.planned(Slots.millis(slot));
    }
  }

  /// Whether a previous owner with a shorter settle time has passed this time already.
  private boolean wasEvaluatedElsewhere(Instant slot) {
    Instant last = context.progress().lastEvaluation(group.key());
    return timer.settle().isPositive()
        && !slot.isAfter(last)
        && !last.isAfter(context.loop().now());
  }

  /// Leaves the recording rules' evaluations from this time on to a rewind.
  private void recordLater(Instant from) {
    group.rules().stream()
        .filter(rule -> !rule.isAlerting())
        .forEach(rule -> rewinder.rewind(rule, Slots.millis(from)));
  }

  /// As in Prometheus, only the newest due evaluation waits.
  private void waitForSlowEvaluation(Instant slot, long iterations) {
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
        && due.size() < context.settings().operation().maxCatchUp();
  }

  private void startNext() {
    if (running || due.isEmpty() || !outage.isOver()) {
      return;
    }
    Instant now = context.loop().now();
    if (startsLater(due.element(), now)) {
      return;
    }
    running = true;
    Tick next = due.remove().settledFor(timer.settle());
    Tick tick = next.asOf(now, group);
    catchingUp = tick.isPast() || next.isLate(now, interval);
    long term = ownership.term();
    barrier.await(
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

  /// Lets a missed evaluation settle too. The pause after a restart can end early.
  private boolean startsLater(Tick tick, Instant now) {
    Duration settle = timer.settle();
    Duration unsettled =
        Collections.min(List.of(settle, Duration.between(now, tick.slot().plus(settle))));
    Duration wait =
        Collections.max(
            List.of(
                tick.isPast() ? unsettled : Duration.ZERO,
                pace.remaining(),
                samples.untilResumed(group)));
    if (wait.isPositive() && !startScheduled) {
      startScheduled = true;
      context
          .loop()
          .after(
              Collections.min(List.of(wait, context.timing().pollInterval())),
              () -> {
                startScheduled = false;
                refresh();
              });
    }
    return wait.isPositive();
  }

  private void run(Tick tick, long term) {
    reach.learnPast();
    rewinder.noticeLateSamples();
    startedThrough = Collections.max(List.of(startedThrough, tick.slot()));
    samples.evaluating(group, tick.slot());
    if (!ownership.hasUsableSamples()) {
      planner.giveBack(tick.slot());
      recordLater(tick.slot());
      finish(tick);
      return;
    }
    shownProgress = 0;
    GroupRun started =
        evaluator.evaluate(tick, permitted(term), run -> checkStorage(run, term, Set.of()));
    current = Optional.of(started);
  }

  private Predicate<Rule> permitted(long term) {
    return rule ->
        ownership.hasUsableSamples() && (!group.needsOwner(rule) || ownership.term() == term);
  }

  /// A storage that answers now may have been down when a rule failed, so new failures are retried.
  private void checkStorage(GroupRun run, long term, Set<Rule> retried) {
    if (!mayHaveLostStorage(run.tick()) || ownership.term() != term) {
      evaluated(run, term, retried);
      return;
    }
    outage.probe(available -> {
      Set<Rule> newlyFailed = new HashSet<>(failedRules());
      newlyFailed.removeAll(knownToFail);
      if (ownership.term() != term) {
        evaluated(run, term, retried);
      } else if (!available) {
        awaitStorage(run);
      } else if (retried.isEmpty() && !newlyFailed.isEmpty()) {
        evaluator.retry(
            run.tick(), newlyFailed, permitted(term), () -> checkStorage(run, term, newlyFailed));
      } else {
        evaluated(run, term, retried);
      }
    });
  }

  private Set<Rule> failedRules() {
    return group.rules().stream()
        .filter(rule -> rule.state().hasFailed())
        .collect(Collectors.toSet());
  }

  private void evaluated(GroupRun run, long term, Set<Rule> retried) {
    Tick tick = run.tick();
    overruns = run.took().compareTo(interval) < 0 ? 0 : overruns + 1;
    if (run.isComplete() && ownership.term() == term) {
      outage.answered(run.started());
      if (outlastedOutage(run, retried)) {
        postponeFrom(tick.slot().plusMillis(1));
        outage.awaitSenders();
      }
      commit(run);
    }
    if (!run.isComplete()) {
      recordLater(tick.slot());
    }
    skipToPresentIfOverBudget(run);
    rewinder.recorded(group, tick.slot());
    finish(tick);
  }

  private boolean mayHaveLostStorage(Tick tick) {
    return tick.owned()
        && !group.readsPushedSamples()
        && context.settings().operation().downtime() == RuleSettings.Downtime.RECHECK
        && context.progress().of(group.key()).isPresent()
        && !failedRules().isEmpty();
  }

  /// Queries that fail slowly can keep one evaluation running until the storage is back.
  private boolean outlastedOutage(GroupRun run, Set<Rule> retried) {
    return retried.stream().anyMatch(rule -> !rule.state().hasFailed())
        && (overruns > 0 || run.took().compareTo(context.timing().outage().margin()) > 0);
  }

  /// Leaves this evaluation and those after it to be caught up.
  private void awaitStorage(GroupRun run) {
    Rule failed =
        group.rules().stream().filter(rule -> rule.state().hasFailed()).findFirst().orElseThrow();
    outage.down(failed, failed.state().lastError());
    postponeFrom(run.tick().slot());
    keepAliveDuringOutage();
    finish(run.tick());
  }

  private void postponeFrom(Instant slot) {
    planner.giveBack(slot);
    due.clear();
    overruns = 0;
  }

  private void keepAliveDuringOutage() {
    evaluator.publishHealth(ownership.epoch());
    Tick now =
        Tick.inTime(Slots.millis(timer.lastSlot().orElseThrow()), true).settledFor(timer.settle());
    group.rules().forEach(rule -> context.resendFiring(group, rule, now));
    ownership.progressed();
  }

  @Override
  public void awaitInputs(Duration timeout, Runnable then) {
    Duration visibility = inputs.isEmpty() ? Duration.ZERO : context.timing().outage().visibility();
    barrier.await(
        inputs,
        timer.lastSlot().orElseThrow(),
        timeout,
        _ -> context.loop().after(visibility, then));
  }

  @Override
  public void outageEnded() {
    due.addAll(planner.missedBefore(timer.lastSlot().orElseThrow().plus(interval)));
    catchingUp = true;
    catchUpTime = Duration.ZERO;
    pace = new Deadline(context.loop(), planner.pauseBetween(due.size()));
    refresh();
  }

  /// The plan for catching up rests on the last known duration, which may be missing or too short.
  private void skipToPresentIfOverBudget(GroupRun run) {
    catchUpTime = run.tick().isPast() ? catchUpTime.plus(run.took()) : Duration.ZERO;
    if (catchUpTime.compareTo(context.timing().catchUpBudget()) > 0 && due.size() > 1) {
      Instant from = due.element().slot();
      while (due.size() > 1) {
        planner.markSkipped(due.remove().slot());
      }
      group.rules().forEach(rule -> rewinder.rewind(rule, from));
    }
  }

  private void commit(GroupRun run) {
    Tick tick = run.tick();
    knowsSeries = true;
    knownToFail = failedRules();
    if (tick.owned() && !tick.again()) {
      ownership.evaluated(tick.slot());
      evaluator.checkpoint(tick.slot(), ownership.epoch(), planner.historyAfter(run));
    }
  }

  private void finish(Tick tick) {
    running = false;
    if (!tick.isPast()) {
      pace = new Deadline(context.loop(), Duration.ZERO);
    }
    pace.restart();
    previousSent = lastSent;
    lastSent = group.sink().whenSent();
    finishedThrough = Collections.max(List.of(finishedThrough, tick.slot()));
    if (stopped) {
      close();
    } else {
      if (outage.isOver()) {
        barrier.done(group.key(), tick.slot());
      }
      refresh();
    }
  }

  @Override
  public boolean evaluates(Rule rule) {
    return !group.needsOwner(rule) || ownership.isOwner();
  }

  @Override
  public Slots slots() {
    return slots;
  }

  @Override
  public Instant startedThrough() {
    return awaitsPredecessor ? context.loop().now() : startedThrough;
  }

  @Override
  public Instant evaluatedThrough() {
    return ownership.isOwner() ? context.progress().lastEvaluation(group.key()) : finishedThrough;
  }

  /// Whether evaluations take longer than the interval, so that the group is never idle.
  private boolean isSlow() {
    return overruns >= SLOW_AFTER_OVERRUNS;
  }

  @Override
  public boolean isResuming() {
    return timer.lastSlot().isEmpty()
        || (ownership.isAssigned()
            && (!ownership.isOwner()
                || hasMissedEvaluations()
                || evaluatedThrough().isAfter(startedThrough)));
  }

  @Override
  public BooleanSupplier rewindPermit() {
    boolean owner = ownership.isOwner();
    long term = ownership.term();
    return () -> mayRewind() && ownership.isOwner() == owner && ownership.term() == term;
  }

  @Override
  public boolean mayFinishRewind() {
    return !running || isSlow();
  }

  private boolean mayRewind() {
    return !stopped && ownership.hasUsableSamples() && samples.cutOffSince().isEmpty();
  }

  @Override
  public boolean isReadyToRewind() {
    return mayRewind()
        && !samples.hasJustRejoined()
        && !isResuming()
        && (!ownership.isOwner() || isUpToDate());
  }

  @Override
  public RewindReach reach() {
    return reach;
  }

  @Override
  public void rewound() {
    Instant since = context.progress().evaluatedSince(group.key(), group.rulesHash());
    if (ownership.isOwner() && !running && since.isBefore(Instant.MAX)) {
      evaluator.checkpointAgain(evaluatedThrough(), ownership.epoch());
    }
  }

  /// Stops scheduling, and calls `then` when any running evaluation has finished.
  void stop(Runnable then) {
    stopped = true;
    due.stream()
        .filter(tick -> !tick.again())
        .findFirst()
        .ifPresent(tick -> {
          planner.giveBack(tick.slot());
          recordLater(tick.slot());
        });
    due.clear();
    timer.stop();
    onStopped = then;
    if (!running && !awaitsPredecessor) {
      close();
    }
  }

  private void close() {
    outage.cancel();
    context.metrics().groupStopped(group.key());
    group.close();
    onStopped.run();
  }
}
