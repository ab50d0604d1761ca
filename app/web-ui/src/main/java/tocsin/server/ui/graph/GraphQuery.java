package tocsin.server.ui.graph;

import java.time.Instant;
import java.util.Set;
import tocsin.server.ui.page.Fields;

/// The fields of the query page. Those that Prometheus has keep its parameter names, so its links
/// work.
///
/// @param threshold whether a comparison is drawn as its value and its threshold
/// @param series a selector; series that have another value for one of its labels are hidden
/// @param fired a time to mark
/// @param posted whether the expression is that of an alert whose rule runs elsewhere
record GraphQuery(
    String expr,
    boolean graph,
    String range,
    String step,
    String end,
    String storage,
    boolean threshold,
    String series,
    String fired,
    boolean posted) {
  static GraphQuery of(Fields fields) {
    return new GraphQuery(
        fields.get("g0.expr"),
        Set.of("0", "graph").contains(fields.get("g0.tab")),
        or(fields.get("g0.range_input"), "1h"),
        or(fields.get("g0.step_input"), fields.get("g0.res_step")),
        normalizeTime(or(fields.get("g0.end_input"), fields.get("g0.moment_input"))),
        fields.get("storage"),
        !fields.get("threshold").isEmpty(),
        fields.get("series"),
        fields.get("fired"),
        !fields.get("posted").isEmpty());
  }

  private static String or(String value, String fallback) {
    return value.isEmpty() ? fallback : value;
  }

  /// The time picker needs RFC 3339. An invalid time is reported when the query runs.
  private static String normalizeTime(String text) {
    try {
      return TimeRange.parseTime(text).map(Instant::toString).orElse("");
    } catch (IllegalArgumentException _) {
      return text;
    }
  }
}
