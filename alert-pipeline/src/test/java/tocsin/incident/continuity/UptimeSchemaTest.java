package tocsin.incident.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UptimeSchemaTest {
  /// The accelerated days of the soak tests end too soon to show this.
  @Test
  void aPeriodExpiresSixtyDaysAfterItsEnd() {
    Instant end = Instant.EPOCH.plus(Duration.ofDays(100));
    var period = new UptimeSchema.Period(end, Optional.empty());

    assertThat(UptimeSchema.MAP.expiresAt(Instant.EPOCH, period))
        .isEqualTo(end.plus(Duration.ofDays(60)));
  }
}
