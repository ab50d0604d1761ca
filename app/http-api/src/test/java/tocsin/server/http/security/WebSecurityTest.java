package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import at.favre.lib.crypto.bcrypt.BCrypt;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.codahale.metrics.health.HealthCheckRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.eclipse.jetty.http2.frames.FrameType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;
import tocsin.http.TestCertificate;
import tocsin.server.http.ControlPages;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.MetricsPage;

/// Requests over real sockets to a server behind a web configuration.
class WebSecurityTest {
  private static final String HASH = hash("wonder");
  private static final String OTHER_HASH = hash("tea");

  private static TestCertificate first;
  private static TestCertificate second;

  @TempDir private Path folder;
  private final PrometheusRegistry metrics = new PrometheusRegistry();
  private HttpServer server;
  private int version;

  @BeforeAll
  static void keys() throws Exception {
    first = TestCertificate.named("first");
    second = TestCertificate.named("second");
  }

  @BeforeEach
  void certificate() throws Exception {
    first.write(folder, "server");
    second.write(folder, "other");
  }

  @AfterEach
  void stop() {
    if (server != null) {
      server.close();
    }
  }

  private Path write(String text) throws IOException {
    // A new length makes the change visible even with coarse file timestamps.
    return Files.writeString(folder.resolve("web.yml"), text + "#".repeat(++version) + "\n");
  }

  private void start(String text) throws Exception {
    server =
        HttpServer.start(
            new HttpSettings(List.of(new InetSocketAddress("127.0.0.1", 0)), "", 8, Duration.ZERO),
            LiveWebConfig.open(write(text), SecuredServer.offline(), metrics),
            List.of(
                new Errors(List.of()),
                new ControlPages(() -> {}, new HealthCheckRegistry(), Optional::empty),
                new MetricsPage(metrics)),
            metrics);
  }

  private static final String TLS =
      "tls_server_config: {cert_file: server.crt, key_file: server.key}\n";

  private static String hash(String password) {
    return BCrypt.withDefaults().hashToString(4, password.toCharArray());
  }

  private static String users(String hash) {
    return "basic_auth_users: {alice: '" + hash + "'}\n";
  }

  private HttpResponse<String> get(HttpClient client, String scheme, String... headers)
      throws IOException, InterruptedException {
    int port = server.addresses().getFirst().getPort();
    var request =
        HttpRequest.newBuilder(URI.create("%s://127.0.0.1:%d/-/ready".formatted(scheme, port)));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private HttpResponse<String> plain(String... headers) throws Exception {
    try (var client = HttpClient.newHttpClient()) {
      return get(client, "http", headers);
    }
  }

  private HttpResponse<String> encrypted(SSLContext context) throws Exception {
    try (var client = HttpClient.newBuilder().sslContext(context).build()) {
      return get(client, "https");
    }
  }

  private static String[] basic(String user, String password) {
    byte[] both = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return new String[] {"Authorization", "Basic " + Base64.getEncoder().encodeToString(both)};
  }

  @Test
  void onlyAKnownUserWithTheRightPasswordIsAccepted() throws Exception {
    start(users(HASH));

    assertThat(plain(basic("alice", "wonder")).statusCode()).isEqualTo(200);
    assertThat(plain(basic("alice", "wonder")).statusCode()).isEqualTo(200);
    assertThat(plain(basic("alice", "Wonder")).statusCode()).isEqualTo(401);
    assertThat(plain(basic("alice", "Wonder")).statusCode()).isEqualTo(401);
    assertThat(plain(basic("bob", "wonder")).statusCode()).isEqualTo(401);
    assertThat(plain(basic("", "")).statusCode()).isEqualTo(401);
    assertThat(plain(basic("alice", "")).statusCode()).isEqualTo(401);
    assertThat(plain(basic("alice", "w".repeat(500))).statusCode()).isEqualTo(401);
    assertThat(plain("Authorization", "Bearer wonder").statusCode()).isEqualTo(401);
    assertThat(plain("Authorization", "Basic ???").statusCode()).isEqualTo(401);
    HttpResponse<String> anonymous = plain();
    assertThat(anonymous.statusCode()).isEqualTo(401);
    assertThat(anonymous.body()).isEqualTo("Unauthorized\n");
    assertThat(anonymous.headers().firstValue("WWW-Authenticate")).contains("Basic");
  }

  @Test
  void aReloadThatDropsAUsersScopeIsRejected() throws Exception {
    start(users(HASH) + "roles: {alice: {role: viewer, scope: {team: shop}}}\n");
    assertThat(statusOfMetrics(basic("alice", "wonder"))).isEqualTo(403);

    write(users(HASH) + "roles: {alice: {role: viewer}}\n");
    assertThat(statusOfMetrics(basic("alice", "wonder"))).isEqualTo(403);
  }

  /// The metrics are refused to callers with a scope.
  private int statusOfMetrics(String... headers) throws Exception {
    int port = server.addresses().getFirst().getPort();
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
            .headers(headers);
    try (var client = HttpClient.newHttpClient()) {
      return client.send(request.build(), BodyHandlers.discarding()).statusCode();
    }
  }

  @Test
  void usersAreReloadedUnlessTheFileIsInvalid() throws Exception {
    start(users(HASH));
    assertThat(plain(basic("alice", "wonder")).statusCode()).isEqualTo(200);

    write(users(OTHER_HASH));
    assertThat(plain(basic("alice", "wonder")).statusCode()).isEqualTo(401);
    assertThat(plain(basic("alice", "tea")).statusCode()).isEqualTo(200);

    write("basic_auth_users: [alice]\n");
    assertThat(plain(basic("alice", "tea")).statusCode()).isEqualTo(200);
    assertThat(plain(basic("bob", "tea")).statusCode()).isEqualTo(401);
    assertThat(plain(basic("alice", "wonder")).statusCode()).isEqualTo(401);
    assertThat(gauge("tocsin_web_config_last_reload_successful")).isZero();

    write(users(HASH));
    assertThat(plain(basic("alice", "wonder")).statusCode()).isEqualTo(200);
    assertThat(gauge("tocsin_web_config_last_reload_successful")).isOne();
  }

  private double gauge(String name) {
    return metrics.scrape(name::equals).stream()
        .flatMap(snapshot -> snapshot.getDataPoints().stream())
        .mapToDouble(point ->
            ((io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot) point)
                .getValue())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aTlsServerOffersHttp2() throws Exception {
    start(TLS);

    HttpResponse<String> response = encrypted(first.trustedBy());

    assertThat(response.body()).isEqualTo("OK");
    assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
    assertThatThrownBy(() -> encrypted(second.trustedBy())).isInstanceOf(SSLException.class);
    assertThatThrownBy(this::plain).isInstanceOf(IOException.class);
  }

  @Test
  void aTlsServerAlsoServesHttp1() throws Exception {
    start(TLS);

    try (var client =
        HttpClient.newBuilder()
            .sslContext(first.trustedBy())
            .version(HttpClient.Version.HTTP_1_1)
            .build()) {
      assertThat(get(client, "https").version()).isEqualTo(HttpClient.Version.HTTP_1_1);
    }
    try (var socket = connected("TLSv1.3", "http/1.1")) {
      assertThat(socket.getApplicationProtocol()).isEqualTo("http/1.1");
    }
  }

  @Test
  void http2CanBeSwitchedOff() throws Exception {
    start(TLS + "http_server_config: {http2: false}\n");

    assertThat(encrypted(first.trustedBy()).version()).isEqualTo(HttpClient.Version.HTTP_1_1);
  }

  @Test
  void newConnectionsUseAReplacedCertificateUnlessItIsInvalid() throws Exception {
    start(TLS);
    assertThat(encrypted(first.trustedBy()).statusCode()).isEqualTo(200);

    Files.writeString(folder.resolve("server.crt"), "no certificate");
    assertThat(encrypted(first.trustedBy()).statusCode()).isEqualTo(200);
    assertThat(gauge("tocsin_web_config_last_reload_successful")).isZero();

    second.write(folder, "server");
    assertThat(encrypted(second.trustedBy()).statusCode()).isEqualTo(200);
    assertThat(gauge("tocsin_web_config_last_reload_successful")).isOne();
    assertThatThrownBy(() -> encrypted(first.trustedBy())).isInstanceOf(SSLException.class);
  }

  @Test
  void aClientCertificateNeedsTheConfiguredCaAndName() throws Exception {
    start(
        """
        tls_server_config:
          cert_file: server.crt
          key_file: server.key
          client_auth_type: RequireAndVerifyClientCert
          client_ca_file: other.crt
          client_allowed_sans: [second]
        """);

    assertThat(encrypted(first.trustedBy(second)).statusCode()).isEqualTo(200);
    assertThatThrownBy(() -> encrypted(first.trustedBy())).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> encrypted(first.trustedBy(first))).isInstanceOf(IOException.class);

    write(
        """
        tls_server_config:
          cert_file: server.crt
          key_file: server.key
          client_auth_type: RequireAndVerifyClientCert
          client_ca_file: other.crt
          client_allowed_sans: [third]
        """);
    assertThatThrownBy(() -> encrypted(first.trustedBy(second))).isInstanceOf(IOException.class);
  }

  @Test
  void allowedNamesMayBeAbbreviatedIpv6Addresses() throws Exception {
    start(
        """
        tls_server_config:
          cert_file: server.crt
          key_file: server.key
          client_auth_type: RequireAndVerifyClientCert
          client_ca_file: other.crt
          client_allowed_sans: ["spiffe://x/y", "2001:db8::1"]
        """);
    assertThat(encrypted(first.trustedBy(second)).statusCode()).isEqualTo(200);
  }

  @Test
  void onlyConfiguredVersionsAndSuitesAreOffered() throws Exception {
    start(
        """
        tls_server_config:
          cert_file: server.crt
          key_file: server.key
          max_version: TLS12
          cipher_suites: [TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384]
        """);

    assertThat(suite("TLSv1.2")).isEqualTo("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384");
    assertThatThrownBy(() -> suite("TLSv1.3")).isInstanceOf(SSLException.class);
  }

  private String suite(String protocol) throws Exception {
    try (SSLSocket socket = connected(protocol)) {
      return socket.getSession().getCipherSuite();
    }
  }

  private SSLSocket connected(String protocol, String... applications) throws Exception {
    int port = server.addresses().getFirst().getPort();
    var socket = (SSLSocket) first.trustedBy().getSocketFactory().createSocket("127.0.0.1", port);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setProtocols(new String[] {protocol});
    parameters.setApplicationProtocols(applications);
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  @Test
  void everyResponseHasTheConfiguredHeadersOnce() throws Exception {
    start(
        users(HASH)
            + """
            http_server_config:
              headers: {X-Frame-Options: deny, X-Content-Type-Options: nosniff}
            """);

    for (HttpResponse<String> response : List.of(plain(), plain(basic("alice", "wonder")))) {
      assertThat(response.headers().allValues("X-Frame-Options")).containsExactly("deny");
      assertThat(response.headers().allValues("X-Content-Type-Options")).containsExactly("nosniff");
    }
  }

  @Test
  void requestsAboveTheRateLimitGet429() throws Exception {
    start("rate_limit: {interval: 1h, burst: 2}\n");

    assertThat(plain().statusCode()).isEqualTo(200);
    assertThat(plain().statusCode()).isEqualTo(200);
    HttpResponse<String> third = plain();
    assertThat(third.statusCode()).isEqualTo(429);
    assertThat(third.body()).isEqualTo("Too Many Requests\n");
  }

  @Test
  void aMismatchedKeyFailsAtStart() throws Exception {
    Path file = write("tls_server_config: {cert_file: server.crt, key_file: other.key}\n");

    assertThatThrownBy(() -> LiveWebConfig.open(file, SecuredServer.offline(), metrics))
        .hasMessageContaining("web.yml: tls_server_config: the private key does not match");
  }

  @ParameterizedTest
  @EnumSource(
      value = HttpClient.Version.class,
      names = {"HTTP_1_1", "HTTP_2"})
  void aRemovedClientCaAlsoEndsOpenConnections(HttpClient.Version protocol) throws Exception {
    String settings =
        "tls_server_config: {cert_file: server.crt, key_file: server.key, client_auth_type:"
            + " RequireAndVerifyClientCert, client_ca_file: other.crt%s}\n";
    start(settings.formatted(""));
    try (var client =
        HttpClient.newBuilder().sslContext(first.trustedBy(second)).version(protocol).build()) {
      assertThat(get(client, "https").statusCode()).isEqualTo(200);
      write(settings.formatted(", client_allowed_sans: [first, second]"));
      assertThat(get(client, "https").statusCode()).isEqualTo(200);

      first.write(folder, "other");
      Files.writeString(folder.resolve("other.crt"), "\n".repeat(100), StandardOpenOption.APPEND);

      assertThat(get(client, "https").body()).contains("no longer accepts");
      assertThatThrownBy(() -> get(client, "https")).isInstanceOf(IOException.class);
    }
  }

  /// The server would ignore a request that crossed a later GOAWAY, and its client could hang.
  @Test
  void http2AnnouncesTheEndOfARejectedConnectionBeforeItsResponse() throws Exception {
    start(TLS);
    try (SSLSocket socket = connected("TLSv1.3", "h2")) {
      socket.setSoTimeout(30_000);
      var in = new DataInputStream(socket.getInputStream());
      OutputStream out = socket.getOutputStream();
      out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      out.write(HexFormat.of().parseHex("000000040000000000")); // empty SETTINGS
      assertThat(readFrame(in)).isEqualTo(FrameType.SETTINGS);

      write(
          TLS.replace(
              "}",
              ", client_auth_type: RequireAndVerifyClientCert, client_ca_file:" + " other.crt}"));
      out.write(HexFormat.of().parseHex("000006010500000001828784010178")); // GET https://x/
      var frames = new ArrayList<FrameType>();
      while (!frames.contains(FrameType.HEADERS)) {
        frames.add(readFrame(in));
      }

      assertThat(frames).contains(FrameType.GO_AWAY);
    }
  }

  private static FrameType readFrame(DataInputStream in) throws IOException {
    int lengthAndType = in.readInt();
    in.skipNBytes(5 + (lengthAndType >>> 8)); // the flags, the stream and the payload
    return FrameType.from(lengthAndType & 0xff);
  }

  @Test
  void aReloadThatWidensAccessLogsAWarning() throws Exception {
    start(users(HASH));
    var log = (Logger) LoggerFactory.getLogger(LiveWebConfig.class);
    var events = new ListAppender<ILoggingEvent>();
    events.start();
    log.setLevel(Level.WARN);
    log.addAppender(events);
    try {
      write("{}\n");
      assertThat(plain().statusCode()).isEqualTo(200);
    } finally {
      log.detachAppender(events);
      log.setLevel(null);
    }
    assertThat(events.list)
        .singleElement()
        .extracting(event -> event.getKeyValuePairs().toString())
        .asString()
        .contains("authentication is off");
  }
}
