package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.promql.eval.QueryException;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.QueryString;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.rulecheck.CheckTarget;
import tocsin.storage.remote.QueryRequest;
import tocsin.storage.remote.QueryResponse;
import tocsin.storage.remote.QueryResponse.Point;
import tocsin.storage.remote.QueryResponse.Series;

/// Reads live data through Prometheus's HTTP API, which Tocsin has too.
final class PrometheusTarget implements CheckTarget {
  /// The errors that are about one query, as opposed to the server or the credentials.
  private static final Set<String> QUERY_ERRORS = Set.of("bad_data", "execution", "timeout", "422");

  private final ApiServer server;
  private final Map<String, Set<String>> types = new HashMap<>();
  private final Instant time;

  /// Takes the time of all queries from the server, whose clock may differ.
  ///
  /// @throws CommandException if the server does not evaluate queries
  PrometheusTarget(ApiServer server) {
    this.server = server;
    try {
      this.time =
          series(send(QueryRequest.instant("vector(time())"))).stream()
              .flatMap(series -> times(series).stream())
              .findFirst()
              .orElseThrow(() -> new QueryException("it has no result"));
    } catch (QueryException e) {
      throw new CommandException("--url: the server cannot evaluate a query: " + e.getMessage());
    }
  }

  @Override
  public List<Value> query(String expression) {
    QueryResponse response = send(QueryRequest.instant(expression, time));
    boolean matrix = response.resultType().equals("matrix");
    return series(response).stream()
        .map(each ->
            matrix
                ? new Value(each.labels(), Double.NaN, times(each))
                : new Value(each.labels(), each.points().getFirst().numberOrNaN()))
        .toList();
  }

  private QueryResponse send(QueryRequest request) {
    ApiServer.Response response = server.query(request);
    QueryResponse body = response.asPrometheus();
    if (body.isSuccess()) {
      return body;
    }
    if (QUERY_ERRORS.contains(body.errorType())) {
      throw new QueryException(body.error());
    }
    throw new CommandException(
        "--url: the server answered a query with status "
            + response.status()
            + switch (response.status()) {
              case 401, 403 -> "; give credentials in the URL or with --http.config.file";
              case 200, 404, 405 ->
                  "; expected the address of Tocsin or of a Prometheus API," + " without /api/v1";
              default -> body.error().isEmpty() ? "" : ": " + body.error();
            });
  }

  private static List<Series> series(QueryResponse response) {
    try {
      return response.series();
    } catch (IOException e) {
      throw new QueryException(String.valueOf(e.getMessage()));
    }
  }

  private static List<Instant> times(Series series) {
    return series.points().stream().map(Point::millis).map(Instant::ofEpochMilli).toList();
  }

  @Override
  public Set<String> types(String metric) {
    return types.computeIfAbsent(
        metric,
        _ ->
            Set.copyOf(
                optional("/api/v1/metadata" + QueryString.of(List.of(Map.entry("metric", metric))))
                    .path("data")
                    .path(metric)
                    .findValuesAsText("type")));
  }

  /// Reads an endpoint that not every server has; a missing node if this one does not.
  JsonNode optional(String path) {
    ApiServer.Response response = server.get(path);
    if (response.status() >= 500 && response.status() != 501) {
      throw new CommandException(
          "--url: the server answered " + path + " with status " + response.status());
    }
    return response.status() == 200 ? response.asPrometheus().json() : MissingNode.getInstance();
  }
}
