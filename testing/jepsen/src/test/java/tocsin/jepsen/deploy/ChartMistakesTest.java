package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tocsin.jepsen.deploy.ChartTest.CHART;
import static tocsin.jepsen.deploy.ChartTest.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An unusable value gets its default, and never removes or changes another object or field.
class ChartMistakesTest {
  private static final String RANGES = "service.loadBalancerSourceRanges";

  /// Sets each value that the schema leaves to the templates, so that losing one shows.
  private static final String COMPLETE =
      """
      fullnameOverride: pager
      fullnameConfirmed: true
      keepLastValidConfig: false
      corsOrigin: https://a
      proxyHasLogin: true
      existingSecrets: {web: {name: login}}
      prometheusUrls: ['http://prometheus:9090']
      minReadySeconds: 5
      templates: {a.tmpl: a}
      storage: {emptyDir: {enabled: true, medium: Memory, sizeLimit: 1Gi}}
      service:
        {type: LoadBalancer, nodePort: 30903, loadBalancerSourceRanges: [10.0.0.0/8, '::1/128'],
         annotations: {a: b}, labels: {c: d}}
      backup:
        {enabled: true, schedule: '@daily', keep: 30, samples: true, size: 1Gi, className: fast,
         httpConfigSecret: login, podAnnotations: {e: f}, resources: {limits: {memory: 1Gi}}}
      networkPolicy: {enabled: true, from: [{podSelector: {}}]}
      """;

  @TempDir Path folder;

  private static JsonNode parse(String yaml) {
    return (JsonNode) objects(yaml).getFirst();
  }

  /// The complete values with one replaced, or removed if `json` is empty.
  private static ObjectNode with(String path, String json) throws IOException {
    var values = (ObjectNode) parse(COMPLETE);
    int dot = path.lastIndexOf('.');
    ObjectNode parent =
        dot < 0 ? values : values.withObject("/" + path.substring(0, dot).replace('.', '/'));
    if (json.isEmpty()) {
      parent.remove(path.substring(dot + 1));
    } else {
      parent.set(path.substring(dot + 1), new ObjectMapper().readTree(json));
    }
    return values;
  }

  private String manifest(JsonNode values) throws IOException {
    Path file = Files.writeString(folder.resolve("values.yaml"), values.toString());
    return new Helm(CHART).template().withName("tocsin").withValuesFile(file).call();
  }

  private void assertReadAs(String path, String written, String meant) throws IOException {
    String manifest = manifest(with(path, written));

    assertThat(objects(manifest))
        .as("%s: %s", path, written)
        .isEqualTo(objects(manifest(with(path, meant))));
    assertThat(manifest).contains("# WARNING: the value \"" + path + "\"");
  }

  /// Comes from the template, so that a new value is tested too.
  static List<String> checkedValues() throws IOException {
    return Pattern.compile("(?m)^  \"([\\w.]+)\" ")
        .matcher(Files.readString(CHART.resolve("templates/_accepted.tpl")))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private static String fallback(String path) {
    return switch (path) {
      case RANGES -> "[\"255.255.255.255/32\"]";
      case "storage.emptyDir.enabled" -> "false";
      default -> "";
    };
  }

  @Test
  void theCompleteValuesAreUsableAndCoverThoseThatAreChecked() throws IOException {
    JsonNode values = with("strictValues", "true");

    assertThat(manifest(values)).contains("kind: CronJob");
    assertThat(checkedValues())
        .hasSizeGreaterThan(25)
        .filteredOn(path -> values.at("/" + path.replace('.', '/')).isMissingNode())
        .as("it would replace the size and the class")
        .containsExactly("backup.existingClaim");
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("checkedValues")
  void everyUnusableValueChangesOnlyItself(String path) throws IOException {
    for (String unusable : List.of("[[1]]", "-1.5")) {
      assertReadAs(path, unusable, fallback(path));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          backup.keep | "30" | 30
          backup.keep | "030" | 30
          backup.keep | 0 | 7
          backup.enabled | "True" | true
          backup.enabled | "false" | false
          backup.samples | "yes" | true
          backup.size | "ten gigabytes" | "10Gi"
          backup.existingClaim | 2027 | "2027"
          keepLastValidConfig | "false" | false
          service.nodePort | "30903" | 30903
          service.nodePort | 70000 | null
          service.loadBalancerSourceRanges | "10.0.0.0/8, ::1/128" | ["10.0.0.0/8", "::1/128"]
          service.loadBalancerSourceRanges | "" | ["255.255.255.255/32"]
          """)
  void aValueInAnotherFormIsReadWithAWarning(String path, String written, String meant)
      throws IOException {
    assertReadAs(path, written, meant);
  }

  /// Installations of the chart 0.6.0 have the name and the volumes that go with the default.
  @ParameterizedTest
  @ValueSource(strings = {"fullnameConfirmed", "storage.emptyDir"})
  void aQuotedSwitchThatWouldReplaceTheVolumesIsNotRead(String path) throws IOException {
    assertReadAs(path, "\"true\"", "");
  }

  @Test
  void sourceRangesDoNotTakeANodePortAway() throws IOException {
    assertThat(manifest(with("service.type", "\"NodePort\"")))
        .contains("type: NodePort", "nodePort: 30903", "\"" + RANGES + "\" has no effect")
        .doesNotContain("10.0.0.0/8");
  }

  @Test
  void aStrictRenderingRefusesAQuotedNumber() {
    assertThatThrownBy(() -> manifest(with("backup.keep", "\"30\"").put("strictValues", true)))
        .hasMessageContaining("backup.keep");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
resources: {limits: {memory: 128Mi}} | memory is 128Mi
resources: {limits: {memory: 0.1G}} | memory is 0.1G
javaOptions: -Xms256m -Xmx2g | heap of -Xmx2g does not fit
extraEnv: [{name: TOCSIN_JAVA_OPTS, value: -Xmx1024M}] | heap of -Xmx1024M
alertmanager: {global: {slack_api_url_file: /etc/slack/url}} | /etc/slack/url in slack_api_url_file
alertmanager: {global: {slack_api_url_file: /etc/tocsin/url}} | no volume is mounted there
resources: {limits: {memory: 256Mi}} |
resources: {limits: null}, javaOptions: -Xmx2g |
javaOptions: -Xmx2g -Xmx600m |
alertmanager: {global: {slack_api_url_file: /vault/secrets/url}}, podAnnotations: {vault.hashicorp.com/agent-inject: "true"} |
alertmanager: {global: {slack_api_url_file: /etc/slack/url}}, extraVolumes: [{name: s, emptyDir: {}}], extraVolumeMounts: [{name: s, mountPath: /etc/slack/}] |
""")
  void whatCannotWorkGetsAnAdvisoryThatPassesAStrictRendering(String values, String advisory)
      throws IOException {
    String manifest = manifest(parse("{strictValues: true, " + values + "}"));
    if (advisory == null) {
      assertThat(manifest).doesNotContain("advisory");
    } else {
      assertThat(manifest).contains("# WARNING (advisory): ", advisory);
    }
  }
}
