package tocsin.server.shadow.rules;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import tocsin.labels.Labels;

/// A series of a query result, with its values by timestamp in milliseconds. A native histogram has
/// the value NaN.
public record Series(Labels labels, NavigableMap<Long, Double> points) {
  /// Runs an instant query. Blocks.
  @FunctionalInterface
  public interface Source {
    List<Series> query(String expression, Instant at) throws IOException;
  }

  double last() {
    return points.lastEntry().getValue();
  }
}
