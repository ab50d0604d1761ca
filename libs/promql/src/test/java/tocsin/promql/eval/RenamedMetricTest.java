package tocsin.promql.eval;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.promql.MemorySource;

/// Scripts remove metric names at the end of a query, and a server at once.
final class RenamedMetricTest {
  @Test
  void aRangeFunctionTakesTwoNamesThatShareNoWindow() {
    var source = new MemorySource();
    source.add(Labels.of("__name__", "old"), 10_000, 2);
    source.add(Labels.of("__name__", "new"), 30_000, 3);
    var engine =
        new Engine(
            source,
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            new EngineMetrics(new PrometheusRegistry()));

    Result result =
        engine.instant(
            "sum_over_time(max_over_time({__name__=~'old|new'}[5s])[1m:10s])",
            30_000,
            Engine.QueryOptions.none());

    assertThat(((Result.Value.Vector) result.value()).samples())
        .extracting(Result.Sample::value)
        .containsExactly(5.0);
  }
}
