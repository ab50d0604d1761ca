package tocsin.late;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.alerts.Tracked;
import tocsin.dispatch.Dispatcher;
import tocsin.history.Recorder;
import tocsin.inhibit.CycleChoices;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.late.hidden.ExemptionSchema;
import tocsin.late.hidden.MuteExemptions;
import tocsin.late.hidden.MutedResolutions;
import tocsin.late.hidden.OccurrenceSchema;
import tocsin.late.hidden.RecheckSchema;
import tocsin.late.hidden.Rechecks;
import tocsin.late.hidden.UnnotifiedIncidents;
import tocsin.late.hold.HoldSchema;
import tocsin.late.hold.Holds;
import tocsin.late.missed.BacklogEntry;
import tocsin.late.missed.BacklogRouting;
import tocsin.late.missed.BacklogSchema;
import tocsin.late.missed.BacklogTable;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryPool;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.nflog.SharedEntry;
import tocsin.notify.Muting;
import tocsin.notify.Muting.MuteStage;
import tocsin.notify.Notifications;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.oncall.ReceiverGraph;
import tocsin.reason.Reason;
import tocsin.replica.MapSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.routing.Route;
import tocsin.silence.Silences;

/// The entry to the pipeline's handling of late samples, and the owner of its five maps. Muting
/// needs it before the dispatcher exists, so it takes alerts only after [#connect]. Confined to the
/// pipeline's loop.
public final class LateAlerts {
  private final EventLoop loop;
  private final Replication replication;
  private final Duration keepResolved;
  private final MemoryPool memory;
  private final PrometheusRegistry registry;
  private final BacklogTable missed;
  private final Holds holds;
  private final MuteExemptions exemptions;
  private @Nullable Backlog backlog;

  /// The rest of the pipeline.
  public record Dependencies(
      Peers peers,
      AlertStore alerts,
      Silences silences,
      CycleChoices choices,
      Dispatcher dispatcher,
      Notifications notifications,
      ReplicatedMap<LogKey, SharedEntry> log,
      Recorder recorder) {}

  /// The pipeline's current configuration, and the changes that are asked of it.
  public interface Host {
    Route route();

    List<Receiver> receivers();

    ReceiverGraph reach();

    List<InhibitRule> inhibitRules();

    List<MuteStage> timeIntervals();

    /// Replaces a stored alert, and returns false if a limit rejected it.
    ///
    /// @param origin what the history says about it
    boolean replace(Alert alert, String origin);

    /// Called when [LateAlerts#asSource] may have changed for an alert.
    void sourceChanged(Alert alert);

    /// Called on every member when an alert fires again during its hold, with the end that it would
    /// have got.
    void holdEnded(Fingerprint alert, Instant heldEnd);
  }

  /// The alerts of rules, after the backlog has taken its share.
  ///
  /// @param passed the alerts for the alert store
  /// @param persisted completes once the others are durable
  public record Admitted(List<Alert> passed, CompletableFuture<Void> persisted) {}

  /// Why a route would not have notified a missed incident.
  ///
  /// @param text names the alerts and silences of any team
  public record Skipped(Reason reason, String text) {}

  /// @param isSource whether an alert can inhibit another
  public LateAlerts(
      EventLoop loop,
      Replication replication,
      Duration keepResolved,
      MemoryPool memory,
      Predicate<Labels> isSource,
      PrometheusRegistry registry) {
    this.loop = loop;
    this.replication = replication;
    this.keepResolved = keepResolved;
    this.memory = memory;
    this.registry = registry;
    this.missed =
        new BacklogTable(replication.open(BacklogSchema.of(keepResolved), loop), memory, registry);
    this.holds = new Holds(replication.open(HoldSchema.MAP, loop), loop::now, isSource, memory);
    this.exemptions = new MuteExemptions(replication.open(ExemptionSchema.MAP, loop), loop::now);
  }

  /// The schemas of its maps, for reading stored data.
  public static List<MapSchema<?, ?>> schemas() {
    return List.of(
        BacklogSchema.of(Duration.ZERO),
        HoldSchema.MAP,
        ExemptionSchema.MAP,
        OccurrenceSchema.of(Duration.ZERO),
        RecheckSchema.of(Duration.ZERO));
  }

  /// Begins to follow the alerts and their notifications.
  public void connect(Dependencies dependencies, Host host) {
    var unnotified =
        new UnnotifiedIncidents(
            replication.open(OccurrenceSchema.of(keepResolved), loop), loop::now, memory);
    var rechecks =
        new Rechecks(
            replication.open(RecheckSchema.of(keepResolved), loop),
            loop,
            dependencies.peers(),
            memory);
    Supplier<BacklogRouting> routing =
        () ->
            new BacklogRouting(
                host.route(),
                host.receivers(),
                host.reach(),
                host.inhibitRules(),
                host.timeIntervals(),
                dependencies.notifications()::groupKey);
    backlog =
        new Backlog(
            new Backlog.Dependencies(
                loop,
                dependencies.peers(),
                missed,
                holds,
                exemptions,
                unnotified,
                rechecks,
                new MutedResolutions(dependencies.log()),
                dependencies.alerts(),
                host::replace,
                dependencies.silences(),
                dependencies.choices(),
                dependencies.dispatcher(),
                dependencies.notifications(),
                dependencies.recorder(),
                routing),
            host::sourceChanged,
            registry);
    holds.onResumed(host::holdEnded);
  }

  private Backlog backlog() {
    return Objects.requireNonNull(backlog, "not connected");
  }

  /// Begins to notify.
  public void open() {
    backlog().open();
  }

  /// Takes a new entry of the notification log.
  public void logged(LogKey key, LogEntry entry) {
    backlog().logged(key, entry);
  }

  /// Takes the current alerts of rules.
  ///
  /// @param unlessHeld gets those that are not held
  public Admitted raised(List<Alert> alerts, Consumer<Alert> unlessHeld) {
    alerts.forEach(holds::observe);
    alerts.stream().filter(each -> !isHeld(each)).forEach(unlessHeld);
    return backlog().intercept(alerts);
  }

  /// Queues incidents that had ended when they were found.
  public Admitted missed(List<Alert> incidents) {
    return backlog().addMissed(incidents);
  }

  /// Holds an alert, given with the end that it would get.
  public void hold(Alert ended) {
    backlog().hold(ended);
  }

  /// Has an alert that fires or is held judged by its past.
  public void foundLate(Alert open) {
    backlog().foundLate(open);
  }

  /// Takes the incidents that a rewind has found, oldest first for each alert.
  public void rewound(List<Alert> incidents) {
    backlog().rewound(incidents);
  }

  /// Whether a silence or an inhibitor has matched an alert at any time between two instants.
  public boolean wasMuted(Alert alert, Instant from, Instant to) {
    return backlog().readPast().wasMuted(alert, from, to);
  }

  public boolean isHeld(Alert stored) {
    return holds.isHeld(stored);
  }

  /// The end that a stored alert would get, if it is held.
  public Optional<Instant> heldEnd(Alert stored) {
    return holds.endOf(stored);
  }

  /// The version of a stored alert that inhibits others.
  public Tracked asSource(Tracked stored) {
    return missed.asSource(stored);
  }

  /// The firing alerts that wait behind missed incidents, and inhibit meanwhile.
  public List<Alert> waiting() {
    return missed.held();
  }

  /// Applies these stages to current alerts. Late ones are muted as they would have been.
  public Muting muting(List<MuteStage> stages) {
    return new Muting(
        stages.stream().map(exemptions::bypassing).map(missed::judging).toList(),
        (alert, route) ->
            isHeld(alert) && !missed.isMissed(alert) && !exemptions.covers(alert, route),
        missed::whyNotDue);
  }

  /// What the history says about an alert, if it is a missed incident.
  public Optional<String> origin(Alert stored) {
    return missed.missed(stored).map(BacklogEntry::origin);
  }

  /// Empty unless the alert is a missed incident that the route would not have notified.
  public Optional<Skipped> skipped(Alert stored, Route route) {
    return missed
        .missed(stored)
        .map(incident -> incident.skips().get(route.id()))
        .map(skip -> new Skipped(skip.reason(), skip.text()));
  }
}
