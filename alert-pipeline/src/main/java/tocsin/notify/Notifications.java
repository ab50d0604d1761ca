package tocsin.notify;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterTiming;
import tocsin.history.Recorder;
import tocsin.incident.Escalations;
import tocsin.incident.IncidentKey;
import tocsin.incident.continuity.NewIncident;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.nflog.InheritedLog;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.delivery.DeliveryEvent;
import tocsin.notify.delivery.DeliveryMachine;
import tocsin.notify.delivery.DeliveryState;
import tocsin.notify.delivery.RetryState;
import tocsin.notify.delivery.SendFailure;
import tocsin.notify.plan.Plan;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.IntegrationId;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.Pauses;
import tocsin.quota.Quotas;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.Replies;
import tocsin.receipt.Ticket;
import tocsin.replica.Codec;
import tocsin.replica.ReplicatedMap;
import tocsin.routing.Route;

/// The entry point of delivery. The dispatcher passes each flush of a group to [#submit], and
/// [#flush] lists what happens to it. Confined to the pipeline's loop.
///
/// A *target* is one integration of one receiver, for one group, and a [LogKey] names it. This
/// class keeps a [DeliveryRunner] for each target with something to send, and turns flushes,
/// reloads and replicated changes into events for those runners. [Outbox] is the outbox, and a
/// [OutboxEntry] one of its entries.
public final class Notifications {
  private final EventLoop loop;
  private final Peers peers;
  private final RandomGenerator random;
  private final Mailbox mailbox;
  private final NotifyMetrics metrics;
  private final DeliveryStore store;
  private final TargetResolver targets;
  private final Incidents incidents;
  private final SendExecutor sender;
  private final DestinationQueues queues;
  private final TeamRates<DeliveryRunner> teamRates;
  private final MissedCalls missedCalls;
  private final ReceiptPoller poller;
  private final Hooks hooks;
  private final OrphanSweeper orphans;
  private final DeliveryEventRecorder recorder;
  private final DeliveryRunner.Owner owner = new RunnerOwner();
  private final Map<LogKey, DeliveryRunner> runners = new LinkedHashMap<>();
  private final CompletableFuture<Void> drained = new CompletableFuture<>();
  private Function<String, List<Route>> liveRoutes = _ -> List.of();
  private InheritedLog inherited = (_, _) -> Optional.empty();

  private boolean shuttingDown;

  /// The configuration, which a reload replaces.
  ///
  /// @param receivers by name
  /// @param used the receivers that a route, a step or a schedule names
  public record Rules(
      Muting muting,
      Map<String, Receiver> receivers,
      Set<String> used,
      RouteLabels routeLabels,
      DeliveryPolicies outbox,
      Responses responses) {}

  /// Dependencies.
  ///
  /// @param senders runs the blocking sends
  /// @param alerts the newest known version of an alert
  /// @param claims the replicated leases, with which one member at a time sends to a target
  /// @param outboxEntries the outbox
  /// @param deferred the mail that some recipients still lack
  /// @param deferredCodec gives the stored size of such a mail
  /// @param remembered how long resolved alerts are kept
  /// @param random the source of backoff jitter
  /// @param peerStep `--cluster.peer-timeout`
  public record Dependencies(
      EventLoop loop,
      Executor senders,
      Peers peers,
      NotificationLog log,
      ReplicatedMap<LogKey, Claim> claims,
      Outbox outboxEntries,
      Pauses pauses,
      ReplicatedMap<LogKey, Notification> deferred,
      Codec<Notification> deferredCodec,
      Replies replies,
      Escalations escalations,
      Recorder recorder,
      Function<Fingerprint, @Nullable Alert> alerts,
      Duration remembered,
      RandomGenerator random,
      Duration peerStep) {}

  /// What delivery asks of the rest of the pipeline.
  ///
  /// @param revive flushes a group whose outbox entry is retried manually
  /// @param resolutionHeldUntil until when an alert's resolved notification waits, while this
  ///   member has no majority
  public record Hooks(
      Consumer<Outbox.Entry> revive,
      Function<Alert, Instant> resolutionHeldUntil,
      Predicate<Alert> isSilenced) {}

  /// @param receiverNameInMetrics whether metrics have the label `receiver_name`
  public Notifications(
      Dependencies dependencies,
      Hooks hooks,
      Rules rules,
      PrometheusRegistry registry,
      boolean receiverNameInMetrics) {
    this.hooks = hooks;
    this.loop = dependencies.loop();
    this.peers = dependencies.peers();
    this.random = dependencies.random();
    this.mailbox = new Mailbox(loop);
    this.metrics = new NotifyMetrics(registry, receiverNameInMetrics);
    var leases =
        new SendLeases(
            dependencies.claims(),
            dependencies.log(),
            peers,
            loop,
            ClusterTiming.DEFAULT.withPeerTimeout(dependencies.peerStep()));
    this.store =
        new DeliveryStore(
            loop,
            dependencies.log(),
            dependencies.outboxEntries(),
            new DeferredMail(
                peers, dependencies.deferred(), dependencies.deferredCodec(), registry),
            leases,
            dependencies.escalations(),
            dependencies.alerts(),
            dependencies.remembered());
    this.targets = new TargetResolver(store, rules, this::pendingSince);
    this.incidents = new Incidents(store, targets, dependencies.recorder());
    leases.rankCallsBy(key -> targets.followUp(key).flatMap(FollowUp::phone));
    store
        .escalations()
        .follow(group ->
            new GroupDeliveries(
                group, targets, store, this::isDown, this::haveAllGivenUp, this::reachedNobody));
    this.sender =
        new SendExecutor(
            loop,
            dependencies.senders(),
            mailbox,
            metrics,
            dependencies.outboxEntries().metrics(),
            this::accepted);
    this.missedCalls =
        new MissedCalls(
            dependencies.replies().receipts(),
            store,
            targets,
            group -> liveRoutes.apply(group),
            hooks.revive());
    var alarms = new RingingAlarms(store, targets, peers, hooks.isSilenced());
    this.poller =
        new ReceiptPoller(dependencies.replies(), alarms, missedCalls, sender, peers, targets);
    this.queues =
        new DestinationQueues(sender, dependencies.pauses(), peers, dependencies.peerStep());
    leases.rankLast(key -> queues.of(key).map(DestinationState::last).orElse(Set.of()));
    this.teamRates = new TeamRates<>(loop, () -> peers.live().size());
    this.orphans =
        new OrphanSweeper(
            store,
            targets,
            peers,
            this::hasGroup,
            runners::containsKey,
            (target, flush) -> offer(target, flush, _ -> {}));
    this.recorder = new DeliveryEventRecorder(loop, dependencies.recorder(), metrics);
    leases.watchPeers(key -> {
      orphans.watch(key);
      post(key, new DeliveryEvent.Changed());
    });
    dependencies.outboxEntries().listen(this::entryChanged);
    peers.watch(() -> loop.executeUnbounded(() -> postAll(new DeliveryEvent.Changed())));
    use(rules, () -> {});
  }

  private void accepted(IntegrationId place, Ticket ticket, List<Notification> sent, Instant at) {
    poller.accepted(place, ticket, sent, at);
  }

  /// Sets the routing tree.
  ///
  /// @param groups gives the routes that have a group with a given key
  public void route(Route tree, Function<String, List<Route>> groups) {
    targets.use(tree);
    liveRoutes = groups;
  }

  /// Whether some recipients lack the last notification, which others have.
  public boolean hasDeferredRecipients(LogKey key) {
    return store.deferred().isWaiting(key);
  }

  /// Has these alerts notified again at their next flush, from the first step.
  public void begin(List<NewIncident> found) {
    mailbox.execute(() -> incidents.begin(found, loop.now()));
  }

  /// The log entries of a group, with those of its fallback and its steps.
  public List<LogEntry> lastNotifications(String group, String receiver) {
    return targets.all(group, receiver).stream()
        .flatMap(target -> store.log().last(target.key()).stream())
        .toList();
  }

  /// Stops the steps of the alerts that are silenced.
  public void stopSilenced() {
    mailbox.execute(() -> targets.escalating().stop(hooks.isSilenced()));
  }

  /// By receiver, the unacknowledged alerts for which every step and fallback has failed.
  public Map<String, Set<Alert>> failedPages() {
    return targets.escalating().failed(runners.keySet(), this::hasOwnGroup);
  }

  /// Whether a provider has reported that a call or message, which it had accepted, reached nobody.
  private boolean reachedNobody(LogKey key, Instant since) {
    return poller.receipts().hasFailed(key, since);
  }

  private void receiptChanged(Receipt receipt) {
    poller.follow(receipt);
    if (receipt.state().failure().isPresent()) {
      receipt.groups().keySet().forEach(this::checkSteps);
    }
  }

  /// Lets the escalations of a group check whether a failure or recovery has moved their next
  /// steps.
  private void checkSteps(String group) {
    liveRoutes
        .apply(group)
        .forEach(route -> store.escalations().refused(new IncidentKey(group, route.receiver())));
  }

  /// Takes up the deferred mail of an earlier process, or of a peer that is gone.
  private void resumeDeferred() {
    for (LogKey key : store.deferred().keys()) {
      Optional<DeliveryTarget> target = targets.find(key);
      if (target.isPresent()
          && !runners.containsKey(key)
          && store.deferred().own(key).isPresent()) {
        DeliveryRunner runner =
            start(
                target.get(),
                PendingFlush.orphaned(key, Labels.EMPTY, loop.now()),
                Optional.empty());
        runner.pending().answer();
        runner.handle(new DeliveryEvent.Flushed());
      }
    }
  }

  /// Starts to deliver what is outstanding for groups that no longer exist.
  public void open() {
    incidents.open(this::hasOwnGroup);
    orphans.open();
    mailbox.execute(this::resumeDeferred);
    peers.watch(() -> loop.executeUnbounded(() -> mailbox.execute(this::resumeDeferred)));
    poller.receipts().listen(this::receiptChanged);
  }

  /// Starts no further send. Completes on the loop once the sends in flight are recorded, so that
  /// no peer repeats them.
  public CompletionStage<Void> leave() {
    shuttingDown = true;
    postAll(new DeliveryEvent.Shutdown());
    checkDrained();
    return drained;
  }

  private void checkDrained() {
    if (shuttingDown && runners.isEmpty()) {
      drained.complete(null);
    }
  }

  /// Sets a log of notifications that another program, such as Alertmanager, has sent. They are not
  /// sent again.
  public void inherit(InheritedLog log) {
    inherited = log;
    targets.groups().inherit(log);
  }

  /// Sets the test of whether every live member gives tenants their own groups.
  public void tenantGroupsWhen(BooleanSupplier formedByAll) {
    targets.groups().formedByAll(formedByAll);
  }

  /// The labels of an alert's group on a route.
  public Labels groupLabels(Route route, Alert alert) {
    return targets.groups().labelsOf(route, alert);
  }

  /// The key of an alert's group on a route.
  public String groupKey(Route route, Alert alert) {
    return route.groupKey(groupLabels(route, alert));
  }

  /// Limits the notifications of each team from now on.
  public void limit(Quotas quotas) {
    teamRates.limit(quotas);
  }

  /// The notifications of each team that this member has started in the last minute.
  public Map<String, Long> lastMinuteByTeam() {
    return teamRates.lastMinute();
  }

  /// The notifications that an alert's team may send in a minute, if it has a limit.
  public Optional<Long> teamLimit(Alert alert) {
    return teamRates.limitOf(alert);
  }

  /// Replaces the configuration and runs `regroup`. No delivery sees the state between the two.
  /// Pending deliveries continue under it, unless their integration was removed.
  public void use(Rules newRules, Runnable regroup) {
    for (Receiver receiver : newRules.receivers().values()) {
      if (newRules.used().contains(receiver.name())) {
        receiver.integrations().forEach(each -> metrics.expect(each.name(), receiver.name()));
      }
    }
    mailbox.execute(() -> {
      targets.use(newRules);
      store.escalations().use(newRules.outbox());
      runners.forEach((key, runner) -> runner.reload(targets.find(key)));
      queues.use(newRules);
      incidents.noteMissingGroups();
      regroup.run();
      orphans.watchAll();
    });
  }

  /// Delivers a flush to its targets, and calls `done` once when all have finished.
  public void submit(Flush flush, Consumer<Outcome> done) {
    mailbox.execute(() -> flush(flush, done));
  }

  /// The steps of a flush. The dispatcher has chosen its time and its alerts.
  private void flush(Flush flush, Consumer<Outcome> done) {
    // Reset what is recorded about the earlier incidents of alerts that are new.
    incidents.flushed(flush);
    // Record what is muted. Each attempt applies muting again.
    recorder.muted(flush, targets.rules().muting().muted(flush, loop.now()));
    // Note the alerts that have joined a taken group, which their delivery will acknowledge.
    targets.rules().responses().cover(flush, () -> targets.escalating().of(flush));
    // Start, pass on and stop the timers of escalations.
    targets.escalating().flushed(flush);
    // Find the route's integrations, and those of the fallback and the steps that are due.
    List<DeliveryTarget> due = targets.of(flush);
    // For each, the Planner deduplicates, and the DeliveryMachine waits, sends and records.
    offerToAll(due, flush, done);
  }

  private void offerToAll(List<DeliveryTarget> all, Flush flush, Consumer<Outcome> done) {
    if (all.isEmpty()) {
      done.accept(Outcome.DONE);
      return;
    }
    var outcomes = new AllOf(all.size(), done);
    all.forEach(target -> offer(target, flush, outcomes::accept));
  }

  private void offer(DeliveryTarget target, Flush flush, Consumer<Outcome> done) {
    mailbox.execute(() -> accept(target, new PendingFlush(flush, target.role(), done), List.of()));
  }

  /// Gives a flush to the target's runner, which is started if there is none. A running one merges
  /// the flush with the one that it has not delivered yet.
  ///
  /// @param late alerts that resolved before their firing notification was delivered, and that the
  ///   target must still get as firing
  private void accept(DeliveryTarget target, PendingFlush flush, List<Alert> late) {
    LogKey key = target.key();
    inherited
        .last(key, flush.flush().alerts())
        .ifPresent(sent -> store.log().inherit(key, sent, flush.flush().route().repeatInterval()));

    DeliveryEvent event = new DeliveryEvent.Flushed();
    DeliveryRunner runner = runners.get(key);
    if (runner == null) {
      Optional<OutboxEntry> entry =
          store.undelivered(key).filter(found -> continues(found, flush.flush()));
      runner = start(target, flush, entry);
      event = entry.flatMap(Notifications::recovery).orElse(event);
    } else if (runner.pending().add(flush) && !runner.isDeferred()) {
      store.outbox().metrics().merged(IntegrationId.of(key));
      recorder.superseded(key);
    }
    runner.pending().addLate(late);
    runner.handle(event);
  }

  /// Creates and registers the runner of a target.
  ///
  /// @param entry the outbox entry whose count of attempts and deadline the runner continues
  private DeliveryRunner start(
      DeliveryTarget target, PendingFlush flush, Optional<OutboxEntry> entry) {
    LogKey key = target.key();
    RetryState retry =
        entry
            .map(found -> new RetryState(found.since(), found.attempts()))
            .orElseGet(() -> new RetryState(loop.now(), 0));
    var runner =
        new DeliveryRunner(
            target,
            new PendingNotification(key, flush, store, targets),
            retry,
            queues.of(key).orElseThrow(),
            store,
            sender,
            owner);
    runners.put(key, runner);
    return runner;
  }

  /// Whether a flush continues an outbox entry. It does not if the entry was given up, had only
  /// resolutions, and an alert fires again: a new outage must get a deadline of its own.
  private boolean continues(OutboxEntry entry, Flush flush) {
    return entry.state() != OutboxEntry.State.DEAD
        || !entry.isAllResolved()
        || flush.alerts().stream().allMatch(alert -> alert.isResolved(loop.now()));
  }

  /// Returns the event that resumes the backoff, if a peer or an earlier process was already
  /// retrying this outbox entry.
  private static Optional<DeliveryEvent> recovery(OutboxEntry entry) {
    if (entry.state() != OutboxEntry.State.PENDING || entry.attempts() <= 0) {
      return Optional.empty();
    }
    var failure =
        new SendFailure(SendFailure.Kind.RETRYABLE, entry.reason(), entry.cause(), Duration.ZERO);
    return Optional.of(new DeliveryEvent.Recovered(failure));
  }

  /// Gives a flush to the fallback of a receiver that cannot be notified.
  ///
  /// @param late alerts that resolved while the failing receiver had not got them. The fallback
  ///   gets those that started after its own last notification
  private void offerToFallback(DeliveryTarget fallback, Flush flush, List<Alert> late) {
    Instant notified = store.log().last(fallback.key()).map(LogEntry::at).orElse(Instant.MIN);
    List<Alert> unseen = late.stream().filter(alert -> alert.startsAt().isAfter(notified)).toList();
    mailbox.execute(
        () -> accept(fallback, new PendingFlush(flush, fallback.role(), _ -> {}), unseen));
  }

  /// Plans the deliveries of a group again, because a peer has made the newer flush `version`.
  public void overtake(String groupKey, String receiver, long version) {
    targets
        .all(groupKey, receiver)
        .forEach(target -> post(target.key(), new DeliveryEvent.Changed()));
  }

  /// Reports that a reload removed a group. Its undelivered firing alerts are left to their new
  /// routes. Alerts that it has notified are still resolved under its key.
  public void forget(String groupKey, String receiver) {
    List<Route> remaining = liveRoutes.apply(groupKey);
    for (DeliveryTarget target : targets.all(groupKey, receiver)) {
      runner(target.key())
          .ifPresent(runner -> {
            runner.pending().retire(flush -> remaining.stream().noneMatch(flush::isOf));
            runner.post(new DeliveryEvent.Flushed());
          });
    }
  }

  /// Reports that a group has become empty.
  public void groupEnded(String groupKey, String receiver) {
    targets.all(groupKey, receiver).forEach(target -> orphans.watch(target.key()));
  }

  /// Whether a group exists on a route that names this receiver.
  private boolean hasOwnGroup(String group, String receiver) {
    return liveRoutes.apply(group).stream().anyMatch(route -> route.receiver().equals(receiver));
  }

  /// Whether a group exists that leads to this target, by its route, a step or a fallback.
  private boolean hasGroup(LogKey key) {
    for (Route route : liveRoutes.apply(key.group())) {
      if (targets.reaches(route, key)) {
        return true;
      }
    }
    return false;
  }

  /// Applies a change of the notification log, which has the last notification of each target.
  public void logChanged(LogKey key, LogEntry entry) {
    orphans.watch(key);
    String writer = store.log().writer(key);
    if (!writer.equals(peers.self())) {
      recorder.deliveredByPeer(key, entry, writer);
      boolean isRepair = runner(key).filter(each -> each.isRepairedBy(entry)).isPresent();
      queues.of(key).ifPresent(destination -> destination.peerDelivered(entry.at(), isRepair));
      post(key, new DeliveryEvent.PeerDelivered());
    } else if (!isRecording(key)) {
      // An older entry of a peer was merged into this member's.
      post(key, new DeliveryEvent.Changed());
    }
  }

  private boolean isRecording(LogKey key) {
    DeliveryRunner runner = runners.get(key);
    return runner != null && runner.state().phase() instanceof DeliveryState.Recording;
  }

  /// Applies a change of an outbox entry. `ASKED` means that an operator has asked for a retry.
  private void entryChanged(LogKey key, OutboxEntry entry) {
    orphans.watch(key);
    switch (entry.state()) {
      case ASKED -> mailbox.execute(() -> retry(key, entry));
      case DEAD, DROPPED -> post(key, new DeliveryEvent.Changed());
      case PENDING, SETTLED -> {}
    }
    checkSteps(key.group());
  }

  private void retry(LogKey key, OutboxEntry entry) {
    queues.of(key).ifPresent(DestinationState::resume);
    if (runners.containsKey(key)) {
      post(key, new DeliveryEvent.ManualRetry());
    } else {
      hooks.revive().accept(new Outbox.Entry(key, entry));
      orphans.check(key);
    }
  }

  private void post(LogKey key, DeliveryEvent event) {
    runner(key).ifPresent(runner -> runner.post(event));
  }

  private void postAll(DeliveryEvent event) {
    List.copyOf(runners.values()).forEach(runner -> runner.post(event));
  }

  private Optional<DeliveryRunner> runner(LogKey key) {
    return Optional.ofNullable(runners.get(key));
  }

  /// Since when a target has had an undelivered notification, on this member or in the outbox.
  private Optional<Instant> pendingSince(LogKey key) {
    Optional<Instant> missed = missedCalls.since(key);
    if (missed.isPresent()) {
      return missed;
    }
    DeliveryRunner runner = runners.get(key);
    if (runner != null && !runner.isDeferred()) {
      return Optional.of(runner.state().retry().since());
    }
    return store.undelivered(key).map(OutboxEntry::since);
  }

  /// The groups for which this member took a lease and recorded no delivery, as after a crash.
  public List<String> unfinished() {
    return store.leases().unrecorded().stream()
        .filter(store.leases()::isLastHolder)
        .map(LogKey::group)
        .toList();
  }

  /// The state of a delivery on this member; empty if it is idle.
  public Optional<DeliveryState> state(LogKey key) {
    return runner(key).map(DeliveryRunner::state);
  }

  /// Why a pending notification has not been delivered yet. Empty for a dead letter.
  public Optional<String> waitsFor(LogKey key) {
    DeliveryRunner runner = runners.get(key);
    if (runner == null) {
      return Optional.empty();
    }
    Optional<String> ofTeamLimit = teamRates.waitsFor(runner);
    if (ofTeamLimit.isPresent() || runner.state().phase() instanceof DeliveryState.DeadLettered) {
      return ofTeamLimit;
    }
    return Optional.of(runner.state().text());
  }

  /// The health and queue of every integration.
  public List<Destination> destinations() {
    return queues.all();
  }

  /// The policy and queue of one integration.
  public Optional<Destination> destination(LogKey key) {
    return queues.of(key).map(DestinationState::view);
  }

  /// Reports that a test message to an integration was delivered.
  public void tested(IntegrationId place) {
    queues.of(place).ifPresent(DestinationState::tested);
  }

  /// Whether this member goes last for an integration, because peers have delivered what it could
  /// not.
  public boolean goesLast(IntegrationId place) {
    return queues.of(place).filter(each -> each.last().contains(peers.self())).isPresent();
  }

  /// Whether a member has reported that an integration is down.
  public boolean isDown(LogKey key) {
    return queues.of(key).filter(DestinationState::isDown).isPresent();
  }

  private boolean haveAllGivenUp(LogKey key, Instant since) {
    return queues.of(key).filter(destination -> destination.haveAllGivenUp(since)).isPresent();
  }

  /// Whether a receiver, or one that it escalates to, has or may have seen an alert firing and not
  /// resolved.
  public boolean isOutstanding(String group, String receiver, Fingerprint alert) {
    return Stream.concat(
            targets.primaries(group, receiver).stream(),
            targets.escalations(group, receiver).stream())
        .anyMatch(target -> store.isOpen(target.key(), alert));
  }

  /// Returns what a flush at this time would do for each firing alert of a group. Use it within one
  /// task.
  public Function<Alert, AlertProgress> progress(String group, Route route, Instant flush) {
    var notified = new ArrayList<Set<Fingerprint>>();
    boolean repeats = false;
    for (DeliveryTarget target : targets.primaries(group, route.receiver())) {
      Optional<LogEntry> last = store.log().last(target.key());
      notified.add(last.map(LogEntry::notified).orElse(Set.of()));
      repeats |= last.isPresent() && last.get().at().plus(route.repeatInterval()).isBefore(flush);
    }
    boolean isRepeatDue = repeats;
    Escalations steps = store.escalations();
    boolean escalates = steps.escalates(route.receiver());
    var incident = new IncidentKey(group, route.receiver());
    return alert -> {
      Fingerprint id = alert.fingerprint();
      if (escalates && steps.start(incident, id).isEmpty()) {
        return AlertProgress.STOPPED;
      }
      if (notified.stream().anyMatch(each -> !each.contains(id))
          || (isRepeatDue && steps.acks().of(alert).isEmpty())) {
        return AlertProgress.UNSENT;
      }
      return escalates ? AlertProgress.ESCALATING : AlertProgress.SENT;
    };
  }

  /// The notification log.
  public NotificationLog log() {
    return store.log();
  }

  /// The outbox of the cluster.
  public Outbox outboxEntries() {
    return store.outbox();
  }

  private final class RunnerOwner implements DeliveryRunner.Owner {
    @Override
    public boolean isShuttingDown() {
      return shuttingDown;
    }

    @Override
    public Instant resolutionHeldUntil(Alert resolved) {
      return hooks.resolutionHeldUntil().apply(resolved);
    }

    @Override
    public double jitter() {
      return random.nextDouble();
    }

    @Override
    public TeamRates<DeliveryRunner> teamRates() {
      return teamRates;
    }

    @Override
    public void startFallback(LogKey key, Flush flush, List<Alert> late) {
      List<DeliveryTarget> fallbacks = targets.fallbacks(key.group(), key.receiver());
      if (!fallbacks.isEmpty()) {
        store.outbox().metrics().fellBack(IntegrationId.of(key));
      }
      fallbacks.forEach(target -> offerToFallback(target, flush, late));
    }

    @Override
    public void stepped(LogKey key, DeliveryEvent event, DeliveryMachine.Step step, Plan plan) {
      DeliveryRunner runner = runner(key).orElseThrow();
      recorder.stepped(key, event, step, plan, runner);
    }

    @Override
    public void closed(LogKey key) {
      runners.remove(key);
      recorder.closed(key);
      checkDrained();
    }
  }
}
