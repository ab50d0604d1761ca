package tocsin.pipeline;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.alert.DirectAlerts;
import tocsin.alert.EventLabels;
import tocsin.alerts.AlertLimits;
import tocsin.alerts.AlertStore;
import tocsin.alerts.Tracked;
import tocsin.dispatch.Dispatcher;
import tocsin.events.EventRecords;
import tocsin.events.Events;
import tocsin.events.RefusedEvents;
import tocsin.history.Event;
import tocsin.history.History;
import tocsin.history.Recorder;
import tocsin.history.RejectionRecorder;
import tocsin.incident.Acknowledgements;
import tocsin.incident.Escalations;
import tocsin.incident.Notes;
import tocsin.incident.TakenGroups;
import tocsin.incident.continuity.Outages;
import tocsin.inhibit.CycleChoices;
import tocsin.inhibit.InhibitRule;
import tocsin.inhibit.Inhibitor;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.late.LateAlerts;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.Flush;
import tocsin.notify.Muting;
import tocsin.notify.Muting.Cause;
import tocsin.notify.Muting.MuteStage;
import tocsin.notify.Notifications;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.notify.SenderReadiness;
import tocsin.oncall.BuiltInAlerts;
import tocsin.oncall.DeadEnd;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.Rosters;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.Pauses;
import tocsin.problem.LostAlerts;
import tocsin.problem.ProblemSettings;
import tocsin.quota.Limit;
import tocsin.quota.Quotas;
import tocsin.reason.Reason;
import tocsin.receipt.Receipts;
import tocsin.receipt.Replies;
import tocsin.replica.Replication;
import tocsin.routing.Route;
import tocsin.silence.SilenceLimits;
import tocsin.silence.Silences;

/// Turns alerts into notifications. It creates and connects the parts of that path, and every
/// method must be called on its loop.
///
/// [#put] stores alerts in the [AlertStore]. The [Inhibitor] and then the [Dispatcher] see each
/// change. The dispatcher groups alerts, and flushes each group to [Notifications], which mutes,
/// deduplicates and sends. The other parts cover late samples, partitions and outages.
public final class AlertPipeline {
  private final EventLoop loop;
  private final AlertPool pool = new AlertPool();
  private final AlertStore alerts;
  private final Silences silences;
  private final NotificationLog log;
  private final Acknowledgements acks;
  private final Escalations escalations;
  private final Responders responders;
  private final PagesByHand pages;
  private final Events events;
  private final Rosters rosters;
  private final Receipts receipts;
  private final SenderReadiness readiness;
  private final Notifications notifications;
  private final Dispatcher dispatcher;
  private final CycleChoices choices;
  private final CurrentMutes mutes;
  private final LateAlerts late;
  private final IsolationHold isolation;
  private final OutageRecovery recovery;
  private final ReturningAlerts returning;
  private final History history;
  private final Recorder recorder;
  private final InputRecorder input;
  private final RejectionRecorder rejections;
  private final LostAlerts overLimit = new LostAlerts();
  private final PipelineMetrics metrics;
  private final LostRouting lostRouting;
  private final int groupLimit;
  private PipelineConfig config;
  private OnCallConfig onCall = OnCallConfig.NONE;
  private boolean silencesChanged;
  private Inhibitor inhibitor;
  private TimeIntervalMuting calendar;
  private final Views views;
  private Consumer<Alert> arrivals = _ -> {};

  /// Dependencies.
  ///
  /// @param senders runs the blocking sends
  /// @param ids generates silence IDs
  /// @param random the source of backoff jitter
  public record Dependencies(
      EventLoop loop,
      Executor senders,
      Replication replication,
      Peers peers,
      History history,
      Supplier<String> ids,
      RandomGenerator random) {}

  /// Creates a pipeline with the state that its replicated maps have recovered. It sends nothing
  /// before [#open].
  public AlertPipeline(
      Dependencies dependencies,
      PipelineSettings settings,
      PipelineConfig config,
      PrometheusRegistry registry) {
    this.loop = dependencies.loop();
    this.history = dependencies.history();
    this.groupLimit = settings.maxGroups();
    this.config = config;
    this.calendar = new TimeIntervalMuting(config.timeIntervals());
    var maps = PipelineMaps.open(dependencies.replication(), settings, pool, loop);

    recorder = new Recorder(history);
    input = new InputRecorder(loop, recorder);
    rejections = new RejectionRecorder(history::add, loop::now, Labels.ALERT_NAME);
    alerts =
        new AlertStore(
            maps.alerts(),
            loop,
            dependencies.peers().self(),
            new AlertLimits(settings.alerts(), overLimit, registry),
            pool,
            new AlertObserver());
    silences = newSilences(maps, dependencies, settings);
    log = newLog(maps, settings, registry);
    acks = new Acknowledgements(maps.acks(), loop, alerts::get, recorder);
    rosters = new Rosters(maps.overrides(), loop::now, dependencies.ids());
    escalations =
        new Escalations(
            maps.incidents(),
            acks,
            rosters,
            newReach(),
            loop,
            dependencies.peers(),
            this::wasMutedSince);
    responders =
        new Responders(
            new Responders.Dependencies(
                loop, dependencies.ids(), alerts::get, this::groupsOf, this::membersOf),
            acks,
            new Notes(maps.notes(), loop::now, recorder),
            new TakenGroups(maps.takings(), escalations, rosters, loop, this::groupsOf));
    pages = new PagesByHand(this, acks, loop, dependencies.ids());
    receipts = new Receipts(maps.receipts(), loop, recorder, registry);
    readiness = new SenderReadiness(dependencies.peers(), maps.shifts(), loop, config.route());
    choices = new CycleChoices(maps.choices(), loop::now, this::isDiscarded);
    late =
        new LateAlerts(
            loop,
            dependencies.replication(),
            settings.keepResolved(),
            settings.alerts().memory(),
            this::isSource,
            registry);
    isolation =
        new IsolationHold(
            loop, alerts, readiness, this::needsResolution, this::resolveTimeout, registry);
    inhibitor = inhibitor(config);
    notifications = newNotifications(maps, dependencies, settings, registry);
    mutes = new CurrentMutes(loop::now, this::current, silences, notifications, this::reach);
    var outages = new Outages(maps.uptime(), loop, dependencies.replication().restoredFrom());
    returning = new ReturningAlerts(loop, readiness, alerts, outages, notifications);
    dispatcher = newDispatcher(maps, settings, registry);
    events =
        new Events(
            new Events.Dependencies(
                loop,
                dependencies.peers(),
                alerts,
                new EventRecords(maps.events(), settings.alerts().memory(), registry),
                acks,
                outages,
                new RefusedEvents(loop::now, rejections, this::wouldNotify),
                this::posted));
    recovery =
        new OutageRecovery(
            new OutageRecovery.Dependencies(
                loop, alerts, notifications, dispatcher, late::isHeld, this::config));
    views =
        new Views(loop, new Views.Dependencies(alerts, silences, dispatcher, mutes), this::current);
    metrics =
        new PipelineMetrics(registry, loop, views, config, settings.metricLabels().groupKey());
    lostRouting = new LostRouting(registry);

    // A real cycle: muting needs the late alerts, and they need the dispatcher.
    late.connect(
        new LateAlerts.Dependencies(
            readiness, alerts, silences, choices, dispatcher, notifications, maps.log(), recorder),
        new LateHost());
  }

  /// Whether a flush may go on. After an outage, the alerts that have returned are first sorted
  /// into old and new incidents.
  private boolean admit(Flush flush) {
    returning.decide();
    return recovery.admit(flush);
  }

  /// Whom each receiver reaches under the current configuration.
  private ReceiverGraph newReach() {
    return new ReceiverGraph(
        ConfiguredReach.integrations(config.receivers()),
        config.outbox(),
        onCall,
        rosters::get,
        config.timeIntervals());
  }

  private List<TakenGroups.Group> groupsOf(Alert alert) {
    return config.route().match(alert.labels()).stream()
        .map(route -> new TakenGroups.Group(notifications.groupKey(route, alert), route))
        .toList();
  }

  private List<Alert> membersOf(Route route, Alert alert) {
    return dispatcher.groupOf(route, alert).map(Dispatcher.Snapshot::alerts).orElse(List.of());
  }

  private ReceiverGraph reach() {
    return escalations.reach();
  }

  /// Stops the escalations of alerts that are now silenced. It waits a second, so that many new
  /// silences cost one pass over the escalating alerts.
  private void stopSilencedSteps() {
    if (!silencesChanged) {
      silencesChanged = true;
      loop.after(
          Duration.ofSeconds(1),
          () -> {
            silencesChanged = false;
            notifications.stopSilenced();
          });
    }
  }

  private boolean isSilenced(Alert alert) {
    return !silences.muting(alert.labels(), loop.now()).isEmpty();
  }

  private Silences newSilences(
      PipelineMaps maps, Dependencies dependencies, PipelineSettings settings) {
    maps.silences()
        .watch((_, _, after) -> {
          after.ifPresent(input::silence);
          stopSilencedSteps();
        });
    var limits =
        new SilenceLimits(settings.maxSilences(), settings.maxSilenceBytes(), settings.retention());
    return new Silences(
        maps.silences(), loop, dependencies.ids(), limits, alert -> alerts.tracked(alert) != null);
  }

  private NotificationLog newLog(
      PipelineMaps maps, PipelineSettings settings, PrometheusRegistry registry) {
    Counter dropped =
        Counter.builder()
            .name("tocsin_nflog_resolutions_dropped_total")
            .help("Pending resolutions dropped because their group's log entry was" + " full.")
            .register(registry);
    return new NotificationLog(maps.log(), loop, settings.retention(), dropped::inc, this::logged);
  }

  private void logged(LogKey key, LogEntry entry) {
    notifications.logChanged(key, entry);
    late.logged(key, entry);
    isolation.logged(entry);
    responders.takenGroups().delivered(key, entry);
    dispatcher.saidToFire(entry.awaited());
  }

  private Notifications newNotifications(
      PipelineMaps maps,
      Dependencies dependencies,
      PipelineSettings settings,
      PrometheusRegistry registry) {
    return new Notifications(
        new Notifications.Dependencies(
            loop,
            dependencies.senders(),
            readiness,
            log,
            maps.claims(),
            new Outbox(maps.outbox(), loop, registry),
            new Pauses(maps.pauses()),
            maps.deferred(),
            DeferredSchema.MAP.values(),
            replies(),
            escalations,
            recorder,
            alerts::get,
            settings.keepResolved(),
            dependencies.random(),
            settings.peerStep()),
        new Notifications.Hooks(this::revive, isolation::resolutionWaitsUntil, this::isSilenced),
        rules(),
        registry,
        settings.metricLabels().receiverName());
  }

  private Dispatcher newDispatcher(
      PipelineMaps maps, PipelineSettings settings, PrometheusRegistry registry) {
    return new Dispatcher(
        new Dispatcher.Dependencies(
            loop,
            alerts,
            maps.groups(),
            notifications,
            readiness,
            recorder,
            notifications::isOutstanding,
            mutes,
            settings.maxGroups()),
        new Dispatcher.FlushHooks(this::admit, late::heldEnd, this::prepareMuting),
        config.route(),
        registry);
  }

  private final class LateHost implements LateAlerts.Host {
    @Override
    public Route route() {
      return config.route();
    }

    @Override
    public List<Receiver> receivers() {
      return config.receivers();
    }

    @Override
    public ReceiverGraph reach() {
      return AlertPipeline.this.reach();
    }

    @Override
    public List<InhibitRule> inhibitRules() {
      return config.inhibitRules();
    }

    @Override
    public List<MuteStage> timeIntervals() {
      return List.of(calendar.activeTimes(), calendar.muteTimes());
    }

    @Override
    public boolean replace(Alert alert, String origin) {
      return input.fromBacklog(origin, () -> alerts.replace(alert));
    }

    @Override
    public void sourceChanged(Alert alert) {
      observeSource(inhibitor, alert);
    }

    @Override
    public void holdEnded(Fingerprint alert, Instant heldEnd) {
      AlertPipeline.this.holdEnded(alert, heldEnd);
    }
  }

  private boolean isSource(Labels alert) {
    return inhibitor.isSource(alert);
  }

  private boolean isDiscarded(Labels alert) {
    return mutes.isDiscarded(alert);
  }

  /// Records the choice of an alert's cycle, and fills the caches that its flush will read.
  private void prepareMuting(Alert alert) {
    inhibitor
        .cycle(alert.labels(), loop.now())
        .ifPresent(cycle -> choices.keep(cycle.chosen(), mutes::prospect));
    var _ = mutes.isSuppressed(alert);
  }

  private Views.Current current() {
    return new Views.Current(config, inhibitor, calendar);
  }

  /// Begins to flush groups; called once the mesh has settled.
  public void open() {
    returning.open();
    new AlertExpiryGrace(
            loop, alerts, this::needsResolution, readiness, recovery, () -> config.resolveTimeout())
        .begin();
    isolation.begin();
    readiness.begin();
    lostRouting.begin(config.route(), reach());
    dispatcher.open();
    var unfinished = new HashSet<>(notifications.unfinished());
    var needsResolution = new ArrayList<Alert>();
    for (Outbox.Entry entry : notifications.outboxEntries().open()) {
      if (entry.outboxEntry().state() != OutboxEntry.State.DEAD) {
        unfinished.add(entry.key().group());
        needsResolution.addAll(entry.outboxEntry().ends());
      }
    }
    dispatcher.revive(unfinished, needsResolution);
    notifications.open();
    late.open();
    responders.takenGroups().open();
    pages.reloaded();
    escalations.open(group -> dispatcher.revive(Set.of(group), List.of()));
  }

  private void revive(Outbox.Entry entry) {
    dispatcher.revive(Set.of(entry.key().group()), entry.outboxEntry().ends());
  }

  /// Replaces the configuration.
  public void use(PipelineConfig newConfig) {
    config = newConfig;
    escalations.use(newReach());
    lostRouting.changed(config.route(), reach(), views::firing);
    readiness.use(newConfig.route());
    views.reloaded();
    inhibitor = inhibitor(newConfig);
    calendar = new TimeIntervalMuting(newConfig.timeIntervals());
    notifications.use(rules(), () -> dispatcher.use(newConfig.route()));
    metrics.configured(newConfig);
    pages.reloaded();
  }

  /// The longest time until a new alert with these labels is flushed.
  Duration flushDelay(Labels alert) {
    return config.route().match(alert).stream()
        .flatMap(route -> Stream.of(route.groupWait(), route.groupInterval()))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /// Sets the listener for each alert that a sender or a rule sends to this member, changed or not.
  public void onArrival(Consumer<Alert> listener) {
    arrivals = listener;
  }

  /// Limits the alerts, silences and notifications of each team from now on.
  public void limit(Quotas quotas) {
    alerts.limit(quotas);
    silences.limit(quotas);
    notifications.limit(quotas);
  }

  /// Whether an integration awaits the resolution of an alert that its last notification left out.
  public boolean wasLeftOut(LogKey key, Fingerprint alert) {
    return log.last(key)
        .filter(last -> last.awaits(alert) && !last.firing().contains(alert))
        .isPresent();
  }

  /// The alerts that a limit of the whole server has refused. Thread-safe.
  public LostAlerts overLimit() {
    return overLimit;
  }

  /// Whether an alert that is not stored, or an event that does not fire, would reach a receiver if
  /// it did.
  public boolean wouldNotify(Labels alert) {
    Alert stored = alerts.get(alert.fingerprint());
    return (stored == null || (EventLabels.isEvent(alert) && stored.isResolved(loop.now())))
        && !mutes.isSuppressed(alert, loop.now())
        && !mutes.isDiscarded(alert);
  }

  /// What each team uses of the limits that the pipeline enforces.
  public Map<Limit, Map<String, Long>> usageByTeam() {
    return Map.of(
        Limit.ALERTS,
        alerts.firingByTeam(),
        Limit.SILENCES,
        silences.countByTeam(),
        Limit.NOTIFICATIONS_PER_MINUTE,
        notifications.lastMinuteByTeam());
  }

  private Inhibitor inhibitor(PipelineConfig from) {
    var made =
        new Inhibitor(
            from.inhibitRules(),
            late::isHeld,
            choices::isMarker,
            cycle -> choices.choose(cycle, mutes::prospect));
    Instant now = loop.now();
    alerts.forEach(alert -> made.observe(late.asSource(alert), now));
    late.waiting().forEach(alert -> observeSource(made, alert));
    return made;
  }

  /// Updates the inhibitor for an alert that rules found in late samples, and that the store may
  /// not have.
  private void observeSource(Inhibitor target, Alert alert) {
    Tracked stored = alerts.tracked(alert.fingerprint());
    Tracked source =
        late.asSource(stored == null ? new Tracked(alert.endingAt(alert.startsAt())) : stored);
    if (source.alert().isResolved(loop.now())) {
      target.forget(source);
    } else {
      target.observe(source, loop.now());
    }
  }

  private Notifications.Rules rules() {
    Set<String> used = new HashSet<>(config.outbox().others());
    config.route().walk(route -> used.add(route.receiver()));
    rosters.all().forEach(roster -> used.addAll(roster.receivers()));
    onCall.people().forEach(person -> person.contacts().forEach(to -> used.add(to.receiver())));
    // A receiver that no route uses any more may still have incidents to resolve.
    var receivers =
        config.receivers().stream().collect(Collectors.toMap(Receiver::name, Function.identity()));
    Muting muting =
        late.muting(
            List.of(
                inhibition(inhibitor), calendar.activeTimes(), calendar.muteTimes(), silencing()));
    return new Notifications.Rules(
        muting, receivers, used, config.routeLabels(), config.outbox(), responders);
  }

  private static MuteStage inhibition(Inhibitor by) {
    return stage(
        Cause.INHIBITION,
        (alert, wall) ->
            by.muting(alert.labels(), wall).map(Fingerprint::toString).stream().toList());
  }

  private MuteStage silencing() {
    return stage(Cause.SILENCE, (alert, wall) -> silences.muting(alert.labels(), wall));
  }

  private interface ByWallTime {
    List<String> mutedBy(Alert alert, Instant wall);
  }

  private static MuteStage stage(Cause cause, ByWallTime question) {
    return new MuteStage() {
      @Override
      public Cause cause() {
        return cause;
      }

      @Override
      public List<String> mutedBy(Alert alert, Route route, Instant nominal, Instant wall) {
        return question.mutedBy(alert, wall);
      }
    };
  }

  /// Keeps the history, the inhibitor and the caches up to date. It hears of a change before the
  /// dispatcher, so that a source inhibits before its target is flushed.
  private final class AlertObserver implements AlertStore.Listener {
    @Override
    public void arrived(@Nullable Alert before, Alert posted) {
      returning.arrived(before, posted);
      input.arrived(before, posted);
    }

    @Override
    public void replicated(@Nullable Alert before, Alert version) {
      returning.replicated(before, version);
    }

    @Override
    public void rejected(Alert posted, Reason reason, String message) {
      rejections.add(reason, posted.labels(), message);
    }

    @Override
    public void changed(Tracked alert, boolean here) {
      inhibitor.observe(late.asSource(alert), loop.now());
    }

    @Override
    public void forgotten(Tracked tracked) {
      Alert alert = tracked.alert();
      inhibitor.forget(tracked);
      silences.forget(alert.fingerprint());
      views.forget(alert);
    }
  }

  private boolean needsResolution(Alert alert) {
    return config.route().match(alert.labels()).stream()
        .anyMatch(route ->
            notifications.isOutstanding(
                notifications.groupKey(route, alert), route.receiver(), alert.fingerprint()));
  }

  /// Stores alerts. Completes once they are durable, with the number that a limit rejected.
  ///
  /// @param posted with `updatedAt` set to now
  public CompletableFuture<Integer> put(List<Alert> posted) {
    isolation.posted();
    posted.forEach(arrivals);
    return alerts.put(DirectAlerts.routed(posted));
  }

  private void posted(Alert event) {
    isolation.posted();
    arrivals.accept(event);
  }

  /// Like [#put], for the alerts that this member raises about heartbeats, schedules, silences and
  /// problems. Unlike a post, these are no sign that senders can reach this member.
  public CompletableFuture<Integer> putNotices(List<Alert> notices) {
    return alerts.put(notices);
  }

  /// Like [#put], for the alerts of Tocsin's rules. The history marks them, so that a replay
  /// evaluates their rules instead of posting them again.
  public CompletableFuture<Integer> putFromRules(List<Alert> sent) {
    List<Alert> raised =
        DirectAlerts.routed(sent).stream().filter(each -> !alerts.isOutdated(each)).toList();
    return store(late.raised(raised, arrivals));
  }

  /// An alert that inhibits a stored one now.
  public Optional<Labels> inhibitorOf(Labels alert) {
    return alerts.get(alert.fingerprint()) == null
        ? Optional.empty()
        : inhibitor.muting(alert, loop.now()).map(alerts::get).map(Alert::labels);
  }

  /// Announces that rules keep these alerts firing only because late samples may come. Until a
  /// later version fires, they inhibit nothing, and cause no first notification or escalation step.
  ///
  /// @param ended each with the end that it would get
  public void hold(List<Alert> ended) {
    DirectAlerts.routed(ended).forEach(late::hold);
  }

  /// Announces that these alerts, which fire or are held, have fired at times when rules did not
  /// send them as firing. Each goes to the routes that would have notified it since its start, even
  /// if it is muted or held now.
  public void foundLate(List<Alert> open) {
    DirectAlerts.routed(open).forEach(late::foundLate);
  }

  /// Announces when alerts really fired, so that they inhibit past incidents only for that time.
  ///
  /// @param incidents all recent ones of each alert, oldest first. Only the last can be firing
  public void rewound(List<Alert> incidents) {
    late.rewound(DirectAlerts.routed(incidents));
  }

  /// Handles an alert that fires again after its resolution was held. On routes that have not
  /// notified it yet, it then waits no longer than a new alert would.
  private void holdEnded(Fingerprint id, Instant heldEnd) {
    Alert alert = alerts.get(id);
    if (alert == null) {
      return;
    }
    returning.holdEnded(alert, heldEnd);
    for (Route route : config.route().match(alert.labels())) {
      String group = notifications.groupKey(route, alert);

      if (!notifications.isOutstanding(group, route.receiver(), id)) {
        dispatcher.flushEarly(group, loop.now().plus(route.groupWait()));
      }
    }
  }

  /// Notifies incidents that rules found only after they had ended: each as firing and then as
  /// resolved, unless it would have been muted at the time. Completes once they are durable.
  ///
  /// @param incidents resolved alerts with their original times. For one label set, they come after
  ///   the resolution of the previous incident and before the alert that still fires
  public CompletableFuture<Integer> putMissed(List<Alert> incidents) {
    return store(late.missed(DirectAlerts.routed(incidents)));
  }

  private CompletableFuture<Integer> store(LateAlerts.Admitted admitted) {
    return input
        .fromRules(() -> alerts.putFromRules(admitted.passed()))
        .thenCombine(admitted.persisted(), (rejected, _) -> rejected);
  }

  /// Copies the silences to the history. The caller repeats this, so that long silences outlast the
  /// history's retention.
  public void recordSilences() {
    silences.all().forEach(input::silence);
  }

  /// Explains why an alert was or was not notified; empty for an unknown alert. The caller passes
  /// its history, oldest first, because reading that can block.
  public Optional<Explanation> explain(Fingerprint alert, List<Event> events) {
    return explain(alert, events, Optional.empty());
  }

  /// Like [#explain(Fingerprint, List)], with texts that say nothing about alerts outside a scope.
  /// The caller passes only what that scope may see of the history.
  public Optional<Explanation> explain(
      Fingerprint alert, List<Event> events, Optional<Scope> scope) {
    var sources =
        new Explainer.Sources(
            views, dispatcher, notifications, escalations, receipts, silences, late, current());
    return views
        .alert(alert)
        .map(view -> new Explainer(sources, view, events, scope, loop.now()).explain());
  }

  /// Read-only views for the API.
  public Views views() {
    return views;
  }

  /// The pool of interned labels and annotations. Thread-safe.
  public AlertPool pool() {
    return pool;
  }

  /// The acknowledgements.
  public Acknowledgements acks() {
    return acks;
  }

  /// Taken groups and notes.
  public Responders responders() {
    return responders;
  }

  /// The events of senders that report an incident once.
  public Events events() {
    return events;
  }

  /// The pages that people send.
  public PagesByHand pages() {
    return pages;
  }

  /// What schedules, heartbeats and problems need of the pipeline.
  public OnCallHost onCallHost() {
    return new Host();
  }

  private final class Host implements OnCallHost {
    @Override
    public void use(OnCallConfig newOnCall) {
      onCall = newOnCall;
      rosters.use(onCall.schedules());
    }

    @Override
    public void use(ProblemSettings problems) {
      lostRouting.use(problems);
    }

    @Override
    public ReceiverGraph reach() {
      return AlertPipeline.this.reach();
    }

    @Override
    public List<DeadEnd> deadEnds() {
      return lostRouting.deadEnds();
    }

    @Override
    public Map<String, Set<Alert>> failedPages() {
      return notifications.failedPages();
    }

    @Override
    public boolean hasDeferredRecipients(LogKey key) {
      return notifications.hasDeferredRecipients(key);
    }

    @Override
    public Rosters rosters() {
      return rosters;
    }

    @Override
    public BuiltInAlerts notices(String externalUrl) {
      return new BuiltInAlerts(
          loop,
          AlertPipeline.this::flushDelay,
          alerts::get,
          AlertPipeline.this::putNotices,
          externalUrl);
    }
  }

  /// Applies what recipients reply to calls and messages.
  public Replies replies() {
    return new Replies(
        receipts, acks, responders.takenGroups(), alerts::get, escalations::personOf, loop::now);
  }

  /// The silences.
  public Silences silences() {
    return silences;
  }

  /// Delivery and the outbox.
  public Notifications notifications() {
    return notifications;
  }

  /// The maximum number of groups; 0 for no limit. Thread-safe.
  public int groupLimit() {
    return groupLimit;
  }

  /// The alert history.
  public History history() {
    return history;
  }

  /// The configuration in force.
  public PipelineConfig config() {
    return config;
  }

  /// The lifetime of an alert that is posted without an end time.
  public Duration resolveTimeout() {
    return config.resolveTimeout();
  }

  private boolean wasMutedSince(Alert alert, Instant since) {
    return late.wasMuted(alert, since, loop.now());
  }
}
