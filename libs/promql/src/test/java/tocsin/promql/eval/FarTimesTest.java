package tocsin.promql.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.promql.MemorySource;
import tocsin.promql.eval.Engine.QueryOptions;

/// Extreme times, steps and durations.
final class FarTimesTest {
  /// The last second that JavaScript knows as a whole number.
  private static final long ALL_TIME = 9_007_199_254_740_991_000L;

  private final MemorySource source = new MemorySource();
  private final Engine engine =
      new Engine(
          source,
          EngineOptions.SCRIPTS,
          Engine.Limits.SERVER,
          new EngineMetrics(new PrometheusRegistry()));

  FarTimesTest() {
    for (int i = 0; i <= 40; i++) {
      source.add(Labels.of("__name__", "m"), i * 15_000L, i);
    }
  }

  private int count(String query, long at) {
    return ((Result.Value.Vector) engine.instant(query, at, QueryOptions.none()).value())
        .samples()
        .size();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 60_000, 8_000_000_000L})
  void allOfTimeHasTooManySteps(long step) {
    assertThatThrownBy(() -> engine.range("1", -ALL_TIME, ALL_TIME, step, QueryOptions.none()))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining("too many samples");
  }

  @Test
  void theWidestRangeWorksWithLargeSteps() {
    long step = 9_000_000_000_000L;
    Result result = engine.range("time()", -ALL_TIME, ALL_TIME, step, QueryOptions.none());
    var times = ((Result.Value.Matrix) result.value()).series().getFirst().points();
    assertThat(times).hasSize(2_001_600);
    assertThat(times.timestampMillis(0)).isEqualTo(-ALL_TIME);
    assertThat(times.timestampMillis(2_001_599)).isBetween(ALL_TIME - step, ALL_TIME);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "m",
        "m offset 292y",
        "m offset -292y",
        "m @ 9.2e15",
        "m @ -9.2e15 offset 292y",
        "rate(m[292y])",
        "max_over_time(m[292y:100y] offset 292y)",
        "max_over_time(max_over_time(m[292y:100y])[292y:100y])",
        "timestamp(m)"
      })
  void distantTimesHaveNoSamples(String query) {
    assertThat(count(query, -ALL_TIME)).isZero();
    assertThat(count(query, ALL_TIME)).isZero();
  }

  @Test
  void longRangesIncludeAllSamples() {
    assertThat(count("count_over_time(m[292y])", 600_000)).isOne();
    assertThat(count("m offset -292y", 600_000 - 292L * 31_536_000_000L)).isOne();
  }

  @ParameterizedTest
  @ValueSource(longs = {Long.MIN_VALUE, Long.MAX_VALUE})
  void timesThatCouldOverflowAreRejected(long at) {
    assertThatThrownBy(() -> engine.instant("m", at, QueryOptions.none()))
        .isInstanceOf(QueryException.class)
        .hasMessage("time " + at + " ms is out of range");
  }

  @Test
  void subqueriesWithoutSeriesRespectTheSampleLimit() {
    assertThatThrownBy(() -> count("sum_over_time(vector(1)[5w:1ms])", 600_000))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining("too many samples");
  }

  @Test
  void stepsShorterThanAMillisecondAreRefused() {
    assertThatThrownBy(() -> count("max_over_time(m[5m:0.0001])", 600_000))
        .isInstanceOf(QueryException.class)
        .hasMessage("the step of a subquery is shorter than a millisecond");
  }
}
