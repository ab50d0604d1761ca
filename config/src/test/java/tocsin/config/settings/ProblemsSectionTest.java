package tocsin.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.problem.ProblemSettings;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

final class ProblemsSectionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "rule_files: []|{namespace=monitoring}",
        "problems: {disable: []}|{namespace=monitoring}",
        "problems: {labels: {team: sre}}|{team=sre}",
        "problems: {labels: {}}|{}"
      })
  void theNamespaceOfTheChartIsTheDefaultOfTheLabels(String file, String labels) {
    var problems = new Problems();
    Fields top = Fields.of(YamlReader.read("tocsin.yml", file, problems).orElseThrow(), problems);

    var section =
        ProblemsSection.read(
            top, ProblemSettings.defaults(Map.of("TOCSIN_NAMESPACE", "monitoring")));

    assertThat(section.settings().labels().toMap()).hasToString(labels);
  }
}
