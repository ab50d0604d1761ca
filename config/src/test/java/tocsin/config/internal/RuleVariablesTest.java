package tocsin.config.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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
}
