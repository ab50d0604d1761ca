package tocsin.server.cli.check;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.config.prometheus.PrometheusFile;
import tocsin.config.rules.RuleFiles;
import tocsin.config.rules.RuleVariables;
import tocsin.config.settings.Settings;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.Globals;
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
  private final List<Finding> findings = new ArrayList<>();

  /// Those that another file has included or named, as absolute paths.
  private final Set<Path> covered = new HashSet<>();

  private final Set<String> ruleVariables = new HashSet<>();
  private final Map<Path, JoinedFiles> servers = new LinkedHashMap<>();

  /// @param checked the number of files
  /// @param skipped those of another kind, which nothing includes
  record Result(List<Finding> findings, int checked, List<Path> skipped) {}

  private JointCheck(Globals globals, FileSet files) {
    this.globals = globals;
    this.files = files;
  }

  static Result of(Globals globals, List<Path> paths) {
    return new JointCheck(globals, new FileSet(paths)).run();
  }

  private Result run() {
    findings.addAll(files.unreadable());
    files.of(FileKind.SETTINGS).forEach(this::coverWhatItNames);
    each(FileKind.ROUTING, this::checkServer);
    each(
        FileKind.SETTINGS,
        file -> read(problems -> Settings.read(file, files.text(file), problems)));
    each(FileKind.PROMETHEUS, this::checkPrometheus);
    each(FileKind.WEB, this::checkWeb);
    checkRules();
    List<Path> skipped =
        Stream.of(FileKind.TESTS, FileKind.MANIFEST, FileKind.OTHER)
            .flatMap(kind -> files.of(kind).stream())
            .filter(file -> !isCovered(file))
            .toList();
    int all = Stream.of(FileKind.values()).mapToInt(kind -> files.of(kind).size()).sum();
    return new Result(findings, all - skipped.size(), skipped);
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

  private void read(Consumer<Problems> reader) {
    var problems = new Problems();
    reader.accept(problems);
    findings.addAll(ServerFindings.of(problems));
  }

  /// Only with their `tocsin.yml` can a team's routes, or rules on logs, be judged.
  private void coverWhatItNames(Path file) {
    Settings settings = Settings.read(file, files.text(file), new Problems());
    ruleVariables.addAll(settings.ruleVariables());
    if (files.of(FileKind.ROUTING).stream()
        .anyMatch(routing -> settingsOf(routing).equals(Optional.of(file)))) {
      List<String> patterns =
          Stream.concat(settings.ruleFiles().stream(), TeamFiles.patterns(settings.scopes()))
              .toList();
      RuleFiles.find(patterns, new Problems()).forEach(this::cover);
    }
  }

  private Optional<Path> settingsOf(Path routing) {
    List<Path> all = files.of(FileKind.SETTINGS);
    return all.stream()
        .filter(file -> Objects.equals(file.getParent(), routing.getParent()))
        .findFirst()
        .or(() ->
            all.stream()
                .findFirst()
                .filter(_ -> all.size() == 1 && files.of(FileKind.ROUTING).size() == 1));
  }

  private void checkServer(Path file) {
    Optional<Path> settings = settingsOf(file);
    settings.ifPresent(this::cover);
    ServerFindings.read(globals, file, files.text(file), settings, List.of(), findings::add)
        .ifPresent(server -> {
          servers.put(file, server);
          server.server().routing().sources().files().forEach(this::cover);
        });
  }

  private void checkPrometheus(Path file) {
    read(problems ->
        PrometheusFile.read(
                file,
                files.text(file),
                PrometheusFile.Depth.SYNTAX,
                PrometheusFile.Mode.SERVER,
                problems)
            .warnings()
            .forEach(text -> findings.add(Finding.parse(Level.WARNING, text, file))));
  }

  private void checkWeb(Path file) {
    findings.addAll(ServerFindings.ofWeb(file));
  }

  private void checkRules() {
    var rules = new RuleFindings(globals, RuleVariables.of(List.copyOf(ruleVariables)));
    for (Path file : files.of(FileKind.RULES)) {
      List<Finding> ofReading = rules.read(file.toString(), files.text(file));
      if (!isCovered(file)) {
        findings.addAll(ofReading);
      }
    }
    findings.addAll(rules.mistakes());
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
