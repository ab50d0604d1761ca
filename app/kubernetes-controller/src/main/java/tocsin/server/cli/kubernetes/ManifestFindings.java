package tocsin.server.cli.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.ManifestChecker;
import tocsin.server.cli.config.ServerFindings;
import tocsin.server.kubernetes.ObjectDocument;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Gives `tocsin check` the verdict of `tocsin kubernetes check --without-secrets`.
public final class ManifestFindings implements ManifestChecker {
  /// Stands for a server that is not known, and which may have any default.
  private static final String ANY_SERVER =
      """
      global: {smtp_smarthost: 'localhost:25', smtp_from: a@localhost, slack_api_url: 'http://localhost',
        opsgenie_api_key: a, victorops_api_key: a, wechat_api_secret: a, wechat_api_corp_id: a}
      route: {receiver: none}
      receivers: [{name: none}]
      """;

  @Override
  public List<Finding> check(Globals globals, Path file, Optional<Path> routing) {
    List<YamlNode> documents =
        YamlReader.read(file.toString(), ConfigFiles.text(file), _ -> true, new Problems());
    var findings = new ArrayList<Finding>();
    var problems = new Problems();
    var check = new ManifestCheck();
    try {
      check.validate(
          globals,
          check.convert(
              Manifests.read(List.of(file), "default", InputStream.nullInputStream(), problems),
              false),
          ConfigFiles.read(
              routing.orElse(file), routing.map(ConfigFiles::text).orElse(ANY_SERVER), problems),
          (object, all) ->
              all.forEach(each ->
                  findings.add(finding(Level.ADVISORY, each, file, line(documents, object, each)))),
          (object, all) ->
              all.forEach(each ->
                  findings.add(finding(Level.ERROR, each, file, line(documents, object, each)))));
    } catch (CommandException | IOException e) {
      findings.addAll(ServerFindings.ofRefusal(e, problems, file));
    }
    return findings;
  }

  /// The problem's own file is the name of its object.
  private static Finding finding(Level level, Problem problem, Path file, int line) {
    Diagnostic found = problem.withField();
    return Finding.of(
        file.toString(),
        line,
        level,
        level.code(),
        problem.file().isEmpty() ? found : found.after(problem.file() + ": "));
  }

  private static int line(List<YamlNode> documents, ObjectDocument object, Problem problem) {
    if (problem.file().isEmpty()) {
      return 0;
    }
    String name = object.object().name();
    String field = problem.field();
    return documents.stream()
        .filter(document ->
            Fields.of(document, new Problems())
                .fields("metadata")
                .filter(metadata -> metadata.text("name", "").equals(name))
                .isPresent())
        .mapToInt(document -> document.lineOf(field.startsWith("spec") ? field : "spec"))
        .findFirst()
        .orElse(0);
  }
}
