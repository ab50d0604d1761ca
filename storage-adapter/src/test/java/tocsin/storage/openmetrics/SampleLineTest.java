package tocsin.storage.openmetrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SampleLineTest {
  @ParameterizedTest
  @CsvSource({
    "1767225600.1239, 1767225600123",
    "1.7e9, 1700000000000",
    "-0.0019, -1",
    "0.001, 1",
    "0.0009, 0",
    "1e-99999999, 0",
    "0e99999999, 0",
    "9223372036854775.8079, 9223372036854775807"
  })
  void aTimestampIsCutToMilliseconds(String seconds, long millis) throws Exception {
    assertThat(SampleLine.read("up 1 " + seconds, 1).timestampMillis()).isEqualTo(millis);
  }

  @ParameterizedTest
  @ValueSource(strings = {"9223372036854775.808", "1e99999999", "-1e2147483647"})
  void aTimestampOutOfRangeIsRejected(String seconds) {
    assertThatThrownBy(() -> SampleLine.read("up 1 " + seconds, 1))
        .isInstanceOf(OpenMetricsException.class)
        .hasMessageContaining("is not a timestamp in seconds");
  }
}
