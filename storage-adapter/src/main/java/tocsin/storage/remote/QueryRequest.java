package tocsin.storage.remote;

import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/// A request to Prometheus's query API. [QueryResponse] reads what comes back.
///
/// @param endpoint the path after `api/v1/`
/// @param form the encoded parameters, to be posted
public record QueryRequest(String endpoint, String form) {
  /// An instant query at the server's current time.
  public static QueryRequest instant(String query) {
    return of("query", query, "");
  }

  public static QueryRequest instant(String query, Instant at) {
    return of("query", query, "&time=" + seconds(at));
  }

  /// A range query, whose step is a number of seconds or a duration such as `1m`.
  public static QueryRequest range(String query, Instant start, Instant end, String step) {
    return of(
        "query_range",
        query,
        "&start=" + seconds(start) + "&end=" + seconds(end) + "&step=" + step);
  }

  private static QueryRequest of(String endpoint, String query, String times) {
    return new QueryRequest(
        endpoint, "query=" + URLEncoder.encode(query, StandardCharsets.UTF_8) + times);
  }

  private static String seconds(Instant time) {
    return BigDecimal.valueOf(time.getEpochSecond())
        .add(BigDecimal.valueOf(time.getNano(), 9))
        .stripTrailingZeros()
        .toPlainString();
  }
}
