package tocsin.server.api.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.config.web.Role;
import tocsin.labels.Labels;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.WebSecurity;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

/// A query gets the same response from a form as from the URL, with and without compression.
final class QueryHandlersTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final int SERIES = 400;

  private static final List<String> FORMS =
      List.of(
          "query=m",
          "query=" + encoded("sum by (i) (m{i=~\"1.\"}) > 2") + "&stats=1",
          "query=m&limit=3",
          "query=" + encoded("\"a text & ü\""),
          "query=" + encoded("m + on () group_left () m"),
          "query=" + encoded("sum(("),
          "query=m&time=never",
          "query=m&limit=-1",
          "nothing=1",
          "query=m&start=%d&end=%d&step=1"
              .formatted(NOW.getEpochSecond() - 300, NOW.getEpochSecond()),
          "query=m&start=1&end=0&step=1");

  private final HttpClient client = HttpClient.newHttpClient();

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static void fill(LocalStore store) {
    var samples = new ArrayList<Sample>();
    for (int i = 0; i < SERIES; i++) {
      samples.add(
          new Sample(
              Labels.of("__name__", "m", "i", "" + i), NOW.toEpochMilli() - 60_000, i / 7.0));
    }
    assertThat(store.append(samples)).isEmpty();
  }

  private HttpResponse<byte[]> post(HttpServer server, String path, String form, boolean gzip)
      throws IOException, InterruptedException {
    int port = server.addresses().getFirst().getPort();
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/" + path))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(form));
    if (gzip) {
      request.header("Accept-Encoding", "gzip");
    }
    return client.send(request.build(), BodyHandlers.ofByteArray());
  }

  /// The parts of a response that must be equal, which excludes timings.
  private static List<Object> comparable(HttpResponse<byte[]> response) throws IOException {
    List<Object> comparable = new ArrayList<>();
    comparable.add(response.statusCode());
    for (String name : List.of("Content-Type", "Vary", "Content-Encoding")) {
      comparable.add(String.join(", ", response.headers().allValues(name)));
    }
    byte[] body = response.body();
    if (response.headers().firstValue("Content-Encoding").isPresent()) {
      body = new GZIPInputStream(new ByteArrayInputStream(body)).readAllBytes();
    }
    String text = new String(body, StandardCharsets.UTF_8);
    comparable.add(text.replaceAll("\"execTotalTime\":[^}]*", ""));
    return comparable;
  }

  @Test
  void formAndUrlParametersGiveTheSameResponse(@TempDir Path folder) throws Exception {
    var metrics = new PrometheusRegistry();
    try (LocalStore store = LocalStore.open(StoreSettings.of(folder), metrics, new Random(1));
        ClientWatch clients = ClientWatch.open();
        HttpServer server = server(store, clients, metrics);
        client) {
      fill(store);
      assertThat(post(server, "query", "query=m", false).statusCode()).isEqualTo(200);
      assertThat(post(server, "query", "query=%zz", false).statusCode()).isEqualTo(400);
      for (String form : FORMS) {
        for (String path : List.of("query", "query_range")) {
          for (boolean gzip : new boolean[] {false, true}) {
            assertThat(comparable(post(server, path, form, gzip)))
                .as("%s by %s, packed: %s", form, path, gzip)
                .isEqualTo(comparable(post(server, path + "?" + form, "", gzip)));
          }
        }
      }
    }
  }

  @Test
  void routesByMethodAndForwards(@TempDir Path folder) throws Exception {
    var metrics = new PrometheusRegistry();
    try (LocalStore store = LocalStore.open(StoreSettings.of(folder), metrics, new Random(1));
        ClientWatch clients = ClientWatch.open();
        HttpServer server = server(store, clients, metrics);
        client) {
      int port = server.addresses().getFirst().getPort();
      var request =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + port + "/api/v1/query?query=1&time=2"))
              .header("Origin", "http://other.example");
      var get = client.send(request.build(), BodyHandlers.ofString());
      assertThat(get.body()).endsWith("{\"resultType\":\"scalar\",\"result\":[2,\"1\"]}}");
      assertThat(get.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
      var delete = client.send(request.DELETE().build(), BodyHandlers.ofString());
      assertThat(delete.statusCode()).isEqualTo(405);
      assertThat(delete.headers().firstValue("Allow")).contains("GET, POST");
      String form = "x".repeat(100_000);
      for (boolean gzip : new boolean[] {false, true}) {
        var forwarded = post(server, "query_range?remote", form, gzip);
        assertThat(comparable(forwarded)).startsWith(202).endsWith(form);
        assertThat(forwarded.headers().firstValue("X-Path")).contains("/api/v1/query_range");
      }
    }
  }

  private static HttpServer server(
      LocalStore store, ClientWatch clients, PrometheusRegistry metrics) throws Exception {
    var options = EngineOptions.SERVER;
    var engine = new Engine(store, options, Engine.Limits.SERVER, new EngineMetrics(metrics));
    var queries =
        new QueryHandlers(
            engine,
            (_, path, query, body) ->
                "remote".equals(query)
                    ? Optional.of(
                        Response.status(202)
                            .entity(body.readAllBytes())
                            .header("X-Path", path)
                            .build())
                    : Optional.empty(),
            clients,
            () -> NOW);
    var conventions = new PromConventions();
    List<Object> resources =
        List.of(
            new Errors(List.of(conventions)),
            conventions,
            queries.instantHandler(),
            queries.rangeHandler());
    assertThat(List.of(queries.instantHandler(), queries.rangeHandler()))
        .allMatch(handler -> handler.route().role() == Role.VIEWER);
    // A limit of zero concurrent GET requests shows that queries are exempt from it.
    var listen = List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return HttpServer.start(
        new HttpSettings(listen, "", 0, Duration.ZERO), WebSecurity.OPEN, resources, metrics);
  }
}
