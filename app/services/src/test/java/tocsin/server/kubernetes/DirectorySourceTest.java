package tocsin.server.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Settings;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.kubernetes.ObjectDirectory.Snapshot;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument.Kind;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

class DirectorySourceTest {
  @TempDir Path folder;
  private ObjectDirectory directory;
  private Instant now = Instant.EPOCH;
  private TeamConfigs teams;
  private DirectorySource source;
  private int changes;

  @BeforeEach
  void create() {
    directory = new ObjectDirectory(folder);
  }

  private void start() {
    var rules =
        new Network.Rules(
            Destinations.DEFAULT, Network.Limits.DEFAULT, "test", Map.of(), () -> now);
    AlertmanagerFile.Read base =
        new AlertmanagerFile(
                new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
                "http://localhost",
                Network.neverUsed(rules))
            .read(
                Path.of("am.yml"), "{route: {receiver: a}, receivers: [{name: a}]}", new Problems())
            .orElseThrow();
    teams =
        new TeamConfigs(
            new TeamConfigs.Server(base, List.of(), Settings.DEFAULTS),
            text -> Parser.parse(text, ParserOptions.SERVER),
            () -> now);
    teams.onChange(() -> changes++);
    source = new DirectorySource(folder, teams, () -> now);
    source.start();
  }

  private static String ruleFile(String expression) {
    return "groups: [{name: g, rules: [{alert: A, expr: '%s'}]}]".formatted(expression);
  }

  private static ObjectDocument rule(String name, String expression) {
    var object = new ObjectRef("v1", "PrometheusRule", "shop", name, "uid", 1);
    String text = ruleFile(expression);
    return new ObjectDocument(
        object, Kind.RULE_FILE, "namespace", false, text, "", Map.of(), Map.of());
  }

  private void write(ObjectDocument... documents) throws IOException {
    directory.write(new Snapshot(List.of(documents), List.of(), List.of(), false, 30));
  }

  private List<String> running() {
    return teams.inForce().documents().stream().map(each -> each.document().text()).toList();
  }

  private List<String> reasons() {
    return teams.inForce().rejections().stream().map(Rejection::reason).toList();
  }

  @Test
  void anErrorOfTheConversionKeepsItsFieldAndIsReportedWithoutTheObjectsName() throws IOException {
    ObjectRef object = rule("a", "up").object();
    String error =
        object.id() + ": spec.groups[0]: is wrong: very\n" + object.id() + ": is too deep";
    write(
        new ObjectDocument(
            object, Kind.RULE_FILE, "namespace", false, "", error, Map.of(), Map.of()));
    start();
    source.poll();

    assertThat(reasons()).containsExactly(error);
    assertThat(teams.inForce().rejections().getFirst().errors())
        .map(Problem::field)
        .containsExactly("spec.groups[0]", "");
    assertThat(directory.verdict().rejected())
        .map(ObjectDirectory.Rejected::reason)
        .containsExactly("spec.groups[0]: is wrong: very; is too deep");
  }

  @Test
  void groupsKeepTheFileThatSyncRulesGaveThem() throws IOException {
    write(rule("a", "up"));
    start();
    assertThat(teams.inForce().groups())
        .map(RuleGroupSpec::file)
        .containsExactly(folder + "/shop_a.k8s.yml");
  }

  @Test
  void anInvalidVersionIsReportedBackAndTheLastValidOneSurvivesARestart() throws IOException {
    write(rule("a", "up"));
    start();
    write(rule("a", "sum("), rule("b", "down"));
    source.poll();
    assertThat(directory.verdict().rejected())
        .singleElement()
        .matches(ObjectDirectory.Rejected::lastValidRuns)
        .extracting(ObjectDirectory.Rejected::reason)
        .asString()
        .startsWith("spec.groups[0].rules[0].expr: ");
    start();
    assertThat(running()).containsExactly(ruleFile("up"), ruleFile("down"));

    write(rule("b", "down"));
    source.poll();
    assertThat(running()).containsExactly(ruleFile("down"));
    assertThat(directory.verdict().rejected()).isEmpty();
  }

  @Test
  void anObjectThatIsInvalidDuringTheUpgradeKeepsItsRuleFilesVersion() throws IOException {
    Path file = Files.writeString(folder.resolve("shop_a.k8s.yml"), ruleFile("up"));
    Files.writeString(folder.resolve("shop_b.k8s.yml"), ruleFile("old"));
    write(rule("a", "sum("), rule("b", "new"));
    start();
    assertThat(running()).containsExactly(ruleFile("up"), ruleFile("new"));
    assertThat(file).doesNotExist();
  }

  @Test
  void anEarlierVersionIsUsedOnlyIfNoneRuns() throws IOException {
    List<ObjectDocument> current = List.of(rule("a", "sum("), rule("b", "new"));
    List<ObjectDocument> earlier = List.of(rule("a", "up"), rule("b", "old"));
    directory.write(new Snapshot(current, earlier, List.of(), false, 30));
    start();
    assertThat(running()).containsExactly(ruleFile("up"), ruleFile("new"));
    assertThat(directory.verdict().accepted()).map(ObjectRef::name).containsExactly("b");

    current = List.of(rule("a", "sum("), rule("b", "sum("));
    directory.write(new Snapshot(current, earlier, List.of(), false, 30));
    source.poll();
    assertThat(running()).containsExactly(ruleFile("up"), ruleFile("new"));
  }

  @Test
  void aDamagedOrDeletedFileChangesNothingAndIsNotQuoted() throws IOException {
    write(rule("a", "up"));
    start();
    Files.writeString(folder.resolve("objects.json"), "{\"documents\": hunter2");
    source.poll();
    assertThat(reasons()).singleElement().asString().contains("damaged").doesNotContain("hunt");
    Files.delete(folder.resolve("objects.json"));
    source.poll();
    assertThat(reasons()).singleElement().asString().contains("deleted");
    assertThat(running()).containsExactly(ruleFile("up"));

    start();
    write(rule("a", "sum("));
    source.poll();
    assertThat(running()).containsExactly(ruleFile("up"));
  }

  @Test
  void failuresOfTheSidecarAreRejectionsWithoutAnOwner() throws IOException {
    start();
    assertThat(source.read()).isFalse();
    assertThat(reasons()).singleElement().asString().contains("check the sidecar");

    directory.write(
        new Snapshot(List.of(rule("a", "up")), List.of(), List.of("status 503"), false, 30));
    source.poll();
    assertThat(reasons()).containsExactly("status 503");
    assertThat(teams.inForce().rejections().getFirst().owner()).isEmpty();

    write(rule("a", "up"));
    now = now.plusSeconds(600);
    source.poll();
    assertThat(reasons()).singleElement().asString().contains("the sidecar has stopped");
    assertThat(running()).hasSize(1);
    directory.beat(now);
    source.poll();
    assertThat(reasons()).isEmpty();
  }

  @Test
  void aConversionNeedsNoSidecarAndAnUnchangedOneCausesNoUpdate() throws IOException {
    directory.write(new Snapshot(List.of(rule("a", "up")), List.of(), List.of(), false, 0));
    start();
    now = now.plusSeconds(600);
    source.poll();
    assertThat(reasons()).isEmpty();
    assertThat(changes).isOne();
  }
}
