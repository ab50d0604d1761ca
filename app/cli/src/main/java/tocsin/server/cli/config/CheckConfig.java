package tocsin.server.cli.config;

import java.io.Console;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Scopes;
import tocsin.config.web.LoadedWebConfig;
import tocsin.config.web.WebConfig;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.FileKind;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.FindingFormat;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.rules.Features;
import tocsin.server.files.FileWarnings;
import tocsin.server.files.JoinedFiles;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlReader;

/// `check-config`: validates Alertmanager configuration files, alone or with the server's other
/// files.
@Command(name = "check-config", description = "Validate configuration files.")
public final class CheckConfig implements Callable<Integer> {
  private final Globals globals;
  private Scopes teams = Scopes.DEFAULT;

  @Spec @Nullable CommandSpec spec;

  @Option(
      names = "--tocsin.config",
      paramLabel = "FILE",
      description = "Also check this tocsin.yml and the files that it names, as a start would.")
  Optional<Path> tocsin = Optional.empty();

  @Option(
      names = "--rules",
      paramLabel = "GLOB",
      description = "Also check these rule files; repeatable.")
  List<String> rules = List.of();

  @Option(
      names = "--web.config.file",
      paramLabel = "FILE",
      description = "Also check this web configuration.")
  Optional<Path> web = Optional.empty();

  @Option(names = "--strict", description = "Fail on warnings, such as a step that reaches nobody.")
  boolean strict;

  @Option(
      names = "--fail-on-advisory",
      description =
          "Fail on the warnings that --strict lets pass, such as a route that no alert"
              + " reaches.")
  boolean failOnAdvisory;

  @Parameters(
      arity = "0..*",
      description =
          "Alertmanager files (default: standard input, or alertmanager.yml with"
              + " --tocsin.config).")
  List<Path> files = List.of();

  public CheckConfig(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (globals.isGivenJson()) {
      return printJson();
    }
    int failures = 0;
    if (files.isEmpty() && tocsin.isPresent()) {
      failures += check(Path.of("alertmanager.yml")) ? 0 : 1;
    } else if (files.isEmpty()) {
      if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()) {
        throw new CommandException("Failed to read from standard input");
      }
      failures += check(Path.of("/dev/stdin"), CommandFiles.text(globals.streams().in())) ? 0 : 1;
    }
    for (Path file : files) {
      failures += check(file) ? 0 : 1;
    }
    if (web.isPresent() && !checkWeb(web.get())) {
      failures++;
    }
    if (failures > 0) {
      throw new CommandException("failed to validate " + failures + " file(s)");
    }
    return 0;
  }

  private int printJson() {
    var findings = new ArrayList<Finding>();
    if (files.isEmpty() && tocsin.isEmpty()) {
      var _ =
          ServerFindings.read(
              globals,
              Path.of("/dev/stdin"),
              CommandFiles.text(globals.streams().in()),
              tocsin,
              rules,
              findings::add);
    }
    for (Path file :
        files.isEmpty() && tocsin.isPresent() ? List.of(Path.of("alertmanager.yml")) : files) {
      ServerFindings.read(globals, file, ConfigFiles.text(file), tocsin, rules, findings::add)
          .ifPresent(all -> teams = all.settings().scopes());
    }
    web.map(file -> ServerFindings.ofWeb(file, teams)).ifPresent(findings::addAll);
    globals.streams().out().print(FindingFormat.JSON.render(findings));
    return findings.stream()
            .anyMatch(each ->
                switch (each.level()) {
                  case ERROR -> true;
                  case WARNING -> strict;
                  case ADVISORY -> failOnAdvisory;
                })
        ? 1
        : 0;
  }

  private boolean check(Path file) {
    try {
      return check(file, ConfigFiles.text(file));
    } catch (CommandException e) {
      return failed(file, String.valueOf(e.getMessage()));
    }
  }

  private boolean check(Path file, String text) {
    var problems = new Problems();
    JoinedFiles all;
    try {
      all =
          ConfigFiles.readAll(
              ConfigFiles.reader(tocsin.isPresent() ? globals.features() : ""),
              file,
              text,
              tocsin,
              rules,
              Features.parser(globals.features()),
              problems);
    } catch (CommandException e) {
      return failed(
          file,
          Stream.of(
                  Stream.of(e.getMessage()),
                  problems.tolerated().stream(),
                  advice(file, text).stream())
              .flatMap(lines -> lines)
              .map(String::valueOf)
              .collect(Collectors.joining("\n")));
    }
    teams = all.settings().scopes();
    problems.tolerated().forEach(problems::add);
    if (!problems.isEmpty()) {
      return failed(file, problems.report().strip());
    }
    List<Problem> advisories = all.advisories();
    globals.streams().advise(advisories);
    if (!warn(file, warnings(file, text, all))) {
      return false;
    }
    if (failOnAdvisory && !advisories.isEmpty()) {
      return failed(
          file, advisories.size() + " advisory warning(s), and --fail-on-advisory is set");
    }
    AlertmanagerFile.Read read = all.server().routing();
    PrintStream out = globals.streams().out();
    out.print("Checking '" + file + "'  SUCCESS\nFound:\n");
    read.sources().files().forEach(included -> out.print(" - included file " + included + "\n"));
    out.print(" - global config\n");
    out.print(" - route\n");
    out.print(" - " + read.pipeline().inhibitRules().size() + " inhibit rules\n");
    out.print(" - " + read.pipeline().receivers().size() + " receivers\n");
    int templates = read.templates().size();
    out.print(" - " + templates + " templates\n");
    if (templates > 0) {
      out.print("  SUCCESS\n");
    }
    if (tocsin.isPresent() || !rules.isEmpty()) {
      out.print(" - " + all.rules().size() + " rule groups\n");
    }
    if (tocsin.isPresent()) {
      out.print(" - " + all.onCall().schedules().size() + " schedules\n");
      out.print(" - " + all.onCall().heartbeats().size() + " heartbeats\n");
      out.print(" - " + all.server().teamFiles().size() + " files of teams\n");
    }
    // Scripts may compare the output with amtool's.
    if (spec == null || !spec.root().name().equals("amtool")) {
      ServerFindings.notes(file, all).forEach(line -> out.print(line + "\n"));
    }
    out.print("\n");
    return true;
  }

  /// What to do about a file that was refused because it is a `tocsin.yml`.
  static Optional<String> advice(Path file, String text) {
    var problems = new Problems();
    boolean hasSettings =
        YamlReader.read(file.toString(), text, problems)
            .filter(top ->
                Fields.of(top, problems).keys().stream().anyMatch(FileKind::isOnlyInSettings))
            .isPresent();
    return hasSettings
        ? Optional.of(
            "This file has sections of tocsin.yml. Check such a file with: tocsin"
                + " check-config alertmanager.yml --tocsin.config=FILE")
        : Optional.empty();
  }

  private List<Problem> warnings(Path file, String text, JoinedFiles all) {
    var warnings = new ArrayList<>(all.warnings());
    if (tocsin.isEmpty() && !globals.features().isEmpty()) {
      // Releases have passed such a file, so this is no error.
      var problems = new Problems();
      var _ = ConfigFiles.reader(globals.features()).read(file, text, problems);
      problems
          .all()
          .forEach(error ->
              warnings.add(Problem.of("a start with this --enable-feature will fail: " + error)));
    }
    return warnings;
  }

  private boolean checkWeb(Path file) {
    var problems = new Problems();
    try {
      WebConfig config = LoadedWebConfig.load(file, problems).config();
      FileWarnings.ofScopes(teams, config.scopeLabel()).ifPresent(problems::warn);
    } catch (IllegalArgumentException e) {
      return failed(file, String.valueOf(e.getMessage()));
    }
    if (!warn(file, problems.warnings())) {
      return false;
    }
    globals.streams().out().print("Checking '" + file + "'  SUCCESS\n\n");
    return true;
  }

  /// Prints warnings, and returns whether the file still passes.
  private boolean warn(Path file, List<Problem> warnings) {
    globals.streams().warn(warnings);
    return !strict
        || warnings.isEmpty()
        || failed(file, warnings.size() + " warning(s), and --strict is set");
  }

  private boolean failed(Path file, String reason) {
    globals.streams().out().print("Checking '" + file + "'  FAILED: " + reason + "\n\n");
    return false;
  }
}
