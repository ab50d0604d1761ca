package tocsin.notify.delivery;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.notify.delivery.DeliveryState.AcquiringLease;
import tocsin.notify.delivery.DeliveryState.BackingOff;
import tocsin.notify.delivery.DeliveryState.DeadLettered;
import tocsin.notify.delivery.DeliveryState.Idle;
import tocsin.notify.delivery.DeliveryState.Phase;
import tocsin.notify.delivery.DeliveryState.Queued;
import tocsin.notify.delivery.DeliveryState.Recording;
import tocsin.notify.delivery.DeliveryState.Sending;
import tocsin.notify.delivery.DeliveryState.Stopped;
import tocsin.notify.delivery.DeliveryState.WaitingForPeers;
import tocsin.notify.delivery.Effect.Timer;
import tocsin.notify.lease.LeaseResult;
import tocsin.notify.lease.PeerWait;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;

/// All transitions of the delivery of one group to one integration. The normal path is Idle,
/// WaitingForPeers, Queued, AcquiringLease, Sending, Recording, Idle; this package's documentation
/// has the table. [#step] has no side effects: an instance only collects the result of one step.
public final class DeliveryMachine {
  private final DeliveryContext context;
  private final Instant now;
  private final List<Effect> effects = new ArrayList<>();
  private Phase phase;
  private RetryState retry;

  /// The next state, and the effects to execute in order.
  public record Step(DeliveryState state, List<Effect> effects) {}

  private DeliveryMachine(DeliveryState state, Instant now, DeliveryContext context) {
    this.phase = state.phase();
    this.retry = state.retry();
    this.now = now;
    this.context = context;
  }

  /// Applies an event to a state. An event that does not concern that state, such as a stale timer,
  /// changes nothing.
  public static Step step(
      DeliveryState state, DeliveryEvent event, Instant now, DeliveryContext context) {
    var machine = new DeliveryMachine(state, now, context);
    machine.apply(event);
    return new Step(new DeliveryState(machine.phase, machine.retry), machine.effects);
  }

  private void apply(DeliveryEvent event) {
    if (phase instanceof Stopped) {
      return;
    }
    switch (event) {
      case DeliveryEvent.Flushed _ -> onFlush();
      case DeliveryEvent.Recovered(var failure) -> onRecovery(failure);
      case DeliveryEvent.Changed _ -> replan();
      case DeliveryEvent.PeerDelivered _, DeliveryEvent.ManualRetry _ -> onRestart();
      case DeliveryEvent.Reloaded _ -> {
        startFallbackTimer();
        endBackoff();
      }
      case DeliveryEvent.DestinationRecovered _ -> endBackoff();
      case DeliveryEvent.TimerFired(var timer) -> onTimer(timer);
      case DeliveryEvent.PermitGranted _ -> onPermit();
      case DeliveryEvent.LeaseAnswered(var result) -> onLease(result);
      case DeliveryEvent.Delivered result -> onDelivered(result);
      case DeliveryEvent.SendFailed(var failure) -> {
        onFailure(failure);
        if (context.isShuttingDown() && isWaitingForTimer()) {
          phase = new Stopped();
        }
      }
      case DeliveryEvent.Recorded _ -> onRecorded();
      case DeliveryEvent.Shutdown _ -> onShutdown();
    }
  }

  private void onFlush() {
    switch (phase) {
      case Idle _ -> {
        advance();
        startFallbackTimer();
      }
      case WaitingForPeers _, DeadLettered _ -> advance();
      case Queued _, BackingOff _ -> proceedOrFinish().ifPresent(this::enforceBacklogLimits);
      // The request in flight is now superseded, so the plan is made again after it.
      case Sending sending -> phase = new Sending(sending.plan(), true);
      case Recording recording -> phase = new Recording(recording.plan(), true);
      case AcquiringLease _, Stopped _ -> {}
    }
    if (!(phase instanceof Idle)) {
      effects.add(new Effect.SchedulePersist());
    }
  }

  /// Continues the retries of a peer or an earlier process. The first pause is random, so that
  /// recovered outbox entries are not all retried together.
  private void onRecovery(SendFailure failure) {
    if (phase instanceof Idle && proceedOrFinish().isPresent()) {
      backOff(failure, retry.backoff(context.jitter()));
      startFallbackTimer();
      effects.add(new Effect.SchedulePersist());
    }
  }

  /// Resets the count of attempts and the deadline, after a peer's delivery or a manual retry. What
  /// is still to be sent counts as a new notification.
  private void onRestart() {
    restart();
    if (isWaitingForTimer()) {
      advance();
    } else {
      replan();
    }
  }

  private void endBackoff() {
    if (phase instanceof BackingOff) {
      advance();
    } else {
      replan();
    }
  }

  /// Reacts to a changed plan without ending a wait for a permit or a backoff: such a delivery only
  /// finishes if nothing is left to send.
  private void replan() {
    switch (phase) {
      case WaitingForPeers _ -> advance();
      case Queued _, BackingOff _, DeadLettered _ -> {
        if (context.plan() instanceof Plan.Skip skip) {
          finish(skip);
        }
      }
      case Idle _, AcquiringLease _, Sending _, Recording _, Stopped _ -> {}
    }
  }

  private void onTimer(Timer timer) {
    switch (timer) {
      case WAIT -> {
        if (isWaitingForTimer()) {
          advance();
        }
      }
      case PERSIST -> {
        boolean coveredByLease = phase instanceof Sending sending && !sending.superseded();
        if (!coveredByLease && context.plan() instanceof Plan.Send plan) {
          effects.add(new Effect.PersistPending(plan.outstanding()));
        }
      }
      case FALLBACK -> {
        if (context.plan() instanceof Plan.Send) {
          effects.add(new Effect.StartFallback());
        }
      }
      case RENEW -> {
        if (phase instanceof Sending sending) {
          effects.add(new Effect.RenewLease(sending.plan().selection().unsent()));
          startRenewalTimer();
        }
      }
    }
  }

  private void onPermit() {
    if (!(phase instanceof Queued)) {
      throw new IllegalStateException("permit granted in state " + phase);
    }
    Optional<Plan.Send> plan = proceedOrWait(this::peerWait);
    if (plan.isPresent()) {
      phase = new AcquiringLease();
      effects.add(new Effect.AcquireLease(plan.get().selection().unsent()));
    } else {
      effects.add(new Effect.ReturnPermit());
    }
  }

  private void onLease(LeaseResult result) {
    if (!(phase instanceof AcquiringLease)) {
      return;
    }
    Optional<Plan.Send> plan =
        proceedOrWait(() -> context.peers().check(result, retry.since(), now));
    if (plan.isPresent() && !(result instanceof LeaseResult.HeldByPeer)) {
      phase = new Sending(plan.get(), false);
      startRenewalTimer();
      effects.add(new Effect.Send(plan.get(), result));
      return;
    }
    abandonLease();
    if (plan.isPresent()) {
      // The winner has already released the lease.
      enqueue();
    }
  }

  private void onDelivered(DeliveryEvent.Delivered result) {
    if (phase instanceof Sending(var plan, boolean superseded)) {
      phase = new Recording(plan, superseded);
      effects.add(new Effect.WriteLog(plan, result));
    }
  }

  /// Handles a failed attempt: it backs off, tries a substitute or a newer flush at once, or gives
  /// up. The lease is released, because a peer may be able to reach the receiver. Only a substitute
  /// that follows at once keeps it.
  private void onFailure(SendFailure failure) {
    if (!(phase instanceof Sending(var sent, boolean superseded))) {
      return;
    }
    boolean isRefusal = failure.kind() == SendFailure.Kind.PERMANENT;
    retry = isRefusal ? retry.failed().responded() : retry.failed();
    boolean inDoubt = mayHaveArrived(sent.selection(), failure);
    effects.add(
        new Effect.ReleaseLease(inDoubt ? Optional.of(sent.selection()) : Optional.empty()));
    Optional<Plan.Send> plan = proceedOrFinish();
    if (plan.isEmpty()) {
      return;
    }
    Selection pending = plan.get().outstanding();
    Duration left = untilDeadline();
    if (plan.get().standsInFor(sent)) {
      effects.add(new Effect.PersistFailure(pending, failure, false));
      advance();
    } else if (!isRefusal && left.isPositive()) {
      retry = retry.backedOff();
      effects.add(new Effect.PersistFailure(pending, failure, false));
      Duration pause =
          Collections.max(List.of(retry.backoff(0.5 + context.jitter()), failure.retryAfter()));
      backOff(failure, Collections.min(List.of(pause, left)));
    } else if (superseded && !(pending.isAllResolved() && sent.selection().isAllResolved())) {
      // No retry is allowed, but a newer flush has arrived, and each flush gets one attempt.
      effects.add(new Effect.PersistFailure(pending, failure, true));
      advance();
    } else {
      deadLetter(pending, failure, left);
    }
  }

  /// Whether the receiver may have acted on a failed attempt. Any attempt to close an incident
  /// counts: it can take several requests, and a proxy can report an error after the provider has
  /// closed it. Opening an incident that is still open costs nothing.
  private boolean mayHaveArrived(Selection sent, SendFailure failure) {
    return failure.kind() == SendFailure.Kind.UNKNOWN_OUTCOME
        || (context.closesIncidents() && sent.firing().isEmpty());
  }

  /// Finishes a delivery that is in the notification log, or starts the next one if more is
  /// waiting.
  private void onRecorded() {
    if (!(phase instanceof Recording(var sent, boolean superseded))) {
      return;
    }
    boolean unfinished =
        sent.isSubstitute()
            || !sent.selection().late().isEmpty()
            || context.hasMoreThan(sent.selection());
    if (!unfinished && !superseded) {
      finish();
      return;
    }
    Optional<Plan.Send> next = proceedOrFinish();
    if (next.isPresent()) {
      // What a substitute has left out keeps its deadline and the timer of its fallback.
      if (sent.isSubstitute()) {
        retry = retry.responded();
      } else {
        restart();
        effects.add(new Effect.ClearEntry());
      }
      effects.add(new Effect.PersistPending(next.get().outstanding()));
      advance();
    }
  }

  private void onShutdown() {
    if (phase instanceof Sending || phase instanceof Recording) {
      return;
    }
    if (phase instanceof AcquiringLease) {
      abandonLease();
    }
    advance();
  }

  /// Moves as far towards the queue as the plan and the peers allow.
  private void advance() {
    if (proceedOrWait(this::peerWait).isPresent()) {
      enqueue();
    }
  }

  /// Returns the plan if this member should make a request now. Otherwise it returns empty, and has
  /// moved to the phase that says why not.
  private Optional<Plan.Send> proceedOrWait(Supplier<Optional<PeerWait>> peers) {
    Optional<Plan.Send> planned = proceedOrFinish();
    if (planned.isEmpty()) {
      return planned;
    }
    Plan.Send plan = planned.get();
    Optional<PeerWait> wait = peers.get();
    if (context.isShuttingDown()) {
      phase = new Stopped();
      effects.add(new Effect.PersistPending(plan.outstanding()));
    } else if (wait.isPresent()) {
      phase = new WaitingForPeers(wait.get());
      effects.add(new Effect.StartTimer(Timer.WAIT, Duration.between(now, wait.get().until())));
    } else if (plan.selection().firing().isEmpty() && !context.sendResolved()) {
      phase = new Recording(plan, false);
      effects.add(
          new Effect.WriteLog(
              plan, new DeliveryEvent.Delivered(Map.of(), "not sent: send_resolved is false")));
    } else {
      Duration pause = context.targetPause(plan);
      if (!pause.isPositive()) {
        return planned;
      }
      backOff(
          new SendFailure(
              SendFailure.Kind.RETRYABLE, "rateLimited", "the target is rate limited", pause),
          pause);
    }
    return Optional.empty();
  }

  /// Returns the plan if there is something to send. Otherwise it returns empty, and has finished
  /// the delivery.
  private Optional<Plan.Send> proceedOrFinish() {
    return switch (context.plan()) {
      case Plan.Send send -> Optional.of(send);
      case Plan.Skip skip -> {
        finish(skip);
        yield Optional.empty();
      }
    };
  }

  /// Gives up a notification of only resolved alerts if too many wait, or if its deadline has
  /// passed. Firing alerts need no such limit, because their number is limited already.
  private void enforceBacklogLimits(Plan.Send plan) {
    Selection pending = plan.outstanding();
    if (!pending.isAllResolved()) {
      return;
    }
    if (context.isBacklogFull()) {
      deadLetter(
          pending,
          SendFailure.evicted("too many resolved groups are waiting for this destination"),
          Duration.ZERO);
    } else if (!untilDeadline().isPositive()) {
      deadLetter(
          pending, SendFailure.evicted("still queued at the delivery deadline"), Duration.ZERO);
    }
  }

  /// Gives up the attempts, and keeps the notification in the outbox. The next flush tries again,
  /// unless all alerts have resolved and no time is left: the delivery then ends.
  ///
  /// @param left the time until the deadline
  private void deadLetter(Selection pending, SendFailure failure, Duration left) {
    boolean expired = pending.isAllResolved() && !left.isPositive();
    phase = expired ? new Idle() : new DeadLettered(failure);
    effects.add(new Effect.PersistFailure(pending, failure, true));
    effects.add(new Effect.Complete(expired));
    if (pending.isAllResolved() && !expired) {
      effects.add(new Effect.StartTimer(Timer.WAIT, left));
    }
  }

  private void finish(Plan.Skip plan) {
    effects.add(new Effect.Skip(plan));
    finish();
  }

  private void finish() {
    phase = new Idle();
    effects.add(new Effect.ClearEntry());
    effects.add(new Effect.Complete(true));
  }

  private void enqueue() {
    phase = new Queued();
    effects.add(new Effect.Enqueue());
  }

  private void backOff(SendFailure failure, Duration pause) {
    phase = new BackingOff(failure, now.plus(pause));
    effects.add(new Effect.Dequeue());
    effects.add(new Effect.StartTimer(Timer.WAIT, pause));
  }

  private void abandonLease() {
    effects.add(new Effect.ReleaseLease(Optional.empty()));
    effects.add(new Effect.ReturnPermit());
  }

  private void restart() {
    retry = new RetryState(now, 0);
    startFallbackTimer();
  }

  private void startFallbackTimer() {
    context
        .policy()
        .fallback()
        .ifPresent(fallback ->
            effects.add(
                new Effect.StartTimer(
                    Timer.FALLBACK, Duration.between(now, retry.since().plus(fallback.after())))));
  }

  private void startRenewalTimer() {
    effects.add(new Effect.StartTimer(Timer.RENEW, context.timing().leaseDuration().dividedBy(2)));
  }

  private boolean isWaitingForTimer() {
    return phase instanceof WaitingForPeers
        || phase instanceof BackingOff
        || phase instanceof DeadLettered;
  }

  private Optional<PeerWait> peerWait() {
    return context.peers().check(retry.since(), retry.attempts() > 0, now);
  }

  /// Returns the time that is left for attempts. A member that first had to wait for its peers gets
  /// that wait added, and so has as long as the first member.
  private Duration untilDeadline() {
    return Duration.between(
        now, retry.since().plus(context.policy().deadline()).plus(context.peers().rankDelay()));
  }
}
