package tocsin.problem.detect;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterView;
import tocsin.loop.EventLoop;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Detectors;
import tocsin.problem.ListedProblem;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemList;
import tocsin.problem.ProblemSettings;
import tocsin.replica.LoneReplication;
import tocsin.routing.Route;

/// Keeps the list of problems up to date, and raises their alerts. Confined to the pipeline's loop.
///
/// ```text
/// detectors -> ProblemList -> ProblemAlerts -> AlarmOutlet -> the user's routes; the last resort
///                             asks AlarmRouter
/// ```
///
/// Every member does all of this by itself. They raise the same alerts, which the pipeline notifies
/// once.
public final class ProblemMonitor {
  private final EventLoop loop;
  private final Supplier<Config> config;
  private final Detectors detectors;
  private final Dependencies parts;
  private final PagingFailures paging;
  private final FailingReceivers receivers;
  private final ExpiredWatchdogs watchdogs;
  private final RefusedSenders refusals;
  private final ProblemAlerts alerts;
  private final ProblemList list;
  private List<Problem> reported = List.of();
  private RouteFacts routes;
  private boolean started;

  /// The components that it uses.
  ///
  /// @param ruleAlerts sends alerts as those of rules are sent
  /// @param externalAlerts sends alerts only to external Alertmanagers
  public record Dependencies(
      EventLoop loop,
      AlertPipeline pipeline,
      OnCallHost host,
      ClusterView cluster,
      Absences absences,
      Consumer<List<Alert>> ruleAlerts,
      Consumer<List<Alert>> externalAlerts,
      String externalUrl) {
    /// For a pipeline without rules, external Alertmanagers and stored absences.
    public Dependencies(
        EventLoop loop,
        AlertPipeline pipeline,
        OnCallHost host,
        ClusterView cluster,
        String externalUrl) {
      this(
          loop,
          pipeline,
          host,
          cluster,
          new Absences(new LoneReplication(), loop, cluster.self(), Optional::empty),
          _ -> {},
          _ -> {},
          externalUrl);
    }

    /// Whether an alert comes from Tocsin's rules or is built in, and so has no sender.
    boolean hasRaised(Alert alert) {
      return AlarmLabels.isAlarm(alert.labels())
          || alert.generatorUrl().equals(externalUrl)
          || alert.generatorUrl().startsWith(externalUrl + "/graph");
    }
  }

  /// What a reload can change.
  ///
  /// @param teamLabel empty without teams
  /// @param relabel gives the alerts of rules the labels with which they are routed. It leaves out
  ///   those that do not enter the own pipeline
  public record Config(
      ProblemSettings settings,
      Collection<Heartbeat> heartbeats,
      Optional<String> teamLabel,
      UnaryOperator<List<Alert>> relabel) {
    /// For a server without teams and external labels.
    public static Config of(ProblemSettings settings) {
      return new Config(settings, List.of(), Optional.empty(), UnaryOperator.identity());
    }
  }

  /// @param others further detectors, which run on the loop and must not block
  public ProblemMonitor(AlarmOutlet outlet, PrometheusRegistry registry, Detector... others) {
    parts = outlet.parts();
    config = outlet.config();
    loop = parts.loop();
    routes = new RouteFacts(parts.pipeline().config().route());
    paging = new PagingFailures(parts.host(), () -> config.get().settings(), registry);
    receivers = new FailingReceivers(parts.pipeline(), parts.host(), paging);
    watchdogs = new ExpiredWatchdogs(parts, config);
    refusals = new RefusedSenders(parts, config);
    Stream<Detector> own =
        Stream.of(
            paging,
            receivers,
            new UnroutedAlerts(parts.pipeline(), parts.host(), this::routes),
            refusals,
            parts.pipeline().events().refusals(),
            watchdogs,
            new LongSilences(parts.pipeline()),
            outlet::sent,
            _ -> deadEnds(parts.host()));
    detectors = new Detectors(Stream.concat(own, Stream.of(others)).toList());
    alerts = new ProblemAlerts(outlet, this::router);
    list = new ProblemList(alerts::firing, parts.absences()::of, registry);
  }

  private RouteFacts routes() {
    Route tree = parts.pipeline().config().route();
    if (!routes.tree().equals(tree)) {
      routes = new RouteFacts(tree);
    }
    return routes;
  }

  private AlarmRouter router() {
    return new AlarmRouter(
        routes(),
        new Audience(parts.host().reach(), receivers.broken(), paging.exhausted()),
        config.get().settings(),
        config.get().teamLabel(),
        watchdogs.labels());
  }

  /// Notes that the HTTP server has refused a post of alerts as a whole. Thread-safe.
  ///
  /// @param status such as `401 (Unauthorized)`
  public void postRefused(String address, String status) {
    refusals.add(address, status);
  }

  private static List<Problem> deadEnds(OnCallHost host) {
    return host.deadEnds().stream()
        .map(each ->
            Problem.quiet(
                    ProblemKind.DEAD_END, "Dead end: " + each.text(), "Correct the configuration.")
                .ownedBy(host.reach().scopeOf(each.receiver())))
        .toList();
  }

  /// Begins to check and to raise alerts, once the state of peers has arrived.
  public void start() {
    started = true;
    ReceiverGraph reach = parts.host().reach();
    alerts.adopt(
        reach.names().stream()
            .map(name -> PagingFailures.problem(name, List.of(), reach))
            .toList());
    if (!reported.isEmpty()) {
      check();
    }
    loop.after(Detectors.INTERVAL, this::repeat);
  }

  /// Replaces the problems that were found outside the pipeline.
  public void report(List<Problem> found) {
    if (!found.equals(reported)) {
      reported = found;
      check();
    }
  }

  /// Thread-safe.
  public List<ListedProblem> current() {
    return list.current();
  }

  /// Ends an absence on all members, and updates the list.
  public CompletionStage<Void> retire(Absence absence, String author) {
    return parts.absences().retire(absence, author).thenRun(this::check);
  }

  private void repeat() {
    loop.after(Detectors.INTERVAL, this::repeat);
    check();
    forgetUnreportedAbsences();
  }

  /// What has stopped during a trial in shadow mode must not page weeks later, when that ends.
  private void forgetUnreportedAbsences() {
    for (ListedProblem listed : list.current()) {
      if (listed.absence().isEmpty()) {
        continue;
      }
      ProblemKind.Alarm alarm = listed.problem().kind().alarm().orElseThrow();
      boolean isOld = listed.absence().get().lastSeen().plus(Absence.NEWS).isBefore(loop.now());
      if (isOld && !alarm.isReleased() && !config.get().settings().allows(alarm)) {
        parts.absences().end(listed.absence().get());
      }
    }
  }

  private void check() {
    Config current = config.get();
    list.update(
        Stream.concat(detectors.find(loop.now()).stream(), reported.stream())
            .filter(problem -> !parts.absences().hasRetired(problem))
            .toList(),
        alarm -> started && current.settings().allows(alarm),
        current.teamLabel(),
        loop.now());
    alerts.raise(
        list.current().stream()
            .filter(each ->
                each.problem().state() == Problem.State.FIRING
                    && each.problem().kind().alarm().isPresent())
            .toList());
  }
}
