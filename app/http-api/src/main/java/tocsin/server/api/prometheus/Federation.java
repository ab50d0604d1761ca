package tocsin.server.api.prometheus;

import java.util.List;
import tocsin.labels.Matcher;
import tocsin.promql.source.SourceException;

/// Serves the newest samples to a scraper.
@FunctionalInterface
public interface Federation {
  /// Selects the series that match any selector. Blocks.
  ///
  /// @param accepted the items of the `Accept` header, best first
  Page select(List<List<Matcher>> selectors, List<String> accepted) throws SourceException;

  /// The selected samples in an exposition format.
  record Page(String contentType, RemoteRead.Body body) {}
}
