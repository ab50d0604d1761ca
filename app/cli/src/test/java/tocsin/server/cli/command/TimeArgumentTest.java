package tocsin.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimeArgumentTest {
  private static Instant parse(String text) {
    return TimeArgument.parse(
        text, Instant.parse("2027-03-22T00:00:00Z"), ZoneId.of("Europe/Berlin"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "8h",
        "2027-03-22 9:00",
        "2027-03-22T09:00",
        "2027-03-22T08:00:00Z",
        "2027-03-22 10:00+02:00"
      })
  void readsTimesAndDurations(String text) {
    assertThat(parse(text)).isEqualTo("2027-03-22T08:00:00Z");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "8", "tomorrow", "2027-02-30 09:00"})
  void anErrorHasExamples(String text) {
    assertThatThrownBy(() -> parse(text)).hasMessageContaining("such as 8h");
  }
}
