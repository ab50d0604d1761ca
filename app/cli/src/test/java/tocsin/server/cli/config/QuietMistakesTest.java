package tocsin.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.yaml.Problems;

/// Mistakes with which `alertmanager.yml` still loads.
class QuietMistakesTest {
  private static final String SOUND =
      """
      route: {receiver: chat}
      receivers:
        - name: chat
          slack_configs:
            - api_url: http://127.0.0.1:1/
              channel: "#alerts"
              title: '{{ if eq .Status "firing" }}{{ .CommonLabels.x }}{{ else }}{{ .Receiver }}{{ end }} {{ .GroupKey }}'
              text: '{{ range .Alerts }}{{ .Annotations.y }}{{ $.ExternalURL }}{{ end }}{{ index .Alerts 5 }}'
      time_intervals:
        - name: night
          time_intervals:
            - times: [{start_time: '21:00', end_time: '24:00'}, {start_time: '00:00', end_time: '07:00'}]
      """;

  private static List<String> advisories(String text) {
    var problems = new Problems();
    assertThat(ConfigFiles.reader().read(Path.of("alertmanager.yml"), text, problems)).isPresent();
    return problems.advisories().stream().map(String::valueOf).toList();
  }

  @Test
  void whatDependsOnTheAlertsIsNoMistake() {
    assertThat(advisories(SOUND)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          .CommonLabels. | .Labels.     | 7  | write .CommonLabels
          .Receiver      | .Reciever    | 7  | write .Receiver
          .GroupKey      | .Groupkey    | 7  | write .GroupKey
          "firing"       | "Firing"     | 7  | write "firing"
          .Annotations.  | .Annotation. | 8  | write .Annotations
          $.ExternalURL  | .ExternalURL | 8  | write $.ExternalURL
          "#alerts"      | #alerts      | 6  | in quotes
          24:00          | 23:59        | 12 | write 24:00
          """)
  void aMistakeGetsItsLineAndCorrection(String right, String wrong, int line, String correction) {
    assertThat(advisories(SOUND.replace(right, wrong)))
        .singleElement()
        .asString()
        .startsWith("alertmanager.yml:" + line + ":")
        .contains(correction);
  }
}
