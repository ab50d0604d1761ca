package tocsin.server.reload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.SecretFile;
import tocsin.server.files.FileWarnings;
import tocsin.server.files.OwnFile;
import tocsin.server.files.ServerFiles;
import tocsin.server.flags.Options;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.teams.TeamConfigs;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems.Problem;

/// The [FileWarnings] on the configuration in force, and the warnings about flags. Thread-safe.
public final class ConfigWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigWarnings.class);

  private final Options options;
  private final ConfigReader reader;
  private final ActiveConfiguration config;
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable Configuration judged;
  private List<FileWarnings.Warning> current = List.of();

  /// The secret files that could not be read at the last load, and have not been readable since.
  private List<SecretFile> unreadable = List.of();

  private Optional<String> labelOfRoles = Optional.empty();

  public ConfigWarnings(Options options, ConfigReader reader, ActiveConfiguration config) {
    this.options = options;
    this.reader = reader;
    this.config = config;
  }

  /// Logs all warnings, after a start or reload.
  public void loaded() {
    lock.lock();
    try {
      judge(Set.of());
      unreadable = reader.inForce().secrets();
      checkSecrets().forEach(ConfigWarnings::log);
    } finally {
      lock.unlock();
    }
  }

  /// Notes the label that scopes have in the web configuration.
  public void rolesHaveScopes(String label) {
    lock.lock();
    try {
      labelOfRoles = Optional.of(label);
      judged = null;
    } finally {
      lock.unlock();
    }
  }

  /// The warnings. Those that a team's change has caused are logged now. Each change makes a new
  /// configuration, whose `equals` would compare all rules.
  @SuppressWarnings("ReferenceEquality")
  List<FileWarnings.Warning> current() {
    lock.lock();
    try {
      if (judged != config.current()) {
        judge(Set.copyOf(current));
      }
      return Stream.concat(checkSecrets().stream(), current.stream()).toList();
    } finally {
      lock.unlock();
    }
  }

  private void judge(Set<FileWarnings.Warning> logged) {
    Configuration running = config.current();
    ServerFiles files = reader.inForce();
    judged = running;
    TeamConfigs.InForce teams = config.teams().inForce();
    var found = new ArrayList<FileWarnings.Warning>();
    beyondFiles(files.own()).forEach(each -> found.add(new FileWarnings.Warning(each)));
    found.addAll(FileWarnings.of(files, teams, running.routing().pipeline()));
    found.addAll(FileWarnings.advisories(files, teams));
    current = found;
    current.stream().filter(each -> !logged.contains(each)).forEach(ConfigWarnings::log);
  }

  private static void log(FileWarnings.Warning warning) {
    LOG.atWarn()
        .addKeyValue("manual", "/manual/guides/configuration.html#warnings")
        .log(warning.problem().toString());
  }

  private List<FileWarnings.Warning> checkSecrets() {
    var stillUnreadable = new ArrayList<SecretFile>();
    var warnings = new ArrayList<FileWarnings.Warning>();
    for (SecretFile secret : unreadable) {
      Optional<Problem> problem = secret.problem();
      if (problem.isPresent()) {
        stillUnreadable.add(secret);
        warnings.add(new FileWarnings.Warning(problem.get()));
      }
    }
    unreadable = stillUnreadable;
    return warnings;
  }

  private List<Problem> beyondFiles(OwnFile own) {
    var warnings = new ArrayList<>(options.warnings().stream().map(Problem::of).toList());
    FileWarnings.ofScopes(config.scopes(), labelOfRoles).ifPresent(warnings::add);
    if (!options.web().otlpReceiver() && own.sets("otlp")) {
      warnings.add(
          own.describe("otlp", Diagnostic.of("has no effect without --web.enable-otlp-receiver")));
    }
    for (String name : List.of("resend-delay", "for-outage-tolerance", "for-grace-period")) {
      String key = "evaluation." + name.replace('-', '_');
      if (!options.flags().getOrDefault("rules.alert." + name, "").isEmpty() && own.sets(key)) {
        warnings.add(
            own.describe(
                key, Diagnostic.of("has no effect: --rules.alert." + name + " overrides it")));
      }
    }
    return warnings;
  }
}
