package tocsin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AlertLimitsTest {
  /// Otherwise a few hundred short alerts would block new ones for hours.
  @ParameterizedTest
  @CsvSource({"100, 50100", "50000, 100000", "1000000, 2000000", "2147483647, 4294967294"})
  void resolvedAlertsHaveTheirOwnLimitWithAMinimum(int total, long most) {
    assertThat(AlertLimits.maxStored(total)).isEqualTo(most);
  }
}
