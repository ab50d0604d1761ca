package tocsin.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import tocsin.http.TestCertificate;
import tocsin.net.FreePort;
import tocsin.server.cli.CliRun;

class ApiServerTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path directory;
  private final List<HttpExchange> requests = new CopyOnWriteArrayList<>();
  private volatile HttpHandler handler = exchange -> respond(exchange, 200, "[]");
  private HttpServer server;
  private String url;

  @BeforeEach
  void start() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            0,
            "/",
            exchange -> {
              requests.add(exchange);
              handler.handle(exchange);
            });
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private String config(String yaml) throws IOException {
    return Files.writeString(directory.resolve("http.yml"), yaml.replace("URL", url)).toString();
  }

  private static CliRun query(String address, String flag) {
    return CliRun.of("alert", "query", "--no-version-check", "--alertmanager.url=" + address, flag);
  }

  private CliRun queryWith(String yaml) throws IOException {
    return query(url, "--http.config.file=" + config(yaml));
  }

  private String header(String name) {
    return requests.getLast().getRequestHeaders().getFirst(name);
  }

  private void redirect() {
    server.createContext(
        "/api",
        exchange -> {
          exchange.getResponseHeaders().add("Location", "/moved");
          respond(exchange, 307, "");
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          basic_auth: {username: a, password_file: secret} | Authorization | Basic YTpi
          authorization: {type: Basic, credentials: YTpi}  | Authorization | Basic YTpi
          authorization: {credentials_file: secret}        | Authorization | Bearer b
          bearer_token_file: secret                        | Authorization | Bearer b
          http_headers: {X-Tenant: {files: [secret]}}      | X-Tenant      | b
          ''                                               | Accept        | application/json
          """)
  void sendsConfiguredHeadersWithFilesRelativeToTheConfiguration(
      String yaml, String name, String value) throws IOException {
    Files.writeString(directory.resolve("secret"), "b\n");
    assertThat(queryWith(yaml).err()).isEmpty();
    assertThat(header(name)).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "alert query --alertmanager.url=URL",
        "silence add a=b -c why -a me --no-version-check --alertmanager.url=URL",
        "problems --alertmanager.url=URL",
        "explain DiskFull --alertmanager.url=URL",
        "config history --alertmanager.url=URL",
        "query instant URL up"
      })
  void a401SaysHowToGiveCredentials(String command) {
    handler = exchange -> respond(exchange, 401, "Unauthorized");
    CliRun ran = CliRun.of(command.replace("URL", url).split(" "));
    assertThat(ran.status()).isOne();
    assertThat(ran.err()).contains("401", url + " needs credentials", "--http.config.file=FILE");
  }

  @Test
  void aReplayWhoseQueriesGetA401SaysSoToo() throws IOException {
    handler = exchange -> respond(exchange, 401, "Unauthorized");
    Path rules =
        Files.writeString(
            directory.resolve("rules.yml"), "groups: [{name: a, rules: [{alert: A, expr: up}]}]");
    assertThat(CliRun.of("replay", "--rules=" + rules, "--url=" + url, "--from=5m").err())
        .contains(url + " needs credentials");
  }

  @Test
  void wrongCredentialsAreNamedAsTheCauseAndOtherErrorsAreNot() {
    String withLogin = url.replace("//", "//ana:hunter2@");
    handler = exchange -> respond(exchange, 401, "Unauthorized");
    assertThat(query(withLogin, "--output=simple").err())
        .contains(url + " refused the credentials")
        .doesNotContain("hunter2");
    handler = exchange -> respond(exchange, 500, "broken");
    assertThat(query(withLogin, "--output=simple").err())
        .contains("500")
        .doesNotContain("credentials");
  }

  @Test
  void readsACredentialFileOnce() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "b");
    try (var api =
        new ApiServer(url, config("bearer_token_file: secret"), TIMEOUT, Map.of(), _ -> {})) {
      Files.delete(secret);
      api.get("/");
    }
    assertThat(header("Authorization")).isEqualTo("Bearer b");
  }

  @Test
  void fetchesOneOAuth2TokenForAllRequestsOfACommand() throws IOException {
    handler = exchange -> respond(exchange, 200, "{\"access_token\": \"issued\"}");
    String file = config("oauth2: {client_id: a, client_secret: b, token_url: URL/token}");
    CliRun.of(
        "outbox", "retry", "1", "2", "--alertmanager.url=" + url, "--http.config.file=" + file);
    assertThat(requests)
        .extracting(each -> each.getRequestURI().getPath())
        .containsExactly(
            "/token", "/api/tocsin/v1/outbox/1/retry", "/api/tocsin/v1/outbox/2/retry");
    assertThat(header("Authorization")).isEqualTo("Bearer issued");
    assertThat(header("Content-Length")).isEqualTo("0");
  }

  @Test
  void keepsCredentialsOfTheUrlAcrossARedirect() {
    redirect();
    assertThat(query(url.replace("//", "//a:b+%40@"), "-v").status()).isZero();
    assertThat(Base64.getDecoder().decode(header("Authorization").replace("Basic ", "")))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("a:b+@");
  }

  @Test
  void redirectsCanBeDisabled() throws IOException {
    redirect();
    assertThat(queryWith("follow_redirects: false").err()).contains("307");
    assertThat(requests).isEmpty();
  }

  @Test
  void usesTheConfiguredProxyWithItsCredentials() throws IOException {
    String target = "http://127.0.0.1:" + FreePort.find();
    String file = config("proxy_url: " + url.replace("//", "//a:b@"));
    assertThat(query(target + "/prefix/", "--http.config.file=" + file).err()).isEmpty();
    assertThat(requests.getLast().getRequestURI().toString())
        .startsWith(target + "/prefix/api/v2/alerts");
    assertThat(header("Proxy-Authorization")).isEqualTo("Basic YTpi");
  }

  @Test
  void usesTheProxyEnvironmentOnlyOnRequest() throws IOException {
    String file = config("proxy_from_environment: true");
    try (var api =
        new ApiServer("http://tocsin.invalid", file, TIMEOUT, Map.of("HTTP_PROXY", url), _ -> {})) {
      assertThat(api.get("/").status()).isEqualTo(200);
    }
    Map<String, String> malformed = Map.of("HTTP_PROXY", "http://a:hunter2@:port");
    try (var ignoring = new ApiServer(url, null, TIMEOUT, malformed, _ -> {});
        var using = new ApiServer(url, file, TIMEOUT, malformed, _ -> {})) {
      assertThat(ignoring.get("/").status()).isEqualTo(200);
      assertThatThrownBy(() -> using.get("/"))
          .isInstanceOf(CommandException.class)
          .hasMessageNotContaining("hunter2");
    }
  }

  @Test
  void deniesNoDestination() {
    try (var api = new ApiServer(url, null, TIMEOUT, Map.of(), _ -> {})) {
      assertThat(api.destinations().deny()).isEmpty();
    }
  }

  @Test
  void longQueriesAndLargeResponsesArriveUnchanged() throws IOException {
    String body = "hunter2 ".repeat(500_000);
    handler = exchange -> respond(exchange, 200, body);
    try (var api =
        new ApiServer(url, config("bearer_token: hunter2"), TIMEOUT, Map.of(), _ -> {})) {
      assertThat(api.get("/?query=" + "a".repeat(100_000)).body()).isEqualTo(body);
    }
  }

  @Test
  void timesOutWhenTheServerIsSilent() {
    handler = _ -> {};
    assertThat(query(url, "--timeout=100ms").err()).contains("Get \"" + url, "timed out");
  }

  @Test
  void aResponseThatKeepsArrivingMayOutlastTheTimeout() {
    handler =
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            for (int i = 0; i < 110; i++) {
              exchange.getResponseBody().write('a');
              exchange.getResponseBody().flush();
              Thread.sleep(20);
            }
          } catch (InterruptedException e) {
            throw new IOException(e);
          }
        };
    try (var api = new ApiServer(url, null, Duration.ofSeconds(2), Map.of(), _ -> {})) {
      assertThat(api.get("/").body()).hasSize(110);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bearer_token: hunter2",
        "basic_auth: {username: a, password: hunter2}",
        "http_headers: {X-Key: {secrets: [hunter2]}}",
        "oauth2: {client_id: a, client_secret: hunter2, token_url: URL/token}"
      })
  void hidesSecretsThatAnErrorPageRepeats(String yaml) throws IOException {
    handler =
        exchange ->
            respond(exchange, 401, "/api/v2/alerts rejects hunter2 " + header("Authorization"));
    assertThat(queryWith(yaml).err())
        .contains("/api/v2/alerts rejects <secret>")
        .doesNotContain("hunter2", "YTpodW50ZXIy");
  }

  @Test
  void hidesProxyCredentialsThatAnErrorPageRepeats() throws IOException {
    handler =
        exchange -> respond(exchange, 407, "rejected hunter2 " + header("Proxy-Authorization"));
    assertThat(queryWith("proxy_url: " + url.replace("//", "//a:hunter2@")).err())
        .contains("rejected <secret>")
        .doesNotContain("hunter2", "YTpodW50ZXIy");
  }

  @Test
  void connectionErrorsOmitTheCredentialsOfTheUrl() {
    String withLogin = url.replace("//", "//a:hunter2@");
    handler = HttpExchange::close;
    assertThat(query(withLogin, "-v").err())
        .contains("closed the connection")
        .doesNotContain("hunter2");
    server.stop(0);
    assertThat(query(withLogin, "-v").err())
        .contains("Connection refused")
        .doesNotContain("hunter2");
  }

  @Test
  void verifiesTheServerAsTheTlsConfigurationSays() throws Exception {
    var certificate = TestCertificate.named("*.example.org");
    certificate.write(directory, "server");
    var secure =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", handler);
    secure.setHttpsConfigurator(new HttpsConfigurator(certificate.trustedBy(certificate)));
    secure.start();
    url = "https://127.0.0.1:" + secure.getAddress().getPort();
    try {
      assertThat(queryWith("").status()).isOne();
      assertThat(queryWith("tls_config: {insecure_skip_verify: true}").err()).isEmpty();
      String named = "tls_config: {ca_file: server.crt, server_name: ";
      assertThat(queryWith(named + "a.example.org}").err()).isEmpty();
      assertThat(queryWith(named + "a.b.example.org}").status()).isOne();
    } finally {
      secure.stop(0);
    }
  }

  @Test
  void skippingVerificationLogsNoWarning() throws IOException {
    var logger =
        (Logger) LoggerFactory.getLogger("org.eclipse.jetty.util.ssl.SslContextFactory.config");
    var events = new ListAppender<ILoggingEvent>();
    events.start();
    logger.addAppender(events);
    try {
      assertThat(queryWith("tls_config: {insecure_skip_verify: true}").status()).isZero();
      assertThat(events.list).isEmpty();
    } finally {
      logger.detachAppender(events);
    }
  }

  @Test
  void aCommandWithoutRequestsCreatesNoClient() throws IOException {
    String unusable = "--http.config.file=" + config("unknown: 1");
    assertThat(query(url, unusable).err()).contains("http.yml:1", "unknown field");
    assertThat(
            CliRun.of(
                "promql", "format", "up", "--experimental", "--alertmanager.url=" + url, unusable))
        .isEqualTo(new CliRun(0, "up\n", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"amtool -v alert query a=b", "alert query a=b --verbose"})
  void verboseShowsMatchersAndRequestsButNoCredentials(String command) {
    String secret = url.replace("//", "//ada:hunter2@") + "?token=hunter3";
    CliRun run =
        CliRun.of((command + " --no-version-check --alertmanager.url=" + secret).split(" "));
    assertThat(run.err().lines())
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("debug: parsed \"a=b\" as a=\"b\" (fallback mode)"),
            line ->
                assertThat(line)
                    .startsWith("debug: Get \"" + url + "/api/v2/alerts?")
                    .matches(".*\": status 200 in \\d+ms"));
    assertThat(run.err()).doesNotContain("hunter");
    assertThat(query(secret, "a=b")).isEqualTo(new CliRun(0, run.out(), ""));
  }

  @Test
  void aHostAndPortNeedNoScheme() {
    assertThat(query(url.replace("http://", ""), "--output=json").status()).isZero();
    assertThat(requests).hasSize(1);
  }
}
