package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.yaml.Problems;

class RuleDocumentsTest {
  private static final String GROUPS = "groups: [{name: g, rules: [{alert: A, expr: up}, ~]}, ~]";
  private final Problems problems = new Problems();

  private List<RuleGroupSpec> read(String text) {
    return RuleFile.read("r.yml", text, _ -> {}, problems);
  }

  private static String manifest(String name) {
    return "{apiVersion: monitoring.coreos.com/v1, kind: PrometheusRule, metadata: {name: %s}, spec: {%s}}"
        .formatted(name, GROUPS);
  }

  static List<String> filesWithTwoOwners() {
    return List.of(
        "---\n# empty\n---\n" + manifest("a") + "\n---\nkind: Service\n---\n" + manifest("b"),
        "kind: List\nitems: [" + manifest("a") + ", " + manifest("b") + "]",
        "namespace: a\n" + GROUPS + "\n---\nnamespace: b\n" + GROUPS);
  }

  @ParameterizedTest
  @MethodSource("filesWithTwoOwners")
  void everyResourceAndNamespaceLoads(String text) {
    assertThat(read(text)).extracting(RuleGroupSpec::name).containsExactly("g", "b/g");
    assertThat(problems.report()).isEmpty();
  }

  @Test
  void everyDocumentOfAPlainFileLoads() {
    assertThat(read(GROUPS + "\n---\n" + GROUPS + "\n---\n"))
        .extracting(RuleGroupSpec::name)
        .containsExactly("g", "document-2/g");
    assertThat(problems.report()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "groups: [",
        "groups: 'a",
        "groups: *a",
        "groups: \1",
        "groups: 1",
        "{groups: [], groups: []}",
        "groups: [{name: h, rules: [{alert: A}]}]",
        "notes: none",
        "kind: PrometheusRule"
      })
  void anInvalidLaterDocumentIsSkippedAndRenamesNoGroup(String invalid) {
    var groups = read(String.join("\n---\n", GROUPS, invalid, GROUPS));

    assertThat(groups).extracting(RuleGroupSpec::name).containsExactly("g", "document-3/g");
    assertThat(groups.getLast().rules().getFirst().line()).isEqualTo(5);
    assertThat(problems.report()).isEmpty();
    assertThat(problems.recovered())
        .singleElement()
        .asString()
        .matches("r.yml:[34]: .*document from line 2 is skipped");
  }

  @ParameterizedTest
  @ValueSource(strings = {"---\n", "--- # rules\r\n", "--- ", "# rules\n\n%YAML 1.1\n---\n"})
  void everyFormOfMarkerSeparatesDocuments(String marker) {
    String document = marker + "{" + GROUPS + "}\n...\n";

    assertThat(read(document + document + marker + "{groups: [")).hasSize(2);
    assertThat(problems.report()).isEmpty();
    assertThat(problems.recovered()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "# rules\n---\ngroups: 1\n---\n" + GROUPS,
        "namespace: a\n" + GROUPS + "\n---\ngroups: 1"
      })
  void aFirstDocumentAndEveryNamespaceMustBeValid(String text) {
    read(text);
    assertThat(problems.all()).hasSize(1);
  }

  @Test
  void theDurationsOfVmalertLoad() {
    RuleGroupSpec group =
        read("groups: [{name: g, interval: 1.5m, eval_offset: -10s, rules: [{alert: A,"
                + " expr: up, for: 1h0.25m}]}]")
            .getFirst();
    assertThat(problems.report()).isEmpty();
    assertThat(group.slotAtOrAfter(Instant.EPOCH, group.interval().orElseThrow()))
        .isEqualTo(Instant.ofEpochSecond(80));
    assertThat(((RuleSpec.Alerting) group.rules().getFirst()).holdFor()).hasSeconds(3615);
  }

  @ParameterizedTest
  @CsvSource({"1.5", "-1.5m", "1.5.5m", "1.5x", "292.9y"})
  void anInvalidFractionIsQuoted(String duration) {
    read("groups: [{name: g, interval: " + duration + "}]");
    assertThat(problems.report()).contains('"' + duration + '"');
  }

  @Test
  void aLaterDocumentWithoutGroupsIsIgnoredWithAWarning() {
    assertThat(read(GROUPS + "\n---\nnotes: none")).flatExtracting(RuleGroupSpec::rules).hasSize(1);
    assertThat(problems.report()).isEmpty();
    assertThat(problems.warnings().toString()).contains("r.yml:3", "only the first");
  }

  @Test
  void aManifestWithoutRulesIsAnError() {
    read("kind: ConfigMap");
    assertThat(problems.report()).contains("no PrometheusRule");
  }

  @Test
  void keysWithAnEquivalentAreHonoured() {
    var groups =
        read(
            "groups: [{name: g, eval_delay: 30s, type: prometheus,"
                + " partial_response_strategy: WARN}]");
    assertThat(groups.getFirst().queryOffset()).contains(Duration.ofSeconds(30));
    assertThat(problems.report()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"abort", "ABORT", "Warn"})
  void bothPartialResponseStrategiesLoad(String strategy) {
    assertThat(read("groups: [{name: g, partial_response_strategy: " + strategy + "}]")).hasSize(1);
    assertThat(problems.report()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "partial_response_strategy: retry, Thanos",
    "type: graphite, vmalert",
    "source_tenants: [a], Mimir"
  })
  void otherKeysAreRefusedWithTheirDialect(String key, String dialect) {
    read("groups: [{name: g, " + key + "}]");
    assertThat(problems.all()).singleElement().asString().contains(dialect);
  }

  @Test
  void emptyDurationsAreUnsetOnlyInManifests() {
    String groups = "groups: [{name: g, interval: '', rules: [{alert: A, expr: up, for: ''}]}]";
    assertThat(read("{kind: PrometheusRule, spec: {" + groups + "}}"))
        .flatExtracting(RuleGroupSpec::rules)
        .hasSize(1);
    assertThat(problems.report()).isEmpty();

    read(groups);
    assertThat(problems.all()).hasSize(2);
  }

  @Test
  void aMisspeltGroupsKeyIsAnErrorOfItsDocument() {
    assertThat(read(GROUPS + "\n---\ngrups:\n- name: h\n  rules: []")).hasSize(1);
    assertThat(problems.recovered()).singleElement().asString().contains("grups");
  }
}
