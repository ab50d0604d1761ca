package tocsin.promql.eval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.promql.MemorySource;
import tocsin.promql.eval.Engine.QueryOptions;

/// Calls that make long labels of short ones.
final class LongLabelsTest {
  private static final String JOIN = "label_join(%s, 'x', '', 'x', 'x')";
  private static final String REPLACE = "label_replace(%s, 'x', '$1$1', 'x', '(.*)')";
  private static final int SERIES = 200;
  private static final Engine.Limits LIMITS =
      new Engine.Limits(1_000, 200_000, 200_000, Duration.ofMinutes(2), 1, 1);

  private final MemorySource source = new MemorySource();
  private final Engine engine =
      new Engine(source, EngineOptions.SERVER, LIMITS, new EngineMetrics(new PrometheusRegistry()));

  private Labels ask(String call, int times, String selector) {
    String query = selector;
    for (int i = 0; i < times; i++) {
      query = call.formatted(query);
    }
    Result result = engine.instant(query, 0, QueryOptions.none());
    return ((Result.Value.Vector) result.value()).samples().getFirst().labels();
  }

  @ParameterizedTest
  @ValueSource(strings = {JOIN, REPLACE})
  void aValueDoublesUntilItIsTooLong(String call) {
    source.add(Labels.of("__name__", "m", "x", "tenletters"), 0, 1);
    assertThat(ask(call, 16, "m").get("x")).hasSize(10 << 16);
    assertThatThrownBy(() -> ask(call, 30, "m"))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining("would make a label value of more than 1048576 characters");
  }

  @Test
  void oneTemplateCannotMakeItTooLongEither() {
    source.add(Labels.of("__name__", "m", "x", "y".repeat(1_000)), 0, 1);
    String call = "label_replace(%s, 'x', '" + "$1".repeat(10_000) + "', 'x', '(.*)')";
    assertThatThrownBy(() -> ask(call, 1, "m"))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining("label_replace() would make a label value");
  }

  @Test
  void longValuesOfManySeriesCountAsSamples() {
    for (int i = 0; i < SERIES; i++) {
      source.add(Labels.of("__name__", "m", "x", "tenletters", "i", "" + i), 0, 1);
    }
    assertThatThrownBy(() -> ask(JOIN, 12, "m"))
        .isInstanceOf(QueryException.class)
        .hasMessageContaining("too many samples");
  }
}
