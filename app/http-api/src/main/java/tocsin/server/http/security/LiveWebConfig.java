package tocsin.server.http.security;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.config.web.LoadedWebConfig;
import tocsin.config.web.ServerTls;
import tocsin.config.web.WebConfig;
import tocsin.config.web.WebConfigFile;
import tocsin.config.web.WebConfigFile.BadFileException;
import tocsin.http.FileVersion;
import tocsin.server.http.WebSecurity;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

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
    private final AtomicReference<@Nullable ServerTls> tls = new AtomicReference<>();
    private final AtomicReference<String> fileError = new AtomicReference<>("");
    private final AtomicReference<String> tlsError = new AtomicReference<>("");

    private record Snapshot(String fileVersion, WebConfig config) {}

    private LiveWebConfig(
            Path file,
            Snapshot first,
            SecurityEnvironment environment,
            PrometheusRegistry registry) {
        this.file = file;
        this.snapshot = new AtomicReference<>(first);
        this.metrics = new WebConfigMetrics(registry);
        this.authenticator =
                new Authenticator(environment, first.config().tls().isPresent(), metrics);
        this.http2 = first.config().http2();
    }

    /// Loads the initial configuration.
    ///
    /// @throws IllegalArgumentException with one error on each line
    public static LiveWebConfig open(
            Path file, SecurityEnvironment environment, PrometheusRegistry registry) {
        String fileVersion = FileVersion.of(file);
        LoadedWebConfig loaded = LoadedWebConfig.load(file);
        var live =
                new LiveWebConfig(
                        file, new Snapshot(fileVersion, loaded.config()), environment, registry);
        loaded.tls().ifPresent(live::use);
        live.metrics.reloaded(true);
        return live;
    }

    private void use(ServerTls fresh) {
        tls.set(fresh);
        metrics.certificate(fresh.validUntil());
    }

    /// The latest valid configuration.
    WebConfig config() {
        Snapshot previous = snapshot.get();
        String fileVersion = FileVersion.of(file);
        if (fileVersion.equals(previous.fileVersion())) {
            return previous.config();
        }
        try {
            WebConfig config = WebConfigFile.reload(file, previous.config());
            if (snapshot.compareAndSet(previous, new Snapshot(fileVersion, config))) {
                logReload(previous.config(), config);
            }
            return config;
        } catch (BadFileException e) {
            snapshot.compareAndSet(previous, new Snapshot(fileVersion, previous.config()));
            reportError(fileError, String.valueOf(e.getMessage()));
            return previous.config();
        }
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

    private ServerTls currentTls() {
        ServerTls previous = tls.get();
        if (previous == null) {
            throw new IllegalStateException("the server was started without TLS");
        }
        WebConfig.Tls wanted = config().tls().orElse(previous.settings());
        try {
            ServerTls now = previous.isCurrent(wanted) ? previous : reloadTls(wanted);
            if (!tlsError.get().isEmpty()) {
                clearError(tlsError);
            }
            return now;
        } catch (GeneralSecurityException e) {
            reportError(tlsError, "tls_server_config: " + e.getMessage());
            return previous;
        }
    }

    private ServerTls reloadTls(WebConfig.Tls wanted) throws GeneralSecurityException {
        ServerTls fresh = ServerTls.of(wanted);
        use(fresh);
        LOG.atInfo()
                .addKeyValue("valid_until", fresh.validUntil())
                .log("Web TLS certificate reloaded");
        return fresh;
    }

    @Override
    public Optional<SslContextFactory.Server> tls() {
        return tls.get() == null
                ? Optional.empty()
                : Optional.of(new LiveSslContextFactory(this::currentTls));
    }

    @Override
    public boolean http2() {
        return http2;
    }

    @Override
    public Handler guard(Handler inner) {
        return new Guard(inner, this::config, authenticator, metrics);
    }
}
