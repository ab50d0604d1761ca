package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/// An upgrade must not regroup alerts. A file stands in for the cluster's Secret here;
/// `deploy/trial/run upgrades` installs the released charts on a real one.
class ChartGroupingTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String LOOKUP =
      "lookup \"v1\" \"Secret\" .Release.Namespace (printf \"%s-config\" (include"
          + " \"tocsin.name\" .))";
  private static final String UNGROUPED = "alertmanager: {route: {receiver: pager}}";
  private static final String WARNING = "WARNING: alertmanager.route has no group_by";

  private final Load yaml = new Load(LoadSettings.builder().build());
  @TempDir Path folder;
  private Path chart;

  @BeforeEach
  void copyChart() throws IOException {
    Path source = Path.of(System.getProperty("tocsin.root"), "deploy/helm/tocsin");
    chart = folder.resolve("tocsin");
    try (var files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, chart.resolve(source.relativize(file)));
      }
    }
    Path grouping = chart.resolve("templates/_grouping.tpl");
    String template = Files.readString(grouping).replace(".Release.IsUpgrade", "true");
    assertThat(template).contains(LOOKUP);
    Files.writeString(
        grouping, template.replace(LOOKUP, ".Files.Get \"installed.json\" | fromJson"));
    Files.writeString(chart.resolve("installed.json"), "{}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0.1.0 | {receiver: pager, group_by: [alertname]}   | ["alertname"]
          0.3.0 | {receiver: pager, group_by: [alertname]}   | ["alertname"]
          0.3.0 | {receiver: pager}                          | ''
          0.4.0 | {receiver: pager}                          | ''
          0.4.0 | {receiver: default, group_by: [alertname]} | ["alertname"]
          0.3.0 | not a route                                | ''
          0.3.0 | {receiver: [not YAML                       | ''
          """)
  void everyUpgradeKeepsTheInstalledGrouping(String version, String route, String grouping)
      throws IOException {
    installedBy(version, route);

    assertThat(upgrade(UNGROUPED)).isEqualTo(grouping);
    assertThat(upgrade(UNGROUPED)).as("the next upgrade").isEqualTo(grouping);
    assertThat(notes(UNGROUPED)).contains(grouping.isEmpty() ? WARNING : "alertname is kept");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "[\"cluster\"]", "[\"alertname\"]"})
  void theValuesReplaceAKeptGroupingAndCanThenRemoveIt(String grouping) throws IOException {
    installedBy("0.3.0", "{receiver: pager, group_by: [alertname]}");
    upgrade(UNGROUPED);

    assertThat(upgrade("alertmanager: {route: {receiver: pager, group_by: " + grouping + "}}"))
        .isEqualTo(grouping);
    assertThat(upgrade(UNGROUPED)).isEmpty();
  }

  @Test
  void withoutAClusterBothTheNotesAndTheManifestsWarn() throws IOException {
    assertThat(notes(UNGROUPED)).contains(WARNING, "`group_by: [alertname]`");
    assertThat(manifests(UNGROUPED)).contains("# " + WARNING);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "alertmanager: {route: {receiver: pager, group_by: []}}",
        "{alertmanager: null, existingSecrets: {alertmanager: {name: own}}}",
        UNGROUPED + "\nexistingSecrets: {alertmanager: {name: own}}",
        UNGROUPED + "\nalertmanagerConfiguration: {name: base}"
      })
  void aGroupingThatIsNotInDoubtGetsNoWarning(String values) throws IOException {
    assertThat(notes(values)).contains("Send alerts").doesNotContain("has no group_by");
  }

  private void installedBy(String version, String route) throws IOException {
    ObjectNode secret = JSON.createObjectNode();
    secret.withObject("/metadata/labels").put("app.kubernetes.io/version", version);
    store(secret, "route: " + route);
  }

  private void store(ObjectNode secret, String config) throws IOException {
    secret.putObject("data").put("alertmanager.yml", config.getBytes(StandardCharsets.UTF_8));
    JSON.writeValue(chart.resolve("installed.json").toFile(), secret);
  }

  /// Installs the Secret for these values, and returns its root route's `group_by` as JSON.
  private String upgrade(String values) throws IOException {
    for (Object document : yaml.loadAllFromString(manifests(values))) {
      JsonNode object = JSON.valueToTree(document);
      if (object.at("/metadata/name").asText().equals("tocsin-config")) {
        String config = object.at("/stringData/alertmanager.yml").asText();
        store((ObjectNode) object, config);
        JsonNode parsed = JSON.valueToTree(yaml.loadFromString(config));
        return parsed.at("/route/group_by").toString();
      }
    }
    throw new AssertionError("the chart rendered no configuration");
  }

  private String manifests(String values) throws IOException {
    return new Helm(chart).template().withName("tocsin").withValuesFile(file(values)).call();
  }

  private String notes(String values) throws IOException {
    var install = new Helm(chart).install().clientOnly().dryRun().withName("tocsin");
    String output = install.withValuesFile(file(values)).call().getOutput();
    return output.substring(output.indexOf("NOTES:"));
  }

  private Path file(String values) throws IOException {
    return Files.writeString(folder.resolve("values.yaml"), values);
  }
}
