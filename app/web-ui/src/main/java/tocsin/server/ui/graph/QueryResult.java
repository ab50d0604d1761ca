package tocsin.server.ui.graph;

import java.util.List;
import tocsin.labels.Labels;

/// A result of any PromQL type, from the local engine or a remote one. The lists may be views that
/// convert elements on access.
///
/// @param type `scalar`, `string`, `vector` or `matrix`
public record QueryResult(
    String type, List<Series> series, List<String> warnings, List<String> infos) {
  /// Has one point, except in a matrix.
  public record Series(Labels labels, List<Point> points) {}

  /// A sample.
  ///
  /// @param value as the API writes it, or the description of a native histogram
  public record Point(long millis, String value, boolean histogram) {}
}
