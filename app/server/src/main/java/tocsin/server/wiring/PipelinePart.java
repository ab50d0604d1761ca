package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.alerts.AlertLimits;
import tocsin.cluster.ClusterTiming;
import tocsin.config.AlertmanagerFile;
import tocsin.loop.EventLoop;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.server.migration.AlertmanagerImport;
import tocsin.server.shadow.MemberModes;
import tocsin.server.shadow.ShadowMode;

import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// The alert pipeline on its loop.
public final class PipelinePart {
    private static final Logger LOG = LoggerFactory.getLogger(PipelinePart.class);

    private static final Duration DRAIN_TIMEOUT = ClusterTiming.DEFAULT.drainTimeout();

    private static final int LOOP_LIMIT = 100_000;
    private static final String NAMES_IN_METRICS = "alert-names-in-metrics";
    private static final Duration SILENCE_RECORDING_INTERVAL = Duration.ofDays(1);

    private final EventLoop loop;
    private final AlertPipeline pipeline;
    private final Telemetry telemetry;
    private final HistoryPart history;
    private final MigrationPart migration;
    private volatile AlertmanagerFile.Read config;

    private PipelinePart(
            HistoryPart history,
            MigrationPart migration,
            EventLoop loop,
            AlertPipeline pipeline,
            AlertmanagerFile.Read config,
            Telemetry telemetry) {
        this.telemetry = telemetry;
        this.loop = loop;
        this.history = history;
        this.migration = migration;
        this.pipeline = pipeline;
        this.config = config;
    }

    /// Recovers the pipeline's state. It sends nothing until it is opened.
    static PipelinePart create(
            Options options,
            AlertmanagerFile.Read config,
            Telemetry telemetry,
            MeshPart mesh,
            MemoryBudget memory,
            Lifecycle lifecycle,
            PrometheusRegistry registry)
            throws StartException {
        Optional<AlertmanagerImport> files = MigrationPart.prepare(options);
        HistoryPart history = HistoryPart.open(options, mesh, lifecycle, registry);
        ExecutorService senders =
                Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("send-", 0).factory());
        lifecycle.opened("senders", senders::shutdownNow);
        LoopThread loop = lifecycle.opened("pipeline", new LoopThread("pipeline", LOOP_LIMIT));
        PipelineConfig observed = telemetry.use(config);
        MemberModes modes = mesh.modes(loop, options.shadow().enabled(), options.storage().path());
        AlertPipeline pipeline =
                loop.ask(() ->
                                new AlertPipeline(
                                        new AlertPipeline.Parts(
                                                loop,
                                                senders,
                                                mesh.replication(),
                                                modes,
                                                telemetry.observing(history.disk()),
                                                () -> UUID.randomUUID().toString(),
                                                new Random()),
                                        settings(options, memory),
                                        observed,
                                        registry))
                        .join();
        lifecycle.opened("notifications", () -> leave(loop, pipeline, mesh));
        telemetry.attach(loop, pipeline);
        var migration =
                new MigrationPart(options, files, loop, pipeline, mesh, modes, lifecycle, registry);
        loop.surely(() -> recordSilences(loop, pipeline));
        var part = new PipelinePart(history, migration, loop, pipeline, config, telemetry);
        if (part.shadow().isPresent()) {
            part.use(config);
        }
        return part;
    }

    /// Waits for sends in flight to be recorded and replicated, so that peers do not repeat them.
    private static void leave(LoopThread loop, AlertPipeline pipeline, MeshPart mesh)
            throws InterruptedException {
        var left = new CompletableFuture<Void>();
        loop.surely(() -> {
            var _ = pipeline.notifications().leave().thenRun(() -> left.complete(null));
        });
        try {
            left.get(DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            mesh.awaitHeard(loop);
        } catch (TimeoutException e) {
            LOG.atWarn()
                    .addKeyValue("waited", DRAIN_TIMEOUT)
                    .log("Shutting down with a notification in flight; it may be sent again");
        } catch (ExecutionException e) {
            throw new IllegalStateException("draining notifications failed", e);
        }
    }

    private static void recordSilences(EventLoop loop, AlertPipeline pipeline) {
        pipeline.recordSilences();
        loop.after(SILENCE_RECORDING_INTERVAL, () -> recordSilences(loop, pipeline));
    }

    private static PipelineSettings settings(Options options, MemoryBudget memory) {
        PipelineSettings defaults = PipelineSettings.defaults();
        Options.Alerts alerts = options.alerts();
        return new PipelineSettings(
                options.storage().retention(),
                defaults.keepResolved(),
                alerts.startDelay(),
                options.cluster().timing().peerTimeout(),
                new AlertLimits.Bounds(
                        alerts.limit(),
                        alerts.perAlertnameLimit(),
                        options.query().features().contains(NAMES_IN_METRICS),
                        () -> false,
                        memory.pool(MemoryUse.ALERTS)),
                alerts.groupLimit(),
                alerts.maxSilences(),
                alerts.maxSilenceBytes(),
                new PipelineSettings.MetricLabels(
                        options.query().features().contains("receiver-name-in-metrics"),
                        options.query().features().contains("group-key-in-metrics")));
    }

    /// Begins to notify, after the start delay.
    public void open(Options options) {
        migration.importFiles();
        loop.after(options.alerts().startDelay(), pipeline::open);
    }

    /// Replaces the configuration.
    public void use(AlertmanagerFile.Read read) {
        PipelineConfig observed = telemetry.use(read);
        PipelineConfig effective =
                shadow().map(mode -> mode.withoutSending(observed)).orElse(observed);
        loop.ask(
                        () -> {
                            pipeline.use(effective);
                            return read;
                        })
                .join();
        config = read;
    }

    /// The current configuration.
    public AlertmanagerFile.Read config() {
        return config;
    }

    /// The pipeline's loop.
    public EventLoop loop() {
        return loop;
    }

    /// The pipeline, to be used on its loop only.
    public AlertPipeline pipeline() {
        return pipeline;
    }

    HistoryPart history() {
        return history;
    }

    Telemetry telemetry() {
        return telemetry;
    }

    Optional<ShadowMode> shadow() {
        return migration.shadow();
    }

    MemberModes modes() {
        return migration.modes();
    }
}
