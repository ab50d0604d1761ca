package tocsin.server.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.verdict.Repository.FROM;
import static tocsin.server.verdict.Repository.TO;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.MapDifference;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.RoutingOutline;
import tocsin.config.rules.RuleTemplates;
import tocsin.files.Globs;
import tocsin.loop.VirtualLoop;
import tocsin.notifier.Integrations;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleSettings;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.replay.RuleReplay;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.files.FileDigests;
import tocsin.server.files.JoinedFiles;
import tocsin.server.replay.VirtualPipeline;
import tocsin.server.verdict.Repository.Verdict;
import tocsin.yaml.FlowYaml;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// What the verdict on a change must always say. `tocsin.verdict.seeds` runs more seeds, and
/// `tocsin.verdict.routes=FOLDER` tries the files in a folder too.
@Tag("long")
final class VerdictPropertiesTest {
  @AutoClose private static Repository repository;

  private record Page(String alert, String receiver) {}

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    repository = new Repository(folder, new RandomSetup(0).files());
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("tocsin.verdict.seeds", 8));
  }

  @Test
  void theSetupHasEveryKindOfIntegrationAndSendsNoSecret() throws IOException {
    String text = new RandomSetup(0).files().get("alertmanager.yml");
    AlertmanagerFile.Read read = ConfigFiles.read(Path.of("alertmanager.yml"), text);
    var digests = new FileDigests();
    digests.add(read, _ -> List.of());

    assertThat(text)
        .contains(Integrations.KINDS.stream().map(kind -> kind.name() + "_configs").toList());
    assertThat(new RoutingOutline(read.document()).text() + digests).doesNotContain("s3cret");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void theSameFilesAreNoChangeHoweverTheyAreWritten(int seed) throws IOException {
    Map<String, String> files = new RandomSetup(seed).files();
    repository.deploy(files);
    var random = new Random(seed);
    var rewritten = new TreeMap<>(files);
    // An unused time interval makes the member evaluate every rule under the sent routes.
    rewritten.put(
        "alertmanager.yml",
        "time_intervals: [{name: unused, time_intervals: []}]\n" + files.get("alertmanager.yml"));
    var reordered = new TreeMap<>(files);
    reordered.replaceAll((_, text) -> "# A comment\n" + shuffled(text, random));
    var renamed = new TreeMap<>(files);
    renamed.replaceAll((_, text) -> text.replaceAll("\\b(r\\d+|\\w+-phone)\\b(?!')", "new-$1"));

    for (Map<String, String> change : List.of(files, rewritten, reordered, renamed)) {
      Verdict verdict = repository.replay(change);
      assertThat(verdict.firstLine()).as(verdict.out()).startsWith("**No change");
      assertThat(verdict.status()).isZero();
    }
  }

  private static String shuffled(String yaml, Random random) {
    return FlowYaml.of(shuffled(YamlReader.read("", yaml, new Problems()).orElseThrow(), random));
  }

  private static YamlNode shuffled(YamlNode node, Random random) {
    return switch (node) {
      case YamlNode.Scalar _ -> node;
      case YamlNode.Sequence list ->
          new YamlNode.Sequence(
              "", 1, "", list.items().stream().map(each -> shuffled(each, random)).toList());
      case YamlNode.Mapping mapping -> {
        var keys = new ArrayList<>(mapping.entries().keySet());
        Collections.shuffle(keys, random);
        var entries = new LinkedHashMap<String, YamlNode.Entry>();
        keys.forEach(key ->
            entries.put(
                key, new YamlNode.Entry(1, shuffled(mapping.find(key).orElseThrow(), random))));
        yield new YamlNode.Mapping("", 1, "", entries);
      }
    };
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itNamesExactlyThePagesThatDifferAfterAnEdit(int seed) throws IOException {
    var setup = new RandomSetup(seed);
    Map<String, String> before = setup.files();
    repository.deploy(before);
    String edit = setup.edit(seed);
    MapDifference<Page, Instant> pages = Maps.difference(run(before), run(setup.files()));

    JsonNode report = repository.report(setup.files());

    assertThat(report.path("unevaluated")).isEmpty();
    assertThat(Sets.union(pages(report, "added"), pages(report, "newlyWoken")))
        .as(edit)
        .isEqualTo(pages.entriesOnlyOnRight().keySet());
    // A page that is gone is lost, unless one other person gets it.
    Set<Page> lost = pages(report, "lost");
    Set<Page> gone = pages.entriesOnlyOnLeft().keySet();
    assertThat(gone).as(edit).containsAll(lost);
    assertThat(Sets.difference(gone, lost))
        .as(edit)
        .allMatch(page -> page.receiver().endsWith("-phone"));
    assertThat(pages(report, "newlyWoken").stream().map(Page::alert))
        .as(edit)
        .containsAll(Sets.difference(gone, lost).stream().map(Page::alert).toList());
    var moved = pages.entriesDiffering();
    assertThat(Sets.difference(pages(report, "delayed"), gone))
        .as(edit)
        .isEqualTo(
            Maps.filterValues(moved, at -> at.rightValue().isAfter(at.leftValue())).keySet());
    assertThat(pages(report, "earlier"))
        .as(edit)
        .isEqualTo(
            Maps.filterValues(moved, at -> at.rightValue().isBefore(at.leftValue())).keySet());
  }

  private static Set<Page> pages(JsonNode report, String kind) {
    return report
        .path(kind)
        .valueStream()
        .map(
            page -> new Page(page.at("/labels/alertname").asText(), page.path("receiver").asText()))
        .collect(Collectors.toSet());
  }

  /// Runs all rules and the pipeline on the whole files, in virtual time, and returns when each
  /// receiver first heard of each alert.
  private static Map<Page, Instant> run(Map<String, String> files) throws IOException {
    Path folder = repository.checkOut(files);
    JoinedFiles all =
        ConfigFiles.readAll(
            ConfigFiles.reader(),
            folder.resolve("alertmanager.yml"),
            files.get("alertmanager.yml"),
            Optional.of(folder.resolve("tocsin.yml")),
            List.of(folder + "/rules/*.yml"),
            ParserOptions.SERVER,
            new Problems());
    var first = new HashMap<Page, Instant>();
    var loop = new VirtualLoop(FROM);
    var pipeline =
        new VirtualPipeline(
            loop,
            all.pipeline(),
            page ->
                page.notification().alerts().stream()
                    .filter(alert -> !alert.isResolved(page.at()))
                    .forEach(alert ->
                        first.putIfAbsent(
                            new Page(alert.name(), page.notification().receiver()),
                            page.at().truncatedTo(ChronoUnit.SECONDS))));
    pipeline.use(all.onCall(), List.of());
    // The path decides when a group is evaluated.
    String loaded = repository.deployed().resolve("rules/all.yml").toString();
    var parts =
        new RuleReplay.Dependencies(
            new MemorySeries(),
            all.rules().stream().map(group -> group.inFile(loaded)).toList(),
            RuleSettings.defaults("http://localhost"),
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            RuleTemplates::new);
    new RuleReplay(loop, parts, _ -> parts.history(), TO, pipeline::put).advanceTo(TO);
    assertThat(first).isNotEmpty();
    return first;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itSaysWhatItDidNotEvaluateAndFails(int seed) throws IOException {
    Map<String, String> files = new RandomSetup(seed).files();
    repository.deploy(files);
    int receiver = new SplittableRandom(seed).nextInt(RandomSetup.INTEGRATIONS.size() - 3);
    List<List<String>> edits =
        List.of(
            List.of(
                "alertmanager.yml",
                "s3cret" + receiver + "\\b",
                "other",
                "the receiver r" + receiver),
            List.of("alertmanager.yml", "^", "global: {smtp_hello: a}\n", "global.smtp"),
            List.of("tocsin.yml", "^", "external_labels: {team: db}\n", "external"),
            List.of(
                "tocsin.yml",
                "on_call:",
                "on_call:\n  heartbeats: {a: {timeout: 1h}}",
                "heartbeats"),
            List.of(
                "tocsin.yml",
                "fallback: r0",
                "$0, calendar: {url: 'http://127.0.0.1:1'}",
                "calendar"),
            List.of("rules/all.yml", "(Alert\\d, expr: ')", "$1missing > 0 or ", "without samples"),
            List.of(
                "rules/all.yml",
                "(Alert\\d, expr: ')",
                "$1label_replace(vector(1), \"a\", \"b\", \"c\", \"(\") or ",
                "failed"),
            List.of(
                "team.yaml",
                "^",
                "{apiVersion: monitoring.coreos.com/v1, kind: PrometheusRule}",
                "manifests"));
    List<String> edit = edits.get(seed % edits.size());
    var changed = new TreeMap<>(files);
    changed.put(
        edit.get(0), files.getOrDefault(edit.get(0), "").replaceFirst(edit.get(1), edit.get(2)));

    for (String base : List.of("--night=22:00-06:00", "--base=" + repository.checkOut(files))) {
      Verdict verdict = repository.replay(changed, base);
      assertThat(verdict.firstLine())
          .contains("Not evaluated", edit.get(3))
          .doesNotContain("No change");
      assertThat(verdict.status()).isEqualTo(4);
    }
  }

  @Test
  void publishedRoutesAreNoChangeToThemselves() throws IOException {
    var routes = new ArrayList<>(List.of(new RandomSetup(1).files().get("alertmanager.yml")));
    var shared = new TreeMap<String, String>();
    String folder = System.getProperty("tocsin.verdict.routes");
    if (folder != null) {
      for (Path file : Globs.matching("*.yml", Path.of(folder))) {
        routes.add(Files.readString(file));
      }
      for (Path file : Globs.matching("templates/*", Path.of(folder))) {
        shared.put("templates/" + file.getFileName(), Files.readString(file));
      }
    }
    for (String text : routes) {
      var files = new TreeMap<>(shared);
      files.put("alertmanager.yml", text);
      // The receivers may be real, so the member must raise no alert in the present.
      files.put("tocsin.yml", "problems: {alerts: false}\n");
      files.put("rules/all.yml", new RandomSetup(2).files().get("rules/all.yml"));
      repository.deploy(files);
      // An unused time interval makes the member evaluate the sent routes.
      var top = (YamlNode.Mapping) YamlReader.read("", text, new Problems()).orElseThrow();
      var unused = YamlReader.read("", "[{name: unused, time_intervals: []}]", new Problems());
      String section =
          top.find("time_intervals").isEmpty() ? "time_intervals" : "mute_time_intervals";
      files.put(
          "alertmanager.yml",
          FlowYaml.of(shuffled(top.with(section, unused.orElseThrow()), new Random(1))));

      assertThat(repository.replay(files).out())
          .as(text)
          .startsWith("**No change")
          .contains("Replayed 8 rules");
    }
  }
}
