package tocsin.server.http;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Semaphore;

/// Limits concurrent GET requests without queueing them, so that they cannot block writes, and
/// applies the request timeout.
///
/// The Prometheus API, whose requests may take minutes, has a separate limit. Queries have their
/// own queue and do not pass this filter. Health checks and metrics are never refused.
final class RequestLimits implements Filter {
  private static final Set<String> UNLIMITED = Set.of("/metrics", "/graph");

  private static final String SAMPLES = "/api/v1/";

  private final int concurrency;
  private final Semaphore gets;
  private final Semaphore samples;
  private final Deadlines deadlines;
  private final BodyMemoryBudget bodies;
  private final Counter refused;
  private final Gauge inFlight;

  RequestLimits(
      int concurrency, Deadlines deadlines, BodyMemoryBudget bodies, PrometheusRegistry metrics) {
    this.concurrency = concurrency;
    this.gets = new Semaphore(concurrency);
    this.samples = new Semaphore(concurrency);
    this.deadlines = deadlines;
    this.bodies = bodies;
    this.refused =
        Counter.builder()
            .name("alertmanager_http_concurrency_limit_exceeded_total")
            .help(
                "Total number of times an HTTP request failed because the"
                    + " concurrency limit was reached.")
            .labelNames("method")
            .register(metrics);
    this.refused.initLabelValues("get");
    this.inFlight =
        Gauge.builder()
            .name("alertmanager_http_requests_in_flight")
            .help("Current number of HTTP requests being processed.")
            .labelNames("method")
            .register(metrics);
    this.inFlight.initLabelValues("get");
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    var http = (HttpServletRequest) request;
    String path = http.getRequestURI().substring(http.getContextPath().length());
    if (!http.getMethod().equals("GET") || UNLIMITED.contains(path) || path.startsWith("/-/")) {
      run(http, (HttpServletResponse) response, chain);
      return;
    }
    Semaphore permits = path.startsWith(SAMPLES) ? samples : gets;
    if (!permits.tryAcquire()) {
      refuse((HttpServletResponse) response);
      return;
    }
    inFlight.labelValues("get").inc();
    try {
      run(http, (HttpServletResponse) response, chain);
    } finally {
      inFlight.labelValues("get").dec();
      permits.release();
    }
  }

  private void run(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    try (var account = bodies.account()) {
      account.call(() -> {
        deadlines.run(account.metered(request), account.discardingOnError(response), chain);
        return response;
      });
    } catch (IOException | ServletException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }

  private void refuse(HttpServletResponse response) throws IOException {
    refused.labelValues("get").inc();
    response.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
    response.setContentType("text/plain; charset=utf-8");
    response
        .getWriter()
        .write(
            "Limit of concurrent GET requests reached (" + concurrency + "), try again later.\n\n");
  }
}
