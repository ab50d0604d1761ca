package tocsin.server.reload;

import tocsin.config.web.LoadedWebConfig;
import tocsin.files.internal.FileSnapshot;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Problem;
import tocsin.server.flags.Options;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// With `--config.keep-last-valid`, reports a problem while a restart would need a saved copy. It
/// also saves the web configuration, which no reload reads.
public final class ConfigMonitor implements Detector {
    private final InvalidConfig invalid = new InvalidConfig();
    private final Options options;
    private final SavedSnapshot savedWeb;
    private final Reloader reloader;
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private String savedWebVersion = "";

    public ConfigMonitor(Options options, Reloader reloader) {
        this.options = options;
        this.savedWeb = SavedSnapshot.ofWebConfiguration(options);
        this.reloader = reloader;
    }

    /// Call it once the start has succeeded, and the reloader knows the errors of the current
    /// files.
    public void start() {
        savedWeb.deleteIfDisabled();
        var _ = errors();
        started.complete(null);
    }

    @Override
    public List<Problem> find(Instant now) throws InterruptedException, ExecutionException {
        started.get();
        return invalid.check(now, errors()).stream().toList();
    }

    private Optional<String> errors() {
        if (!options.keepLastValid()) {
            return Optional.empty();
        }
        Optional<String> ofWeb = options.web().configFile().flatMap(this::saveIfValid);
        return reloader.errors().or(() -> ofWeb);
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
}
