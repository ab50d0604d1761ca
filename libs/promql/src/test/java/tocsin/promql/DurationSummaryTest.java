package tocsin.promql;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DurationSummaryTest {
  private long now;
  private final DurationSummary summary = new DurationSummary(() -> now, 0.9);

  /// The count, the sum and the quantile.
  private List<Double> scrapeAt(int minute) {
    now = Duration.ofMinutes(minute).toNanos();
    var values = new ArrayList<Double>();
    summary.report((count, sum, quantiles, _) ->
        values.addAll(List.of((double) count, sum, quantiles.get(0).getValue())));
    return values;
  }

  @Test
  void quantilesAreCloseAndForgetOldObservationsWhileTotalsDoNot() {
    for (int seconds = 0; seconds < 100; seconds++) {
      summary.observe(Duration.ofSeconds(seconds).toNanos());
    }
    assertThat(scrapeAt(5).getLast()).isBetween(89 * 0.96, 89 * 1.04);
    assertThat(scrapeAt(10)).containsExactly(100.0, 4_950.0, Double.NaN);
  }
}
