package tocsin.config.variables;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.config.settings.Settings;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

final class VariablesTest {
  @ParameterizedTest
  @CsvSource({
    "${SITE}-1,eu-1,0",
    "$SITE,eu,0",
    "$${SITE},${SITE},0",
    "a$$b,a$$b,0",
    "5$,5$,0",
    "${UNSET},${UNSET},1",
    "${SITE:-us},${SITE:-us},1",
    "$(SITE),$(SITE),1",
    "${HOSTNAME},tocsin-0,1"
  })
  void anExternalLabelGetsTheVariablesThatAreSet(String written, String value, int warnings) {
    var problems = new Problems();
    var label = new YamlNode.Scalar("tocsin.yml", 1, "external_labels.a", written, false);
    assertThat(
            Variables.expandLabel(label, Map.of("SITE", "eu\r\n", "HOSTNAME", "tocsin-0"), problems)
                .text())
        .isEqualTo(value);
    assertThat(problems.warnings()).hasSize(warnings);
  }

  @Test
  void theFileUsesTheEnvironmentOfTheProcess() {
    assertThat(
            Settings.read(Path.of("tocsin.yml"), "external_labels: {a: $PATH}", new Problems())
                .externalLabels()
                .get("a"))
        .isEqualTo(System.getenv("PATH"));
  }
}
