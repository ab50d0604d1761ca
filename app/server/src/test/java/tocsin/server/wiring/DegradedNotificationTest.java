package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.TestMember;

@Tag("long")
final class DegradedNotificationTest {
  private static final String CONFIG =
      """
      route: {receiver: team}
      receivers:
      - name: team
        webhook_configs:
        - url: 'http://127.0.0.1:%d/{{ .Status }}'
          payload: {text: '{{ template "missing" . }}'}
      """;

  private final String address = "127.0.0.1:" + FreePort.find();

  @Test
  void aTemplateErrorShowsInHealthAndMetrics(@TempDir Path folder) throws Exception {
    var receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    receiver.start();
    Path config =
        Files.writeString(
            folder.resolve("am.yml"), CONFIG.formatted(receiver.getAddress().getPort()));
    try (var _ =
        TestMember.start(
            "--config.file=" + config,
            "--storage.path=" + folder.resolve("data"),
            "--web.listen-address=" + address,
            "--web.external-url=http://" + address,
            "--cluster.listen-address=")) {
      assertThat(call("POST", "/api/tocsin/v1/receivers/team/test")).contains("status 200");
      assertThat(call("GET", "/api/tocsin/v1/receivers")).contains("template_error", "missing");
      assertThat(call("GET", "/receivers")).contains("Degraded message");
      assertThat(call("GET", "/metrics"))
          .containsPattern("tocsin_notification_degradations_total.*template_error.*team.* 1");
    } finally {
      receiver.stop(0);
    }
  }

  private String call(String method, String path) throws IOException {
    var connection =
        (HttpURLConnection) URI.create("http://" + address + path).toURL().openConnection();
    connection.setRequestMethod(method);
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
