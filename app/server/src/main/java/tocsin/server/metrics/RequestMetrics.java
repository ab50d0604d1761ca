package tocsin.server.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/// Measures HTTP requests under upstream's names: Prometheus's for `/api/v1`, and Alertmanager's
/// for all other paths.
public final class RequestMetrics extends Handler.Wrapper {
  private static final int MAX_HANDLERS = 200;
  private static final Set<String> METHODS =
      Set.of("GET", "POST", "PUT", "DELETE", "HEAD", "OPTIONS", "PATCH");

  /// These can be the answer for a path that does not exist.
  private static final Set<Integer> UNROUTED =
      Set.of(301, 400, 401, 404, 405, 406, 413, 415, 429, 503);

  private final String prefix;
  private final Set<String> handlers = ConcurrentHashMap.newKeySet();
  private final Histogram duration;
  private final Histogram size;
  private final Histogram queryDuration;
  private final Counter queries;

  /// Registers the metrics.
  ///
  /// @param prefix the route prefix, which labels leave out
  public RequestMetrics(String prefix, PrometheusRegistry registry) {
    this.prefix = prefix;
    handlers.addAll(
        List.of(
            "/api/v2/alerts",
            "/api/v2/silences",
            "/api/v1/write",
            "/api/v1/query",
            "/api/v1/query_range"));
    duration =
        histogram("alertmanager_http_request_duration_seconds", "Duration of HTTP requests.")
            .labelNames("handler", "method", "code")
            .register(registry);
    size =
        histogram("alertmanager_http_response_size_bytes", "Size of HTTP responses.")
            .labelNames("handler", "method")
            .classicExponentialUpperBounds(100, 10, 7)
            .register(registry);
    queryDuration =
        histogram(
                "prometheus_http_request_duration_seconds",
                "Duration of requests to the Prometheus API.")
            .labelNames("handler")
            .classicUpperBounds(.1, .2, .4, 1, 3, 8, 20, 60, 120)
            .register(registry);
    queries =
        Counter.builder()
            .name("prometheus_http_requests_total")
            .help("Requests to the Prometheus API.")
            .labelNames("handler", "code")
            .withoutExemplars()
            .register(registry);
    duration.initLabelValues("/api/v2/alerts", "post", "200");
  }

  private static Histogram.Builder histogram(String name, String help) {
    return Histogram.builder().name(name).help(help).classicOnly().withoutExemplars();
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    Request.addCompletionListener(request, _ -> observe(request, response));
    return super.handle(request, response, callback);
  }

  private void observe(Request request, Response response) {
    double seconds = (System.nanoTime() - request.getHeadersNanoTime()) / 1e9;
    String handler = handler(request, response.getStatus());
    String code = Integer.toString(response.getStatus());
    if (handler.startsWith("/api/v1/")) {
      queryDuration.labelValues(handler).observe(seconds);
      queries.labelValues(handler, code).inc();
      return;
    }
    String method =
        METHODS.contains(request.getMethod())
            ? request.getMethod().toLowerCase(Locale.ROOT)
            : "unknown";
    duration.labelValues(handler, method, code).observe(seconds);
    size.labelValues(handler, method).observe((double) Response.getContentBytesWritten(response));
  }

  /// Unknown paths share the label `other`, so that a scanner cannot create series.
  private String handler(Request request, int status) {
    String path = Request.getPathInContext(request);
    if (path == null || !path.startsWith(prefix)) {
      return "other";
    }
    String route = route(path.substring(prefix.length()));
    if (!handlers.contains(route)
        && handlers.size() < MAX_HANDLERS
        && !UNROUTED.contains(status)
        && !request.getMethod().equals("OPTIONS")) {
      handlers.add(route);
    }
    return handlers.contains(route) ? route : "other";
  }

  /// The path without the identifiers in it.
  private static String route(String path) {
    if (path.startsWith("/api/v2/silence/")) {
      return "/api/v2/silence/{silenceID}";
    }
    if (path.startsWith("/api/v1/label/")) {
      return "/api/v1/label/:name/values";
    }
    if (path.startsWith("/api/v") || path.startsWith("/-/")) {
      return path;
    }
    int end = path.indexOf('/', path.startsWith("/api/") ? "/api/tocsin/v1/".length() : 1);
    return end < 0 ? path : path.substring(0, end);
  }
}
