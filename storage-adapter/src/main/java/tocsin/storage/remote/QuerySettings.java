package tocsin.storage.remote;

import java.net.URI;
import java.time.Duration;
import java.util.List;

/// Settings of a query storage.
///
/// @param servers base URLs to try in order, such as `http://prometheus:9090`
/// @param timeout for each request; also passed to the server
/// @param partial how to treat partial responses
public record QuerySettings(List<URI> servers, Duration timeout, PartialAnswers partial) {
  /// Validates the settings and copies the list.
  public QuerySettings {
    servers = List.copyOf(servers);
    if (servers.isEmpty() || timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("a query storage needs a server and a positive timeout");
    }
  }

  /// How to treat a partial response.
  public enum PartialAnswers {
    /// Fail the evaluation, so that missing series do not resolve alerts.
    FAIL,
    /// Use the response.
    ACCEPT
  }
}
