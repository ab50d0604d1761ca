package tocsin.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.testkit.Await;

/// Requests to real nginx and HAProxy, with certificates from OpenSSL.
@Tag("peers")
final class RealServersTest {
  private static final String NGINX =
      """
      daemon off;
      master_process off;
      pid $DIR/nginx.pid;
      events {}
      http {
        access_log off;
        client_body_temp_path $DIR/body;
        proxy_temp_path $DIR/proxy;
        fastcgi_temp_path $DIR/fastcgi;
        scgi_temp_path $DIR/scgi;
        uwsgi_temp_path $DIR/uwsgi;
        client_max_body_size 1k;
        lingering_close off;
        ssl_certificate $DIR/$CERTIFICATE.pem;
        ssl_certificate_key $DIR/$CERTIFICATE.pem;
        ssl_verify_client optional;
        ssl_verify_depth 2;
        ssl_client_certificate $DIR/root.crt;
        ssl_trusted_certificate $DIR/issuing.crt;
        server {
          listen 127.0.0.1:$PORT ssl http2;
          location / { return 200 "$ssl_server_name $ssl_client_s_dn"; }
        }
      }
      """;
  private static final String HAPROXY =
      """
      global
        maxconn 100
      defaults
        mode http
        timeout client 1m
      frontend receiver
        bind 127.0.0.1:$PORT ssl crt $DIR/$CERTIFICATE.pem alpn h2,http/1.1 \
      verify optional ca-file $DIR/root.crt ca-verify-file $DIR/issuing.crt
        http-request deny deny_status 413 if { req.hdr_val(content-length) gt 1024 }
        http-request return status 200 content-type text/plain \
      lf-string "%[ssl_fc_sni] CN=%[ssl_c_s_dn(CN)]"
      """;

  @TempDir private static Path folder;

  private final Network network = TestNetworks.network(Destinations.DEFAULT, Map.of());
  private final List<Process> servers = new ArrayList<>();

  @BeforeAll
  static void createCertificates() throws Exception {
    certificate("root", "-subj /CN=root");
    certificate("issuing", "-subj /CN=issuing -CA root.crt -CAkey root.key");
    certificate("client", "-subj /CN=client -CA issuing.crt -CAkey issuing.key");
    certificate(
        "server",
        "-subj /CN=server -addext"
            + " subjectAltName=IP:127.0.0.1,DNS:my_hook,DNS:*.hooks.example");
    certificate("nameless", "-subj / -addext subjectAltName=critical,IP:127.0.0.1");
  }

  private static void certificate(String name, String options) throws Exception {
    String command =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
            + " -keyout %1$s.key -out %1$s.crt %2$s".formatted(name, options);
    assertThat(start(command.split(" ", -1)).waitFor()).as(command).isZero();
    Files.writeString(
        folder.resolve(name + ".pem"),
        Files.readString(folder.resolve(name + ".crt"))
            + Files.readString(folder.resolve(name + ".key")));
  }

  private static Process start(String... command) throws IOException {
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("output.log").toFile())
        .start();
  }

  @AfterEach
  void stop() throws InterruptedException {
    network.close();
    for (Process server : servers) {
      server.destroyForcibly().waitFor();
    }
  }

  private URI serve(String program, String certificate) throws IOException {
    int port;
    try (var free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    boolean nginx = program.equals("nginx");
    String config =
        Files.writeString(
                folder.resolve("server.conf"),
                (nginx ? NGINX : HAPROXY)
                    .replace("$DIR", folder.toString())
                    .replace("$PORT", "" + port)
                    .replace("$CERTIFICATE", certificate))
            .toString();
    // Only root has /usr/sbin on its path.
    Path system = Path.of("/usr/sbin", program);
    String executable = Files.isExecutable(system) ? system.toString() : program;
    Process server =
        nginx ? start(executable, "-e", "stderr", "-c", config) : start(executable, "-f", config);
    servers.add(server);
    Await.eventually(() -> {
      assertThat(server.isAlive()).as(Files.readString(folder.resolve("output.log"))).isTrue();
      assertThatCode(() -> new Socket("127.0.0.1", port).close()).doesNotThrowAnyException();
    });
    return URI.create("https://127.0.0.1:" + port);
  }

  private static Tls tls(String ca, String serverName) throws IOException {
    return new Tls(
        pem(ca + ".crt"),
        pem("client.crt"),
        pem("client.key"),
        Optional.of(serverName),
        false,
        List.of());
  }

  private static Optional<Secret> pem(String file) throws IOException {
    return Optional.of(Secret.of(Files.readString(folder.resolve(file))));
  }

  private HttpResponse send(URI url, Tls tls, boolean http2, int bytes) throws Exception {
    var settings =
        new HttpSettings(
            new HttpSettings.Authorization.None(),
            tls,
            true,
            http2,
            HttpSettings.Proxy.NONE,
            Map.of());
    return new HttpSender(settings, network)
        .send(HttpSender.Request.json(url, new byte[bytes], Duration.ofSeconds(20)));
  }

  /// Mail uses sockets, and not the engine of the HTTP client and of Kafka.
  private static String overSocket(URI url, Tls tls) throws Exception {
    try (var plain = new Socket(url.getHost(), url.getPort());
        var socket =
            (SSLSocket)
                TlsContexts.of(tls)
                    .getSocketFactory()
                    .createSocket(plain, tls.serverName().orElseThrow(), url.getPort(), true)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"nginx", "haproxy"})
  void aClientCertificateIsSentAlthoughItsIssuerIsNotNamed(String program) throws Exception {
    URI url = serve(program, "server");
    Tls tls = tls("server", "127.0.0.1");
    assertThat(send(url, tls, true, 1).body()).endsWith("CN=client");
    assertThat(overSocket(url, tls)).endsWith("CN=client");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nginx", "haproxy"})
  void aNameWithAnUnderscoreIsSentAndVerified(String program) throws Exception {
    URI url = serve(program, "server");
    for (String name : List.of("my_hook", "my_team.hooks.example")) {
      assertThat(send(url, tls("server", name), true, 1).body()).startsWith(name);
      assertThat(overSocket(url, tls("server", name))).contains(" 200 ");
    }
    for (Tls wrong :
        List.of(
            tls("server", "my_other"),
            tls("server", "a.my_team.hooks.example"),
            tls("root", "my_hook"))) {
      assertThatThrownBy(() -> send(url, wrong, true, 1)).isInstanceOf(SSLHandshakeException.class);
      assertThatThrownBy(() -> overSocket(url, wrong)).isInstanceOf(SSLHandshakeException.class);
    }
  }

  @Test
  void aCertificateWithoutAnIssuerIsExplained() throws Exception {
    URI url = serve("nginx", "nameless");
    for (String ca : List.of("root", "nameless")) {
      assertThatThrownBy(() -> send(url, tls(ca, "127.0.0.1"), true, 1))
          .hasMessageContainingAll("Empty issuer", "needs a subject");
    }
  }

  @ParameterizedTest
  @CsvSource({"nginx,true", "nginx,false", "haproxy,true", "haproxy,false"})
  void aResponseBeforeTheEndOfTheBodyIsSeen(String program, boolean http2) throws Exception {
    URI url = serve(program, "server");
    for (int i = 0; i < 10; i++) {
      assertThat(send(url, tls("server", "127.0.0.1"), http2, 8 << 20).status()).isEqualTo(413);
    }
  }
}
