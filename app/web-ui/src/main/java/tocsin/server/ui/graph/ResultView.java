package tocsin.server.ui.graph;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.parse.Parser;
import tocsin.server.ui.graph.QueryResult.Point;
import tocsin.server.ui.graph.QueryResult.Series;

/// Runs a query and holds its result as table rows or as data for a plot.
final class ResultView {
  private static final int MAX_ROWS = 1_000;
  private static final int MAX_VALUES = 50;
  private static final int MAX_LINES = 100;

  private final Set<String> warnings = new LinkedHashSet<>();
  private final Set<String> infos = new LinkedHashSet<>();
  private final List<Matcher> focus;

  private ResultView(String selector) {
    focus = selector.isEmpty() ? List.of() : Parser.selector(selector);
  }

  /// The result.
  ///
  /// @param plot JSON for the script; empty for a table
  record Model(
      boolean noData,
      String summary,
      Set<String> warnings,
      Set<String> infos,
      List<Row> rows,
      String plot) {}

  /// A series in the table.
  ///
  /// @param earlier how many values are left out; empty for none
  record Row(String metric, List<Label> labels, List<Sample> samples, String earlier) {}

  record Label(String label, String content) {}

  record Sample(String content, String time) {}

  static Model run(GraphQuery query, Queries.Storage storage, Instant now) {
    TimeRange range = TimeRange.parse(query.range(), query.end());
    Instant end = range.end().orElse(now);
    var view = new ResultView(query.series());
    return query.graph()
        ? view.graph(query, storage, end.minus(range.length()), end, range.step(query.step()))
        : view.table(storage.instant(query.expr(), end));
  }

  private Model table(QueryResult result) {
    List<Row> rows =
        visible(result, MAX_ROWS).stream().map(series -> row(series, result.type())).toList();
    return new Model(rows.isEmpty(), summary(rows.size(), result), warnings, infos, rows, "");
  }

  private static Row row(Series series, String type) {
    var labels = new ArrayList<Label>();
    series
        .labels()
        .without(Set.of(Labels.METRIC_NAME))
        .forEachLabel((name, value) -> labels.add(new Label(name, value)));
    List<Point> points = series.points();
    int earlier = Math.max(0, points.size() - MAX_VALUES);
    List<Sample> samples =
        points.subList(earlier, points.size()).stream()
            .map(point ->
                new Sample(
                    point.value(),
                    type.equals("matrix") ? Instant.ofEpochMilli(point.millis()).toString() : ""))
            .toList();
    String unlabelled = type.equals("scalar") || type.equals("string") ? type : "{}";
    return new Row(
        series.labels().isEmpty() ? unlabelled : series.labels().get(Labels.METRIC_NAME),
        labels,
        samples,
        earlier == 0 ? "" : String.valueOf(earlier));
  }

  private Model graph(
      GraphQuery query, Queries.Storage storage, Instant start, Instant end, Duration step) {
    var condition =
        query.threshold()
            ? Subexpressions.condition(query.expr())
            : new Subexpressions.Condition(query.expr(), List.of());
    var plot =
        JsonNodeFactory.instance
            .objectNode()
            .put("start", start.toEpochMilli())
            .put("end", end.toEpochMilli())
            .put("step", step.toMillis());
    TimeRange.parseTime(query.fired()).ifPresent(time -> plot.put("fired", time.toEpochMilli()));
    ArrayNode lines = plot.putArray("series");
    QueryResult result = storage.range(condition.value(), start, end, step);
    List<Series> shown = visible(result, MAX_LINES);
    shown.forEach(
        series -> addLine(lines, name(series.labels(), condition.value()), series, false));
    for (String threshold : condition.thresholds()) {
      for (Series series : visible(storage.range(threshold, start, end, step), MAX_LINES)) {
        addLine(lines, "Threshold: " + name(series.labels(), threshold), series, true);
      }
    }
    return new Model(
        shown.isEmpty(),
        summary(shown.size(), result) + ", step " + DurationText.format(step),
        warnings,
        infos,
        List.of(),
        plot.toString());
  }

  private void addLine(ArrayNode lines, String name, Series series, boolean threshold) {
    ArrayNode points =
        lines.addObject().put("name", name).put("threshold", threshold).putArray("points");
    for (Point point : series.points()) {
      if (point.histogram()) {
        infos.add(
            "Native histograms are not drawn. Use histogram_quantile or" + " histogram_count.");
        continue;
      }
      Double value = Doubles.tryParse(point.value());
      if (value != null && Double.isFinite(value)) {
        points.addArray().add(point.millis()).add(value);
      } else {
        infos.add("The value " + point.value() + " cannot be drawn. The table shows it.");
      }
    }
  }

  private static String name(Labels labels, String expression) {
    Labels others = labels.without(Set.of(Labels.METRIC_NAME));
    return labels.isEmpty()
        ? expression
        : labels.get(Labels.METRIC_NAME) + (others.isEmpty() ? "" : others.toString());
  }

  private static String summary(int shown, QueryResult result) {
    int total = result.series().size();
    return (shown < total ? shown + " of " : "") + total + " series";
  }

  /// Relabelling can leave an alert with labels that no series has. Then all series are shown.
  private List<Series> visible(QueryResult result, int limit) {
    warnings.addAll(result.warnings());
    infos.addAll(result.infos());
    List<Series> series =
        result.series().stream().filter(this::isInFocus).limit(limit + 1L).toList();
    if (series.isEmpty() && !result.series().isEmpty()) {
      infos.add("No series has the selected labels, so all are shown.");
      series = result.series();
    }
    if (series.size() > limit) {
      infos.add("Only the first " + limit + " series are shown.");
    }
    return series.subList(0, Math.min(limit, series.size()));
  }

  private boolean isInFocus(Series series) {
    return focus.stream()
        .allMatch(
            matcher -> !series.labels().has(matcher.name()) || matcher.matches(series.labels()));
  }
}
