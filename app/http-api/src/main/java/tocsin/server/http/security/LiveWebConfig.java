package tocsin.server.http.security;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.config.web.LoadedWebConfig;
import tocsin.config.web.ServerTls;
import tocsin.config.web.WebConfig;
import tocsin.config.web.WebConfigFile;
import tocsin.config.web.WebConfigFile.BadFileException;
import tocsin.files.internal.FileSnapshot;
import tocsin.http.FileVersion;
import tocsin.server.http.RouteTokens;
import tocsin.server.http.WebSecurity;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/// The current web configuration. Each request and connection checks the files for changes, so
/// users and certificates change without a restart.
///
/// If a file becomes invalid, the previous configuration stays active. Upstream responds with 500
/// instead, which would stop incoming alerts.
public final class LiveWebConfig implements WebSecurity {
    private static final Logger LOG = LoggerFactory.getLogger(LiveWebConfig.class);

    private final Path file;
    private final Authenticator authenticator;
    private final WebConfigMetrics metrics;
    private final boolean http2;
    private final AtomicReference<Snapshot> snapshot;
    private final Optional<LiveTls> tls;
    private final String externalUrl;
    private final AtomicReference<String> fileError = new AtomicReference<>("");
    private final AtomicReference<String> tlsError = new AtomicReference<>("");

    private volatile Consumer<String> scopeWatcher = _ -> {};

    private record Snapshot(String fileVersion, WebConfig config) {}

    private LiveWebConfig(
            Path file,
            String fileVersion,
            LoadedWebConfig first,
            SecurityEnvironment environment,
            PrometheusRegistry registry)
            throws GeneralSecurityException {
        this.file = file;
        this.snapshot = new AtomicReference<>(new Snapshot(fileVersion, first.config()));
        this.metrics = new WebConfigMetrics(registry);
        this.tls =
                first.tls().isPresent()
                        ? Optional.of(new LiveTls(first.tls().get(), metrics))
                        : Optional.empty();
        this.externalUrl = environment.externalUrl().apply(tls.isPresent());
        this.authenticator = new Authenticator(environment, externalUrl, metrics);
        this.http2 = first.config().http2();
        metrics.reloaded(true);
    }

    /// Loads the initial configuration.
    ///
    /// @throws IllegalArgumentException with one error on each line
    public static LiveWebConfig open(
            Path file, SecurityEnvironment environment, PrometheusRegistry registry) {
        // After a start from a copy, the first request tries the file and reports its errors.
        String fileVersion = FileSnapshot.supplies(file) ? "" : FileVersion.of(file);
        LoadedWebConfig loaded = LoadedWebConfig.load(file, LiveWebConfig::warn);
        try {
            return new LiveWebConfig(file, fileVersion, loaded, environment, registry);
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(file + ": tls_server_config: " + e.getMessage(), e);
        }
    }

    private static void warn(String warning) {
        LOG.atWarn().addKeyValue("warning", warning).log("Web configuration warning");
    }

    /// The latest valid configuration.
    WebConfig config() {
        Snapshot previous = snapshot.get();
        String fileVersion = FileVersion.of(file);
        if (fileVersion.equals(previous.fileVersion())) {
            return previous.config();
        }
        try {
            var warnings = new ArrayList<String>();
            WebConfig config =
                    WebConfigFile.reload(file, inEffect(previous.config()), warnings::add);
            if (snapshot.compareAndSet(previous, new Snapshot(fileVersion, config))) {
                logReload(previous.config(), config);
                warnings.forEach(LiveWebConfig::warn);
                config.scopeLabel().ifPresent(scopeWatcher);
            }
            return config;
        } catch (BadFileException e) {
            snapshot.compareAndSet(previous, new Snapshot(fileVersion, previous.config()));
            reportError(fileError, String.valueOf(e.getMessage()));
            return previous.config();
        }
    }

    /// The running TLS settings differ from the file's if those are invalid or were removed.
    private WebConfig inEffect(WebConfig config) {
        return new WebConfig(
                tls.map(live -> live.server().settings()),
                config.http2(),
                config.headers(),
                config.users(),
                config.roles(),
                config.rateLimit(),
                config.authentication(),
                config.scopes());
    }

    private void logReload(WebConfig before, WebConfig now) {
        clearError(fileError);
        LOG.atInfo().addKeyValue("file", file).log("Web configuration reloaded");
        if (before.tls().isPresent() != now.tls().isPresent()) {
            LOG.atWarn().addKeyValue("file", file).log("Turning TLS on or off requires a restart");
        }
    }

    private void reportError(AtomicReference<String> lastError, String problem) {
        metrics.reloaded(false);
        if (!lastError.getAndSet(problem).equals(problem)) {
            LOG.atError()
                    .addKeyValue("file", file)
                    .addKeyValue("err", problem)
                    .log("Reloading the web configuration failed; the previous one stays active");
        }
    }

    private void clearError(AtomicReference<String> lastError) {
        lastError.set("");
        metrics.reloaded(fileError.get().isEmpty() && tlsError.get().isEmpty());
    }

    private LiveTls refreshed(LiveTls live) {
        try {
            live.refresh(config().tls().orElse(live.server().settings()));
            if (!tlsError.get().isEmpty()) {
                clearError(tlsError);
            }
        } catch (GeneralSecurityException e) {
            reportError(tlsError, "tls_server_config: " + e.getMessage());
        }
        return live;
    }

    private ServerTls forNewConnection(LiveTls live) {
        live.forgetFailure();
        return refreshed(live).server();
    }

    @Override
    public Optional<SslContextFactory.Server> tls() {
        return tls.map(live -> new LiveSslContextFactory(() -> forNewConnection(live)));
    }

    @Override
    public String externalUrl() {
        return externalUrl;
    }

    @Override
    public boolean requiresAuthentication() {
        return config().requiresAuthentication();
    }

    @Override
    public void admit(RouteTokens tokens) {
        authenticator.admit(tokens);
    }

    @Override
    public void watchScopes(Consumer<String> watcher) {
        scopeWatcher = watcher;
        config().scopeLabel().ifPresent(watcher);
    }

    @Override
    public void countForbidden() {
        metrics.rejected("forbidden");
    }

    @Override
    public boolean http2() {
        return http2;
    }

    @Override
    public Handler guard(Handler inner) {
        return new Guard(
                inner,
                this::config,
                request -> tls.isEmpty() || refreshed(tls.get()).accepts(request),
                authenticator,
                metrics);
    }
}
