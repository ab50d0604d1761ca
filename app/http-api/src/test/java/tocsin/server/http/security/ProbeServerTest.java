package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.codahale.metrics.health.HealthCheck;
import com.codahale.metrics.health.HealthCheckRegistry;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

class ProbeServerTest {
  @Test
  void reportsLivenessAndReadinessAndNothingElse() throws Exception {
    var readiness = new HealthCheckRegistry();
    try (var server = ProbeServer.start(new InetSocketAddress("127.0.0.1", 0), readiness)) {
      assertThat(get(server, "/-/ready")).isEqualTo("200 OK");
      assertThat(get(server, "/metrics")).isEqualTo("404 Not Found");

      readiness.register(
          "disk",
          new HealthCheck() {
            @Override
            protected Result check() {
              return Result.unhealthy("/data is full");
            }
          });

      assertThat(get(server, "/-/ready")).isEqualTo("503 Service Unavailable");
      assertThat(get(server, "/-/healthy")).isEqualTo("200 OK");
    }
  }

  private static String get(ProbeServer server, String path) throws Exception {
    try (var client = HttpClient.newHttpClient()) {
      var uri = URI.create("http://127.0.0.1:" + server.port() + path);
      var response = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
      return response.statusCode() + " " + response.body();
    }
  }
}
