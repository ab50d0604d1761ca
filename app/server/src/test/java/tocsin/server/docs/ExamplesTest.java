package tocsin.server.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import tocsin.config.RoutingFragment;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.prometheus.PrometheusFile;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Settings;
import tocsin.config.storages.StorageSyntax;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleFile;
import tocsin.server.cli.Cli;
import tocsin.server.cli.routingtest.TestFile;
import tocsin.server.docs.Manual.Example;
import tocsin.server.flags.CommandLineReader;
import tocsin.yaml.Problems;

/// Loads the manual's YAML examples, whose first line names their file, and checks the flags of its
/// commands.
final class ExamplesTest {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^(?:\\$ )?(?:\\./)?tocsin (?!jepsen|demo)([^#|>\n]*)");

  @TempDir Path folder;

  /// `SecurityManualTest` loads the web configurations, which need certificates, and the chart's
  /// tests load its values and the Kubernetes manifests. `ShippedFlagsTest` reads Compose files.
  static Stream<Example> files() {
    return Manual.examples()
        .filter(each ->
            each.language().equals("yaml")
                && !each.page().equals("docs/guides/security.md")
                && !each.text().startsWith("# values.yaml")
                && !each.text().startsWith("# manifests/")
                && !each.text().startsWith("# compose.yaml")
                && !isIncluded(each));
  }

  private static boolean isIncluded(Example example) {
    return example.text().matches("(?s)# teams/\\w+\\.yml\n.*");
  }

  @BeforeEach
  void writeIncludedFile() throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("teams")).resolve("team.yml"),
        Manual.examples().filter(ExamplesTest::isIncluded).findFirst().orElseThrow().text());
  }

  @ParameterizedTest
  @MethodSource("files")
  void aFileLoads(Example example) {
    String text = example.text();
    String name = text.lines().findFirst().orElseThrow().replace("# ", "");
    Path file = folder.resolve(name);
    var problems = new Problems();
    switch (name) {
      case "alertmanager.yml" -> alertmanager().read(file, withRoute(text), problems);
      case "tocsin.yml" -> Settings.read(file, text, problems);
      case "prometheus.yml" ->
          PrometheusFile.read(
              file, text, PrometheusFile.Depth.SYNTAX, PrometheusFile.Mode.SERVER, problems);
      case "teams/shop/routes.yml" ->
          alertmanager()
              .read(folder.resolve("alertmanager.yml"), withRoute(""), problems)
              .flatMap(AlertmanagerFile.Read::fragments)
              .orElseThrow()
              .read(
                  new RoutingFragment.Source(name, "shop/", Optional.empty(), false),
                  text,
                  Map.of(),
                  problems);
      case "rules.yml", "teams/shop/rules/targets.yml" ->
          RuleFile.read(
              name,
              text,
              RuleTemplates.checking(query -> Parser.parse(query, ParserOptions.SERVER)),
              problems);
      case "rules/logs.yml" ->
          RuleFile.read(
              name,
              text,
              new StorageSyntax(
                  RuleTemplates.checking(query -> Parser.parse(query, ParserOptions.SERVER)),
                  Settings.read(
                          file,
                          "storages: [{name: logs, query: {urls:"
                              + " ['http://logs'], language: logsql}}]",
                          problems)
                      .storages(),
                  false),
              problems);
      case "tests.yml" -> new TestFile(file, text, problems);
      default -> throw new AssertionError("the first line must name a known file: " + example);
    }
    assertThat(problems.report()).as("%s", example).isEmpty();
    assertThat(problems.warnings()).as("%s", example).isEmpty();
  }

  private static AlertmanagerFile alertmanager() {
    var rules =
        new Network.Rules(
            Destinations.DEFAULT, Network.Limits.DEFAULT, "test", Map.of(), InstantSource.system());
    return new AlertmanagerFile(
        new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
        "http://localhost",
        Network.neverUsed(rules));
  }

  /// Completes an excerpt.
  private static String withRoute(String text) {
    if (text.contains("\nroute:")) {
      return text;
    }
    var receiver = Pattern.compile("\nreceivers:\\s+- name: (\\S+)").matcher(text);
    return text
        + (receiver.find()
            ? "route: {receiver: " + receiver.group(1) + "}"
            : "route: {receiver: a}\nreceivers: [{name: a}]");
  }

  @Test
  void commandsUseExistingFlags() {
    CommandLine server = CommandLineReader.definition();
    CommandLine subcommands = Cli.definition("tocsin");
    assertThat(
            Manual.examples()
                .flatMap(each -> COMMAND.matcher(each.text().replace("\\\n", " ")).results())
                .map(match -> List.of(match.group(1).strip().split(" +"))))
        .hasSizeGreaterThan(10)
        .allSatisfy(words -> {
          CommandLine command =
              words.getFirst().startsWith("-")
                  ? server
                  : subcommands.getSubcommands().get(words.getFirst());
          assertThat(command).isNotNull();
          for (String word : words) {
            command = command.getSubcommands().getOrDefault(word, command);
          }
          assertThat(
                  words.stream()
                      .filter(word -> word.startsWith("--"))
                      .map(word -> word.replaceFirst("=.*", "")))
              .isSubsetOf(flags(command).toList());
        });
  }

  /// A group accepts the flags of its default subcommand.
  private static Stream<String> flags(CommandLine command) {
    var spec = command.getCommandSpec();
    return Stream.of(
            spec.optionsMap().keySet().stream(),
            spec.negatedOptionsMap().keySet().stream(),
            command.getSubcommands().values().stream().flatMap(ExamplesTest::flags))
        .flatMap(each -> each);
  }
}
