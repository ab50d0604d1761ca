package tocsin.server.http;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/// A test server on a free loopback port.
public final class LoopbackServer {
  private LoopbackServer() {}

  /// Serves pages below a prefix, which may be empty.
  public static HttpServer start(String prefix, List<Object> pages, PrometheusRegistry metrics)
      throws Exception {
    return start(prefix, WebSecurity.OPEN, pages, metrics);
  }

  /// Serves pages with a web configuration or an external URL.
  public static HttpServer start(
      String prefix, WebSecurity security, List<Object> pages, PrometheusRegistry metrics)
      throws Exception {
    return HttpServer.start(
        new HttpSettings(List.of(new InetSocketAddress("127.0.0.1", 0)), prefix, 8, Duration.ZERO),
        security,
        pages,
        metrics);
  }
}
