package tocsin.server.member.problems;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import tocsin.loop.EventLoop;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.Detector;
import tocsin.problem.Detectors;
import tocsin.problem.ListedProblem;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemSettings;
import tocsin.problem.detect.AlarmOutlet;
import tocsin.problem.detect.ProblemMonitor;
import tocsin.rules.AlertSink;
import tocsin.server.member.alerts.OnCallPart;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.Work;
import tocsin.server.member.health.MemberHealth;
import tocsin.server.member.rules.RuleAlertSink;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.member.samples.SampleIngestion;
import tocsin.server.member.samples.StorePart;
import tocsin.server.member.sources.SourcesPart;
import tocsin.server.member.sources.StoppedSenders;
import tocsin.server.shadow.ShadowMode;
import tocsin.server.teams.TeamQuotas;

/// Wires the list of problems. The pipeline's detectors run on its loop, and the others on a thread
/// that may block.
public final class ProblemsPart {
  private final Joined with;
  private final MemberSettings settings;
  private final Environment environment;
  private final EventLoop loop;
  private final ProblemMonitor monitor;

  /// The components that it watches.
  public record Joined(
      ActiveConfiguration config,
      StorePart store,
      MeshPart mesh,
      SampleIngestion ingestion,
      PipelinePart pipeline,
      OnCallPart onCall,
      RulesPart rules,
      SourcesPart sources,
      TeamQuotas quotas,
      MemberHealth health,
      Absences absences) {}

  public ProblemsPart(
      Joined with, AlarmOutlet alarms, MemberSettings settings, Environment environment) {
    this.with = with;
    this.settings = settings;
    this.environment = environment;
    loop = with.pipeline().loop();
    monitor =
        new ProblemMonitor(
            alarms, environment.registry(), new CpuShortage(loop, environment::cpuLimit));
  }

  /// Opens the memory of what is gone, which some components need before this part exists.
  public static Absences absences(
      ActiveConfiguration config, PipelinePart pipeline, MeshPart mesh) {
    EventLoop loop = pipeline.loop();
    return loop.ask(() -> new Absences(mesh.replication(), loop, mesh.self(), config::teamLabel))
        .join();
  }

  /// Creates the outlet of alarms, which some components need before this part exists.
  public static AlarmOutlet outlet(
      ActiveConfiguration config,
      PipelinePart pipeline,
      AlertSink alerts,
      Absences absences,
      MemberSettings settings,
      Environment environment) {
    return new AlarmOutlet(
        new ProblemMonitor.Dependencies(
            pipeline.loop(),
            pipeline.pipeline(),
            pipeline.onCallHost(),
            pipeline.modes(),
            absences,
            alerts::accept,
            alarms -> environment.outputs().alertmanagers().accept(alarms),
            settings.externalUrl()),
        () -> monitorConfig(config, settings));
  }

  /// In shadow mode, each new alert would be a difference from Alertmanager.
  private static ProblemMonitor.Config monitorConfig(
      ActiveConfiguration config, MemberSettings settings) {
    Configuration current = config.current();
    ProblemSettings problems = current.settings().problems();
    boolean hasOwnPipeline = current.settings().outgoing().alerting().ownPipeline();
    return new ProblemMonitor.Config(
        settings.shadowMode() ? problems.releasedOnly() : problems,
        current.onCall().heartbeats().values(),
        config.teamLabel(),
        alerts -> hasOwnPipeline ? RuleAlertSink.labelled(current.settings(), alerts) : List.of());
  }

  /// Begins to list problems.
  ///
  /// @param outside the detectors of the process around the member
  public void watch(List<Detector> outside) {
    var detectors =
        new Detectors(Stream.of(withAlerts(), advice(), outside).flatMap(List::stream).toList());
    environment
        .executor("problems", Work.CONFIGURATION)
        .execute(() -> {
          try {
            while (true) {
              List<Problem> found = detectors.find(environment.clock().instant());
              loop.executeUnbounded(() -> monitor.report(found));
              environment.sleep(Detectors.INTERVAL);
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /// Begins to raise alerts.
  public void start() {
    loop.executeUnbounded(monitor::start);
  }

  public List<ListedProblem> current() {
    return monitor.current();
  }

  /// Ends an absence on all members.
  public CompletableFuture<Void> retire(Absence absence, String author) {
    return loop.ask(() -> monitor.retire(absence, author)).thenCompose(written -> written);
  }

  public void postRefused(String address, String status) {
    monitor.postRefused(address, status);
  }

  private List<Detector> withAlerts() {
    return List.of(
        new FailingRules(with.rules(), with.config()),
        new RemovedRules(with.config(), with.absences()),
        new StoppedSenders(with.store().store(), with.pipeline(), with.config(), with.absences()),
        new LostPeers(with.mesh(), with.absences(), !settings.cluster().peers().isEmpty()),
        new MachineFaults(with.mesh(), with.health()),
        new LostState(with.mesh(), with.ingestion(), environment.clock().instant()),
        unlessReportedByRules(new TeamProblems(with.config(), with.quotas())),
        unlessReportedByRules(new RejectedAlerts(with.pipeline())),
        unlessReportedByRules(_ -> with.sources().problems()),
        with.sources()::mergingRules,
        _ -> loop.ask(with.onCall()::problems).get());
  }

  private Detector unlessReportedByRules(Detector detector) {
    return new ReportedByRules(detector, with.pipeline(), with.config());
  }

  private List<Detector> advice() {
    Optional<ShadowMode> shadow = with.pipeline().shadow();
    return List.of(
        Detector.quiet(
            ProblemKind.SHADOW_MODE,
            () -> shadow.map(_ -> "Shadow mode: no notifications are sent. View the report"),
            "End shadow mode once the report is clean."),
        Detector.quiet(
            ProblemKind.SHADOW_FAILING,
            () -> shadow.flatMap(ShadowMode::problem),
            "Check the address of Alertmanager."),
        Detector.quiet(
            ProblemKind.MIXED_MODES,
            with.pipeline().modes()::mix,
            "Run all members in the same mode."),
        new NoMajority(with.mesh(), with.mesh().cluster(loop)),
        _ -> configurations().stream().toList());
  }

  private Optional<Problem> configurations() {
    if (!with.mesh().isSettled()) {
      return Optional.of(
          Problem.quiet(
              ProblemKind.JOINING,
              "This member is still joining the cluster",
              "If that lasts, check --cluster.peer."));
    }
    long versions =
        with.rules().members().stream()
            .map(each -> List.of(each.rulesHash(), each.routingHash()))
            .distinct()
            .count();
    if (versions <= 1) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.quiet(
            ProblemKind.CONFIG_MISMATCH,
            "Cluster degraded: members have different configurations",
            "Give all members the same files, and reload them."));
  }
}
