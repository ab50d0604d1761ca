package tocsin.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Oversized and stalled requests do not affect other clients.
class HostileClientsTest {
  /// Reads bodies as a string, a form and a stream.
  @Path("/")
  public static final class Bodies {
    @POST
    @Path("text")
    public String text(String body) {
      return "" + body.length();
    }

    @POST
    @Path("form")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public String form(MultivaluedMap<String, String> fields) {
      return "" + fields.size();
    }

    /// As a stream.
    @POST
    @Path("api/v2/alerts")
    public String alerts(InputStream body) throws IOException {
      return "" + body.readAllBytes().length;
    }
  }

  private static HttpServer server() throws Exception {
    return LoopbackServer.start(
        "", List.of(new Errors(List.of()), new Bodies()), new PrometheusRegistry());
  }

  private static String post(HttpServer server, String path, String type, int length)
      throws Exception {
    int port = server.addresses().getFirst().getPort();
    try (var client = HttpClient.newHttpClient()) {
      var response =
          client.send(
              HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                  .header("Content-Type", type)
                  .header("X-Forwarded-For", "10.0.0.1")
                  .header("Sec-Fetch-Site", "same-origin")
                  .timeout(Duration.ofSeconds(30))
                  .POST(BodyPublishers.ofString("x".repeat(length)))
                  .build(),
              BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    }
  }

  @Test
  void bufferedBodiesHaveASizeLimit() throws Exception {
    String form = MediaType.APPLICATION_FORM_URLENCODED;
    try (var server = server()) {
      assertThat(post(server, "/text", "text/plain", 1 << 20)).isEqualTo("200 1048576");
      assertThat(post(server, "/text", "text/plain", 11 << 20)).startsWith("413 ");
      assertThat(post(server, "/form", form, 1 << 20)).isEqualTo("200 1");
      assertThat(post(server, "/form", form, 11 << 20)).startsWith("413 ");
    }
  }

  @Test
  void stalledUploadsDoNotBlockOtherClients() throws Exception {
    var stalled = new ArrayList<Socket>();
    var metrics = new PrometheusRegistry();
    try (var server =
        LoopbackServer.start("", List.of(new Errors(List.of()), new Bodies()), metrics)) {
      assertThat(post(server, "/api/v2/alerts", "application/json", 2)).isEqualTo("200 2");
      InetSocketAddress address = server.addresses().getFirst();
      for (int i = 0; i < 8; i++) {
        var socket = new Socket(address.getAddress(), address.getPort());
        stalled.add(socket);
        String head =
            """
            POST /api/v2/alerts HTTP/1.1\r
            Host: x\r
            Content-Type: application/json\r
            Content-Length: 8387584\r
            \r
            [\
            """;
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
      }
      eventually(() -> assertThat(unread(metrics)).isEqualTo(8));
      assertThat(post(server, "/api/v2/alerts", "application/json", 2)).isEqualTo("200 2");
      for (Socket each : stalled) {
        each.close();
      }
    } finally {
      for (Socket each : stalled) {
        each.close();
      }
    }
  }

  private static double unread(PrometheusRegistry metrics) {
    return metrics.scrape(name -> name.equals("tocsin_http_unread_post_bytes")).stream()
        .flatMap(metric -> metric.getDataPoints().stream())
        .mapToDouble(point -> ((GaugeSnapshot.GaugeDataPointSnapshot) point).getValue())
        .sum();
  }

  @Test
  void partialBodiesAreCountedUntilTheirClientsDisconnect() throws Exception {
    var stalled = new ArrayList<Socket>();
    var metrics = new PrometheusRegistry();
    var pages = List.<Object>of(new Errors(List.of()), new Bodies());
    try (var server = LoopbackServer.start("", pages, metrics)) {
      InetSocketAddress address = server.addresses().getFirst();
      String half =
          "POST /api/v2/alerts HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
              + "Content-Length: 100000\r\n\r\n"
              + " ".repeat(50_000);
      for (int i = 0; i < 160; i++) {
        var socket = new Socket(address.getAddress(), address.getPort());
        stalled.add(socket);
        socket.getOutputStream().write(half.getBytes(StandardCharsets.US_ASCII));
      }
      eventually(() -> assertThat(unread(metrics)).isEqualTo(160 * 50_000));
      assertThat(post(server, "/api/v2/alerts", "application/json", 100_000))
          .isEqualTo("200 100000");
      for (Socket each : stalled) {
        each.close();
      }
      eventually(() -> assertThat(unread(metrics)).isEqualTo(0));
    } finally {
      for (Socket each : stalled) {
        each.close();
      }
    }
  }
}
