package tocsin.server.api.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.OffsetDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimestampsTest {
  @ParameterizedTest
  @CsvSource({
    "2026-01-02T03:04:05.678Z, 2026-01-02T03:04:05.678Z",
    "1969-12-31T23:59:59.999999999Z, 1969-12-31T23:59:59.999Z",
    "0001-01-01T00:00:00Z, 0001-01-01T00:00:00.000Z",
    "0000-02-29T00:00:00.010Z, 0000-02-29T00:00:00.010Z",
    "9999-12-31T23:59:59Z, 9999-12-31T23:59:59.000Z",
    "+12345-01-01T00:00:00Z, 12345-01-01T00:00:00.000Z",
    "-0001-01-01T00:00:00Z, -1-01-01T00:00:00.000Z"
  })
  void formatsUtcWithMilliseconds(Instant time, String expected) {
    assertThat(Timestamps.format(time)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "2024-03-04T10:00:00.000+0200, 2024-03-04T10:00+02:00",
    "2024-03-04 10:00:00.12, 2024-03-04T10:00:00.12Z",
    "'2024-03-04T10:00:00,5-01:00', 2024-03-04T10:00:00.5-01:00",
    "2024-03-04T9:00Z, 2024-03-04T09:00Z",
    "2024-03-04T10:00:00.1234567891Z, 2024-03-04T10:00:00.123456789Z",
    "2024-03-04T23:00:00+23:00, 2024-03-04T00:00Z",
    "2024-03-04, 2024-03-04T00:00Z"
  })
  void readsTheSpellingsOfAlertmanager(String text, OffsetDateTime expected) {
    assertThat(Timestamps.parse(text)).contains(expected);
  }
}
