package tocsin.late;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alerts.AlertMerge;
import tocsin.alerts.AlertStore;
import tocsin.alerts.Tracked;
import tocsin.dispatch.Dispatcher;
import tocsin.history.Recorder;
import tocsin.inhibit.CycleChoices;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.late.LateAlerts.Admitted;
import tocsin.late.hidden.HiddenIncidents;
import tocsin.late.hidden.MuteExemptions;
import tocsin.late.hidden.MutedResolutions;
import tocsin.late.hidden.Occurrences;
import tocsin.late.hidden.Rechecks;
import tocsin.late.hidden.UnnotifiedIncidents;
import tocsin.late.hold.Holds;
import tocsin.late.hold.Lifetime;
import tocsin.late.missed.BacklogEntry;
import tocsin.late.missed.BacklogEntry.Phase;
import tocsin.late.missed.BacklogRouting;
import tocsin.late.missed.BacklogSequencer;
import tocsin.late.missed.BacklogTable;
import tocsin.late.missed.BacklogTiming;
import tocsin.late.missed.DeliveryProgress;
import tocsin.late.missed.PastMuting;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.notify.Notifications;
import tocsin.notify.Peers;
import tocsin.silence.Silences;

/// Takes what rules send. It queues missed incidents in the [BacklogTable], together with the rule
/// alerts that must not overtake them, and runs the [BacklogSequencer]. Every member flushes an
/// alert's groups after each step, so that no step waits for `group_interval`. Confined to the
/// pipeline's loop.
final class Backlog implements AlertStore.Listener {
  /// The missed incidents of one alert that may wait. Further ones are coalesced.
  private static final int MAX_PER_ALERT = 100;

  /// The alerts that one task advances, so that current ones are not kept waiting.
  private static final int MAX_PER_STEP = 1_000;

  private final Dependencies dependencies;
  private final BacklogTable table;
  private final DeliveryProgress progress;
  private final EndedAlerts endedSources = new EndedAlerts();
  private final HiddenIncidents hidden;
  private final Gauge endedSourcesGauge;

  /// Alerts that changed in the last step; at most one for each entry.
  private final Set<Fingerprint> unflushed = new LinkedHashSet<>();

  private @Nullable BacklogSequencer sequencer;
  private @Nullable PastMuting pastOfStep;
  private boolean scheduled;

  /// Dependencies.
  record Dependencies(
      EventLoop loop,
      Peers peers,
      BacklogTable table,
      Holds holds,
      MuteExemptions exemptions,
      UnnotifiedIncidents unnotified,
      Rechecks rechecks,
      MutedResolutions mutedResolutions,
      AlertStore alerts,
      BacklogSequencer.Writer writer,
      Silences silences,
      CycleChoices choices,
      Dispatcher dispatcher,
      Notifications notifications,
      Recorder recorder,
      Supplier<BacklogRouting> routing) {}

  /// Creates a backlog that notifies nothing until it is opened.
  ///
  /// @param sourceChanged called when [BacklogTable#asSource] may have changed for an alert
  Backlog(Dependencies dependencies, Consumer<Alert> sourceChanged, PrometheusRegistry registry) {
    this.dependencies = dependencies;
    this.table = dependencies.table();
    this.progress =
        new DeliveryProgress(
            dependencies.notifications(), dependencies.routing(), dependencies.loop());
    this.hidden =
        new HiddenIncidents(
            new HiddenIncidents.Dependencies(
                dependencies.loop(),
                dependencies.peers(),
                table,
                dependencies.holds(),
                dependencies.exemptions(),
                dependencies.unnotified(),
                dependencies.rechecks(),
                dependencies.mutedResolutions(),
                dependencies.alerts(),
                dependencies.notifications(),
                dependencies.routing()),
            progress,
            this::readPast);
    this.endedSourcesGauge =
        Gauge.builder()
            .name("tocsin_missed_incidents_ended_sources")
            .help("Resolved alerts that are kept because they inhibit missed" + " incidents.")
            .register(registry);
    dependencies.alerts().forEach(stored -> remember(stored.alert()));
    dependencies.alerts().listen(this);
    dependencies
        .unnotified()
        .watch(id -> Optional.ofNullable(dependencies.alerts().get(id)).ifPresent(this::recall));
    dependencies.dispatcher().onExpiry(hidden::expired);
    dependencies.exemptions().onGranted(this::flushSoon);
    table.watch(entry -> {
      sourceChanged.accept(entry.alert());
      if (isActive(entry)) {
        flushSoon(entry.key().alert());
      }
    });
  }

  void logged(LogKey key, LogEntry entry) {
    hidden.logged(key, entry);
  }

  /// Begins to notify.
  void open() {
    sequencer =
        new BacklogSequencer(
            new BacklogSequencer.Dependencies(
                dependencies.loop(),
                dependencies.peers(),
                table,
                dependencies.alerts(),
                dependencies.writer(),
                dependencies.recorder(),
                dependencies.routing(),
                dependencies.unnotified()::keep),
            progress);
    dependencies.rechecks().open(hidden::search);
    dependencies.rechecks().afterSourcesRewound(hidden::reopenMuted);
    schedule();
  }

  /// Queues missed incidents. One that is known already counts as a repeated resolution.
  Admitted addMissed(List<Alert> incidents) {
    return admit(incidents, true);
  }

  /// Takes the alerts of rules that repeat a missed incident or must wait for one.
  Admitted intercept(List<Alert> alerts) {
    return admit(alerts, false);
  }

  /// Holds an alert of a rule, given with the end that it would get.
  void hold(Alert ended) {
    hidden.ends(ended);
    dependencies.holds().hold(ended);
  }

  /// Has an alert that fires or is held judged by its past.
  void foundLate(Alert alert) {
    dependencies.rechecks().judge(alert.fingerprint(), alert.startsAt());
    if (couldOutrunInhibitor(alert) && table.of(alert).isEmpty() && table.hasRoom(alert)) {
      Instant now = dependencies.loop().now();
      var _ = table.put(BacklogEntry.waiting(alert, now, dependencies.peers().self()));
    }
  }

  /// Whether a new alert is too old for `group_wait`, in which its inhibitor would have arrived.
  private boolean couldOutrunInhibitor(Alert alert) {
    BacklogRouting routing = dependencies.routing().get();
    Alert stored = dependencies.alerts().get(alert.fingerprint());
    Duration age = Duration.between(alert.startsAt(), alert.updatedAt());
    return routing.canBeInhibited(alert)
        && (stored == null
            || (stored.isResolved(dependencies.loop().now()) && !progress.isOpen(stored)))
        && !dependencies.holds().isHeld(alert)
        && routing.routes(alert).stream().allMatch(route -> route.groupWait().compareTo(age) < 0);
  }

  /// Takes the incidents that a rewind has found, oldest first for each alert.
  void rewound(List<Alert> incidents) {
    Map<Labels, List<Alert>> byAlert =
        incidents.stream()
            .collect(Collectors.groupingBy(Alert::labels, LinkedHashMap::new, Collectors.toList()));
    Map<Labels, List<Lifetime>> ended = endedSources.of(byAlert.keySet());
    byAlert.forEach((alert, own) -> hidden.rewound(own, ended.getOrDefault(alert, List.of())));
    if (byAlert.keySet().stream().anyMatch(dependencies.holds()::isSource)) {
      dependencies.rechecks().sourcesRewound();
    }
  }

  private Admitted admit(List<Alert> alerts, boolean missed) {
    var passed = new ArrayList<Alert>(alerts.size());
    var writes = new ArrayList<CompletableFuture<Void>>(0);
    Consumer<BacklogEntry> write = entry -> writes.add(table.put(entry));
    for (Alert each : alerts) {
      if (each.isResolved(each.updatedAt())) {
        hidden.ends(each);
      }
      Alert alert = missed ? ended(each) : each;
      boolean endsAtOnce = missed && couldOutlastInhibitor(alert);
      if (endsAtOnce) {
        dependencies.rechecks().judge(alert.fingerprint(), alert.startsAt());
      }
      followEarlierStart(alert, write);
      Optional<BacklogEntry> known = table.of(alert);
      boolean taken =
          known.isPresent()
              ? update(known.get(), alert, write)
              : add(alert, missed && !endsAtOnce, write);
      if (!taken) {
        passed.add(alert);
        if (alert.isResolved(alert.updatedAt())) {
          hidden.resolved(alert, /* fromRule= */ true);
        }
      }
    }
    return new Admitted(passed, CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)));
  }

  /// A rewind can find an earlier start for an alert that waits. The entry moves with it, or its
  /// old version would be stored as firing, even after the alert has ended.
  private void followEarlierStart(Alert alert, Consumer<BacklogEntry> write) {
    for (BacklogEntry entry : table.pending(alert.fingerprint())) {
      if (entry.isSupersededBy(alert)) {
        write.accept(entry.in(Phase.DONE, dependencies.loop().now()));
        if (table.of(alert).isEmpty()) {
          write.accept(entry.with(alert));
        }
      }
    }
  }

  /// Whether an incident that nobody has got is stored as firing, and would stay so while it waits
  /// for sources. The end of its inhibitor would have it notified, so it is resolved at once, and
  /// judged afterwards.
  private boolean couldOutlastInhibitor(Alert incident) {
    return isStoredAsFiring(incident)
        && !isHeld(incident.fingerprint())
        && dependencies.routing().get().canBeInhibited(incident)
        && !progress.isOpen(incident);
  }

  private boolean isHeld(Fingerprint alert) {
    Alert stored = dependencies.alerts().get(alert);
    return stored != null && dependencies.holds().isHeld(stored);
  }

  /// Makes an incident count as ended even if the rule's clock is ahead of this loop's.
  private Alert ended(Alert incident) {
    Instant now = dependencies.loop().now();
    return incident.heardAt(incident.isResolved(now) ? now : incident.endsAt());
  }

  /// Applies a version of a known incident, and returns whether the alert store must not get it.
  private boolean update(BacklogEntry entry, Alert alert, Consumer<BacklogEntry> write) {
    boolean resolved = alert.isResolved(alert.updatedAt());
    if (entry.isMissed() && resolved) {
      // Only a lost write leaves an incident firing after it is done.
      return entry.phase() != Phase.DONE || !isStoredAsFiring(entry.alert());
    }
    if (entry.phase() == Phase.WAITING) {
      write.accept(entry.with(alert));
      return true;
    }
    if (entry.isMissed()) {
      // Later samples showed that it has not ended.
      write.accept(entry.with(alert).in(Phase.DONE, dependencies.loop().now()));
      return false;
    }
    return resolved && disturbsStoredIncident(alert);
  }

  /// Queues an alert without an entry if need be, and returns whether the alert store must not get
  /// it.
  private boolean add(Alert alert, boolean missed, Consumer<BacklogEntry> write) {
    boolean resolved = alert.isResolved(alert.updatedAt());
    if (!missed && (resolved || !mustWait(alert))) {
      return resolved && disturbsStoredIncident(alert);
    }
    Instant now = dependencies.loop().now();
    BacklogEntry entry = BacklogEntry.waiting(alert, now, dependencies.peers().self());
    if (!table.hasRoom(alert)) {
      if (resolved) {
        reject(entry, BacklogTable.Outcome.DROPPED, "too many incidents are queued");
      }
      return resolved;
    }
    if (resolved && table.pending(alert.fingerprint()).size() >= MAX_PER_ALERT) {
      reject(entry, BacklogTable.Outcome.COALESCED, "the alert has too many incidents");
      write.accept(entry.in(Phase.DONE, now));
    } else {
      write.accept(entry);
    }
    return true;
  }

  private void reject(BacklogEntry incident, BacklogTable.Outcome outcome, String reason) {
    table.count(outcome);
    dependencies
        .recorder()
        .add(BacklogSequencer.withheld(incident, reason, dependencies.loop().now()));
  }

  private boolean mustWait(Alert alert) {
    Alert stored = dependencies.alerts().get(alert.fingerprint());
    boolean updatesStored =
        stored != null
            && !stored.isResolved(dependencies.loop().now())
            && table.missed(stored).isEmpty();
    if (updatesStored) {
      return false;
    }
    return !table.pending(alert.fingerprint()).isEmpty()
        || (stored != null && wouldHideResolution(alert, stored));
  }

  /// Whether a backlog brought a resolution and the next incident closer together than they were.
  /// An alert that returns in real time replaces its resolution, as in Alertmanager.
  private boolean wouldHideResolution(Alert firing, Alert resolved) {
    Duration original = Duration.between(resolved.endsAt(), firing.startsAt());
    Duration onArrival = Duration.between(resolved.updatedAt(), firing.updatedAt());
    return resolved.isResolved(resolved.updatedAt())
        && original.isPositive()
        && (onArrival.multipliedBy(2).compareTo(original) < 0 || table.missed(resolved).isPresent())
        && progress.awaitsResolution(resolved);
  }

  /// Whether a repeated resolution would replace a missed incident that is newer or under way.
  private boolean disturbsStoredIncident(Alert alert) {
    Alert stored = dependencies.alerts().get(alert.fingerprint());
    return stored != null
        && (alert.startsAt().isBefore(stored.startsAt())
            || !stored.isResolved(dependencies.loop().now()))
        && table.missed(stored).isPresent();
  }

  private boolean isStoredAsFiring(Alert incident) {
    Alert stored = dependencies.alerts().get(incident.fingerprint());
    return stored != null
        && BacklogEntry.isVersionOf(incident, stored)
        && !stored.isResolved(dependencies.loop().now());
  }

  @Override
  public void arrived(@Nullable Alert before, Alert posted) {
    if (before != null) {
      remember(before); // an expiry is reported in no other way
      if (before.isExpired(dependencies.loop().now())) {
        hidden.expired(before);
      }
      // An alert of a rule can hide that of any sender.
      if (posted.isResolved(posted.updatedAt()) && hidden.takesPartInInhibition(posted)) {
        hidden.resolved(posted, /* fromRule= */ false);
      }
      table.missed(before).ifPresent(incident -> continueIfJoined(incident, before, posted));
    }
  }

  /// The store gives a firing alert the start of a missed incident that it overlaps. That is then
  /// no longer missed, or the alert would be muted as the incident was, and inhibit nothing.
  private void continueIfJoined(BacklogEntry incident, Alert stored, Alert posted) {
    Instant now = dependencies.loop().now();
    Alert joined = AlertMerge.onto(stored, posted);
    if (!joined.isResolved(now)
        && BacklogEntry.Key.of(joined).equals(incident.key())
        && table.pending(stored.fingerprint()).isEmpty()) {
      var _ = table.put(incident.with(joined).in(Phase.DONE, now));
    }
  }

  @Override
  public void changed(Tracked tracked, boolean here) {
    Alert alert = tracked.alert();
    remember(alert);
    if (!table.pending(alert.fingerprint()).isEmpty()
        || table.of(alert).filter(this::isActive).isPresent()) {
      flushSoon(alert.fingerprint());
    }
  }

  @Override
  public void forgotten(Tracked tracked) {
    remember(tracked.alert());
  }

  private void recall(Alert alert) {
    Occurrences recorded = dependencies.unnotified().of(alert.fingerprint());
    if (!recorded.sent().isEmpty() && dependencies.holds().isSource(alert.labels())) {
      endedSources.recall(alert.labels(), recorded, dependencies.loop().now());
      endedSourcesGauge.set(endedSources.size());
    }
  }

  private void remember(Alert alert) {
    recall(alert);
    if (alert.isResolved(dependencies.loop().now())
        && dependencies.holds().isSource(alert.labels())) {
      endedSources.observe(
          table.missed(alert).map(BacklogEntry::alert).orElse(alert), dependencies.loop().now());
      endedSourcesGauge.set(endedSources.size());
    }
  }

  /// The last write of an entry can reach a peer before the alert that belongs to it.
  private boolean isActive(BacklogEntry entry) {
    Instant until = entry.since().plus(BacklogTiming.DEFAULT.failingTimeout());
    return entry.phase() != Phase.DONE || dependencies.loop().now().isBefore(until);
  }

  private void flushSoon(Fingerprint alert) {
    unflushed.add(alert);
    schedule();
  }

  private void schedule() {
    BacklogSequencer running = sequencer;
    if (running != null && !scheduled && (table.hasPending() || !unflushed.isEmpty())) {
      scheduled = true;
      dependencies.loop().after(BacklogTiming.DEFAULT.step(), () -> step(running));
    }
  }

  private void step(BacklogSequencer running) {
    try {
      if (dependencies.peers().isInformed()) {
        table.nextPending(MAX_PER_STEP).forEach(alert -> running.step(alert, this::past));
      }
      flush();
    } finally {
      pastOfStep = null;
      scheduled = false;
      schedule();
    }
  }

  private void flush() {
    var groups = new LinkedHashSet<String>();
    for (Fingerprint id : unflushed) {
      Alert alert = dependencies.alerts().get(id);
      if (alert != null && needsFlush(alert)) {
        dependencies.routing().get().routes(alert).stream()
            .map(route -> dependencies.notifications().groupKey(route, alert))
            .forEach(groups::add);
      }
    }
    unflushed.clear();
    dependencies.dispatcher().revive(groups, List.of());
  }

  private boolean needsFlush(Alert alert) {
    return alert.isResolved(dependencies.loop().now())
        ? progress.isOpen(alert)
        : dependencies.exemptions().covers(alert)
            || table.of(alert).filter(entry -> entry.phase() != Phase.WAITING).isPresent();
  }

  private PastMuting past() {
    if (pastOfStep == null) {
      pastOfStep = readPast();
    }
    return pastOfStep;
  }

  PastMuting readPast() {
    BacklogRouting routing = dependencies.routing().get();
    return new PastMuting(
        routing.inhibitRules(),
        routing.timeIntervals(),
        dependencies.silences(),
        dependencies.choices(),
        dependencies.dispatcher(),
        each -> forEachLifetime(whole -> dependencies.holds().withoutGaps(whole).forEach(each)));
  }

  private void forEachLifetime(Consumer<Lifetime> each) {
    endedSources.forEach(each);
    table.forEach(entry -> {
      if (entry.isMissed() || entry.phase() == Phase.WAITING) {
        each.accept(Lifetime.of(entry.alert()));
      }
    });
    dependencies
        .alerts()
        .forEach(stored -> {
          if (table.missed(stored.alert()).isEmpty()) {
            Alert alert = stored.alert();
            each.accept(
                Lifetime.of(dependencies.holds().endOf(alert).map(alert::endingAt).orElse(alert)));
          }
        });
  }
}
