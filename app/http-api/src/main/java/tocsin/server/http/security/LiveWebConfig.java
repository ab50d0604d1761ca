package tocsin.server.http.security;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.web.LoadedWebConfig;
import tocsin.config.web.ServerTls;
import tocsin.config.web.WebConfig;
import tocsin.config.web.WebConfigFile;
import tocsin.config.web.WebConfigFile.BadFileException;
import tocsin.files.FileSnapshot;
import tocsin.http.FileVersion;
import tocsin.server.http.EndedSessions;
import tocsin.server.http.RouteTokens;
import tocsin.server.http.WebSecurity;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// The current web configuration. Each request and connection checks the files for changes, so
/// users and certificates change without a restart.
///
/// If a file becomes invalid, the previous configuration stays active. Upstream responds with 500
/// instead, which would stop incoming alerts. Access control still fails closed: if the previous
/// configuration lets everybody in, and the file may be meant to end that, only senders are served.
public final class LiveWebConfig implements WebSecurity {
  private static final Logger LOG = LoggerFactory.getLogger(LiveWebConfig.class);

  private final Path file;
  private final Authenticator authenticator;
  private final WebConfigMetrics metrics;
  private final boolean http2;
  private final AtomicReference<Snapshot> snapshot;
  private final Optional<LiveTls> tls;
  private final String externalUrl;
  private final AtomicReference<List<Problem>> fileError = new AtomicReference<>(List.of());
  private final AtomicReference<List<Problem>> tlsError = new AtomicReference<>(List.of());

  private volatile Consumer<String> scopeWatcher = _ -> {};

  private volatile Optional<Startable> startable = Optional.empty();

  /// @param fileVersion that of the last attempt to read
  /// @param content the file from which `config` was read
  /// @param asksToRestrict whether that attempt found a file that may be meant to keep strangers
  ///   out
  private record Snapshot(
      String fileVersion, WebConfig config, FileSnapshot content, boolean asksToRestrict) {
    Snapshot(String fileVersion, WebConfig config, FileSnapshot content) {
      this(fileVersion, config, content, config.restrictsAccess());
    }
  }

  /// A file that a start has been found to accept.
  private record Startable(FileSnapshot content, List<Problem> warnings) {}

  private LiveWebConfig(
      Path file,
      Snapshot read,
      LoadedWebConfig first,
      SecurityEnvironment environment,
      PrometheusRegistry registry)
      throws GeneralSecurityException {
    this.file = file;
    this.snapshot = new AtomicReference<>(read);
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
    FileSnapshot content = FileSnapshot.currentOrEmpty();
    var problems = new Problems();
    LoadedWebConfig loaded = content.call(() -> LoadedWebConfig.load(file, problems));
    problems.warnings().forEach(LiveWebConfig::warn);
    try {
      return new LiveWebConfig(
          file, new Snapshot(fileVersion, loaded.config(), content), loaded, environment, registry);
    } catch (GeneralSecurityException e) {
      throw new IllegalArgumentException(file + ": tls_server_config: " + e.getMessage(), e);
    }
  }

  private static void warn(Problem warning) {
    LOG.atWarn().addKeyValue("warning", warning.toString()).log("Web configuration warning");
  }

  /// The latest valid configuration.
  WebConfig config() {
    Snapshot previous = snapshot.get();
    String fileVersion = FileVersion.of(file);
    if (fileVersion.equals(previous.fileVersion())) {
      return previous.config();
    }
    var problems = new Problems();
    try {
      var content = new FileSnapshot();
      WebConfig config =
          content.call(() -> WebConfigFile.reload(file, inEffect(previous.config()), problems));
      if (snapshot.compareAndSet(previous, new Snapshot(fileVersion, config, content))) {
        logReload(config);
        problems.warnings().forEach(LiveWebConfig::warn);
        config.scopeLabel().ifPresent(scopeWatcher);
      }
      return config;
    } catch (BadFileException e) {
      boolean asksToRestrict = WebConfigFile.mayRestrictAccess(file);
      snapshot.compareAndSet(
          previous,
          new Snapshot(fileVersion, previous.config(), previous.content(), asksToRestrict));
      reportError(fileError, problems.afterRefusal(e, file));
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

  private void logReload(WebConfig now) {
    clearError(fileError);
    LOG.atInfo().addKeyValue("file", file).log("Web configuration reloaded");
    needsRestart(now).ifPresent(LiveWebConfig::warn);
  }

  private Optional<Problem> needsRestart(WebConfig wanted) {
    boolean differs =
        tls.isPresent() != wanted.tls().isPresent() || (tls.isPresent() && http2 != wanted.http2());
    return differs
        ? Optional.of(
            new Problem(
                file.toString(), 0, "", "turning TLS or HTTP/2 on or off requires a restart"))
        : Optional.empty();
  }

  @Override
  public Status status() {
    WebConfig config = config();
    var _ = tls.map(this::refreshed);
    List<Problem> ofFile = fileError.get();
    List<Problem> errors = ofFile.isEmpty() ? tlsError.get() : ofFile;
    var problems = new Problems();
    try {
      Startable valid = asAtStart(snapshot.get().content(), problems);
      return new Status(
          Optional.of(valid.content()),
          errors,
          Stream.concat(valid.warnings().stream(), needsRestart(config).stream()).toList());
    } catch (IllegalArgumentException e) {
      return new Status(
          Optional.empty(), errors.isEmpty() ? problems.afterRefusal(e, file) : errors, List.of());
    }
  }

  /// A reload does not open the secret files, so that one missing token does not keep another from
  /// being revoked.
  private Startable asAtStart(FileSnapshot content, Problems problems) {
    if (startable.filter(known -> known.content().equals(content)).isEmpty()) {
      var _ = content.call(() -> LoadedWebConfig.load(file, problems));
      // The Prometheus Operator gives every installation an empty file.
      boolean isEmpty = content.contents().values().stream().allMatch(bytes -> bytes.length == 0);
      startable = Optional.of(new Startable(content, isEmpty ? List.of() : problems.warnings()));
    }
    return startable.orElseThrow();
  }

  private void reportError(AtomicReference<List<Problem>> lastError, List<Problem> errors) {
    metrics.reloaded(false);
    if (!lastError.getAndSet(errors).equals(errors)) {
      LOG.atError()
          .addKeyValue("file", file)
          .addKeyValue("err", Problems.lines(errors))
          .log("Reloading the web configuration failed; the previous one stays active");
    }
  }

  private void clearError(AtomicReference<List<Problem>> lastError) {
    lastError.set(List.of());
    metrics.reloaded(fileError.get().isEmpty() && tlsError.get().isEmpty());
  }

  private LiveTls refreshed(LiveTls live) {
    try {
      live.refresh(config().tls().orElse(live.server().settings()));
      if (!tlsError.get().isEmpty()) {
        clearError(tlsError);
      }
    } catch (GeneralSecurityException e) {
      String cause = String.valueOf(e.getMessage());
      reportError(tlsError, List.of(new Problem(file.toString(), 0, "tls_server_config", cause)));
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
  public boolean restrictsAccess() {
    return inEffect(config()).restrictsAccess() || servesOnlySenders();
  }

  /// Whether the file asks for a login or for client certificates, and neither is in force.
  private boolean servesOnlySenders() {
    Snapshot current = snapshot.get();
    return current.asksToRestrict()
        && !current.config().requiresAuthentication()
        && !inEffect(current.config()).restrictsAccess();
  }

  @Override
  public void use(EndedSessions sessions) {
    authenticator.use(sessions);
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
        authenticator.refusingWrongTokens(inner),
        this::config,
        this::servesOnlySenders,
        request -> tls.isEmpty() || refreshed(tls.get()).accepts(request),
        authenticator,
        metrics);
  }
}
