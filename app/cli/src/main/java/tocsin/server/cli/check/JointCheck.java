package tocsin.server.cli.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.config.prometheus.PrometheusFile;
import tocsin.config.rules.RuleFiles;
import tocsin.config.rules.RuleVariables;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Settings;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.FileKind;
import tocsin.server.cli.command.FileSet;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.ManifestChecker;
import tocsin.server.cli.config.ServerFindings;
import tocsin.server.cli.rules.RuleFindings;
import tocsin.server.files.JoinedFiles;
import tocsin.server.files.TeamFiles;
import tocsin.yaml.Problems;

/// Checks a [FileSet]. Each `alertmanager.yml` is read as a member would read it, with the
/// `tocsin.yml` beside it and all that they name. The remaining files are checked alone.
final class JointCheck {
  private final Globals globals;
  private final FileSet files;
  private final Optional<ApiServer> live;
  private final List<Finding> findings = new ArrayList<>();

  /// Those that another file has included or named, as absolute paths.
  private final Set<Path> covered = new HashSet<>();

  private final Set<String> ruleVariables = new HashSet<>();
  private final Map<Path, JoinedFiles> servers = new LinkedHashMap<>();

  /// @param checked the number of files
  /// @param skipped those of another kind, which nothing includes
  /// @param notes what `check-config` says beside its findings
  record Result(List<Finding> findings, List<String> notes, int checked, List<Path> skipped) {}

  private JointCheck(Globals globals, FileSet files, Optional<ApiServer> live) {
    this.live = live;
    this.globals = globals;
    this.files = files;
  }

  /// @param live has the series on which the rules are tried
  static Result of(Globals globals, FileSet files, Optional<ApiServer> live) {
    return new JointCheck(globals, files, live).run();
  }

  private Result run() {
    findings.addAll(files.unreadable());
    files.of(FileKind.SETTINGS).forEach(this::coverWhatItNames);
    each(FileKind.ROUTING, this::checkServer);
    each(
        FileKind.SETTINGS,
        file -> read(file, problems -> Settings.read(file, files.text(file), problems)));
    each(FileKind.PROMETHEUS, this::checkPrometheus);
    each(FileKind.WEB, this::checkWeb);
    Optional<ManifestChecker> manifests = ServiceLoader.load(ManifestChecker.class).findFirst();
    Optional<Path> routing =
        servers.size() == 1 ? servers.keySet().stream().findFirst() : Optional.empty();
    manifests.ifPresent(checker ->
        each(FileKind.MANIFEST, file -> findings.addAll(checker.check(globals, file, routing))));
    checkRules();
    List<Path> skipped =
        Stream.of(FileKind.TESTS, FileKind.OTHER)
            .flatMap(kind -> files.of(kind).stream())
            .filter(file -> !isCovered(file))
            .toList();
    int all = Stream.of(FileKind.values()).mapToInt(kind -> files.of(kind).size()).sum();
    var notes = new ArrayList<String>();
    servers.forEach((file, server) -> notes.addAll(ServerFindings.notes(file, server)));
    return new Result(findings, notes, all - skipped.size(), skipped);
  }

  private void each(FileKind kind, Consumer<Path> check) {
    for (Path file : files.of(kind)) {
      if (!isCovered(file)) {
        check.accept(file);
      }
    }
  }

  private boolean isCovered(Path file) {
    return covered.contains(file.toAbsolutePath().normalize());
  }

  private void cover(Path file) {
    covered.add(file.toAbsolutePath().normalize());
  }

  private void read(Path file, Consumer<Problems> reader) {
    var problems = new Problems();
    reader.accept(problems);
    findings.addAll(ServerFindings.of(problems, file));
  }

  /// Only with their `tocsin.yml` can a team's routes, or rules on logs, be judged.
  private void coverWhatItNames(Path file) {
    Settings settings = Settings.read(file, files.text(file), new Problems());
    ruleVariables.addAll(settings.ruleVariables());
    if (files.of(FileKind.ROUTING).stream()
        .anyMatch(routing -> files.settingsOf(routing).equals(Optional.of(file)))) {
      List<String> patterns =
          Stream.concat(settings.ruleFiles().stream(), TeamFiles.patterns(settings.scopes()))
              .toList();
      RuleFiles.find(patterns, new Problems()).forEach(this::cover);
    }
  }

  private void checkServer(Path file) {
    Optional<Path> settings = files.settingsOf(file);
    settings.ifPresent(this::cover);
    ServerFindings.read(globals, file, files.text(file), settings, List.of(), findings::add)
        .ifPresent(server -> {
          servers.put(file, server);
          server.server().routing().sources().files().forEach(this::cover);
        });
  }

  private void checkPrometheus(Path file) {
    read(
        file,
        problems ->
            PrometheusFile.read(
                    file,
                    files.text(file),
                    PrometheusFile.Depth.SYNTAX,
                    PrometheusFile.Mode.SERVER,
                    problems)
                .warnings()
                .forEach(text -> problems.warn(Problems.Problem.of(text))));
  }

  private void checkWeb(Path file) {
    Scopes scopes =
        servers.size() == 1
            ? servers.values().iterator().next().settings().scopes()
            : Scopes.DEFAULT;
    findings.addAll(ServerFindings.ofWeb(file, scopes));
  }

  private void checkRules() {
    var rules = new RuleFindings(globals, RuleVariables.of(List.copyOf(ruleVariables)));
    for (Path file : files.of(FileKind.RULES)) {
      List<Finding> ofReading = rules.read(file.toString(), files.text(file));
      if (!isCovered(file)) {
        findings.addAll(ofReading);
      }
    }
    files
        .of(FileKind.MANIFEST)
        .forEach(file -> rules.readManifests(file.toString(), files.text(file)));
    findings.addAll(rules.mistakes(live));
    servers.forEach((file, server) -> {
      Path folder = file.toAbsolutePath().resolveSibling("").normalize();
      List<RuleGroupSpec> own =
          rules.groups().stream()
              .filter(group ->
                  servers.size() == 1 || Path.of(group.file()).toAbsolutePath().startsWith(folder))
              .toList();
      findings.addAll(
          new RoutingLabels(server, Stream.concat(own.stream(), server.rules().stream()).toList())
              .findings());
    });
  }
}
