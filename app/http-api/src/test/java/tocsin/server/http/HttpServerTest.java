package tocsin.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.codahale.metrics.health.HealthCheckRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.container.DynamicFeature;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import tocsin.server.http.ControlPages.ReloadException;

class HttpServerTest {
  private static HttpServer server(String prefix, int gets) throws Exception {
    var metrics = new PrometheusRegistry();
    var settings =
        new HttpSettings(
            List.of(new InetSocketAddress("127.0.0.1", 0)), prefix, gets, Duration.ZERO);
    return HttpServer.start(
        settings,
        WebSecurity.OPEN,
        List.of(
            new Errors(List.of()),
            new ControlPages(
                () -> {
                  throw new ReloadException("line 3: no");
                },
                new HealthCheckRegistry(),
                Optional::empty),
            new MetricsPage(metrics)),
        metrics);
  }

  private static HttpResponse<String> send(HttpServer server, String method, String path)
      throws Exception {
    int port = server.addresses().getFirst().getPort();
    try (var client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
              .method(method, BodyPublishers.noBody())
              .build(),
          BodyHandlers.ofString());
    }
  }

  @Test
  void healthAndReadinessRespondWithOkAndNoNewline() throws Exception {
    try (var server = server("", 8)) {
      assertThat(send(server, "GET", "/-/healthy").body()).isEqualTo("OK");
      assertThat(send(server, "GET", "/-/ready").body()).isEqualTo("OK");
      assertThat(send(server, "HEAD", "/-/ready").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void probesAreAnsweredWhileJerseyStartsAndOtherRequestsWait() throws Exception {
    var mayFinish = new CompletableFuture<Void>();
    var metrics = new PrometheusRegistry();
    var control = new ControlPages(() -> {}, new HealthCheckRegistry(), Optional::empty);
    DynamicFeature slow = (_, _) -> mayFinish.join();
    var resources = new ArrayList<Object>(List.of(control, new MetricsPage(metrics), slow));
    resources.addAll(control.probes());
    var settings =
        new HttpSettings(List.of(new InetSocketAddress("127.0.0.1", 0)), "", 8, Duration.ZERO);
    try (var server = HttpServer.start(settings, WebSecurity.OPEN, resources, metrics)) {
      server.prepareApi();
      var scrape = new FutureTask<>(() -> send(server, "GET", "/metrics"));
      Thread.ofVirtual().start(scrape);

      assertThat(send(server, "GET", "/-/ready").body()).isEqualTo("OK");
      assertThat(send(server, "GET", "/-/healthy").body()).isEqualTo("OK");
      assertThat(scrape).isNotDone();
      mayFinish.complete(null);
      assertThat(scrape.get().statusCode()).isEqualTo(200);
    }
  }

  @Test
  void healthAndMetricsAreExemptFromTheConcurrencyLimit() throws Exception {
    try (var server = server("/x", 0)) {
      for (String path : List.of("/-/ready", "/-/healthy", "/metrics")) {
        assertThat(send(server, "GET", "/x" + path).statusCode()).isEqualTo(200);
      }
    }
  }

  /// These would bypass an access rule that matches `/-/`.
  @Test
  void pathsWithMatrixParametersGet404() throws Exception {
    try (var server = server("", 8)) {
      for (String path : List.of("/-;x/healthy", "/-/healthy;x", "/-/healthy;")) {
        assertThat(send(server, "GET", path).statusCode()).isEqualTo(404);
      }
    }
  }

  @Test
  void reloadReportsItsErrorAndRequiresPost() throws Exception {
    try (var server = server("", 8)) {
      HttpResponse<String> response = send(server, "POST", "/-/reload");
      assertThat(response.statusCode()).isEqualTo(500);
      assertThat(response.body()).isEqualTo("failed to reload config: line 3: no\n");
      assertThat(send(server, "GET", "/-/reload").statusCode()).isEqualTo(405);
    }
  }

  @Test
  void routesAreBelowThePrefixAndTheRootRedirectsToIt() throws Exception {
    try (var server = server("/alerts/x", 8)) {
      assertThat(send(server, "GET", "/alerts/x/-/ready").statusCode()).isEqualTo(200);
      assertThat(send(server, "GET", "/-/ready").body()).isEqualTo("404 page not found\n");
      HttpResponse<String> root = send(server, "GET", "/");
      assertThat(root.statusCode()).isEqualTo(302);
      assertThat(root.headers().firstValue("Location")).contains("/alerts/x");
    }
  }

  @Test
  void doubleSlashesRedirectToTheCleanPath() throws Exception {
    try (var server = server("", 8)) {
      HttpResponse<String> response = send(server, "GET", "/-//ready?x=1");
      assertThat(response.statusCode()).isEqualTo(301);
      assertThat(response.headers().firstValue("Location")).contains("/-/ready?x=1");
    }
  }

  @Test
  void metricsDefaultToThePrometheusTextFormat() throws Exception {
    try (var server = server("", 8)) {
      HttpResponse<String> page = send(server, "GET", "/metrics");
      assertThat(page.headers().firstValue("Content-Type").orElseThrow()).contains("version=0.0.4");
      assertThat(page.body()).contains("alertmanager_http_requests_in_flight");
    }
  }

  @Test
  void getRequestsAboveTheLimitGet503() throws Exception {
    try (var server = server("", 0)) {
      HttpResponse<String> response = send(server, "GET", "/api/v2/status");
      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.body())
          .isEqualTo("Limit of concurrent GET requests reached (0), try again later.\n\n");
      assertThat(send(server, "GET", "/api/v1/series").statusCode()).isEqualTo(503);
      assertThat(send(server, "HEAD", "/api/v2/status").statusCode()).isNotEqualTo(503);
    }
  }

  @Test
  void aDiskErrorFailsReadinessButNotLiveness() throws Exception {
    var error = new AtomicReference<>(Optional.of("disk 100% full"));
    var checks = new HealthCheckRegistry();
    checks.register("durability", new DurabilityCheck(error::get));
    try (var server =
        LoopbackServer.start(
            "",
            List.of(new ControlPages(() -> {}, checks, () -> Optional.of("stalled"))),
            new PrometheusRegistry())) {
      HttpResponse<String> ready = send(server, "GET", "/-/ready");
      assertThat(ready.statusCode()).isEqualTo(503);
      assertThat(ready.body()).isEqualTo("writes are not durable: disk 100% full\n");
      assertThat(send(server, "HEAD", "/-/ready").statusCode()).isEqualTo(503);
      assertThat(send(server, "GET", "/-/healthy").body()).isEqualTo("OK\nstalled\n");
      error.set(Optional.empty());
      assertThat(send(server, "GET", "/-/ready").body()).isEqualTo("OK");
    }
  }

  @Test
  void stopsCleanlyWithSeveralListenAddresses() throws Exception {
    var log = (Logger) LoggerFactory.getLogger(QueuedThreadPool.class);
    var warnings = new ListAppender<ILoggingEvent>();
    warnings.start();
    log.setLevel(Level.WARN);
    log.addAppender(warnings);
    var any = new InetSocketAddress("127.0.0.1", 0);
    var settings = new HttpSettings(List.of(any, any), "", 8, Duration.ZERO);
    try (var server =
        HttpServer.start(
            settings,
            WebSecurity.OPEN,
            List.of(new ControlPages(() -> {}, new HealthCheckRegistry(), Optional::empty)),
            new PrometheusRegistry())) {
      assertThat(send(server, "GET", "/-/ready").body()).isEqualTo("OK");
    } finally {
      log.detachAppender(warnings);
      log.setLevel(null);
    }
    assertThat(warnings.list).isEmpty();
  }
}
