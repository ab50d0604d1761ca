package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.metering.Pacing;
import tocsin.nflog.Basis;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.notify.delivery.DeliveryContext;
import tocsin.notify.delivery.DeliveryEvent;
import tocsin.notify.delivery.DeliveryMachine;
import tocsin.notify.delivery.DeliveryState;
import tocsin.notify.delivery.Effect;
import tocsin.notify.delivery.RetryState;
import tocsin.notify.delivery.SendFailure;
import tocsin.notify.lease.LeaseResult;
import tocsin.notify.lease.PeerWaitPolicy;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;
import tocsin.notify.plan.SkipReason;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.DestinationQueue;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxLimits;
import tocsin.outbox.QueuedDelivery;
import tocsin.replica.WriteResult;

/// Delivers the notification of one group to one integration. It exists from a flush until nothing
/// is left to send. Confined to the pipeline's loop.
///
/// For each event, [#handle] plans again what should be sent, lets the [DeliveryMachine] choose the
/// next state, and executes the effects that the machine returns. A request needs a *permit* from
/// the destination's queue, and a *lease*, which keeps peers from sending too. It then runs on a
/// virtual thread, and its result returns as another event.
///
/// A mail server can accept some recipients and *defer* others. The mail then counts as delivered,
/// and this runner retries the deferred recipients while it has nothing newer to send.
final class DeliveryRunner implements QueuedDelivery, DeliveryContext {
  /// The most template steps for rendering on the loop: a fixed part, and a part for each alert.
  private static final long RENDER_STEPS = 20_000;

  private static final long RENDER_STEPS_PER_ALERT = 100;

  /// Stands in for the target of notifications that only edit an earlier message. Providers limit
  /// edits apart from new messages.
  private static final Optional<String> EDITS = Optional.of("edits of messages");

  private static final Plan NOTHING = new Plan.Skip(Selection.EMPTY, new SkipReason.NoAlerts());

  private final LogKey key;
  private final PendingNotification pending;
  private final DestinationState destination;
  private final DestinationQueue<DeliveryRunner> queue;
  private final DeliveryStore store;
  private final SendExecutor sender;
  private final Owner owner;
  private final Map<Effect.Timer, EventLoop.Timer> timers = new EnumMap<>(Effect.Timer.class);
  private Integration integration;
  private DeliveryState state;
  private Plan plan = NOTHING;
  private SendExecutor.@Nullable SharedPermit permit;
  private @Nullable String renderedTarget;

  /// The alerts, not yet in the notification log, that the lease was last taken for.
  private Set<Fingerprint> leased = Set.of();

  /// The result of [#target] when the last attempt was made or postponed.
  private Optional<String> lastTarget = Optional.empty();

  /// Present while the plan is for the deferred recipients of a delivered mail.
  private Optional<DeferredPlan> deferred = Optional.empty();

  /// The request that the receiver has accepted, until it is written to the notification log.
  private Optional<Accepted> accepted = Optional.empty();

  /// The notification log's entry when the request in flight started. This member's record replaces
  /// only that, so that an entry which a peer writes meanwhile is kept.
  private @Nullable Basis logAtSend;

  /// Whether the next request has passed its team's rate limit.
  private boolean admitted;

  /// Whether this member's last request for this notification has failed.
  private boolean hasFailed;

  private boolean integrationRemoved;
  private boolean closed;

  /// One request to the receiver.
  ///
  /// @param retried present if the request went only to the deferred recipients of an earlier mail
  private record Accepted(Optional<DeferredPlan> retried, SendResult.Delivered result) {}

  /// What a runner needs from [Notifications], which holds all runners.
  interface Owner {
    /// Records a step in the history, logs and metrics, before its effects run.
    ///
    /// @param plan the most recent plan
    void stepped(LogKey key, DeliveryEvent event, DeliveryMachine.Step step, Plan plan);

    boolean isShuttingDown();

    Instant resolutionHeldUntil(Alert resolved);

    double jitter();

    TeamRates<DeliveryRunner> teamRates();

    void startFallback(LogKey key, Flush flush, List<Alert> late);

    void closed(LogKey key);
  }

  DeliveryRunner(
      DeliveryTarget target,
      PendingNotification pending,
      RetryState retry,
      DestinationState destination,
      DeliveryStore store,
      SendExecutor sender,
      Owner owner) {
    this.key = target.key();
    this.integration = target.integration();
    this.pending = pending;
    this.state = new DeliveryState(new DeliveryState.Idle(), retry);
    this.destination = destination;
    this.queue = destination.queue();
    this.store = store;
    this.sender = sender;
    this.owner = owner;
  }

  DeliveryState state() {
    return state;
  }

  PendingNotification pending() {
    return pending;
  }

  /// The result of the send that the receiver has accepted, until it is recorded.
  Optional<SendResult.Delivered> acceptedResult() {
    return accepted.map(Accepted::result);
  }

  /// Whether the send that the receiver has accepted went only to deferred recipients.
  boolean wasRetryOfDeferred() {
    return accepted.flatMap(Accepted::retried).isPresent();
  }

  /// Whether only deferred recipients wait, so that the notification counts as delivered.
  boolean isDeferred() {
    return deferred.isPresent();
  }

  /// Whether a peer's notification has all the new alerts with which this member has failed.
  boolean isRepairedBy(LogEntry entry) {
    return hasFailed
        && entry.at().isAfter(state.retry().since())
        && (!(plan instanceof Plan.Send send)
            || entry.firing().containsAll(send.outstanding().unsent()));
  }

  boolean recordsOnly() {
    return integration.notifier().recordsOnly();
  }

  /// Applies a reload; `target` is empty if it removed the integration.
  void reload(Optional<DeliveryTarget> target) {
    integrationRemoved = target.isEmpty();
    target.ifPresent(found -> integration = found.integration());
    post(new DeliveryEvent.Reloaded());
  }

  /// Queues an event for [#handle], which must not be entered again while it runs.
  void post(DeliveryEvent event) {
    sender.mailbox().execute(() -> handle(event));
  }

  /// Applies one event to the machine, and executes the effects. Only a task of the mailbox may
  /// call this.
  void handle(DeliveryEvent event) {
    if (closed) {
      return;
    }
    switch (event) {
      case DeliveryEvent.Reloaded _, DeliveryEvent.ManualRetry _ -> pending.splitter().reset();
      case DeliveryEvent.PeerDelivered _ -> pending.splitter().peerDelivered();
      default -> {}
    }
    if (!(event instanceof DeliveryEvent.Delivered)) {
      replan();
    }
    renderedTarget = null;
    Instant now = store.loop().now();
    if (Instants.isFromFuture(state.retry().since(), now)) {
      state = new DeliveryState(state.phase(), new RetryState(now, state.retry().attempts()));
    }
    DeliveryMachine.Step step = DeliveryMachine.step(state, event, now, this);
    state = step.state();
    closed =
        state.phase() instanceof DeliveryState.Idle
            || state.phase() instanceof DeliveryState.Stopped;
    owner.stepped(key, event, step, plan);
    queue.setFiring(this, !plan.selection().isAllResolved());
    step.effects().forEach(this::execute);
    if (hasLeftItsTarget(event) || avoidsFailure(event)) {
      lastTarget = Optional.empty();
      destinationRecovered();
    }
    if (closed) {
      timers.values().forEach(EventLoop.Timer::cancel);
      queue.remove(this);
      owner.teamRates().remove(this);
      owner.closed(key);
    }
  }

  /// Whether the notification now goes to another target than the one that it is backing off from,
  /// so that the backoff should end. A template could give another URL each time that it is
  /// rendered, so a URL is compared only once for each flush.
  private boolean hasLeftItsTarget(DeliveryEvent event) {
    return state.phase() instanceof DeliveryState.BackingOff
        && lastTarget.isPresent()
        && (event instanceof DeliveryEvent.Flushed || lastTarget.equals(EDITS))
        && !lastTarget.equals(target());
  }

  /// Whether a flush has taken away an alert that may be the cause of the backoff.
  private boolean avoidsFailure(DeliveryEvent event) {
    return event instanceof DeliveryEvent.Flushed
        && state.phase() instanceof DeliveryState.BackingOff
        && !isDeferred()
        && pending.splitter().avoidsFailure(plan.selection());
  }

  /// Decides again what to send. A newer notification of the group comes first. Deferred recipients
  /// are planned only if there is none, so they never delay it.
  private void replan() {
    boolean wasDeferred = isDeferred();
    deferred = Optional.empty();
    if (integrationRemoved) {
      plan = new Plan.Skip(plan.selection(), new SkipReason.IntegrationRemoved());
      return;
    }
    plan = pending.isAnswered() ? NOTHING : pending.replan(integration);
    if (plan instanceof Plan.Skip skip) {
      pending
          .planDeferred()
          .map(next -> next.within(destination.policy().deadline(), store.loop().now()))
          .ifPresent(next -> useDeferred(next, skip));
    } else if (wasDeferred) {
      // The newer notification must not wait out the backoff of the deferred recipients.
      post(new DeliveryEvent.ManualRetry());
    }
  }

  /// Makes the deferred recipients the plan, unless they are given up. The flush then counts as
  /// done, so that the group goes on.
  private void useDeferred(DeferredPlan next, Plan.Skip skip) {
    next.abandoned().ifPresent(cause -> store.giveUp(key, next, cause, pending.repeatInterval()));
    if (next.sends()) {
      pending.skipped(skip, integration);
      pending.answer();
      cancel(Effect.Timer.FALLBACK);
      deferred = Optional.of(next);
      plan = next.plan();
    }
  }

  private void execute(Effect effect) {
    switch (effect) {
      case Effect.StartTimer(var timer, var delay) -> start(timer, delay);
      case Effect.SchedulePersist _ -> {
        if (!timers.containsKey(Effect.Timer.PERSIST)) {
          start(Effect.Timer.PERSIST, OutboxLimits.PERSIST_AFTER);
        }
      }
      case Effect.Enqueue _ -> {
        cancel(Effect.Timer.WAIT);
        admit();
      }
      case Effect.Dequeue _ -> {
        if (!isSubstitute()) {
          pending.splitter().endRound();
        }
        owner.teamRates().remove(this);
        queue.backOff(this);
      }
      case Effect.ReturnPermit _ -> takePermit().withdraw();
      case Effect.AcquireLease(var unsent) ->
          lease(unsent).thenAccept(result -> post(new DeliveryEvent.LeaseAnswered(result)));
      case Effect.RenewLease(var unsent) -> lease(unsent);
      case Effect.ReleaseLease(var inDoubt) -> release(inDoubt);
      case Effect.Send send -> send(send.plan());
      case Effect.WriteLog(var sent, var result) -> {
        if (!wasRetryOfDeferred()) {
          pending.delivered(sent);
        }
        writeLog(sent.selection(), result);
      }
      case Effect.PersistPending(var selection) ->
          store.persistPending(key, selection, state.retry());
      case Effect.PersistFailure failure -> {
        if (failure.dead()) {
          pending.splitter().endRound();
          if (!failure.selection().isAllResolved()) {
            destination.gaveUp();
          }
        }
        store.persistFailure(key, failure, state.retry());
      }
      case Effect.ClearEntry _ -> pending.clearEntry(plan, integration);
      case Effect.Skip(var skip) -> pending.skipped(skip, integration);
      case Effect.StartFallback _ -> startFallback();
      case Effect.Complete(boolean done) ->
          pending.flushes().forEach(each -> each.complete(done ? Outcome.DONE : Outcome.FAILED));
    }
  }

  /// Queues the request once its team's rate limit allows. A retry is not a further notification,
  /// and so is exempt from that limit.
  private void admit() {
    if (admitted || isDeferred() || state.retry().attempts() > 0) {
      enqueue();
    } else {
      owner.teamRates().admit(this, plan.selection().alerts(), this::enqueue);
    }
  }

  private void enqueue() {
    admitted = true;
    if (state.phase() instanceof DeliveryState.Queued) {
      queue.enqueue(this, target(), state.retry().attempts() > 0);
    }
  }

  private void startFallback() {
    for (PendingFlush each : pending.flushes()) {
      if (each.role() instanceof DeliveryTarget.Primary) {
        owner.startFallback(key, each.flush(), plan.selection().late());
      }
    }
  }

  private void start(Effect.Timer timer, Duration delay) {
    cancel(timer);
    timers.put(
        timer,
        store
            .loop()
            .after(
                delay.isNegative() ? Duration.ZERO : delay,
                () -> {
                  timers.remove(timer);
                  post(new DeliveryEvent.TimerFired(timer));
                }));
  }

  private void cancel(Effect.Timer timer) {
    EventLoop.Timer running = timers.remove(timer);
    if (running != null) {
      running.cancel();
    }
  }

  private CompletionStage<LeaseResult> lease(Set<Fingerprint> unsent) {
    leased = unsent;
    return store.leases().acquire(key, pending.lead().flush().version(), unsent);
  }

  /// Releases the lease.
  ///
  /// @param inDoubt the contents of a failed request that the receiver may have accepted
  private void release(Optional<Selection> inDoubt) {
    logAtSend = null;
    if (inDoubt.isPresent() && integration.sendResolved()) {
      store.recordUnsent(key, inDoubt.get().resolved(), pending.repeatInterval());
    }
    // A peer that took the lease between two parts would repeat the requests that were refused.
    boolean continues =
        inDoubt.isEmpty() && state.phase() instanceof DeliveryState.Queued && isSubstitute();
    store.leases().release(key, inDoubt.isPresent(), continues);
  }

  private boolean isSubstitute() {
    return plan instanceof Plan.Send send && send.isSubstitute();
  }

  /// Builds the notification, and passes it with the permit to the [SendExecutor], which calls
  /// [Notifier#send] on a virtual thread and then [#answered].
  private void send(Plan.Send send) {
    admitted = false;
    Notification notification;
    try {
      notification = rendered(send, () -> notification(send));
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      takePermit().withdraw();
      SendResult result = SendExecutor.internalError(key.receiver(), e);
      pending.answered(send, result, false);
      post(event(result));
      return;
    }
    store.leases().beginSend(key);
    if (!leased.containsAll(send.selection().unsent())) {
      lease(send.selection().unsent());
    }
    logAtSend = store.snapshot(key, send.selection());
    Optional<DeferredPlan> retried = deferred;
    if (retried.isEmpty()) {
      store.deferred().replace(key);
    }
    SendContext context =
        retried.isPresent() ? SendContext.FIRST : pending.context(send.selection());
    var onlyRecipients = retried.map(mail -> mail.waiting().recipients()).orElse(List.of());
    SendExecutor.SharedPermit request = takePermit();
    request.join(
        new SendExecutor.Part(
            notification,
            context,
            onlyRecipients,
            target(),
            () -> integration,
            result -> {
              if (retried.isEmpty()) {
                pending.answered(send, result, request.isDigest());
              }
              answered(notification, retried, result);
            }));
  }

  private Notification notification(Plan.Send send) {
    return deferred
        .map(DeferredPlan::notification)
        .orElseGet(() -> pending.notification(send, integration));
  }

  /// Turns the result of a request into an event for the machine.
  private void answered(Notification sent, Optional<DeferredPlan> retried, SendResult result) {
    hasFailed = !(result instanceof SendResult.Delivered) && retried.isEmpty();
    if (result instanceof SendResult.Delivered delivered) {
      accepted = Optional.of(new Accepted(retried, delivered));
      boolean hasDeferred =
          retried.isEmpty() && store.deferred().add(key, sent, delivered.deferred());
      String note = hasDeferred ? "; deferred recipients will be retried" : "";
      post(new DeliveryEvent.Delivered(delivered.receiverData(), delivered.reply() + note));
    } else if (retried.isPresent()) {
      post(event(retryFailed(retried.get(), result)));
    } else {
      post(event(result));
    }
  }

  /// Returns the failure that the machine should see after a retry of deferred recipients. A newer
  /// notification may be waiting by now, and must inherit neither their rejection nor their pause.
  private SendResult retryFailed(DeferredPlan retried, SendResult result) {
    if (result instanceof SendResult.Refused(var reason, String cause)) {
      store.giveUp(key, retried, cause, pending.repeatInterval());
      return new SendResult.Retryable(Duration.ZERO, reason, cause);
    }
    if (isDeferred() && result instanceof SendResult.Retryable later) {
      Duration pause = retried.waiting().pause(store.loop().now());
      return new SendResult.Retryable(pause, later.reason(), later.cause(), later.inDoubt());
    }
    return result;
  }

  /// Runs templates with a limit on their work. Route labels and targets are rendered on the loop,
  /// so they may do little more than visit each alert.
  private static <T> T rendered(Plan.Send send, Supplier<T> templates) {
    return Pacing.within(
        RENDER_STEPS + RENDER_STEPS_PER_ALERT * send.selection().alerts().size(), templates::get);
  }

  /// Returns what the queue should limit this request by: its rendered URL if that is a template,
  /// or [#EDITS]. Empty for an ordinary request. The URL is rendered once for each event.
  private Optional<String> target() {
    if (!(plan instanceof Plan.Send send)) {
      return Optional.empty();
    }
    if (integration.notifier().editsMessages() && pending.onlyUpdates(send.selection())) {
      return EDITS;
    }
    if (!integration.notifier().hasTemplatedTarget()) {
      return Optional.empty();
    }
    if (renderedTarget == null) {
      try {
        renderedTarget = rendered(send, () -> integration.notifier().target(notification(send)));
      } catch (RuntimeException | StackOverflowError | LinkageError _) {
        // The attempt fails in the same way, and reports the error.
        renderedTarget = "";
      }
    }
    return Optional.of(renderedTarget);
  }

  private static DeliveryEvent event(SendResult result) {
    return switch (result) {
      case SendResult.Delivered delivered ->
          new DeliveryEvent.Delivered(delivered.receiverData(), delivered.reply());
      case SendResult.Retryable(var pause, var reason, var cause, boolean inDoubt) ->
          new DeliveryEvent.SendFailed(
              new SendFailure(
                  inDoubt ? SendFailure.Kind.UNKNOWN_OUTCOME : SendFailure.Kind.RETRYABLE,
                  reason.label(),
                  cause,
                  pause));
      case SendResult.Refused(var reason, var cause) ->
          new DeliveryEvent.SendFailed(
              new SendFailure(SendFailure.Kind.PERMANENT, reason.label(), cause, Duration.ZERO));
    };
  }

  private void writeLog(Selection sent, DeliveryEvent.Delivered result) {
    Basis replaced = logAtSend == null ? store.snapshot(key, sent) : logAtSend;
    logAtSend = null;
    Optional<Accepted> request = accepted;
    boolean wasRetry = wasRetryOfDeferred();
    accepted = Optional.empty();
    CompletionStage<WriteResult> write =
        wasRetry
            ? recordRetry(request.orElseThrow())
            : store.recordDelivery(
                key, replaced, sent, result.receiverData(), pending.repeatInterval());
    write.thenAccept(written -> post(new DeliveryEvent.Recorded(written)));
  }

  private CompletionStage<WriteResult> recordRetry(Accepted request) {
    DeferredPlan sent = request.retried().orElseThrow();
    store.recordUnsent(key, sent.muted(), pending.repeatInterval());
    return store.deferred().retried(key, sent.waiting(), request.result().deferred());
  }

  private SendExecutor.SharedPermit takePermit() {
    SendExecutor.SharedPermit held =
        Objects.requireNonNull(permit, "the permit was already returned");
    permit = null;
    return held;
  }

  /// Receives a permit from the queue. It is given back if an event that was ahead in the mailbox
  /// has made the request unnecessary.
  void offer(SendExecutor.SharedPermit offered) {
    sender
        .mailbox()
        .execute(() -> {
          if (state.phase() instanceof DeliveryState.Queued) {
            permit = offered;
            handle(new DeliveryEvent.PermitGranted());
          } else {
            offered.withdraw();
          }
        });
  }

  @Override
  public void destinationRecovered() {
    post(new DeliveryEvent.DestinationRecovered());
  }

  @Override
  public boolean mayBeDigested() {
    return !isDeferred()
        && !isSubstitute()
        && !integration.closesIncidents()
        && !integration.notifier().hasTemplatedTarget();
  }

  @Override
  public int alertCount() {
    return plan.selection().alerts().size();
  }

  @Override
  public Plan plan() {
    return plan;
  }

  @Override
  public PeerWaitPolicy peers() {
    Instant since = state.retry().since();
    Instant heldUntil =
        pending
            .onlyResolved(plan)
            .map(owner::resolutionHeldUntil)
            .reduce(since.plus(policy().minorityHold()), Instants::later);
    return store.leases().policy(key, since, followsRefusal(), Duration.between(since, heldUntil));
  }

  /// Whether a peer has just given up this notification, which this member has not tried.
  private boolean followsRefusal() {
    Instant due = state.retry().since().minus(timing().ackTimeout());
    return state.retry().attempts() == 0
        && store
            .outbox()
            .open(key)
            .filter(entry -> entry.state() == OutboxEntry.State.DEAD)
            .filter(entry -> !entry.lastAt().isBefore(due))
            .isPresent();
  }

  @Override
  public ClusterTiming timing() {
    return store.leases().timing();
  }

  /// Returns the destination's delivery policy. Deferred recipients start no fallback, and their
  /// plan applies the deadline.
  @Override
  public DeliveryPolicy policy() {
    return isDeferred() ? DeferredMail.POLICY : destination.policy();
  }

  @Override
  public boolean sendResolved() {
    return isDeferred() || integration.sendResolved();
  }

  @Override
  public boolean closesIncidents() {
    return integration.closesIncidents();
  }

  @Override
  public Duration targetPause(Plan.Send send) {
    lastTarget = target();
    if (lastTarget.isPresent()) {
      return destination.targetPause(lastTarget.get());
    }
    boolean isAboutToSend = state.phase() instanceof DeliveryState.AcquiringLease;
    return isAboutToSend ? destination.callConflict(followsRefusal()) : Duration.ZERO;
  }

  @Override
  public boolean isBacklogFull() {
    return queue.isBacklogFull();
  }

  @Override
  public boolean hasMoreThan(Selection sent) {
    if (store.deferred().isWaiting(key)) {
      return true;
    }
    var entry = store.outbox().open(key);
    return entry.isPresent() && !sent.firing().containsAll(entry.get().firing());
  }

  @Override
  public boolean isShuttingDown() {
    return owner.isShuttingDown();
  }

  @Override
  public double jitter() {
    return owner.jitter();
  }
}
