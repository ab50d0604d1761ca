package tocsin.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

final class HttpSenderTest {
  @TempDir private Path folder;

  private HttpSettings settings(String yaml) {
    var problems = new Problems();
    var node = YamlReader.read("alertmanager.yml", "http_config: " + yaml, problems).orElseThrow();
    HttpSettings settings =
        new HttpConfigReader(folder)
            .read(Fields.of(node, problems), "http_config", HttpSettings.DEFAULT);
    assertThat(problems.report()).isEmpty();
    return settings;
  }

  private String problems(String yaml) {
    var problems = new Problems();
    var node = YamlReader.read("alertmanager.yml", "http_config: " + yaml, problems).orElseThrow();
    new HttpConfigReader(folder)
        .read(Fields.of(node, problems), "http_config", HttpSettings.DEFAULT);
    return problems.report();
  }

  private HttpResponse send(String yaml, String url) throws IOException, InterruptedException {
    return new HttpSender(settings(yaml), TestNetworks.NETWORK)
        .send(HttpSender.Request.json(URI.create(url), body(), Duration.ZERO));
  }

  private static byte[] body() {
    return "{}".getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void basicAuthReadsItsFilesForEachRequest() throws IOException, InterruptedException {
    Path password = folder.resolve("password");
    Files.writeString(password, " one \n");
    try (var sink = new Sink(Sink.text(200, ""))) {
      var sender =
          new HttpSender(
              settings("{basic_auth: {username: me, password_file: password}}"),
              TestNetworks.NETWORK);
      var request = HttpSender.Request.json(URI.create(sink.url()), body(), Duration.ZERO);
      sender.send(request);
      Files.writeString(password, "two");
      sender.send(request);
      assertThat(sink.requests())
          .extracting(each -> each.header("Authorization"))
          .containsExactly(HttpSender.basic("me:one"), HttpSender.basic("me:two"));
    }
  }

  @Test
  void headersAndTokensAreSent() throws IOException, InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      send(
          "{authorization: {type: Key, credentials: abc}, "
              + "http_headers: {X-A: {values: [one], secrets: [two]}}}",
          sink.url());
      assertThat(sink.request().header("Authorization")).isEqualTo("Key abc");
      assertThat(sink.request().header("X-A")).isEqualTo("one,two");
      assertThat(sink.request().header("Accept-Encoding")).isEmpty();
    }
  }

  @Test
  void aLoginInTheUrlIsBasicAuth() throws IOException, InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      send("{}", sink.url().replace("//", "//me:p%40ss@") + "/x");
      assertThat(sink.request().header("Authorization")).isEqualTo(HttpSender.basic("me:p@ss"));
      assertThat(sink.request().target()).isEqualTo("/x");
    }
  }

  @Test
  void secretsInAnErrorPageAreRedacted() throws IOException, InterruptedException {
    String page = "no write for key-of-us at /api/v1/push/of-tenant-17, login p4ssword";
    try (var sink = new Sink(Sink.text(500, page))) {
      HttpSender.Whole response =
          new HttpSender(settings("{bearer_token: key-of-us}"), TestNetworks.NETWORK)
              .whole(
                  HttpSender.Request.json(
                      URI.create(
                          sink.url().replace("//", "//me:p4ssword@") + "/api/v1/push/of-tenant-17"),
                      body(),
                      Duration.ZERO));
      assertThat(new String(response.body(), StandardCharsets.UTF_8))
          .isEqualTo("no write for <secret> at <secret>, login <secret>");
    }
  }

  /// Rejecting these responses would repeat a delivered notification.
  @Test
  void malformedResponseHeadersAreTolerated() throws IOException, InterruptedException {
    for (String slip :
        List.of(
            "Content-Length: 2\r\n",
            "Transfer-Encoding: chunked\r\n",
            "X-A : b\r\n",
            "X-A: b\r\n  c\r\n",
            "X-A: b\n")) {
      String body = slip.startsWith("T") ? "2\r\nok\r\n0\r\n\r\n" : "ok";
      try (var sink = new Sink(Sink.reply(200, slip, body))) {
        assertThat(send("{}", sink.url()).text()).as(slip).isEqualTo("ok");
      }
    }
  }

  @Test
  void credentialsAreNotForwardedToAnotherHost() throws IOException, InterruptedException {
    try (var other = new Sink(Sink.text(200, ""));
        var sink =
            new Sink(Sink.reply(302, "Location: http://localhost:" + other.port() + "/\r\n", ""))) {
      send("{bearer_token: abc, http_headers: {X-A: {secrets: [two]}}}", sink.url());
      assertThat(sink.request().header("Authorization")).isEqualTo("Bearer abc");
      assertThat(other.request().header("Authorization")).isEmpty();
      assertThat(other.request().header("X-A")).isEmpty();
      assertThat(other.request().method()).isEqualTo("POST");
    }
  }

  /// The receiver may have accepted each attempt that timed out.
  @Test
  void theTimeoutGrowsForASlowReceiver() throws InterruptedException {
    Sink.Reply late =
        (socket, sink) -> {
          Thread.sleep(700);
          Sink.text(200, "").to(socket, sink);
        };
    try (var sink = new Sink(late);
        var network =
            TestNetworks.network(Destinations.DEFAULT, Map.of(), Duration.ofMillis(100))) {
      var sender = new HttpSender(HttpSettings.DEFAULT, network);
      var request = HttpSender.Request.json(URI.create(sink.url()), body(), Duration.ZERO);
      int attempts = 1;
      while (!isAnswered(sender, request)) {
        attempts++;
      }
      assertThat(attempts).isBetween(4, 12);
      assertThat(isAnswered(sender, request)).isTrue();
    }
  }

  private static boolean isAnswered(HttpSender sender, HttpSender.Request request)
      throws InterruptedException {
    try {
      return sender.send(request).status() == 200;
    } catch (IOException e) {
      assertThat(e).hasMessage("timed out waiting for the response");
      return false;
    }
  }

  @Test
  void aRedirectLoopFails() {
    try (var sink = new Sink(Sink.reply(307, "Location: /again\r\n", ""))) {
      assertThatThrownBy(() -> send("{}", sink.url()))
          .isInstanceOf(RedactedException.class)
          .hasMessage("stopped after 10 redirects");
      assertThat(sink.requests()).hasSize(11);
    }
  }

  @Test
  void redirectsCanBeDisabled() throws IOException, InterruptedException {
    try (var sink = new Sink(Sink.reply(302, "Location: /again\r\n", ""))) {
      assertThat(send("{follow_redirects: false}", sink.url()).status()).isEqualTo(302);
      assertThat(sink.requests()).hasSize(1);
    }
  }

  @Test
  void aResultPageIsFetchedWithGet() throws Exception {
    try (var sink =
        new Sink(
            redirect(303),
            Sink.text(200, ""),
            redirect(302),
            Sink.text(405, ""),
            Sink.text(200, ""))) {
      assertThat(send("{}", sink.url()).status()).isEqualTo(200);
      assertThat(send("{}", sink.url()).status()).isEqualTo(200);
      assertThat(sink.requests())
          .extracting(each -> each.method() + " " + each.target())
          .containsExactly("POST /", "GET /next", "POST /", "POST /next", "GET /next");
    }
  }

  @ParameterizedTest
  @CsvSource({"302, 500", "302, 401", "302, 400", "301, 405", "307, 405"})
  void aMovedReceiversErrorIsNotHiddenByGet(int redirect, int error) throws Exception {
    try (var sink = new Sink(redirect(redirect), Sink.text(error, ""), Sink.text(200, ""))) {
      assertThat(send("{}", sink.url()).status()).isEqualTo(error);
    }
  }

  @ParameterizedTest
  @CsvSource({"307, /authorize?client_id=1&redirect_uri=x", "302, /sso?SAMLRequest=fZ"})
  void aRedirectToOauthOrSamlIsARefusalAndIsNotFollowed(int status, String location)
      throws Exception {
    try (var sink = new Sink(Sink.reply(status, "Location: " + location + "\r\n", ""))) {
      assertThatThrownBy(() -> send("{}", sink.url() + "/pager"))
          .isInstanceOfSatisfying(IOException.class, HttpSenderTest::assertIsLogin);
      assertThat(sink.requests()).hasSize(1);
    }
  }

  @Test
  void aPageThatAsksForAPasswordIsARefusal() throws Exception {
    Sink.Reply form =
        Sink.reply(200, "Content-Type: text/html\r\n", "<INPUT name=p\nTYPE='password'>");
    try (var sink = new Sink(redirect(303), form)) {
      assertThatThrownBy(() -> send("{}", sink.url()))
          .isInstanceOfSatisfying(IOException.class, HttpSenderTest::assertIsLogin);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          302 | /login?next=%2Fpager | <form></form>
          303 | /oauth2/start?rd=https://public.example/pager?team=a | <script src=app.js></script>
          302 | /users/sign_in | <input name=q>
          303 | /login | <META content="0; url=/go" http-equiv=Refresh>
          303 | /portal | <title>Acme - Sign in</title><script src=app.js></script>
          303 | /portal | <form><input type=email name=e></form>
          303 | /portal | <form><button>Sign in with Acme</button></form>
          303 | /portal | <button class=big>Log in</button>
          303 | /portal | <form><input type=hidden name=SAMLRequest></form>
          303 | /auth/start | <p>Welcome<form></form>
          303 | /portal?next=/pager | <div id=app></div><script src=app.js></script>
          """)
  void aLoginWithoutAPasswordFieldIsARefusal(int status, String location, String page)
      throws Exception {
    try (var sink = pageAt(status, location, page)) {
      assertThatThrownBy(() -> send("{}", sink.url() + "/pager"))
          .isInstanceOfSatisfying(IOException.class, HttpSenderTest::assertIsLogin);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          303 | /done?back=/pager | <h1>Thanks</h1><a href=/pager>Back</a>
          302 | /done?next=%2Fpager | <h1>Ticket 7</h1><nav><a href=/login>Log in</a></nav>
          303 | /authors/blogin | <title>Saved</title><form><input name=q></form>
          303 | /done?back=/pager | <h1>Thanks</h1><meta http-equiv=refresh content=5>
          303 | /tickets/AUTH-12 | <title>Ticket</title><p>Created
          303 | /tickets/LOGIN-12 | <title>Sign-in errors</title>
          302 | /tickets/12-sso-is-down?back=/pager | <h2>Nobody can log in with SSO</h2>
          """)
  void aResultPageIsNoLogin(int status, String location, String page) throws Exception {
    try (var sink = pageAt(status, location, page)) {
      assertThat(send("{}", sink.url() + "/pager").status()).isEqualTo(200);
    }
  }

  @Test
  void aHeadingAboutLoginsIsARefusalOnlyOnAPageThatCouldAskForOne() throws Exception {
    String page = "<h1>Ticket 11 created: Login errors are high</h1>";
    String type = "Content-Type: text/html\r\n";
    try (var sink =
        new Sink(
            Sink.reply(200, type, page), Sink.reply(200, type + "Refresh: 0; url=/go\r\n", page))) {
      assertThat(send("{}", sink.url()).status()).isEqualTo(200);
      assertThatThrownBy(() -> send("{}", sink.url()))
          .isInstanceOfSatisfying(IOException.class, HttpSenderTest::assertIsLogin);
    }
  }

  @ParameterizedTest
  @CsvSource({"302, /auth/hook", "302, /sso/hook", "308, /sso/hook"})
  void aReceiverMayMoveToAPathThatLooksLikeALogin(int status, String location) throws Exception {
    Sink.Reply moved = Sink.reply(status, "Location: " + location + "\r\n", "");
    try (var sink = new Sink(moved, Sink.json(200, "{}"))) {
      assertThat(send("{}", sink.url() + "/pager").status()).isEqualTo(200);
    }
  }

  private static Sink pageAt(int status, String location, String page) {
    return new Sink(
        Sink.reply(status, "Location: " + location + "\r\n", ""),
        Sink.reply(200, "Content-Type: text/html\r\n", page));
  }

  @Test
  void aRedirectThatKeepsTheReceiversOwnParametersIsNoLogin() throws Exception {
    String query = "?client_id=1&redirect_uri=x&from=/pager";
    Sink.Reply moved = Sink.reply(308, "Location: /v2" + query + "\r\n", "");
    try (var sink = new Sink(moved, Sink.text(200, ""))) {
      assertThat(send("{}", sink.url() + "/pager" + query).status()).isEqualTo(200);
    }
  }

  private static void assertIsLogin(IOException failure) {
    assertThat(RequestFailure.of(failure).kind()).isEqualTo(RequestFailure.Kind.LOGIN_REQUIRED);
  }

  private static Sink.Reply redirect(int status) {
    return Sink.reply(status, "Location: /next\r\n", "");
  }

  @Test
  void headersMatchThoseOfGo() throws Exception {
    try (var sink = new Sink(Sink.reply(200, "Set-Cookie: " + "x".repeat(100_000) + "\r\n", ""))) {
      send("{http_headers: {X-Team: {values: [运维é]}}}", sink.url().replace("//", "//user@"));
      send("{authorization: {type: '', credentials: abcd}}", sink.url());
      assertThat(sink.requests().getFirst().header("X-Team")).isEqualTo("运维é");
      assertThat(sink.requests())
          .extracting(each -> each.header("Authorization"))
          .containsExactly(HttpSender.basic("user:"), "Bearer abcd");
    }
  }

  @Test
  void aServerNameWithoutADotIsSentAsSni() throws Exception {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      server.setSoTimeout(30_000);
      Future<String> hello =
          threads.submit(() -> {
            try (Socket socket = server.accept()) {
              int length = ByteBuffer.wrap(socket.getInputStream().readNBytes(5)).getChar(3);
              return new String(
                  socket.getInputStream().readNBytes(length), StandardCharsets.ISO_8859_1);
            }
          });
      assertThatThrownBy(() ->
              send(
                  "{tls_config: {server_name: gateway}}",
                  "https://127.0.0.1:" + server.getLocalPort()))
          .isInstanceOf(IOException.class);
      assertThat(hello.get()).contains("gateway");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkIsNotPartOfASecret(Charset encoding) throws Exception {
    Path file = Files.write(folder.resolve("token"), "\ufeffpäss\r\n".getBytes(encoding));
    assertThat(Secret.in(file).reveal()).isEqualTo("päss");
  }

  @Test
  void oauth2SupportsOtherGrantsFormResponsesAndLargeTokens() throws Exception {
    String token = "t".repeat(70_000);
    try (var tokens =
            new Sink(
                Sink.text(200, "error=invalid_client"),
                Sink.text(200, "expires_in=60&access_token=%2B" + token));
        var sink = new Sink(Sink.text(200, ""))) {
      send(
          "{oauth2: {client_id: a, token_url: '%s', endpoint_params: {grant_type: password}}}"
              .formatted(tokens.url()),
          sink.url());
      assertThat(tokens.requests().getLast().body()).isEqualTo("client_id=a&grant_type=password");
      assertThat(sink.request().header("Authorization")).isEqualTo("Bearer +" + token);
    }
  }

  @Test
  void requestsGoThroughTheProxy() throws IOException, InterruptedException {
    try (var proxy = new Sink(Sink.text(200, ""))) {
      String url = proxy.url().replace("//", "//me:secret@");
      send("{proxy_url: '" + url + "'}", "http://elsewhere.invalid/x");
      assertThat(proxy.request().target()).isEqualTo("http://elsewhere.invalid/x");
      assertThat(proxy.request().header("Proxy-Authorization"))
          .isEqualTo(HttpSender.basic("me:secret"));
      assertThat(proxy.request().header("Authorization")).isEmpty();
    }
  }

  @Test
  void hostNamesMayContainUnderscores() throws IOException, InterruptedException {
    try (var proxy = new Sink(Sink.text(200, ""))) {
      var sender =
          new HttpSender(settings("{proxy_url: '" + proxy.url() + "'}"), TestNetworks.NETWORK);
      URI url = WebUrl.parse("http://alert_bot:8080/say|it?to=a_b");
      sender.send(HttpSender.Request.json(url, body(), Duration.ZERO));
      assertThat(proxy.request().target()).isEqualTo("http://alert_bot:8080/say%7Cit?to=a_b");
      assertThat(proxy.request().header("Host")).isEqualTo("alert_bot:8080");
    }
  }

  @Test
  void connectRequestsCarryCustomHeaders() {
    try (var proxy = new Sink(Sink.text(502, "no"))) {
      assertThatThrownBy(() ->
              send(
                  "{proxy_url: '" + proxy.url() + "', " + "proxy_connect_header: {X-Team: [sre]}}",
                  "https://elsewhere.invalid/x"))
          .isInstanceOf(IOException.class);
      assertThat(proxy.requests().getFirst().method()).isEqualTo("CONNECT");
      assertThat(proxy.requests().getFirst().target()).isEqualTo("elsewhere.invalid:443");
      assertThat(proxy.requests().getFirst().header("X-Team")).isEqualTo("sre");
    }
  }

  @Test
  void noProxyBypassesTheProxy() throws IOException, InterruptedException {
    try (var proxy = new Sink(Sink.text(200, ""));
        var sink = new Sink(Sink.text(200, ""))) {
      send("{proxy_url: '" + proxy.url() + "', no_proxy: '127.0.0.0/8'}", sink.url());
      assertThat(sink.requests()).hasSize(1);
      assertThat(proxy.requests()).isEmpty();
    }
  }

  @Test
  void aTokenIsCachedUntilItIsRejected() throws IOException, InterruptedException {
    try (var tokens =
            new Sink(
                Sink.json(200, "{\"access_token\":\"t1\",\"expires_in\":3600}"),
                Sink.json(200, "{\"access_token\":\"t2\",\"expires_in\":3600}"));
        var sink = new Sink(Sink.text(200, ""), Sink.text(401, ""), Sink.text(200, ""))) {
      var sender =
          new HttpSender(
              settings(
                  "{oauth2: {client_id: 'a b', client_secret: s, scopes: [x, y],"
                      + " token_url: '"
                      + tokens.url()
                      + "/token',"
                      + " endpoint_params: {audience: z}}}"),
              TestNetworks.NETWORK);
      var request = HttpSender.Request.json(URI.create(sink.url()), body(), Duration.ZERO);
      sender.send(request);
      sender.send(request);
      sender.send(request);
      assertThat(sink.requests())
          .extracting(each -> each.header("Authorization"))
          .containsExactly("Bearer t1", "Bearer t1", "Bearer t2");
      assertThat(tokens.requests()).hasSize(2);
      assertThat(tokens.requests().getFirst().body())
          .isEqualTo("audience=z&grant_type=client_credentials&scope=x+y");
      assertThat(tokens.requests().getFirst().header("Authorization"))
          .isEqualTo(HttpSender.basic("a+b:s"));
    }
  }

  @Test
  void aTokenIsReplacedWhenTheSecretFileChanges() throws Exception {
    Path secret = Files.writeString(folder.resolve("secret"), "old");
    try (var tokens =
            new Sink(
                Sink.json(200, "{\"access_token\":\"t1\"}"),
                Sink.json(200, "{\"access_token\":\"t2\"}"));
        var sink = new Sink(Sink.text(200, ""))) {
      String oauth2 = "{oauth2: {client_id: a, client_secret_file: '%s', token_url: '%s'}}";
      var sender =
          new HttpSender(settings(oauth2.formatted(secret, tokens.url())), TestNetworks.NETWORK);
      var request = HttpSender.Request.json(URI.create(sink.url()), body(), Duration.ZERO);
      sender.send(request);
      sender.send(request);
      Files.writeString(secret, "rotated");
      sender.send(request);
      assertThat(sink.requests())
          .extracting(each -> each.header("Authorization"))
          .containsExactly("Bearer t1", "Bearer t1", "Bearer t2");
    }
  }

  @Test
  void theClientSecretMovesToTheBodyAfterARejection() throws IOException, InterruptedException {
    try (var tokens = new Sink(Sink.text(401, "no"), Sink.json(200, "{\"access_token\":\"t\"}"));
        var sink = new Sink(Sink.text(200, ""))) {
      send(
          "{oauth2: {client_id: a, client_secret: s, token_url: '" + tokens.url() + "'}}",
          sink.url());
      assertThat(tokens.requests().getLast().body())
          .isEqualTo("client_id=a&client_secret=s&grant_type=client_credentials");
      assertThat(sink.request().header("Authorization")).isEqualTo("Bearer t");
    }
  }

  @Test
  void aNameThatResolvesToADeniedAddressIsRefused() {
    var network =
        TestNetworks.network(
            new Destinations(List.of(), List.of(Cidr.parse("127.0.0.0/8"))), Map.of());
    try (var sink = new Sink(Sink.text(200, ""))) {
      var sender = new HttpSender(HttpSettings.DEFAULT, network);
      var url = URI.create("http://localhost:" + sink.port());
      assertThatThrownBy(() -> sender.send(HttpSender.Request.json(url, body(), Duration.ZERO)))
          .isInstanceOf(UnsendableException.class)
          .hasMessageContaining("127.0.0.1")
          .hasMessageContaining("denied");
      assertThat(sink.requests()).isEmpty();
    }
  }

  @Test
  void allowOverridesDeny() throws IOException, InterruptedException {
    var network =
        TestNetworks.network(
            new Destinations(List.of(Cidr.parse("127.0.0.1")), List.of(Cidr.parse("0.0.0.0/0"))),
            Map.of());
    try (var sink = new Sink(Sink.text(200, ""))) {
      new HttpSender(HttpSettings.DEFAULT, network)
          .send(HttpSender.Request.json(URI.create(sink.url()), body(), Duration.ZERO));
      assertThat(sink.requests()).hasSize(1);
    }
  }

  @Test
  void aLineBreakInAHeaderIsRejected() {
    try (var sink = new Sink(Sink.text(200, ""))) {
      assertThatThrownBy(() -> send("{bearer_token: \"a\\r\\nX-Evil: yes\"}", sink.url()))
          .isInstanceOf(UnsendableException.class);
      assertThat(sink.requests()).isEmpty();
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(problems("{basic_auth: {username: a}, oauth2: {client_id: x}}"))
        .contains("at most one of basic_auth, oauth2 & authorization must be configured")
        .contains("oauth2 token_url must be configured");
    assertThat(problems("{no_proxy: x}"))
        .contains("if no_proxy is configured, proxy_url must also be configured");
    assertThat(problems("{http_headers: {Host: {values: [x]}}}"))
        .contains("setting header \"Host\" is not allowed");
    assertThat(problems("{tls_config: {min_version: TLS9, cert_file: x}}"))
        .contains("unknown TLS version: TLS9")
        .contains("exactly one of key or key_file must be configured");
    assertThat(problems("{basic_auth: {password_ref: x}}"))
        .contains("cannot use secret ref without manager");
    assertThat(problems("{proxy_url: 'ftp://x'}")).contains("expected the URL of a proxy");
  }

  @Test
  void anEchoedAwsSessionTokenIsRedacted() throws Exception {
    try (var sink = new Sink(Sink.echo(403))) {
      var request =
          new HttpSender.Request(
              "POST",
              URI.create(sink.url()),
              body(),
              Map.of("X-Amz-Security-Token", "session"),
              Duration.ZERO);
      assertThat(new HttpSender(HttpSettings.DEFAULT, TestNetworks.NETWORK).send(request).body())
          .contains("x-amz-security-token=<secret>");
    }
  }

  @Test
  void aResponseMustFitIntoItsMemoryPool() throws IOException, InterruptedException {
    MemoryPool pool = new MemoryBudget(100_000, Map.of()).pool(MemoryUse.QUERIES);
    var sender = new HttpSender(HttpSettings.DEFAULT, TestNetworks.NETWORK, pool);
    try (var large = new Sink(Sink.text(200, "x".repeat(50_000)));
        var small = new Sink(Sink.text(200, "x"))) {
      assertThatThrownBy(() ->
              sender.whole(HttpSender.Request.json(URI.create(large.url()), body(), Duration.ZERO)))
          .hasMessageContaining("the response is too large");
      assertThat(
              sender
                  .whole(HttpSender.Request.json(URI.create(small.url()), body(), Duration.ZERO))
                  .body())
          .hasSize(1);
    }
    assertThat(pool.used()).isZero();
  }

  private String error(String yaml, String url) {
    IOException failure = catchThrowableOfType(IOException.class, () -> send(yaml, url));
    return RequestFailure.of(failure).toString();
  }

  @ParameterizedTest
  @CsvSource({"401,Unauthorized", "403,Forbidden", "407,Proxy Authentication Required"})
  void aProxysRefusalHasItsStatus(int status, String reason) throws IOException {
    try (var proxy = new Sink(Sink.text(status, ""))) {
      String url = proxy.url().replace("//", "//me:hunter2@");
      assertThat(error("{proxy_url: '" + url + "'}", "https://elsewhere.invalid/hunter3"))
          .contains(
              "the proxy "
                  + URI.create(proxy.url()).getAuthority()
                  + " refused CONNECT with status "
                  + status
                  + " "
                  + reason)
          .doesNotContain("hunter");
    }
  }

  @ParameterizedTest
  @CsvSource({"http,http", "http,https", "socks5,https"})
  void aProxyThatIsDownIsNamed(String proxyScheme, String scheme) throws IOException {
    try (var notListening = new Socket()) {
      notListening.bind(new InetSocketAddress("127.0.0.1", 0));
      String proxy = "127.0.0.1:" + notListening.getLocalPort();
      assertThat(
              error(
                  "{proxy_url: '" + proxyScheme + "://" + proxy + "'}",
                  scheme + "://elsewhere.invalid/"))
          .contains("cannot connect to the proxy " + proxy + ": Connection refused");
    }
  }

  @Test
  void anErrorSaysWhatHappenedUnlessThatMayShowTheUrl() throws IOException {
    try (var sink = new Sink(Sink.reset())) {
      assertThat(error("{}", sink.url()))
          .containsAnyOf("the server closed the connection", "Connection reset");
    }
    assertThat(Failures.describe(new IOException("cancel_stream_error/hunter2")))
        .isEqualTo("HTTP/2 cancel_stream_error");
    assertThat(Failures.describe(new IOException("POST /hunter2", new IOException("Broken pipe"))))
        .isEqualTo("Broken pipe");
    assertThat(Failures.describe(new IOException("bad token hunter2")))
        .contains("IOException", "hidden")
        .doesNotContain("hunter2");
  }
}
