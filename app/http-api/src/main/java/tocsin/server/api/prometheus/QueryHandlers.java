package tocsin.server.api.prometheus;

import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.glassfish.jersey.uri.UriComponent;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Role;
import tocsin.promql.eval.Cancellation;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Engine.QueryOptions;
import tocsin.promql.eval.QueryException;
import tocsin.promql.eval.Result;
import tocsin.promql.parse.ParseException;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.ClientWatch.Watching;
import tocsin.server.http.Compression;
import tocsin.server.http.FastPathHandler;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoping;
import tocsin.server.http.SlowClientLimiter;

/// `/api/v1/query` and `/api/v1/query_range`. Jersey costs more than a small query does.
public final class QueryHandlers {
  static final String INSTANT_PATH = "/api/v1/query";
  static final String RANGE_PATH = "/api/v1/query_range";

  /// Prometheus's limit: enough for a week at a resolution of one minute.
  private static final long MAX_POINTS = 11_000;

  private static final String TRUNCATED = "results truncated due to limit";

  private final Engine engine;
  private final Forwarder forwarder;
  private final ClientWatch clients;
  private final InstantSource clock;

  /// Queries for this engine.
  ///
  /// @param clients a query whose client hangs up is cancelled
  public QueryHandlers(
      Engine engine, Forwarder forwarder, ClientWatch clients, InstantSource clock) {
    this.engine = engine;
    this.forwarder = forwarder;
    this.clients = clients;
    this.clock = clock;
  }

  /// Sends queries to a remote storage, if the API is configured to read one.
  @FunctionalInterface
  public interface Forwarder {
    /// The remote response; empty, with `body` unread, if the request is to be served locally.
    ///
    /// @param query the URL's encoded query string
    Optional<Response> forward(String method, String path, @Nullable String query, InputStream body)
        throws IOException;
  }

  /// The handler of instant queries.
  public FastPathHandler instantHandler() {
    return new Endpoint(INSTANT_PATH, this::query);
  }

  /// The handler of range queries.
  public FastPathHandler rangeHandler() {
    return new Endpoint(RANGE_PATH, this::range);
  }

  private final class Endpoint implements FastPathHandler {
    private final Route route;
    private final BiFunction<Parameters, Request, Response> local;

    Endpoint(String path, BiFunction<Parameters, Request, Response> local) {
      this.route =
          new Route(
              path,
              Set.of("GET", "HEAD", "POST"),
              Role.VIEWER,
              Scoping.CONFINED,
              new PromConventions(),
              /* priority= */ false);
      this.local = local;
    }

    @Override
    public Route route() {
      return route;
    }

    @Override
    public Response handle(Request request, InputStream body) throws IOException {
      // Clients such as curl leave braces and quotes unescaped.
      String raw = request.getHttpURI().getQuery();
      String query =
          raw == null ? null : UriComponent.contextualEncode(raw, UriComponent.Type.QUERY);
      Optional<Response> remote = forwarder.forward(request.getMethod(), route.path(), query, body);
      if (remote.isPresent()) {
        return remote.get();
      }
      return local.apply(Parameters.of(UriComponent.decodeQuery(query, true), body), request);
    }

    @Override
    public void addHeaders(HttpFields request, HttpFields.Mutable response) {
      PromConventions.addHeaders(request.contains(HttpHeader.ORIGIN), response::add);
    }

    @Override
    public OutputStream encode(HttpFields request, HttpFields.Mutable response, OutputStream out)
        throws IOException {
      String encoding =
          PromConventions.encoding(
              String.join(",", request.getValuesList(HttpHeader.ACCEPT_ENCODING)));
      if (encoding.isEmpty()) {
        return out;
      }
      response.put(HttpHeader.CONTENT_ENCODING, encoding);
      return Compression.of(encoding, out);
    }
  }

  private Response query(Parameters parameters, Request client) {
    int limit = parameters.limit();
    Instant at = parameters.time("time").orElseGet(clock::instant);
    String query = parameters.text("query");
    return respond(
        parameters,
        limit,
        client,
        queryOptions -> confined(query).instant(query, at.toEpochMilli(), queryOptions));
  }

  private Response range(Parameters parameters, Request client) {
    int limit = parameters.limit();
    long start = parameters.requiredTime("start").toEpochMilli();
    long end = parameters.requiredTime("end").toEpochMilli();
    if (end < start) {
      throw PromException.parameter("end", "end timestamp must not be before start time");
    }
    long step = parameters.requiredDuration("step").toMillis();
    if (step <= 0) {
      throw PromException.parameter(
          "step",
          "zero or negative query resolution step widths are not accepted. Try a positive"
              + " integer");
    }
    // The difference can overflow a signed long.
    if (Long.compareUnsigned(Long.divideUnsigned(end - start, step), MAX_POINTS) > 0) {
      throw PromException.badData(
          "exceeded maximum resolution of 11,000 points per timeseries. Try decreasing"
              + " the query resolution (?step=XX)");
    }
    String query = parameters.text("query");
    return respond(
        parameters,
        limit,
        client,
        queryOptions -> confined(query).range(query, start, end, step, queryOptions));
  }

  private Engine confined(String query) {
    Engine own = RequestScope.current().map(engine::confinedTo).orElse(engine);
    return RequestScope.tenant().map(tenants -> own.forTenants(tenants, query)).orElse(own);
  }

  private static QueryOptions queryOptions(Parameters parameters, Cancellation cancellation) {
    Duration timeout = parameters.duration("timeout").orElse(null);
    Duration lookback = parameters.duration("lookback_delta").orElse(null);
    return new QueryOptions(timeout, lookback, cancellation);
  }

  private interface Evaluation {
    Result run(QueryOptions queryOptions);
  }

  private Response respond(
      Parameters parameters, int limit, Request client, Evaluation evaluation) {
    long began = System.nanoTime();
    var cancellation = new Cancellation();
    QueryOptions queryOptions = queryOptions(parameters, cancellation);
    Result result;
    try (Watching _ = clients.watch(client, cancellation::cancel)) {
      result = run(evaluation, queryOptions);
    }
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    var warnings = new ArrayList<>(result.warnings());
    Result.Value value = ResultWriter.limited(result.value(), limit);
    if (!value.equals(result.value())) {
      warnings.add(TRUNCATED);
    }
    if (!engine.hasRoomToWrite(value)) {
      throw new PromException(
          PromException.Kind.BUSY, "too many large responses are being sent; try again later");
    }
    boolean stats = !parameters.text("stats").isEmpty();
    return Envelope.data(
        json -> {
          json.writeStartObject();
          try (Engine.Holding _ = engine.holding(value, () -> SlowClientLimiter.abort(client))) {
            ResultWriter.result(json, value);
          }
          if (stats) {
            ResultWriter.stats(json, result.stats(), took);
          }
          json.writeEndObject();
        },
        warnings,
        result.infos());
  }

  private static Result run(Evaluation evaluation, QueryOptions queryOptions) {
    try {
      return evaluation.run(queryOptions);
    } catch (ParseException e) {
      throw PromException.parameter("query", String.valueOf(e.getMessage()));
    } catch (QueryException e) {
      PromException.Kind kind =
          switch (e.kind()) {
            case EXECUTION -> PromException.Kind.EXECUTION;
            case TIMEOUT -> PromException.Kind.TIMEOUT;
            case CANCELED -> PromException.Kind.CANCELED;
            case STORAGE -> PromException.Kind.INTERNAL;
            case BUSY -> PromException.Kind.BUSY;
          };
      throw new PromException(kind, String.valueOf(e.getMessage()));
    }
  }
}
