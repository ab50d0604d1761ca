package tocsin.server.member.alerts;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.ClusterTiming;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.history.History;
import tocsin.history.RejectionRecorder;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.mesh.wire.Lane;
import tocsin.nflog.LogSchema;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.quota.Limit;
import tocsin.receipt.Replies;
import tocsin.server.files.RestoreMarker;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.Outputs;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.environment.Work;
import tocsin.server.migration.AlertmanagerImport;
import tocsin.server.shadow.MemberModes;
import tocsin.server.shadow.ShadowMode;

/// The alert pipeline on its loop.
public final class PipelinePart {
  private static final Logger LOG = LoggerFactory.getLogger(PipelinePart.class);

  private static final Duration DRAIN_TIMEOUT = ClusterTiming.DEFAULT.drainTimeout();

  private static final int LOOP_LIMIT = 100_000;
  private static final Duration SILENCE_RECORDING_INTERVAL = Duration.ofDays(1);

  private final Outputs outputs;
  private final Duration startDelay;
  private final History history;
  private final RejectionRecorder rejectedAlerts;
  private final EventLoop loop;
  private final AlertPipeline pipeline;
  private final OnCallHost onCallHost;
  private final Replies replies;
  private final MigrationPart migration;
  private volatile AlertmanagerFile.Read config;

  private PipelinePart(
      MemberSettings settings, AlertmanagerFile.Read config, MeshPart mesh, Environment environment)
      throws StartException {
    this.config = config;
    outputs = environment.outputs();
    startDelay = settings.pipeline().startDelay();
    Optional<AlertmanagerImport> files = MigrationPart.prepare(settings);
    history = environment.openHistory();
    rejectedAlerts =
        new RejectionRecorder(history::add, environment.clock()::instant, Labels.ALERT_NAME);
    Executor senders = environment.executor("send", Work.NOTIFICATIONS);
    loop = environment.loop("pipeline", LOOP_LIMIT);
    outputs.traceAs(mesh.self(), mesh.channel(MeshPart.TRACE_CONTEXT, Lane.HISTORY));
    PipelineConfig first = outputs.notifiers(config);
    MemberModes modes = mesh.modes(loop);
    var dependencies =
        new AlertPipeline.Dependencies(
            loop,
            senders,
            mesh.replication(),
            modes,
            outputs.observing(history),
            () -> environment.newId().toString(),
            environment.random());
    pipeline =
        loop.ask(() ->
                new AlertPipeline(dependencies, settings.pipeline(), first, environment.registry()))
            .join();
    onCallHost = pipeline.onCallHost();
    replies = pipeline.replies();
    loop.executeUnbounded(
        () -> pipeline.notifications().tenantGroupsWhen(mesh::peersFormTenantGroups));
    environment.opened("notifications", () -> leave(mesh, environment));
    outputs.attach(loop, pipeline);
    migration =
        new MigrationPart(
            settings, files, loop, pipeline, onCallHost::reach, mesh, modes, environment);
  }

  /// Recovers the pipeline's state. It sends nothing until it is started.
  public static PipelinePart open(
      MemberSettings settings, Configuration first, MeshPart mesh, Environment environment)
      throws StartException {
    var part = new PipelinePart(settings, first.routing(), mesh, environment);
    part.loop.executeUnbounded(part::recordSilences);
    part.loop.executeUnbounded(() -> part.useTeamLabel(first));
    if (mesh.replication().restoredFrom().isPresent()) {
      // Until then, a restart must keep the backup's expired alerts, so that they are
      // resolved.
      Executor files = environment.executor("restore-marker", Work.IO);
      part.loop.after(
          LogSchema.MAP.longestAbsence(),
          () -> files.execute(() -> endRestore(settings.directory())));
    }
    if (part.shadow().isPresent()
        || !first.onCall().equals(OnCallConfig.NONE)
        || first.settings().problems().lastResort().isPresent()) {
      part.use(first);
    }
    return part;
  }

  private static void endRestore(Path directory) {
    try {
      RestoreMarker.remove(directory);
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e).log("Removing the marker of a restore failed");
    }
  }

  /// Waits for sends in flight to be recorded and replicated, so that peers do not repeat them.
  private void leave(MeshPart mesh, Environment environment) throws InterruptedException {
    var left = new CompletableFuture<Void>();
    loop.executeUnbounded(() -> {
      var _ = pipeline.notifications().leave().thenRun(() -> left.complete(null));
    });
    if (!environment.await(left, DRAIN_TIMEOUT)) {
      LOG.atWarn()
          .addKeyValue("waited", DRAIN_TIMEOUT)
          .log("Shutting down with a notification in flight; it may be sent again");
    }
    // Also after a timeout: one send in flight must not cost the records of the others.
    mesh.awaitHeard(loop);
  }

  private void recordSilences() {
    pipeline.recordSilences();
    loop.after(SILENCE_RECORDING_INTERVAL, this::recordSilences);
  }

  /// Begins to notify, after the start delay.
  public void start() {
    migration.importFiles();
    loop.after(startDelay, pipeline::open);
  }

  /// Replaces the configuration.
  public void use(Configuration next) {
    AlertmanagerFile.Read read = next.routing();
    PipelineConfig observed = outputs.notifiers(read);
    PipelineConfig effective = shadow().map(mode -> mode.withoutSending(observed)).orElse(observed);
    loop.ask(
            () -> {
              onCallHost.use(next.onCall());
              onCallHost.use(next.settings().problems());
              useTeamLabel(next);
              pipeline.use(effective);
              return read;
            })
        .join();
    config = read;
  }

  /// Ends the alerts of event senders that a configuration no longer has. Call it only once the
  /// state of peers has arrived.
  public void useEventSenders(Configuration next) {
    loop.executeUnbounded(() -> pipeline.events().use(next.settings().eventSenders()));
  }

  private void useTeamLabel(Configuration from) {
    pipeline.responders().takenGroups().useTeamLabel(from.settings().scopes().teamLabel());
  }

  /// The current configuration.
  public AlertmanagerFile.Read config() {
    return config;
  }

  /// The pipeline's schedules, steps and notices.
  public OnCallHost onCallHost() {
    return onCallHost;
  }

  /// Takes replies to calls and messages, on the loop.
  public Replies replies() {
    return replies;
  }

  /// Whom the receivers reach.
  public ReceiverGraph reach() {
    return onCallHost().reach();
  }

  /// The pipeline's loop.
  public EventLoop loop() {
    return loop;
  }

  /// The pipeline, to be used on its loop only.
  public AlertPipeline pipeline() {
    return pipeline;
  }

  public History history() {
    return history;
  }

  /// Records alerts that did not reach the pipeline.
  public RejectionRecorder rejectedAlerts() {
    return rejectedAlerts;
  }

  public Optional<ShadowMode> shadow() {
    return migration.shadow();
  }

  public MemberModes modes() {
    return migration.modes();
  }

  /// What each team uses of its limits.
  public Map<Limit, Map<String, Long>> usageByTeam() throws InterruptedException {
    return read(AlertPipeline::usageByTeam);
  }

  /// Computes a value on the pipeline's loop, and waits for it.
  public <T> T read(Function<AlertPipeline, T> question) throws InterruptedException {
    return LoopCalls.read(loop, () -> question.apply(pipeline));
  }

  /// Starts a change on the pipeline's loop, and waits for its result.
  public <T> T write(Function<AlertPipeline, CompletionStage<T>> change)
      throws InterruptedException {
    return LoopCalls.await(loop, () -> change.apply(pipeline));
  }
}
