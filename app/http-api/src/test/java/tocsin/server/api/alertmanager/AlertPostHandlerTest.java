package tocsin.server.api.alertmanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.alert.AlertPool;
import tocsin.labels.LabelNames;
import tocsin.labels.Matcher;
import tocsin.server.fixture.VirtualMember;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.security.LiveWebConfig;
import tocsin.server.http.security.SecuredServer;

/// The handler is outside Jersey, so each server-wide rule is tested against it separately.
class AlertPostHandlerTest {
  private static final String PATH = "/prefix/api/v2/alerts";

  @TempDir private Path folder;
  @AutoClose private final VirtualMember member = new VirtualMember();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;
  private int posted;

  private void start(Duration timeout, Predicate<String> names) throws Exception {
    String hash = BCrypt.withDefaults().hashToString(4, "x".toCharArray());
    Path web =
        Files.writeString(
            folder.resolve("web.yml"),
            "basic_auth_users: {eddy: '%1$s', vera: '%1$s'}\nroles: {eddy: editor}\n"
                .formatted(hash));
    var metrics = new PrometheusRegistry();
    var conventions = new Conventions();
    server =
        HttpServer.start(
            new HttpSettings(
                List.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                "/prefix",
                8,
                timeout),
            LiveWebConfig.open(web, SecuredServer.offline(), metrics),
            List.of(
                new Errors(List.of(conventions)),
                conventions,
                new AlertsResource(member.services().alerts(), name -> Matcher.equal(name, "")),
                new AlertPostHandler(
                    member.services().alerts(),
                    names,
                    AlertBounds.NONE,
                    AlertPool.small(),
                    new ApiMetrics(metrics))),
            metrics);
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  /// A body with an alert that no other body has.
  private String newAlert() {
    return "[{\"labels\":{\"a\":\"%d\"}}]".formatted(posted++);
  }

  private static String login(String user) {
    return "Basic " + Base64.getEncoder().encodeToString((user + ":x").getBytes(UTF_8));
  }

  private HttpRequest.Builder post(String path) {
    return HttpRequest.newBuilder(
            URI.create("http://127.0.0.1:" + server.addresses().getFirst().getPort() + path))
        .header("Authorization", login("eddy"))
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(newAlert()));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private int status(HttpRequest.Builder request) throws Exception {
    return send(request).statusCode();
  }

  @Test
  void requiresAnEditorAndJson() throws Exception {
    start(Duration.ZERO, LabelNames::isUtf8);
    assertThat(status(post(PATH).setHeader("Authorization", login("unknown")))).isEqualTo(401);
    var forbidden = send(post(PATH).setHeader("Authorization", login("vera")));
    assertThat(forbidden.statusCode()).isEqualTo(403);
    assertThat(forbidden.body()).startsWith("\"user \\\"vera\\\" has the role viewer");
    assertThat(status(post(PATH).setHeader("Content-Type", "text/plain"))).isEqualTo(415);
    assertThat(status(post(PATH).header("Accept", "text/html"))).isEqualTo(406);
    assertThat(status(post(PATH).header("Accept", ";;"))).isEqualTo(406);
    assertThat(status(post("/api/v2/alerts"))).isEqualTo(404);
    assertThat(send(post(PATH).DELETE()).headers().firstValue("Allow")).contains("GET,POST");
    assertThat(member.alerts()).isEmpty();
  }

  @Test
  void acceptsChunkedBodiesTrailingSlashesAndOtherOrigins() throws Exception {
    start(Duration.ofMinutes(1), LabelNames::isLegacy);
    assertThat(
            status(
                post(PATH).POST(BodyPublishers.fromPublisher(BodyPublishers.ofString(newAlert())))))
        .isEqualTo(200);
    assertThat(status(post(PATH + "/"))).isEqualTo(200);
    var headers = send(post(PATH).header("Origin", "http://other.example")).headers();
    assertThat(headers.firstValue("Access-Control-Allow-Origin")).isEmpty();
    assertThat(headers.firstValue("Cache-Control")).contains("no-store");
    assertThat(member.alerts()).hasSize(3);
  }

  @Test
  void overloadAsksTheClientToRetry() throws Exception {
    start(
        Duration.ZERO,
        _ -> {
          throw new RejectedExecutionException();
        });
    var response = send(post(PATH));
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.headers().firstValue("Retry-After")).contains("1");
    assertThat(response.body())
        .isEqualTo("{\"code\":503,\"message\":\"too busy, try again later\"}");
  }

  @Test
  void aStalledBodyTimesOut() throws Exception {
    start(Duration.ofMillis(100), LabelNames::isUtf8);
    InetSocketAddress address = server.addresses().getFirst();
    try (var socket = new Socket(address.getAddress(), address.getPort())) {
      socket.setSoTimeout(20_000);
      String request =
          String.join(
              "\r\n",
              "POST " + PATH + " HTTP/1.1",
              "Host: x",
              "Authorization: " + login("eddy"),
              "Content-Type: application/json",
              "Content-Length: 99",
              "",
              "[{\"labels\"");
      socket.getOutputStream().write(request.getBytes(UTF_8));
      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 503")
          .contains("Connection: close")
          .endsWith("Exceeded configured timeout of PT0.1S.\n");
    }
  }
}
