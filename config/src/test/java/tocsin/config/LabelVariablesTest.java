package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.config.rules.RuleVariables;
import tocsin.config.variables.LabelVariables;
import tocsin.config.variables.Variables;
import tocsin.rules.RuleFile;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

class LabelVariablesTest {
  private static final Map<String, String> ENVIRONMENT =
      Map.of("ZONE", "east", "SITE", "eu", "TOKEN", "secret");

  private final LabelVariables variables =
      new LabelVariables(Set.of("${ZONE}", "%{ZONE}", "${UNSET}"));
  private final Problems problems = new Problems();

  @ParameterizedTest
  @CsvSource({"${ZONE},${ZONE}", "$ZONE,$ZONE", "${SITE}-${ZONE},eu-${ZONE}", "$UNSET,$UNSET"})
  void anExternalLabelKeepsAVariableThatDiffers(String written, String value) {
    var label = new YamlNode.Scalar("tocsin.yml", 1, "external_labels.a", written, false);

    assertThat(variables.call(() -> Variables.expandLabel(label, ENVIRONMENT, problems)).text())
        .isEqualTo(value);
    assertThat(problems.warnings()).singleElement().asString().contains("differs between");
  }

  private String read(String rules) {
    return variables.call(() ->
        new RuleVariables(ENVIRONMENT.keySet(), ENVIRONMENT)
            .read(
                "r.yml",
                rules,
                (text, found) -> {
                  var _ = RuleFile.read("r.yml", text, _ -> {}, found);
                  return text;
                },
                problems));
  }

  @Test
  void aRuleKeepsItInLabelsAndOnlyThere() {
    String rules =
        """
        groups:
        - name: g
          labels: {group: '%s', site: %s}
          rules:
          - alert: Down_%s
            expr: up{zone="%s"} == 0
            labels: {bare: %3$s, quoted: "in-%1$s"}
            annotations: {hint: '%4$s %s'}
        ---
        groups: [{name: h, rules: [{record: r, expr: up, labels: {zone: '%1$s'}}]}]
        """;

    assertThat(read(rules.formatted("%{ZONE}", "%{SITE}", "%{ZONE}", "%{ZONE}", "%{TOKEN}")))
        .isEqualTo(rules.formatted("%{ZONE}", "eu", "ZONE", "east", "secret"));
    assertThat(problems.report()).isEmpty();
    assertThat(problems.warnings()).singleElement().asString().contains("%{ZONE}", "differs");
    assertThat(variables.found())
        .isEqualTo(Map.of("%{ZONE}", Optional.of("east"), "%{SITE}", Optional.of("eu")));
  }

  @Test
  void anInvalidLaterDocumentHidesNoLabel() {
    assertThat(read("groups: [{name: g, labels: {a: '%{ZONE}'}}]\n---\n[")).doesNotContain("east");
  }
}
