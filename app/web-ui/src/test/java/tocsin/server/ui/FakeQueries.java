package tocsin.server.ui;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.eval.QueryException;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.graph.QueryResult;
import tocsin.server.ui.graph.QueryResult.Point;
import tocsin.server.ui.graph.QueryResult.Series;

/// Returns the same series for every query, and records the queries.
public final class FakeQueries implements Queries, Queries.Storage {
  final List<String> received = new ArrayList<>();
  private final List<Series> series = new ArrayList<>();
  String error = "";

  void add(Labels labels, String value) {
    series.add(new Series(labels, List.of(new Point(1_000, value, false))));
  }

  @Override
  public List<String> storages() {
    return List.of("local");
  }

  @Override
  public String storageOf(RuleGroupSpec group) {
    return "local";
  }

  @Override
  public Queries.Storage storageFor(Optional<Scope> scope, String name, String expression) {
    return this;
  }

  @Override
  public QueryResult instant(String query, Instant at) {
    return result("vector", query + " @ " + at);
  }

  @Override
  public QueryResult range(String query, Instant start, Instant end, Duration step) {
    return result("matrix", query + " " + start + " to " + end + " each " + step);
  }

  private QueryResult result(String type, String request) {
    received.add(request);
    if (!error.isEmpty()) {
      throw new QueryException(QueryException.Kind.EXECUTION, error);
    }
    return new QueryResult(type, series, List.of(), List.of());
  }
}
