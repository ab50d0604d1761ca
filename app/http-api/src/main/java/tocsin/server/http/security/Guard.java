package tocsin.server.http.security;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.WebConfig;
import tocsin.config.web.WebConfig.RateLimit;
import tocsin.server.http.Connections;

/// Applies the rate limit, the configured headers and authentication, in upstream's order. It
/// covers every path, including health checks and metrics.
final class Guard extends Handler.Wrapper {
  private final Supplier<WebConfig> config;
  private final BooleanSupplier servesOnlySenders;
  private final Predicate<Request> acceptsConnection;
  private final Authenticator authenticator;
  private final WebConfigMetrics metrics;
  private final AtomicReference<@Nullable RequestLimiter> limiter = new AtomicReference<>();

  Guard(
      Handler inner,
      Supplier<WebConfig> config,
      BooleanSupplier servesOnlySenders,
      Predicate<Request> acceptsConnection,
      Authenticator authenticator,
      WebConfigMetrics metrics) {
    super(inner);
    this.config = config;
    this.servesOnlySenders = servesOnlySenders;
    this.acceptsConnection = acceptsConnection;
    this.authenticator = authenticator;
    this.metrics = metrics;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (!acceptsConnection.test(request)) {
      rejectConnection(response, callback);
      return true;
    }
    WebConfig current = config.get();
    if (current.rateLimit().isPresent()
        && !limiter(current.rateLimit().get()).take(System.nanoTime())) {
      metrics.rejected("rate_limit");
      Reply.status(HttpStatus.TOO_MANY_REQUESTS_429).send(response, callback);
      return true;
    }
    Response wrapped =
        current.headers().isEmpty() ? response : new WithHeaders(request, response, current);
    if (current.requiresAuthentication()) {
      Optional<Reply> reply = authenticator.intercept(request, wrapped, current);
      if (reply.isPresent()) {
        reply.get().send(wrapped, callback);
        return true;
      }
    } else if (servesOnlySenders.getAsBoolean()) {
      authenticator.admitAsSender(request);
    }
    return super.handle(request, wrapped, callback);
  }

  /// Closes the connection, so that the client's next handshake meets the current settings.
  private void rejectConnection(Response response, Callback callback) {
    metrics.rejected("forbidden");
    Connections.closeAfter(response);
    new Reply.Text(
            HttpStatus.FORBIDDEN_403,
            "tls_server_config no longer accepts this connection's certificate, version"
                + " or cipher")
        .send(response, callback);
  }

  private RequestLimiter limiter(RateLimit limit) {
    RequestLimiter known = limiter.get();
    if (known != null && known.limit().equals(limit)) {
      return known;
    }
    var fresh = new RequestLimiter(limit);
    limiter.set(fresh);
    return fresh;
  }

  /// A response whose configured headers override those that the application sets.
  private static final class WithHeaders extends Response.Wrapper {
    private final HttpFields.Mutable headers;
    private final Map<String, String> configured;

    WithHeaders(Request request, Response response, WebConfig config) {
      super(request, response);
      configured = config.headers();
      configured.forEach(response.getHeaders()::put);
      headers =
          new HttpFields.Mutable.Wrapper(response.getHeaders()) {
            @Override
            public @Nullable HttpField onAddField(HttpField field) {
              return isConfigured(field) ? null : field;
            }

            @Override
            public @Nullable HttpField onReplaceField(HttpField old, HttpField field) {
              return isConfigured(old) ? old : field;
            }
          };
    }

    private boolean isConfigured(HttpField field) {
      return configured.keySet().stream().anyMatch(field::is);
    }

    @Override
    public HttpFields.Mutable getHeaders() {
      return headers;
    }

    @Override
    public void reset() {
      super.reset();
      configured.forEach(getWrapped().getHeaders()::put);
    }
  }
}
