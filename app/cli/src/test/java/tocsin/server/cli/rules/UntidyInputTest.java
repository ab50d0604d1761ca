package tocsin.server.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.server.cli.CliRun;

/// Unit tests of rules get promtool's verdict, however their input series are written.
class UntidyInputTest {
  @TempDir Path folder;

  static List<Arguments> cases() {
    return List.of(
        Arguments.of("{series: a, values: 1 2}, {series: a, values: _ 5}", "a", 5, 0),
        Arguments.of("{series: a, values: 5e-1+5e-1x2}", "a", 1, 0),
        Arguments.of("{series: a, values: '010'}", "a", 8, 0),
        Arguments.of("{series: a, values: \"1\\nb 3\"}", "b", 3, 0),
        Arguments.of("{series: a, values: \"1\\n\"}, {series: b, values: 3}", "absent(b)", 1, 0),
        Arguments.of("{series: a, values: 1}", "count_over_time(a[50s:])", 3, 0),
        Arguments.of("{series: a, values: \"1\\n2\"}", "a", 2, 1),
        Arguments.of("{series: a, values: 1+-1x2}", "a", 0, 1),
        Arguments.of("{series: a-b, values: 1}", "vector(1)", 1, 1),
        Arguments.of("{series: 'a{x=\"1\",x=\"2\"}', values: 1}", "a", 1, 1));
  }

  private String file(String series, String query, int value) throws IOException {
    return Files.writeString(
            folder.resolve("test.yml"),
            """
            evaluation_interval: 20s
            tests:
            - interval: 1m
              input_series: [%s]
              promql_expr_test: [{expr: 'sum(%s)', eval_time: 1m, exp_samples: [{labels: '{}', value: %d}]}]
            """
                .formatted(series, query, value))
        .toString();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void tocsinGivesTheVerdict(String series, String query, int value, int status)
      throws IOException {
    CliRun run = CliRun.of("test", "rules", file(series, query, value));
    assertThat(run.status()).as(run.err()).isEqualTo(status);
  }

  @Tag("peers")
  @ParameterizedTest
  @MethodSource("cases")
  void promtoolGivesTheVerdict(String series, String query, int value, int status)
      throws Exception {
    assertThat(
            new ProcessBuilder("promtool", "test", "rules", file(series, query, value))
                .start()
                .waitFor())
        .isEqualTo(status);
  }

  @Test
  void debugPrintsTheSamples() throws IOException {
    assertThat(
            CliRun.of("test", "rules", "--debug", file("{series: a, values: 1 2}", "a", 2)).out())
        .contains("{__name__=\"a\"} =>\n1 @[0]\n2 @[60000]\n");
  }
}
