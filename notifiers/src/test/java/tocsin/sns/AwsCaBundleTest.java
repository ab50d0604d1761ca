package tocsin.sns;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.http.Destinations;
import tocsin.http.TestCertificate;
import tocsin.http.TestNetworks;
import tocsin.integration.Fixtures;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

final class AwsCaBundleTest {
  @Test
  void theBundleOfTheEnvironmentIsTrusted(@TempDir Path folder) throws Exception {
    var certificate = TestCertificate.named("localhost");
    certificate.write(folder, "ca");
    var server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.server()));
    server.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().readAllBytes();
          exchange.sendResponseHeaders(200, -1);
        });
    server.start();
    Map<String, String> environment =
        Map.of(
            "AWS_CA_BUNDLE",
            folder.resolve("ca.crt").toString(),
            "AWS_EC2_METADATA_DISABLED",
            "true");
    try (var network = TestNetworks.network(Destinations.DEFAULT, environment)) {
      String config =
          "{api_url: 'https://127.0.0.1:%d', phone_number: '+1',"
              + " sigv4: {region: eu-west-1, access_key: a, secret_key: b}}";
      assertThat(
              Fixtures.read(new SnsKind(), network, config.formatted(server.getAddress().getPort()))
                  .send(SendRequest.first(Fixtures.group(1, ""))))
          .isInstanceOf(SendResult.Delivered.class);
    } finally {
      server.stop(0);
    }
  }
}
