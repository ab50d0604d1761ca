package tocsin.server.reload;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.config.web.LoadedWebConfig;
import tocsin.files.internal.FileSnapshot;
import tocsin.rules.AlertSink;
import tocsin.server.flags.Options;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// With `--config.keep-last-valid`, raises an alert while a restart would need a saved copy. It
/// also saves the web configuration, which no reload reads.
public final class ConfigMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigMonitor.class);
    private static final long INTERVAL_SECONDS = 5;

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofVirtual().name("config-monitor").factory());
    private final InvalidConfigAlert alert;
    private final InstantSource clock;
    private final Optional<Path> webFile;
    private final SavedSnapshot savedWeb;
    private final Reloader reloader;
    private final AlertSink alerts;
    private String savedWebVersion = "";

    private ConfigMonitor(
            Options options, Reloader reloader, AlertSink alerts, InstantSource clock) {
        this.clock = clock;
        this.alert = new InvalidConfigAlert(clock.instant());
        this.webFile = options.web().configFile();
        this.savedWeb = SavedSnapshot.ofWebConfiguration(options);
        this.reloader = reloader;
        this.alerts = alerts;
    }

    /// Checks now, and then periodically.
    public static ConfigMonitor start(
            Options options, Reloader reloader, AlertSink alerts, InstantSource clock) {
        var monitor = new ConfigMonitor(options, reloader, alerts, clock);
        monitor.savedWeb.deleteIfDisabled();
        if (options.keepLastValid()) {
            monitor.check();
            var _ =
                    monitor.timer.scheduleWithFixedDelay(
                            monitor::check, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        }
        return monitor;
    }

    private void check() {
        try {
            Optional<String> ofWeb = webFile.flatMap(this::saveIfValid);
            alert.check(clock.instant(), reloader.errors().or(() -> ofWeb))
                    .ifPresent(firing -> alerts.accept(List.of(firing)));
        } catch (RuntimeException e) {
            LOG.error("Checking the configuration failed; it will be tried again", e);
        }
    }

    /// Returns the errors that a start would find.
    private Optional<String> saveIfValid(Path file) {
        String version = WatchedFiles.version(file);
        if (!version.equals(savedWebVersion)) {
            var files = new FileSnapshot();
            try {
                files.call(() -> LoadedWebConfig.load(file));
            } catch (IllegalArgumentException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
            savedWeb.replace(files);
            savedWebVersion = version;
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        timer.close();
    }
}
