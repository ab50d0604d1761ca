package tocsin.server.shadow;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.duration.DurationText;

/// The parameters of a report, shared by the API and the page.
///
/// @param tolerance how much later than Alertmanager a notification may be and still match
public record ReportQuery(
    Duration since, Duration tolerance, Optional<ShadowReport.Result> result) {
  /// Parses query parameters, which are looked up by name.
  ///
  /// @throws IllegalArgumentException if one is invalid
  public static ReportQuery parse(Function<String, @Nullable String> parameters) {
    return new ReportQuery(
        duration(parameters, "since", "7d"),
        duration(parameters, "tolerance", "30s"),
        value(parameters, "result").map(ReportQuery::named));
  }

  private static Optional<String> value(
      Function<String, @Nullable String> parameters, String name) {
    return Optional.ofNullable(parameters.apply(name))
        .map(String::strip)
        .filter(text -> !text.isEmpty());
  }

  private static Duration duration(
      Function<String, @Nullable String> parameters, String name, String otherwise) {
    try {
      return DurationText.parse(value(parameters, name).orElse(otherwise));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  private static ShadowReport.Result named(String label) {
    return Stream.of(ShadowReport.Result.values())
        .filter(each -> each.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "result: expected matching, missing, extra, late, pending or" + " deliberate"));
  }

  /// The rows with the requested result.
  public List<ShadowReport.Row> select(ShadowReport report) {
    return report.rows().stream()
        .filter(row -> result.isEmpty() || result.get() == row.result())
        .toList();
  }
}
