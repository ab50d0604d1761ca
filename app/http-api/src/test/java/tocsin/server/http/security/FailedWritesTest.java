package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.http.TestCertificate;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;

/// A sender's retry must get a new connection, which a load balancer can give to another member.
final class FailedWritesTest {
  /// Responds with a status, and with the port of the client's connection.
  @jakarta.ws.rs.Path("/{status}")
  public static final class Writes {
    @POST
    public Response post(@PathParam("status") int status, @Context HttpServletRequest request) {
      return Response.status(status).entity(String.valueOf(request.getRemotePort())).build();
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = HttpClient.Version.class,
      names = {"HTTP_1_1", "HTTP_2"})
  void onlyAServerErrorEndsTheConnection(HttpClient.Version protocol, @TempDir Path folder)
      throws Exception {
    var certificate = TestCertificate.named("server");
    certificate.write(folder, "server");
    Path web =
        Files.writeString(
            folder.resolve("web.yml"),
            "tls_server_config: {cert_file: server.crt, key_file: server.key}");
    var metrics = new PrometheusRegistry();
    var ports = new ArrayList<String>();
    try (var server =
            HttpServer.start(
                new HttpSettings(
                    List.of(new InetSocketAddress("127.0.0.1", 0)), "", 8, Duration.ZERO),
                LiveWebConfig.open(web, SecuredServer.offline(), metrics),
                List.of(new Errors(List.of()), new Writes()),
                metrics);
        var client =
            HttpClient.newBuilder().sslContext(certificate.trustedBy()).version(protocol).build()) {
      for (int status : List.of(200, 400, 500, 503, 200)) {
        var uri =
            URI.create(
                "https://127.0.0.1:%d/%d"
                    .formatted(server.addresses().getFirst().getPort(), status));
        HttpResponse<String> response =
            client.send(
                HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.noBody()).build(),
                HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.version()).isEqualTo(protocol);
        ports.add(response.body());
      }
    }

    assertThat(ports.subList(0, 3)).containsOnly(ports.getFirst());
    assertThat(ports.subList(2, 5)).doesNotHaveDuplicates();
  }
}
