package tocsin.server.cli.kubernetes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.ManifestChecker;
import tocsin.server.cli.config.ServerFindings;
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

  /// The name of the object and the path of the field, with which a message begins.
  private static final Pattern PLACE = Pattern.compile("\\w+/[^/]+/([^:\\s]+):? *(spec[^:\\s]*)?");

  @Override
  public List<Finding> check(Globals globals, Path file, Optional<Path> routing) {
    List<YamlNode> documents =
        YamlReader.read(file.toString(), ConfigFiles.text(file), _ -> true, new Problems());
    var findings = new ArrayList<Finding>();
    BiConsumer<Level, List<Problem>> add =
        (level, found) ->
            found.stream()
                .map(Problem::toString)
                .forEach(text ->
                    findings.add(
                        Finding.of(
                            file.toString(), line(documents, text), level, level.code(), text)));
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
          (_, advisories) -> add.accept(Level.ADVISORY, advisories),
          (_, errors) -> add.accept(Level.ERROR, errors));
    } catch (CommandException | IOException e) {
      findings.addAll(ServerFindings.ofRefusal(e, problems, file));
    }
    return findings;
  }

  private static int line(List<YamlNode> documents, String message) {
    Matcher place = PLACE.matcher(message);
    if (!place.lookingAt()) {
      return 0;
    }
    return documents.stream()
        .filter(document ->
            Fields.of(document, new Problems())
                .fields("metadata")
                .filter(metadata -> metadata.text("name", "").equals(place.group(1)))
                .isPresent())
        .mapToInt(document -> document.lineOf(Objects.requireNonNullElse(place.group(2), "spec")))
        .findFirst()
        .orElse(0);
  }
}
