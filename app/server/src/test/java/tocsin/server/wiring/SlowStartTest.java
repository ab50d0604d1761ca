package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tocsin.testkit.Await.eventually;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import tocsin.net.FreePort;
import tocsin.server.fixture.TestMember;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.http.WebSecurity;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.testkit.SelfSignedKey;

@Tag("long")
class SlowStartTest {
  private static final SelfSignedKey KEY = SelfSignedKey.generate("localhost", "dns:localhost");

  @TempDir Path root;

  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void aStartingMemberIsAliveButNotReady(String scheme) throws Exception {
    // The start waits until the test writes to this pipe.
    Path config = root.resolve("alertmanager.yml");
    assertThat(new ProcessBuilder("mkfifo", config.toString()).start().waitFor()).isZero();
    String web = "localhost:" + FreePort.find();
    String probes = "localhost:" + FreePort.find();
    var request =
        (CommandLineReader.Request.Serve)
            CommandLineReader.read(
                "--config.file=" + config,
                "--storage.path=" + root.resolve("data"),
                "--cluster.listen-address=",
                "--web.config.file=" + webConfig(scheme),
                "--web.route-prefix=/am",
                "--web.listen-address=" + web,
                "--web.probe-listen-address=" + probes);
    String[] bases = {scheme + "://" + web + "/am", "http://" + probes};
    try (var lifecycle = new Lifecycle()) {
      var start =
          new FutureTask<>(() -> Assembly.open(request.options(), lifecycle, Instant.EPOCH));
      Thread.ofPlatform().daemon().start(start);
      for (String base : bases) {
        eventually(() -> assertThat(status(base + "/-/healthy", "none")).isEqualTo(200));
        assertThat(status(base + "/-/healthy", "started")).isEqualTo(503);
        assertThat(status(base + "/", "none")).isEqualTo(200);
        assertThat(status(base + "/-/ready", "none")).isEqualTo(503);
        assertThat(status(base + "/api/v2/alerts", "none")).isEqualTo(503);
      }

      Files.writeString(config, "{route: {receiver: a}, receivers: [{name: a}]}");
      start.get();

      for (String base : bases) {
        assertThat(status(base + "/-/healthy", "started")).isEqualTo(200);
        assertThat(status(base + "/-/ready", "none")).isEqualTo(200);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"tocsin:9094, false", "alertmanager-tocsin-0.alertmanager-operated:9094, true"})
  void aPodOfTheOperatorRespondsEarlyAndOneOfTheChartDoesNot(String peer, boolean early)
      throws Exception {
    String web = "localhost:" + FreePort.find();
    String probes = "localhost:" + FreePort.find();
    var request =
        (CommandLineReader.Request.Serve)
            CommandLineReader.read(
                "--cluster.label=ops/tocsin",
                "--cluster.peer=" + peer,
                "--web.listen-address=" + web,
                "--web.probe-listen-address=" + probes);
    try (var _ = SlowStart.watch(request.options(), WebSecurity.OPEN, Instant.EPOCH)) {
      for (String address : List.of(web, probes)) {
        String url = "http://" + address + "/-/healthy";
        if (early) {
          assertThat(status(url, "none")).isEqualTo(200);
        } else {
          assertThatThrownBy(() -> status(url, "none")).isInstanceOf(ConnectException.class);
        }
      }
    }
  }

  @Test
  void aReloadBeforeTheLastStepsOfTheStartWaitsForThem() throws Exception {
    Path config =
        Files.writeString(
            root.resolve("alertmanager.yml"), "{route: {receiver: a}, receivers: [{name: a}]}");
    String web = "localhost:" + FreePort.find();
    var request =
        HttpRequest.newBuilder(URI.create("http://" + web + "/-/reload"))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    var log = (Logger) LoggerFactory.getLogger(WebSetup.class);
    var reloads = new ArrayList<CompletableFuture<HttpResponse<String>>>();
    try (var client = HttpClient.newHttpClient()) {
      // The probe port opens after the web port. Its log line holds the start up for a
      // reload.
      var pause =
          new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
              if (event.getMessage().equals("Serving health probes")) {
                reloads.add(client.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
                var _ =
                    reloads.getFirst().copy().completeOnTimeout(null, 3, TimeUnit.SECONDS).join();
              }
            }
          };
      pause.start();
      log.addAppender(pause);
      log.setLevel(Level.INFO);
      try (var _ =
          TestMember.start(
              "--config.file=" + config,
              "--storage.path=" + root.resolve("data"),
              "--cluster.listen-address=",
              "--web.probe-listen-address=localhost:" + FreePort.find(),
              "--web.listen-address=" + web)) {
        HttpResponse<String> response = reloads.getFirst().get();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      } finally {
        log.setLevel(null);
        log.detachAppender(pause);
      }
    }
  }

  private Path webConfig(String scheme) throws Exception {
    Files.writeString(root.resolve("cert"), pem("CERTIFICATE", KEY.certificate().getEncoded()));
    Files.writeString(root.resolve("key"), pem("PRIVATE KEY", KEY.key().getEncoded()));
    return Files.writeString(
        root.resolve("web.yml"),
        scheme.equals("https") ? "tls_server_config: {cert_file: cert, key_file: key}" : "{}");
  }

  private static String pem(String type, byte[] content) {
    return "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
        .formatted(type, Base64.getMimeEncoder().encodeToString(content));
  }

  private static int status(String url, String probe) throws Exception {
    var trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("member", KEY.certificate());
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(trusted);
    var tls = SSLContext.getInstance("TLS");
    tls.init(null, trust.getTrustManagers(), null);
    try (var client = HttpClient.newBuilder().sslContext(tls).build()) {
      var request = HttpRequest.newBuilder(URI.create(url)).header("X-Tocsin-Probe", probe);
      return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    }
  }
}
