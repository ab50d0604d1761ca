package tocsin.server.storages;

import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import tocsin.labels.Scope;
import tocsin.promql.ScopedSelectors;
import tocsin.promql.ast.Printer;
import tocsin.promql.eval.QueryException;
import tocsin.promql.parse.Parser;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.graph.QueryResult;
import tocsin.server.ui.graph.QueryResult.Point;
import tocsin.server.ui.graph.QueryResult.Series;
import tocsin.storage.remote.QueryRequest;
import tocsin.storage.remote.QueryResponse;
import tocsin.storage.remote.RemoteErrors;

/// Sends the console's queries to a storage that has the Prometheus query API.
public final class RemoteQueries implements ConfinableQueries {
  private static final Set<String> RESULT_TYPES = Set.of("scalar", "string", "vector", "matrix");

  /// The parsed response takes many times this much memory.
  private static final int MAX_RESPONSE_MIB = 8;

  private final Forwarding.Target target;
  private final Forwarding forwarding;
  private final Optional<Scope> scope;
  private final UnaryOperator<String> rewrite;

  public RemoteQueries(Forwarding.Target target) {
    this(
        target,
        new Forwarding(new ServerOrder(target)::current),
        Optional.empty(),
        UnaryOperator.identity());
  }

  private RemoteQueries(
      Forwarding.Target target,
      Forwarding forwarding,
      Optional<Scope> scope,
      UnaryOperator<String> rewrite) {
    this.target = target;
    this.forwarding = forwarding;
    this.scope = scope;
    this.rewrite = rewrite;
  }

  @Override
  public Queries.Storage confinedTo(Scope team) {
    return new RemoteQueries(target, forwarding, Optional.of(team), rewrite);
  }

  @Override
  public Queries.Storage readBy(RuleGroupSpec group) {
    return group.scope().map(this::forRulesOf).orElse(this);
  }

  private Queries.Storage forRulesOf(Scope team) {
    return target.multiTenant()
        ? confinedTo(team)
        : new RemoteQueries(
            target,
            forwarding,
            Optional.of(team),
            query ->
                Printer.print(ScopedSelectors.replace(Parser.parse(query, target.syntax()), team)));
  }

  @Override
  public QueryResult instant(String query, Instant at) {
    return send(QueryRequest.instant(rewrite.apply(query), at));
  }

  @Override
  public QueryResult range(String query, Instant start, Instant end, Duration step) {
    String seconds = String.valueOf(step.toSeconds());
    return send(QueryRequest.range(rewrite.apply(query), start, end, seconds));
  }

  private QueryResult send(QueryRequest request) {
    byte[] form = request.form().getBytes(StandardCharsets.UTF_8);
    try (Response response =
        forwarding
            .forward(
                "POST",
                "api/v1/" + request.endpoint(),
                null,
                new ByteArrayInputStream(form),
                () -> scope)
            .orElseThrow()) {
      return parse(response.getStatus(), (byte[]) response.getEntity());
    } catch (IOException e) {
      throw failure(String.valueOf(e.getMessage()));
    }
  }

  static QueryResult parse(int status, byte[] body) {
    if (body.length > MAX_RESPONSE_MIB << 20) {
      throw failure("the result is larger than " + MAX_RESPONSE_MIB + " MiB; select fewer series");
    }
    QueryResponse response = QueryResponse.of(body);
    if (!response.isSuccess() && !response.error().isEmpty()) {
      throw failure(response.error());
    }
    if (!response.isSuccess() || !RESULT_TYPES.contains(response.resultType())) {
      throw failure(
          "the response (status %d) is not a query result: %s"
              .formatted(status, RemoteErrors.reason(body)));
    }
    var series = new ArrayList<Series>();
    try {
      response.forEachSeries(each ->
          series.add(
              new Series(
                  each.labels(), each.points().stream().map(RemoteQueries::point).toList())));
    } catch (IOException e) {
      throw failure(String.valueOf(e.getMessage()));
    }
    return new QueryResult(response.resultType(), series, response.warnings(), response.infos());
  }

  private static Point point(QueryResponse.Point point) {
    String text = point.isHistogram() ? point.value().toString() : point.value().asText();
    return new Point(point.millis(), text, point.isHistogram());
  }

  private static QueryException failure(String reason) {
    return new QueryException(QueryException.Kind.EXECUTION, "Remote storage: " + reason);
  }
}
