package tocsin.config.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.config.settings.Settings;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.yaml.Problems;

class RuleVariablesTest {
  private static final RuleVariables UNLISTED = new RuleVariables(List.of(), Map.of("A", "secret"));

  private final Problems problems = new Problems();

  private static RuleVariables listing(Map<String, String> environment) {
    return new RuleVariables(List.of("A", "B", "C"), environment);
  }

  private String expand(RuleVariables variables, String file, String text) {
    return variables.read(file, text, (expanded, _) -> expanded, problems);
  }

  private List<RuleGroupSpec> groups(RuleVariables variables, String text) {
    return variables.readRules(
        "r.yml",
        text,
        RuleTemplates.checking(expression -> Parser.parse(expression, ParserOptions.SERVER)),
        RuleFile.Unknown.REFUSED,
        problems);
  }

  @Test
  void aFileFromAKubernetesObjectGetsNoVariable() {
    assertThat(expand(listing(Map.of("A", "secret")), "shop.r.k8s.yml", "%{A}")).isEqualTo("%{A}");
    assertThat(problems.warnings()).singleElement().asString().contains("Kubernetes");
  }

  @Test
  void setVariablesAreReplacedOnceAndOthersAreReported() {
    RuleVariables variables = listing(Map.of("A", "$1\\%{B}", "B", ""));

    assertThat(expand(variables, "r.yml", "%{A} %{B} %{C} %{{ $value }}"))
        .isEqualTo("$1\\%{B}  %{C} %{{ $value }}");
    assertThat(problems.warnings()).singleElement().asString().contains("%{C}", "not set");
  }

  @Test
  void theEnvironmentCanListVariablesToo() {
    var variables =
        new RuleVariables(
            List.of(), Map.of("A", "a", "B", "b", "C", "c", "TOCSIN_RULE_VARIABLES", "A, B"));

    assertThat(expand(variables, "r.yml", "%{A} %{B} %{C}")).isEqualTo("a b %{C}");
  }

  @Test
  void theSwitchTurnsTheExpansionOffAndFailsNoRule() {
    RuleVariables variables =
        listing(Map.of("A", "secret", "D", "d", "TOCSIN_NO_RULE_VARIABLES", "1"));

    RuleSpec rule =
        groups(
                variables,
                "groups: [{name: g, rules: [{alert: X, expr: up, labels: {a:" + " '%{A}%{D}'}}]}]")
            .getFirst()
            .rules()
            .getFirst();

    assertThat(rule.labels()).containsEntry("a", "%{A}%{D}");
    assertThat(rule.failure()).isEmpty();
    assertThat(problems.warnings().getFirst().message()).contains("TOCSIN_NO_RULE_VARIABLES");
  }

  @Test
  void aValueThatBreaksTheFileIsNeitherUsedNorShown() {
    var groups =
        groups(listing(Map.of("A", "it's secret", "B", "b")), "groups: [{name: '%{A} %{B}'}]");

    assertThat(groups.getFirst().name()).isEqualTo("%{A} b");
    assertThat(problems.report()).isEmpty();
    assertThat(problems.recovered())
        .singleElement()
        .asString()
        .contains("%{A}")
        .doesNotContain("secret");
  }

  @ParameterizedTest
  @ValueSource(strings = {"%{A}", "Set %{A} first", "a {{ if gt $value %{A} }}b{{ end }}"})
  void anUnlistedVariableStaysTextInAnAnnotation(String text) {
    String file =
        """
        groups:
        - name: g # %{A}
          rules:
          - alert: X
            expr: up
            annotations:
              hint: TEXT
        """;

    var rule =
        (RuleSpec.Alerting)
            groups(UNLISTED, file.replace("TEXT", text)).getFirst().rules().getFirst();

    assertThat(rule.annotations()).containsEntry("hint", text);
    assertThat(rule.failure()).isEmpty();
    assertThat(problems.report()).isEmpty();
    assertThat(problems.warnings()).singleElement().asString().contains("rule_variables");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{alert: X, expr: 'up{env=\"%{A}\"}'}",
        "{alert: X, expr: up > %{A}}",
        "{alert: X, expr: 'rate(up[%{A}])'}",
        "{alert: X, expr: up, labels: {env: %{A}}}",
        "{alert: X, expr: up, labels: {%{A}: b}}",
        "{alert: X, expr: up, labels: %{A}}",
        "{alert: X, expr: up, for: %{A}}",
        "{alert: X_%{A}, expr: up}",
        "{record: 'x:%{A}', expr: up}"
      })
  void anywhereElseItFailsOnlyItsRule(String rule) {
    List<RuleSpec> rules =
        groups(UNLISTED, "groups: [{name: g, rules: [" + rule + ", {alert: Y, expr: up}]}]")
            .getFirst()
            .rules();

    assertThat(problems.report()).isEmpty();
    assertThat(rules.getFirst().failure().orElseThrow()).contains("%{A}", "rule_variables");
    assertThat(Parser.parse(rules.getFirst().expression(), ParserOptions.SERVER)).isNotNull();
    assertThat(rules.getLast().failure()).isEmpty();
    assertThat(problems.recovered()).singleElement().asString().contains("rule_variables");
    assertThat(rules + " " + problems.warnings()).doesNotContain("secret", "Withheld");
  }

  @ParameterizedTest
  @ValueSource(strings = {"interval: %{A}", "labels: {env: %{A}}", "headers: ['Key: %{A}']"})
  void inAKeyOfAGroupItFailsTheRulesOfThatGroup(String key) {
    String rules = "rules: [{alert: X, expr: up}]";

    var groups =
        groups(
            UNLISTED, "groups: [{name: g, " + key + ", " + rules + "}, {name: h, " + rules + "}]");

    assertThat(problems.report()).isEmpty();
    assertThat(groups)
        .extracting(group -> group.rules().getFirst().failure().isPresent())
        .containsExactly(true, false);
  }

  @Test
  void anUnlistedVariableThatIsNotSetIsOnlyText() {
    var groups =
        groups(UNLISTED, "groups: [{name: g, rules: [{alert: X, expr: 'up{a=\"%{B}\"}'}]}]");

    assertThat(groups.getFirst().rules().getFirst().failure()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'%{A}'", "'*'", "'A=b'"})
  void theKeyTakesOnlyNames(String item) {
    var _ = Settings.read(Path.of("tocsin.yml"), "rule_variables: [" + item + "]", problems);

    assertThat(problems.report()).contains("rule_variables", "expected the names");
  }
}
