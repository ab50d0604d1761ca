package tocsin.server.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.rules.RuleFiles;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Settings;
import tocsin.config.storages.StorageSyntax;
import tocsin.files.FileErrors;
import tocsin.files.TextFiles;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.ExpressionSyntax;
import tocsin.server.files.JoinedFiles;
import tocsin.server.files.OwnFile;
import tocsin.server.files.ServerFiles;
import tocsin.version.Version;
import tocsin.yaml.Problems;

/// Reads configuration files as the server does.
public final class ConfigFiles {
  private ConfigFiles() {}

  public static String text(Path file) {
    try {
      return TextFiles.read(file);
    } catch (IOException e) {
      throw new CommandException("open " + file + ": " + FileErrors.reason(e));
    }
  }

  /// A reader whose senders are never used.
  public static AlertmanagerFile reader() {
    return reader("");
  }

  /// A reader with the syntax of matchers that `--enable-feature` selects.
  public static AlertmanagerFile reader(String features) {
    return reader(features, _ -> Optional.of(List.of()));
  }

  /// A reader whose templates can ask who is on call for a schedule.
  public static AlertmanagerFile reader(
      String features, Function<String, Optional<List<String>>> onCall) {
    var network =
        Network.neverUsed(
            new Network.Rules(
                Destinations.DEFAULT,
                Network.Limits.DEFAULT,
                "tocsin/" + Version.TOCSIN,
                System.getenv(),
                InstantSource.system()));
    return new AlertmanagerFile(
        new MatcherParser(Globals.matcherMode(features), "config"),
        "http://localhost",
        network,
        onCall);
  }

  /// Reads all files of a server, without its ports, its data directory or its secrets.
  ///
  /// @param ruleFlags the values of `--rules`
  public static JoinedFiles readAll(
      AlertmanagerFile reader,
      Path file,
      String text,
      Optional<Path> tocsin,
      List<String> ruleFlags,
      ParserOptions parser,
      Problems problems) {
    OwnFile own = tocsin.map(path -> OwnFile.read(path, text(path), problems)).orElse(OwnFile.NONE);
    ExpressionSyntax syntax =
        RuleTemplates.checking(expression -> Parser.parse(expression, parser));
    var ofServer = new StorageSyntax(syntax, own.settings().storages(), false);
    List<String> globs = own.ruleGlobs(ruleFlags);
    return ServerFiles.read(
            reader,
            file,
            text,
            own,
            globs,
            () -> RuleFiles.read(globs, own.settings().ruleVariables(), ofServer, problems),
            problems)
        .flatMap(files -> JoinedFiles.of(files, syntax, problems))
        .orElseThrow(() -> new CommandException(problems.report().strip()));
  }

  public static AlertmanagerFile.Read read(Path file, String text) {
    return read(file, text, new Problems());
  }

  public static AlertmanagerFile.Read read(Path file, String text, Problems problems) {
    return reader()
        .read(file, text, problems)
        .orElseThrow(() -> new CommandException(problems.report().strip()));
  }

  /// Reads a `tocsin.yml`, or gives the defaults if there is none.
  public static Settings settings(Optional<Path> file) {
    var problems = new Problems();
    Settings settings =
        file.map(path -> Settings.read(path, text(path), problems)).orElse(Settings.DEFAULTS);
    if (!problems.isEmpty()) {
      throw new CommandException(problems.report().strip());
    }
    return settings;
  }
}
