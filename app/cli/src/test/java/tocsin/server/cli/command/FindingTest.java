package tocsin.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems.Problem;

final class FindingTest {
  @ParameterizedTest
  @ValueSource(strings = {"", "did you mean a; c?"})
  void aSemicolonInTheUsersTextBeginsNoCorrection(String correction) {
    var diagnostic = new Diagnostic("undefined receiver a; b", correction);

    Finding finding =
        Finding.of(Finding.Level.ERROR, new Problem("a.yml", 1, "route.receiver", diagnostic));

    assertThat(finding.message()).isEqualTo("route.receiver: undefined receiver a; b");
    assertThat(finding.correction()).isEqualTo(correction);
  }
}
