package tocsin.server.explain;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import tocsin.labels.Labels;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.Result;
import tocsin.rules.SampleSink;
import tocsin.rules.memory.MemorySeries;
import tocsin.server.explain.RuleSource.Value;

/// Samples in memory, and queries on them.
public final class TestSamples {
  public static final Instant NOW = Instant.parse("2026-01-05T03:00:00Z");

  private final MemorySeries samples = new MemorySeries();
  private final Engine engine =
      new Engine(
          samples,
          EngineOptions.SERVER,
          Engine.Limits.SERVER,
          new EngineMetrics(new PrometheusRegistry()));

  public void add(Labels series, Instant at, double value) {
    samples.append(List.of(new SampleSink.Sample(series, at.toEpochMilli(), value)));
  }

  /// Adds 30 samples.
  ///
  /// @param ago the age of the last one, in seconds
  /// @param value gives the value of each index
  public void add(Labels series, int everySeconds, int ago, IntToDoubleFunction value) {
    for (int i = 0; i < 30; i++) {
      add(series, NOW.minusSeconds(ago + (29L - i) * everySeconds), value.applyAsDouble(i));
    }
  }

  public List<Value> query(String expression, Instant at) {
    return switch (engine
        .instant(expression, at.toEpochMilli(), Engine.QueryOptions.none())
        .value()) {
      case Result.Value.Vector(var vector) ->
          vector.stream().map(each -> new Value(each.labels(), each.value())).toList();
      case Result.Value.Scalar(_, double value) -> List.of(new Value(Labels.EMPTY, value));
      case Result.Value.Matrix(var matrix) ->
          matrix.stream()
              .map(each ->
                  new Value(
                      each.labels(),
                      each.points().getLast().value(),
                      each.points().stream()
                          .map(point -> Instant.ofEpochMilli(point.timestampMillis()))
                          .toList()))
              .toList();
      case Result.Value.Text _ -> throw new AssertionError(expression);
    };
  }
}
