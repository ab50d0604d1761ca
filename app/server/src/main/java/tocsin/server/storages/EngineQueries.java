package tocsin.server.storages;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Result;
import tocsin.promql.histogram.HistogramText;
import tocsin.promql.value.FloatHistogram;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.api.prometheus.Numbers;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.graph.QueryResult;
import tocsin.server.ui.graph.QueryResult.Point;
import tocsin.server.ui.graph.QueryResult.Series;

/// Evaluates the console's queries in this process.
public record EngineQueries(Engine engine) implements ConfinableQueries {
  @Override
  public Queries.Storage confinedTo(Scope scope) {
    return new EngineQueries(engine.confinedTo(scope));
  }

  @Override
  public Queries.Storage readBy(RuleGroupSpec group) {
    return new EngineQueries(SourceGroups.engineOf(group, engine));
  }

  @Override
  public QueryResult instant(String query, Instant at) {
    return convert(engine.instant(query, at.toEpochMilli(), Engine.QueryOptions.none()));
  }

  @Override
  public QueryResult range(String query, Instant start, Instant end, Duration step) {
    return convert(
        engine.range(
            query,
            start.toEpochMilli(),
            end.toEpochMilli(),
            step.toMillis(),
            Engine.QueryOptions.none()));
  }

  private static QueryResult convert(Result result) {
    return switch (result.value()) {
      case Result.Value.Scalar(long at, double value) ->
          of(result, "scalar", unlabelled(point(at, value, null)));
      case Result.Value.Text(long at, String text) ->
          of(result, "string", unlabelled(new Point(at, text, false)));
      case Result.Value.Vector(var samples) ->
          of(result, "vector", Lists.transform(samples, EngineQueries::fromSample));
      case Result.Value.Matrix(var series) ->
          of(result, "matrix", Lists.transform(series, EngineQueries::fromSeries));
    };
  }

  private static QueryResult of(Result result, String type, List<Series> series) {
    return new QueryResult(type, series, result.warnings(), result.infos());
  }

  private static List<Series> unlabelled(Point point) {
    return List.of(new Series(Labels.EMPTY, List.of(point)));
  }

  private static Series fromSample(Result.Sample sample) {
    return new Series(
        sample.labels(),
        List.of(point(sample.timestampMillis(), sample.value(), sample.histogram())));
  }

  private static Series fromSeries(Result.Series series) {
    return new Series(
        series.labels(),
        Lists.transform(
            series.points(),
            each -> point(each.timestampMillis(), each.value(), each.histogram())));
  }

  private static Point point(long at, double value, @Nullable FloatHistogram histogram) {
    return new Point(
        at,
        histogram == null ? Numbers.sample(value) : HistogramText.text(histogram),
        histogram != null);
  }
}
