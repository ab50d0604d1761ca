package tocsin.config.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.rules.RuleFile;
import tocsin.yaml.Problems;

import java.util.Map;

class RuleVariablesTest {
    @Test
    void aFileFromAKubernetesObjectGetsNoVariable() {
        var problems = new Problems();

        assertThat(RuleVariables.expand("shop.r.k8s.yml", "%{A}", Map.of("A", "secret"), problems))
                .isEqualTo("%{A}");
        assertThat(problems.warnings()).singleElement().asString().contains("Kubernetes");
    }

    @Test
    void setVariablesAreReplacedOnceAndOthersAreReported() {
        var problems = new Problems();
        Map<String, String> environment = Map.of("A", "$1\\%{B}", "B", "");

        assertThat(
                        RuleVariables.expand(
                                "r.yml", "%{A} %{B} %{C} %{{ $value }}", environment, problems))
                .isEqualTo("$1\\%{B}  %{C} %{{ $value }}");
        assertThat(problems.warnings()).singleElement().asString().contains("%{C}", "not set");
    }

    @Test
    void theSwitchTurnsTheExpansionOff() {
        var problems = new Problems();
        Map<String, String> environment = Map.of("A", "secret", "TOCSIN_NO_RULE_VARIABLES", "1");

        assertThat(RuleVariables.expand("r.yml", "%{A}", environment, problems)).isEqualTo("%{A}");
        assertThat(problems.warnings())
                .singleElement()
                .asString()
                .contains("TOCSIN_NO_RULE_VARIABLES");
    }

    @Test
    void aValueThatBreaksTheFileIsNeitherUsedNorShown() {
        var problems = new Problems();

        var groups =
                RuleVariables.read(
                        "r.yml",
                        "groups: [{name: '%{A} %{B}'}]",
                        Map.of("A", "it's secret", "B", "b"),
                        (text, found) -> RuleFile.read("r.yml", text, _ -> {}, found),
                        problems);

        assertThat(groups.getFirst().name()).isEqualTo("%{A} b");
        assertThat(problems.report()).isEmpty();
        assertThat(problems.recovered())
                .singleElement()
                .asString()
                .contains("%{A}")
                .doesNotContain("secret");
    }
}
