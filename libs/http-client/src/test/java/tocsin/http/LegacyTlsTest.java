package tocsin.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

/// Runs in a process of its own, because Java reads the settings only once.
final class LegacyTlsTest {
  @Test
  void tls10IsUsedOnlyWhereItIsConfigured() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                LegacyTlsTest.class.getName())
            .redirectErrorStream(true)
            .start();
    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("[TLSv1, TLSv1.2]: 200", "[]: failed", "servers: [TLSv1.3, TLSv1.2]");
  }

  public static void main(String[] arguments) throws Exception {
    LegacyTls.allowOnRequest();
    SSLContext context = TestCertificate.named("localhost").server();
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    System.out.println("servers: " + List.of(engine.getEnabledProtocols()));
    try (var server = new ScriptedServer(context, (_, _) -> ScriptedServer.Action.RESPOND)) {
      server.offerOnly("TLSv1", "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA");
      for (List<String> versions : List.of(List.of("TLSv1", "TLSv1.2"), List.<String>of())) {
        System.out.println(versions + ": " + send(server, versions));
      }
    }
  }

  private static String send(ScriptedServer server, List<String> versions)
      throws InterruptedException {
    var tls =
        new Tls(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), true, versions);
    var settings =
        new HttpSettings(
            new HttpSettings.Authorization.None(),
            tls,
            true,
            false,
            HttpSettings.Proxy.NONE,
            Map.of());
    var request = HttpSender.Request.json(server.url(), new byte[1], Duration.ofSeconds(30));
    try {
      return String.valueOf(new HttpSender(settings, TestNetworks.NETWORK).send(request).status());
    } catch (IOException _) {
      return "failed";
    }
  }
}
