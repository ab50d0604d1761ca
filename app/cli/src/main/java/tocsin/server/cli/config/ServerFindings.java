package tocsin.server.cli.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.config.settings.Scopes;
import tocsin.config.web.LoadedWebConfig;
import tocsin.config.web.WebConfig;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.rules.Features;
import tocsin.server.files.FileWarnings;
import tocsin.server.files.JoinedFiles;
import tocsin.yaml.Problems;

/// The findings in a server's files.
public final class ServerFindings {
  private ServerFindings() {}

  /// All that a reader has reported.
  public static List<Finding> of(Problems problems, Path mainFile) {
    List<Problems.Problem> tolerated = problems.tolerated();
    return Stream.of(
            Stream.concat(problems.all().stream(), tolerated.stream())
                .map(each -> Finding.of(Level.ERROR, each, mainFile)),
            problems.warnings().stream()
                .filter(each -> !tolerated.contains(each))
                .map(each -> Finding.of(Level.WARNING, each, mainFile)),
            problems.advisories().stream().map(each -> Finding.of(Level.ADVISORY, each, mainFile)))
        .flatMap(each -> each)
        .toList();
  }

  /// Reads the files as a start would; empty if they do not load.
  public static Optional<JoinedFiles> read(
      Globals globals,
      Path file,
      String text,
      Optional<Path> tocsin,
      List<String> rules,
      Consumer<Finding> findings) {
    var problems = new Problems();
    try {
      JoinedFiles all =
          ConfigFiles.readAll(
              ConfigFiles.reader(globals.features()),
              file,
              text,
              tocsin,
              rules,
              Features.parser(globals.features()),
              problems);
      List<Problems.Problem> tolerated = problems.tolerated();
      all.warnings()
          .forEach(each ->
              findings.accept(
                  Finding.of(tolerated.contains(each) ? Level.ERROR : Level.WARNING, each, file)));
      all.advisories().forEach(each -> findings.accept(Finding.of(Level.ADVISORY, each, file)));
      return Optional.of(all);
    } catch (CommandException e) {
      ofRefusal(e, problems, file).forEach(findings);
      return Optional.empty();
    }
  }

  /// What is worth knowing about valid files, and is often deliberate.
  public static List<String> notes(Path file, JoinedFiles all) {
    return Stream.of(
            UnusedNotes.of(file, all),
            LayoutNotes.of(all.server().routing().pipeline().receivers()),
            AlarmForecast.of(all))
        .flatMap(List::stream)
        .toList();
  }

  /// Those of a file for `--web.config.file`.
  public static List<Finding> ofWeb(Path file, Scopes teams) {
    var problems = new Problems();
    try {
      WebConfig config = LoadedWebConfig.load(file, problems).config();
      FileWarnings.ofScopes(teams, config.scopeLabel()).ifPresent(problems::warn);
      return of(problems, file);
    } catch (IllegalArgumentException e) {
      return ofRefusal(e, problems, file);
    }
  }

  /// What a reader had reported when it gave up.
  public static List<Finding> ofRefusal(Exception refusal, Problems problems, Path file) {
    var _ = problems.afterRefusal(refusal, file);
    return of(problems, file);
  }
}
