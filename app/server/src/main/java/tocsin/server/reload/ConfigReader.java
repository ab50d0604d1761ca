package tocsin.server.reload;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alertmanagers.AlertmanagerSet;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.config.ConfigSources;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Settings;
import tocsin.config.storages.StorageSyntax;
import tocsin.config.variables.LabelVariables;
import tocsin.files.FileErrors;
import tocsin.files.FileSnapshot;
import tocsin.files.TextFiles;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.metering.RequestMemory;
import tocsin.oncall.Rosters;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.Restoration;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.files.OwnFile;
import tocsin.server.files.ServerFiles;
import tocsin.server.files.TeamFiles;
import tocsin.server.files.UnmatchedPattern;
import tocsin.server.flags.Options;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.services.RuleService;
import tocsin.server.metrics.ProcessMetrics;
import tocsin.yaml.Problems;

/// Reads all configuration files at start-up and on each reload, and reports their errors together.
public final class ConfigReader {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigReader.class);

  private final Path file;
  private final Optional<Path> own;
  private final boolean ownIsOptional;
  private final List<String> ruleGlobs;
  private final Options.Alerting alerting;
  private final ParserOptions syntax;
  private final AlertmanagerFile reader;
  private final ProcessMetrics metrics;
  private final Network network;
  private final Quarantine ruleFiles;
  private final boolean watches;

  private volatile Optional<Instant> refused = Optional.empty();

  /// The patterns of all files that the configuration names.
  private volatile List<String> globs;

  private volatile Optional<Rosters> rosters = Optional.empty();

  private volatile Optional<ServerFiles> lastRead = Optional.empty();
  private volatile Optional<ServerFiles> inForce = Optional.empty();
  private volatile String versionRead = "";

  private volatile List<String> ruleGlobsRead = List.of();

  private volatile Set<String> differing = Set.of();
  private volatile Variables variablesRead = new Variables(Map.of(), Set.of());
  private volatile Variables variablesInForce = variablesRead;

  /// The environment variables in the labels of one load.
  ///
  /// @param differing those that it left as text
  private record Variables(Map<String, Optional<String>> values, Set<String> differing) {}

  /// Prepares to read the files that the flags name.
  ///
  /// @param network the client that integrations use
  public ConfigReader(
      Options options, String externalUrl, Network network, ProcessMetrics metrics) {
    this.file = options.configFile();
    this.own = options.tocsinConfig();
    this.ownIsOptional = options.tocsinConfigOptional();
    this.ruleGlobs = options.rules();
    this.globs = List.of();
    this.watches = !options.reloadInterval().isZero();

    this.alerting = options.alerting();
    this.syntax = options.query().promql().syntax();
    this.metrics = metrics;
    this.network = network;

    this.ruleFiles =
        new Quarantine(options.storage().path().resolve("rule-files"), InstantSource.system());
    this.reader =
        new AlertmanagerFile(
            new MatcherParser(options.matchers(), "config"), externalUrl, network, this::onCall);
  }

  /// Gives templates the schedules, which exist only after the first configuration was read.
  public void use(Rosters opened) {
    rosters = Optional.of(opened);
  }

  private Optional<List<String>> onCall(String schedule) {
    return rosters
        .flatMap(all -> all.get(schedule))
        .map(roster -> List.copyOf(roster.at(Instant.now()).keySet()));
  }

  public void check(String expression) {
    Parser.parse(expression, syntax);
  }

  /// Reads all files, without applying them.
  ///
  /// @throws StartException with one line for each error
  public Configuration read() throws StartException {
    try {
      return new RequestMemory(new ReloadAllowance()).call(this::readFirst);
    } catch (RejectedExecutionException e) {
      throw tooLarge(file, e);
    }
  }

  private static StartException tooLarge(Path path, RejectedExecutionException e) {
    var problem = new Problems.Problem(path.toString(), 0, "", "is too large: " + e.getMessage());
    return new StartException(Problems.lines(List.of(problem)), List.of(problem), e);
  }

  /// Reads all files when there are no others to use, so an estimate of memory must not refuse
  /// them.
  public Configuration readFirst() throws StartException {
    Set<String> asText = differing;
    var variables = new LabelVariables(asText);
    Configuration read = variables.call(this::readFiles);
    variablesRead = new Variables(variables.found(), asText);
    return read;
  }

  /// Reads the files of a snapshot. A change on the disk still awaits its reload afterwards.
  Configuration readAgain(FileSnapshot files) throws StartException {
    String version = versionRead;
    List<String> watched = globs;
    List<String> ofRules = ruleGlobsRead;
    try {
      return files.call(this::readFirst);
    } finally {
      versionRead = version;
      globs = watched;
      ruleGlobsRead = ofRules;
    }
  }

  /// The values of the environment variables in the labels that are in force, by reference.
  Map<String, Optional<String>> variables() {
    return variablesInForce.values();
  }

  /// Sets the variables that later loads do not expand in labels.
  void leaveAsText(Set<String> references) {
    differing = references;
  }

  /// Whether the configuration in force was read with other variables left as text.
  boolean hasOutdatedLabels() {
    return !variablesInForce.differing().equals(differing);
  }

  private Configuration readFiles() throws StartException {
    LOG.atInfo().addKeyValue("file", file).log("Loading configuration file");
    var problems = new Problems();
    // Versions are taken before reading and kept if it fails, so that each change causes one
    // reload.
    String written = versionOfMainFiles();
    versionRead = written + WatchedFiles.version(globs);
    String text = text(file);
    OwnFile ownFile = own.isPresent() ? ownFile(own.get(), problems) : OwnFile.NONE;
    Settings settings = ownFile.settings().with(this::flagged);
    Settings tocsin = settings;
    List<String> globs = ownFile.ruleGlobs(ruleGlobs);
    ruleGlobsRead = globs;
    if (watches) {
      this.globs =
          Stream.of(
                  globs.stream(),
                  reader.watchedGlobs(file, text).stream(),
                  TeamFiles.patterns(tocsin.scopes()))
              .flatMap(patterns -> patterns)
              .toList();
      versionRead = written + WatchedFiles.version(this.globs);
    }
    checkAlertmanagers(tocsin, problems);
    ServerFiles files =
        ServerFiles.read(
                reader,
                file,
                text,
                ownFile,
                globs,
                () -> rules(globs, settings, problems),
                problems)
            .orElseThrow(() -> new StartException(problems.report().strip(), problems.all(), null));
    files.unmatched().stream()
        .filter(UnmatchedPattern::isSpare)
        .forEach(
            each -> LOG.atInfo().addKeyValue("pattern", each.pattern()).log("No file matches yet"));
    lastRead = Optional.of(files);

    metrics.quarantined(ruleFiles.alarming());
    LOG.atInfo()
        .addKeyValue("file", file)
        .addKeyValue("rule_groups", files.rules().size())
        .log("Completed loading of configuration file");
    return new Configuration(
        Configuration.hash(text + files.routing().sources().checksum()),
        files,
        settings,
        RuleEngineYaml.print(tocsin, globs));
  }

  private OwnFile ownFile(Path path, Problems problems) throws StartException {
    if (ownIsOptional && isAbsent(path)) {
      LOG.atInfo()
          .addKeyValue("file", path)
          .log("The optional tocsin.yml does not exist; using the defaults");
      return OwnFile.NONE;
    }
    try {
      return OwnFile.read(path, text(path), problems);
    } catch (RejectedExecutionException e) {
      throw tooLarge(path, e);
    }
  }

  /// This is a search, so that the last valid configuration records that there was no such file.
  private static boolean isAbsent(Path path) throws StartException {
    try {
      return FileSnapshot.matching(
              path.toString(), Path.of(""), () -> Files.notExists(path) ? List.of() : List.of(path))
          .isEmpty();
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  /// Records that a configuration is being put in force, and applies its `destinations`.
  public void accepted(Configuration loaded) {
    network.use(loaded.settings().outgoing().destinations());
    metrics.loaded(Instant.now(), loaded.hash());
    refused = Optional.empty();
    acceptedAgain();
  }

  /// Records that the result of [#readAgain] is being put in force. That is no reload.
  void acceptedAgain() {
    inForce = lastRead;
    variablesInForce = variablesRead;
  }

  private List<RuleGroupSpec> rules(List<String> files, Settings settings, Problems problems) {
    Settings tocsin = settings;
    var check = new StorageSyntax(RuleTemplates.checking(this::check), tocsin.storages(), false);
    return ruleFiles.read(
        files, settings.ruleVariables(), check, tocsin.evaluation().quarantine(), problems);
  }

  private Settings.Evaluation flagged(Settings.Evaluation written) {
    Restoration restoration = written.operation().restoration();
    return new Settings.Evaluation(
        written.interval(),
        written.queryOffset(),
        alerting.resendDelay().orElse(written.resendDelay()),
        written
            .operation()
            .with(
                new Restoration(
                    alerting.outageTolerance().orElse(restoration.outageTolerance()),
                    alerting.gracePeriod().orElse(restoration.gracePeriod()))),
        written.quarantine());
  }

  /// Checks the TLS files of external Alertmanagers.
  private void checkAlertmanagers(Settings tocsin, Problems problems) {
    for (AlertmanagerSet set : tocsin.outgoing().alerting().alertmanagers()) {
      try {
        Alertmanagers.Ready.over(network, set);
      } catch (IllegalArgumentException e) {
        String words = String.valueOf(e.getMessage());
        problems.add(new Problems.Problem(String.valueOf(own.orElse(file)), 0, "alerting", words));
      }
    }
  }

  /// Whether a file has changed since the last attempt to load the configuration.
  public boolean hasChanged() {
    return !versionRead.equals(versionOfMainFiles() + WatchedFiles.version(globs));
  }

  private String versionOfMainFiles() {
    return WatchedFiles.version(file) + own.map(WatchedFiles::version).orElse("");
  }

  /// Records a failed reload. The previous configuration stays in use.
  public void refuse() {
    refused = Optional.of(Instant.now());
    metrics.refused();
  }

  /// The files of the configuration that was last accepted.
  ServerFiles inForce() {
    return inForce.orElseThrow();
  }

  /// When the last reload failed; empty if it succeeded.
  public Optional<Instant> refused() {
    return refused;
  }

  /// Parses an `alertmanager.yml` without applying it.
  ///
  /// @throws IllegalArgumentException with one line for each error
  public AlertmanagerFile.Read routing(String text, ConfigSources running) {
    var problems = new Problems();

    return reader
        .readSubmitted(file, text, running, problems)
        .orElseThrow(() -> new IllegalArgumentException(problems.report().strip()));
  }

  /// The patterns of rule files in the last attempt to load.
  public List<String> ruleGlobs() {
    return ruleGlobsRead;
  }

  /// The quarantined rule files.
  public List<RuleService.Quarantined> quarantined() {
    return ruleFiles.quarantined();
  }

  private String text(Path path) throws StartException {
    try {
      return TextFiles.read(path);
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  private static StartException unreadable(Path path, IOException e) {
    String reason = FileErrors.reason(e);
    return new StartException(
        "cannot read the configuration " + path + ": " + reason,
        List.of(new Problems.Problem(path.toString(), 0, "", reason)),
        e);
  }
}
