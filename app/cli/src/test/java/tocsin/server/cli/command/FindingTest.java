package tocsin.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FindingTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      emptyValue = "",
      value = {
        "undefined receiver \"a; b\"|''",
        "undefined receiver \"a; b\"; did you mean \"a; c\"?|did you mean \"a; c\"?"
      })
  void aSemicolonInTheUsersTextBeginsNoCorrection(String text, String correction) {
    Finding finding = Finding.of("a.yml", 1, Finding.Level.ERROR, "invalid", text);

    assertThat(finding.message()).isEqualTo("undefined receiver \"a; b\"");
    assertThat(finding.correction()).isEqualTo(correction);
  }
}
