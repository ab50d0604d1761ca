package tocsin.storage.remote;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.promql.ScopedSelectors;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.LogExpression;
import tocsin.rules.group.ScopedExpressions;
import tocsin.rules.promql.Selectors;

/// Expressions evaluated by a server with Prometheus's HTTP API, or by one for logs. PromQL is
/// checked locally, so rule files load without the network. Other languages are passed on as
/// written.
///
/// Connection failures, 5xx and 429 fail over to the next server; query errors are final. A failure
/// is never an empty result.
public final class RemoteExpressions implements Expressions {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteExpressions.class);
  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/x-www-form-urlencoded", "Accept", "application/json");

  /// Without this parameter, VictoriaMetrics evaluates 30 s before the requested time. Most other
  /// servers ignore it, but some reject it.
  private static final String NO_CACHE = "nocache";

  /// The size of parsed JSON, as a multiple of its text.
  private static final long PARSED_SIZE = 10;

  private final QuerySettings settings;
  private final MemoryPool memory;
  private final Transport transport;
  private final ParserOptions syntax;

  /// The servers that reject [#NO_CACHE].
  private final Set<URI> strictServers;

  /// The URLs of the few endpoints of each server.
  private final Map<Map.Entry<URI, String>, URI> urls;

  /// Whether the servers keep teams apart by a header, and not by a label.
  private final boolean multiTenant;

  /// The scope whose matcher each selector gets.
  private final Optional<Scope> selected;

  private final Dialect dialect;

  /// What a storage's language and a group's keys add to a query.
  ///
  /// @param interval the range of a LogsQL query that has none
  private record Dialect(QueryLanguage language, Duration interval, RuleGroupSpec.Extensions keys) {
    static final Dialect PLAIN =
        new Dialect(QueryLanguage.PROMQL, Duration.ofMinutes(1), RuleGroupSpec.Extensions.NONE);

    Dialect of(RuleGroupSpec group) {
      return language.readsLogs() || group.extensions().changesRequests()
          ? new Dialect(language, group.interval().orElse(interval), group.extensions())
          : this;
    }

    String parameters() {
      var form = new StringBuilder();
      keys.parameters()
          .forEach((name, values) ->
              values.forEach(value ->
                  form.append('&')
                      .append(LogQueries.encoded(name))
                      .append('=')
                      .append(LogQueries.encoded(value))));
      return form.toString();
    }
  }

  /// Expressions whose responses count against a memory pool while they are parsed.
  public RemoteExpressions(
      QuerySettings settings, Transport transport, ParserOptions syntax, MemoryPool memory) {
    this.memory = memory;
    this.settings = settings;
    this.transport = transport;
    this.syntax = syntax;
    this.strictServers = ConcurrentHashMap.newKeySet();
    this.urls = new ConcurrentHashMap<>();
    this.multiTenant = false;
    this.selected = Optional.empty();
    this.dialect = Dialect.PLAIN;
  }

  private RemoteExpressions(
      RemoteExpressions other,
      Transport transport,
      boolean multiTenant,
      Optional<Scope> selected,
      Dialect dialect) {
    this.dialect = dialect;
    this.memory = other.memory;
    this.settings = other.settings;
    this.transport = transport;
    this.syntax = other.syntax;
    this.strictServers = other.strictServers;
    this.urls = other.urls;
    this.multiTenant = multiTenant;
    this.selected = selected;
  }

  /// Returns a copy whose groups name their scope in the header `X-Scope-OrgID`, and not in their
  /// selectors.
  public RemoteExpressions withTenants() {
    return new RemoteExpressions(this, transport, true, selected, dialect);
  }

  /// Returns a copy for servers with another language.
  public RemoteExpressions in(QueryLanguage language) {
    return with(new Dialect(language, dialect.interval(), dialect.keys()));
  }

  private RemoteExpressions with(Dialect other) {
    return new RemoteExpressions(this, transport, multiTenant, selected, other);
  }

  /// Copies for one group are equal, so that a reload leaves it running.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RemoteExpressions that && identity().equals(that.identity());
  }

  @Override
  public int hashCode() {
    return identity().hashCode();
  }

  private List<Object> identity() {
    return List.of(settings, transport, multiTenant, selected, dialect);
  }

  @Override
  public Expressions expressionsOf(RuleGroupSpec group) {
    RemoteExpressions own = with(dialect.of(group));
    return group
        .scope()
        .<Expressions>map(
            scope -> new ScopedExpressions(own, scope, own.confinedTo(scope)).onTenant(multiTenant))
        .orElse(own);
  }

  private RemoteExpressions confinedTo(Scope scope) {
    return multiTenant
        ? new RemoteExpressions(this, transport.forTenants(scope), true, Optional.empty(), dialect)
        : new RemoteExpressions(this, transport, false, Optional.of(scope), dialect);
  }

  @Override
  public Expression compile(String text) {
    if (dialect.language().readsLogs()) {
      return new OnLogs(text);
    }
    boolean mayPassOn = dialect.language() == QueryLanguage.METRICSQL && selected.isEmpty();
    // Printing would quote these names, which MetricsQL has always read without quotes.
    if (mayPassOn && Parser.hasUnquotedUtf8Names(text)) {
      return new Unparsed(text);
    }
    Expr written;
    try {
      written = Parser.parse(text, syntax);
    } catch (IllegalArgumentException e) {
      if (mayPassOn) {
        return new Unparsed(text);
      }
      throw e;
    }
    return new Remote(
        selected.map(scope -> ScopedSelectors.replace(written, scope)).orElse(written));
  }

  @Override
  public Expression probe() {
    return dialect.language().readsLogs() ? new LogsProbe() : Expressions.super.probe();
  }

  /// A server does not say whether a query found samples, so asking again would show nothing.
  private abstract class OnServer implements Expression {
    @Override
    public QueryLanguage language() {
      return dialect.language();
    }

    @Override
    public boolean hasData(long atMillis) {
      return true;
    }
  }

  private final class Unparsed extends OnServer {
    private final String query;

    Unparsed(String query) {
      this.query = query;
    }

    @Override
    public String canonical() {
      return query.strip();
    }

    @Override
    public List<Sample> evaluate(long atMillis) throws EvaluationException {
      return request(QueryRequest.instant(query, Instant.ofEpochMilli(atMillis)), false);
    }
  }

  private class OnLogs extends OnServer implements LogExpression {
    private final QueryLanguage language = dialect.language();
    private final String text;

    OnLogs(String text) {
      this.text = text;
    }

    @Override
    public String canonical() {
      return text.strip();
    }

    @Override
    public List<String> lines(String query, Instant from, Instant to, int limit, Duration timeout)
        throws EvaluationException {
      String form =
          LogLines.form(language, query, from, to, limit)
              + LogQueries.confinement(language, selected);
      Duration each = timeout.dividedBy(settings.servers().size()).plusMillis(1);
      return request(
          server -> post(server, LogLines.path(language), form, each),
          (server, response) -> LogLines.read(language, server, response, limit));
    }

    @Override
    public List<Sample> evaluate(long atMillis) throws EvaluationException {
      Instant at = Instant.ofEpochMilli(atMillis);
      String form = LogQueries.form(language, text, at, dialect.interval(), selected);
      return request(
          server -> post(server, LogQueries.path(language), form),
          (server, response) -> read(server, response, atMillis));
    }

    List<Sample> read(String server, Transport.Answer response, long atMillis)
        throws IOException, EvaluationException {
      return LogQueries.read(language, server, response, settings.partial(), atMillis);
    }
  }

  private final class LogsProbe extends OnLogs {
    LogsProbe() {
      super(LogQueries.probe(dialect.language()));
    }

    /// A tenant's limits may forbid the selector, which is no outage.
    @Override
    List<Sample> read(String server, Transport.Answer response, long atMillis)
        throws IOException, EvaluationException {
      return response.status() == 400 ? List.of() : super.read(server, response, atMillis);
    }
  }

  @FunctionalInterface
  private interface Call {
    Transport.Answer send(URI server) throws IOException;
  }

  @FunctionalInterface
  private interface Reading<T> {
    T read(String server, Transport.Answer response) throws IOException, EvaluationException;
  }

  private final class Remote extends OnServer {
    private final Expr expression;
    private final String query;
    private final List<List<Matcher>> selectors;

    Remote(Expr expression) {
      this.expression = expression;
      this.query = Printer.print(expression);
      this.selectors = Selectors.of(expression);
    }

    @Override
    public List<List<Matcher>> selectors() {
      return selectors;
    }

    @Override
    public String canonical() {
      return query;
    }

    @Override
    public List<Sample> evaluate(long atMillis) throws EvaluationException {
      try {
        // Not while compiling, where it would fail the reload of all groups.
        selected.ifPresent(scope -> ScopedSelectors.requireConfinable(expression, scope));
      } catch (IllegalArgumentException e) {
        throw new EvaluationException(String.valueOf(e.getMessage()), e);
      }
      return request(QueryRequest.instant(query, Instant.ofEpochMilli(atMillis)), false);
    }
  }

  /// The storage's samples, fetched with range selectors. They have no stale markers.
  public SeriesSource history() {
    return new QueryHistory(this, false);
  }

  /// The samples of one tenant of a multi-tenant storage.
  public SeriesSource historyOfTenant(Scope scope) {
    return new QueryHistory(withTenants().confinedTo(scope), true);
  }

  /// The past for a group whose expressions must reach the server as they are written.
  public SeriesSource historyOfGroup(RuleGroupSpec group) {
    RemoteExpressions own = with(dialect.of(group));
    return new OpaqueHistory(
        new QueryHistory(
            group.scope().map(own::confinedTo).orElse(own),
            multiTenant && group.scope().isPresent()),
        dialect.language());
  }

  /// Runs an instant query whose result is a matrix.
  List<Sample> matrix(String query, long atMillis) throws EvaluationException {
    if (dialect.language().readsLogs()) {
      throw new EvaluationException("a storage of logs has no series");
    }
    return request(QueryRequest.instant(query, Instant.ofEpochMilli(atMillis)), true);
  }

  List<Sample> range(String query, long from, long to, long step) throws EvaluationException {
    String seconds = BigDecimal.valueOf(step, 3).toPlainString();
    if (dialect.language() == QueryLanguage.LOGQL) {
      String form =
          "query="
              + LogQueries.encoded(query)
              + LogQueries.range(Instant.ofEpochMilli(from), Instant.ofEpochMilli(to))
              + "&step="
              + seconds
              + LogQueries.confinement(QueryLanguage.LOGQL, selected);
      return request(
          server -> post(server, LogQueries.LOKI_RANGE_PATH, form),
          (server, response) -> LogQueries.readRange(server, response, settings.partial()));
    }
    return request(
        QueryRequest.range(query, Instant.ofEpochMilli(from), Instant.ofEpochMilli(to), seconds),
        true);
  }

  private List<Sample> request(QueryRequest request, boolean matrix) throws EvaluationException {
    String form = request.form() + "&timeout=" + settings.timeout().toMillis() + "ms";
    return request(
        server -> query(server, "api/v1/" + request.endpoint(), form),
        (server, response) -> QueryAnswer.read(server, response, settings.partial(), matrix));
  }

  private <T> T request(Call call, Reading<T> reading) throws EvaluationException {
    var failures = new StringBuilder();
    for (URI server : settings.servers()) {
      try {
        Transport.Answer answer = call.send(server);
        if (answer.status() / 100 != 5 && answer.status() != 429) {
          return parse(server, answer, reading);
        }
        failure(failures, server, RemoteErrors.describe(answer.status(), answer.body()));
      } catch (IOException e) {
        if (e.getCause() instanceof MemoryLimitException limit) {
          throw tooLarge(limit);
        }
        failure(failures, server, RemoteErrors.describe(e));
      }
    }
    throw new EvaluationException("query failed on all servers: " + failures);
  }

  private <T> T parse(URI server, Transport.Answer response, Reading<T> reading)
      throws IOException, EvaluationException {
    try (MemoryLease lease = memory.lease()) {
      lease.grow(PARSED_SIZE * response.body().length);
      return reading.read(Transport.shown(server), response);
    } catch (MemoryLimitException e) {
      throw tooLarge(e);
    }
  }

  private Transport.Answer query(URI server, String endpoint, String form) throws IOException {
    if (strictServers.contains(server)) {
      return post(server, endpoint, form);
    }
    Transport.Answer first = post(server, endpoint, form + "&" + NO_CACHE + "=1");
    if (!mayRejectParameter(first)) {
      return first;
    }
    Transport.Answer second = post(server, endpoint, form);
    if (second.status() / 100 == 2 && strictServers.add(server)) {
      LOG.atInfo()
          .addKeyValue("server", Transport.shown(server))
          .log("The query server rejects the parameter nocache; queries will omit it");
    }
    return second;
  }

  /// An error in Prometheus's format is about the query, unless it names the parameter.
  private static boolean mayRejectParameter(Transport.Answer answer) {
    return (answer.status() == 400 || answer.status() == 422)
        && (!RemoteErrors.isPrometheusError(answer.body())
            || RemoteErrors.reason(answer.body()).contains(NO_CACHE));
  }

  private Transport.Answer post(URI server, String endpoint, String form) throws IOException {
    return post(server, endpoint, form, settings.timeout());
  }

  private Transport.Answer post(URI server, String endpoint, String form, Duration timeout)
      throws IOException {
    var headers = new HashMap<>(dialect.keys().headers());
    headers.putAll(HEADERS);
    return transport.post(
        urls.computeIfAbsent(
            Map.entry(server, endpoint), _ -> StorageUrls.resolve(server, endpoint, null)),
        headers,
        (form + dialect.parameters()).getBytes(StandardCharsets.UTF_8),
        timeout);
  }

  private static EvaluationException tooLarge(MemoryLimitException cause) {
    return new EvaluationException("the result is too large: " + cause.getMessage(), cause);
  }

  private static void failure(StringBuilder failures, URI server, String reason) {
    failures
        .append(failures.isEmpty() ? "" : "; ")
        .append(Transport.shown(server))
        .append(": ")
        .append(reason);
  }
}
