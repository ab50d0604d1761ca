package tocsin.server.cli.kubernetes;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.ManifestChecker;
import tocsin.server.cli.config.ServerFindings;
import tocsin.server.kubernetes.ObjectDocument;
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
    Function<Level, BiConsumer<ObjectDocument, List<Problem>>> add =
        level ->
            (object, found) -> {
              for (Problem each : found) {
                String place =
                    Stream.of(each.file(), each.field())
                        .filter(not(String::isEmpty))
                        .map(part -> part + ": ")
                        .collect(Collectors.joining());
                int line =
                    each.file().isEmpty()
                        ? 0
                        : line(documents, object.object().name(), each.field());
                findings.add(
                    Finding.of(
                        file.toString(),
                        line,
                        level,
                        level.code(),
                        each.diagnostic().after(place)));
              }
            };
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
          add.apply(Level.ADVISORY),
          add.apply(Level.ERROR));
    } catch (CommandException | IOException e) {
      findings.addAll(ServerFindings.ofRefusal(e, problems, file));
    }
    return findings;
  }

  private static int line(List<YamlNode> documents, String name, String field) {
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
