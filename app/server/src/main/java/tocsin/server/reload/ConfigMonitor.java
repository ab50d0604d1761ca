package tocsin.server.reload;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.files.FileSnapshot;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.files.FileWarnings;
import tocsin.server.flags.Options;
import tocsin.server.http.WebSecurity;
import tocsin.yaml.Problems;

/// Lists the errors and warnings of flags and files as problems. It also saves the web
/// configuration that is in force.
public final class ConfigMonitor implements Detector {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigMonitor.class);

  /// The warnings that are listed for the server, and for each team. The log has all.
  private static final int MAX_LISTED = 50;

  private final InvalidConfig invalid = new InvalidConfig();
  private final Options options;
  private final SavedSnapshot savedWeb;
  private final Reloader reloader;
  private final ConfigWarnings warnings;
  private final WebSecurity security;
  private final CompletableFuture<Void> started = new CompletableFuture<>();
  private Optional<FileSnapshot> lastSaved = Optional.empty();
  private List<Problems.Problem> lastErrors = List.of();

  public ConfigMonitor(
      Options options, Reloader reloader, ConfigWarnings warnings, WebSecurity security) {
    this.options = options;
    this.savedWeb = SavedSnapshot.ofWebConfiguration(options);
    this.reloader = reloader;
    this.warnings = warnings;
    this.security = security;
  }

  /// Call it once the start has succeeded, and the reloader knows the errors of the current files.
  public void start() {
    savedWeb.deleteIfDisabled();
    save(security.status());
    started.complete(null);
  }

  @Override
  public List<Problem> find(Instant now) throws InterruptedException, ExecutionException {
    started.get();
    WebSecurity.Status web = security.status();
    save(web);
    var found = new ArrayList<Problem>();
    if (options.alertsOnInvalidFiles()) {
      List<Problems.Problem> errors = reloader.errors();
      invalid.check(now, errors.isEmpty() ? web.errors() : errors).ifPresent(found::add);
    }
    if (!web.errors().isEmpty()) {
      found.add(
          new Problem(
              ProblemKind.RELOAD_FAILED,
              Labels.EMPTY,
              options.alertsOnInvalidFiles() ? Problem.State.QUIET : Problem.State.FIRING,
              "The web configuration is invalid",
              "The last valid one is in force. Correct "
                  + LoadRecorder.errors(web.errors(), Set.of())
                  + "."));
    }
    var listed = new HashMap<Optional<Scope>, Integer>();
    for (FileWarnings.Warning warning :
        Stream.concat(web.warnings().stream().map(this::forViewers), warnings.current().stream())
            .toList()) {
      if (listed.merge(warning.team(), 1, Integer::sum) <= MAX_LISTED) {
        found.add(
            Problem.quiet(
                    ProblemKind.CONFIG_WARNING,
                    warning.problem().toString(),
                    "Correct or remove the setting.")
                .ownedBy(warning.team()));
      }
    }
    return found;
  }

  /// A viewer must not learn which token is easy to guess.
  private FileWarnings.Warning forViewers(Problems.Problem ofWeb) {
    return new FileWarnings.Warning(
        security.requiresAuthentication()
            ? Problems.Problem.of(
                "The web configuration has a likely mistake: "
                    + LoadRecorder.errors(List.of(ofWeb), Set.of()))
            : ofWeb);
  }

  private void save(WebSecurity.Status web) {
    if (web.inForce().isEmpty() && !web.errors().equals(lastErrors)) {
      LOG.atError()
          .addKeyValue("err", Problems.lines(web.errors()))
          .log("Only the last valid copy could start a member with this web configuration");
    }
    lastErrors = web.errors();
    if (!web.inForce().equals(lastSaved)) {
      web.inForce().ifPresent(savedWeb::replace);
      lastSaved = web.inForce();
    }
  }
}
