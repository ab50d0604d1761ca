package tocsin.server.wiring;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.files.TextFiles;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.loop.EventLoop;
import tocsin.pipeline.AlertPipeline;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.server.migration.AlertmanagerImport;
import tocsin.server.migration.ImportedLog;
import tocsin.server.migration.SecondSwitch;
import tocsin.server.shadow.AlertmanagerClient;
import tocsin.server.shadow.MemberModes;
import tocsin.server.shadow.ObservationSchema;
import tocsin.server.shadow.ShadowMode;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// Connects the import of Alertmanager's files, and shadow mode, to the pipeline.
final class MigrationPart {
    private static final Logger LOG = LoggerFactory.getLogger(MigrationPart.class);
    private static final Network.Limits LIMITS =
            new Network.Limits(Duration.ofSeconds(5), Duration.ofSeconds(10), 32 << 20);

    private final EventLoop loop;
    private final AlertPipeline pipeline;
    private final MemberModes modes;
    private final ImportedLog imported;
    private final Optional<ShadowMode> shadow;
    private Optional<AlertmanagerImport> pending;

    MigrationPart(
            Options options,
            Optional<AlertmanagerImport> files,
            EventLoop loop,
            AlertPipeline pipeline,
            MeshPart mesh,
            MemberModes modes,
            Lifecycle lifecycle,
            PrometheusRegistry registry)
            throws StartException {
        this.loop = loop;
        this.pipeline = pipeline;
        this.modes = modes;
        modes.monitor(loop, registry);
        pending = files;
        imported = loop.ask(() -> new ImportedLog(mesh.replication(), loop)).join();
        // Also open outside shadow mode, so that the entries of a past trial expire.
        var observations =
                loop.ask(() -> mesh.replication().open(new ObservationSchema(), loop)).join();
        if (options.shadow().enabled()) {
            var mode =
                    new ShadowMode(
                            client(options.shadow(), lifecycle),
                            loop,
                            pipeline,
                            modes,
                            observations,
                            (key, copy) -> imported.add(key, copy.firing(), copy.resolved()),
                            registry);
            shadow = Optional.of(lifecycle.opened("shadow mode", mode));
        } else {
            // In shadow mode this would suppress the notifications that are to be compared.
            loop.execute(() -> pipeline.notifications().inherit(imported));
            shadow = Optional.empty();
        }
        Gauge.builder()
                .name("tocsin_shadow_mode")
                .help("1 in shadow mode, in which no notifications are sent.")
                .register(registry)
                .set(shadow.isPresent() ? 1 : 0);
        if (options.cluster().peers().isEmpty()) {
            importFiles();
        }
    }

    /// Reads Alertmanager's files and clears what they outdate, before the pipeline opens its maps.
    static Optional<AlertmanagerImport> prepare(Options options) throws StartException {
        Path directory = options.storage().path();
        Optional<AlertmanagerImport> files = readFiles(directory);
        boolean follows = options.shadow().enabled();
        try {
            SecondSwitch.prepare(
                    directory,
                    follows || files.isPresent(),
                    follows || files.filter(AlertmanagerImport::hasSilences).isPresent());
        } catch (IOException e) {
            throw new StartException("cannot use the data directory " + directory + ": " + e, e);
        }
        return files;
    }

    /// A damaged file stops only the first start: a leftover must not take down a member that has
    /// been paging.
    private static Optional<AlertmanagerImport> readFiles(Path directory) throws StartException {
        try {
            return AlertmanagerImport.read(directory);
        } catch (IOException e) {
            if (!Files.exists(directory.resolve("state/silences"))) {
                throw new StartException(String.valueOf(e.getMessage()), e);
            }
            LOG.atError()
                    .addKeyValue("err", e.getMessage())
                    .log("Import from Alertmanager failed; continuing with Tocsin's own state");
            return Optional.empty();
        }
    }

    /// Call this once the peers' state has arrived, so that old files cannot undo newer edits.
    void importFiles() {
        pending.ifPresent(files -> files.apply(loop, pipeline.silences(), imported));
        pending = Optional.empty();
    }

    MemberModes modes() {
        return modes;
    }

    Optional<ShadowMode> shadow() {
        return shadow;
    }

    private static AlertmanagerClient client(Options.Shadow options, Lifecycle lifecycle)
            throws StartException {
        Network network = lifecycle.opened("shadow network", Networks.open(LIMITS));
        try {
            HttpSettings settings =
                    options.httpConfig().isPresent()
                            ? httpConfig(options.httpConfig().get())
                            : HttpSettings.DEFAULT;
            return new AlertmanagerClient(
                    options.alertmanagers(), new HttpSender(settings, network));
        } catch (IOException e) {
            throw new StartException("--shadow.http-config-file: cannot read " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new StartException("--shadow.http-config-file: " + e.getMessage(), e);
        }
    }

    private static HttpSettings httpConfig(Path file) throws IOException, StartException {
        var problems = new Problems();
        var reader = new HttpConfigReader(file.toAbsolutePath().resolveSibling(""));
        HttpSettings settings =
                YamlReader.read(file.toString(), TextFiles.read(file), problems)
                        .map(top -> reader.read(Fields.of(top, problems)))
                        .orElse(HttpSettings.DEFAULT);
        if (!problems.isEmpty()) {
            throw new StartException(problems.report().strip());
        }
        return settings;
    }
}
