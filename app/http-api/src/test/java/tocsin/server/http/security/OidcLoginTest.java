package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.http.security.SecuredServer.EXTERNAL_URL;
import static tocsin.server.http.security.SecuredServer.cookie;
import static tocsin.server.http.security.SecuredServer.location;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Logs in at a fake provider, which can issue invalid tokens. [RealProviderTest] uses a real one.
class OidcLoginTest {
  private static final Map<String, Object> responses = new ConcurrentHashMap<>();

  @TempDir private static Path folder;
  @AutoClose private static SecuredServer server;
  private static HttpServer provider;
  private static String issuer;
  private static volatile Instant now = Instant.now();

  private ECKey key;

  @BeforeAll
  static void start() throws Exception {
    var json = new ObjectMapper();
    provider = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    provider.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Object body = responses.get(exchange.getRequestURI().getPath());
            if (body instanceof SignedJWT jwt) {
              exchange.getResponseHeaders().set("Content-Type", "application/jwt");
              exchange.sendResponseHeaders(200, 0);
              exchange.getResponseBody().write(jwt.serialize().getBytes(StandardCharsets.UTF_8));
              return;
            }
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(body == null ? 503 : 200, 0);
            json.writeValue(exchange.getResponseBody(), body);
          }
        });
    provider.start();
    issuer = "http://127.0.0.1:" + provider.getAddress().getPort();
    server = new SecuredServer(configure("default_role: viewer"), () -> now);
  }

  @AfterAll
  static void stop() {
    provider.stop(0);
  }

  @BeforeEach
  void reset() throws Exception {
    configure("group_roles: {sre: admin}");
    key = new ECKeyGenerator(Curve.P_256).generate();
    responses.put("/keys", new JWKSet(key).toJSONObject());
    responses.put("/userinfo", Map.of("sub", "42"));
    responses.put(
        "/.well-known/openid-configuration",
        Map.of(
            "issuer",
            issuer,
            "authorization_endpoint",
            issuer + "/auth",
            "token_endpoint",
            issuer + "/token",
            "userinfo_endpoint",
            issuer + "/userinfo",
            "jwks_uri",
            issuer + "/keys",
            "subject_types_supported",
            List.of("public")));
  }

  private static Path configure(String settings) throws IOException {
    Files.writeString(folder.resolve("secret"), "a long session secret");
    return Files.writeString(
        folder.resolve("web.yml"),
        """
        basic_auth_users: {emergency: $2a$04$%s}
        oidc: {issuer: '%s', client_id: tocsin, session_secret_file: secret, %s}
        """
            .formatted(".".repeat(53), issuer, settings));
  }

  private HttpResponse<String> logIn(UnaryOperator<JWTClaimsSet.Builder> change) throws Exception {
    return logIn("/-/login", change);
  }

  private HttpResponse<String> logIn(String url, UnaryOperator<JWTClaimsSet.Builder> change)
      throws Exception {
    var started = server.send("GET", url);
    var request = AuthenticationRequest.parse(URI.create(location(started)));
    long seconds = Instant.now().getEpochSecond();
    var claims =
        new JWTClaimsSet.Builder()
            .issuer(issuer)
            .audience("tocsin")
            .subject("42")
            .claim("iat", seconds)
            .claim("exp", seconds + 600)
            .claim("nonce", request.getNonce().getValue())
            .claim("preferred_username", "oncall")
            .claim("groups", List.of("sre"));
    var token = new SignedJWT(new JWSHeader(JWSAlgorithm.ES256), change.apply(claims).build());
    token.sign(new ECDSASigner(key));
    responses.put(
        "/token",
        Map.of("token_type", "Bearer", "access_token", "a", "id_token", token.serialize()));
    return server.send(
        "GET", "/-/login/callback?code=c&state=" + request.getState(), cookie(started));
  }

  @Test
  void aSessionHasTheScopesThatItsGroupsHaveNow() throws Exception {
    String roles =
        "group_roles: {a: {role: editor, scope: {team: a}}, b: {role: viewer, scope: {team:"
            + " %s}}}";
    configure(roles.formatted("b"));
    String[] session = cookie(logIn(claims -> claims.claim("groups", List.of("a", "b"))));

    assertThat(server.whoAmI(session)).isEqualTo("oncall editor team=~\"a|b\"");
    assertThat(server.send("POST", "/whoami", session).body())
        .isEqualTo("oncall editor team=\"a\"");
    configure(roles.formatted("other"));
    assertThat(server.whoAmI(session)).isEqualTo("oncall editor team=~\"a|other\"");
  }

  @Test
  void aBrowserLogsInAndReturnsToItsPage() throws Exception {
    var response =
        logIn(
            location(server.send("GET", "/whoami?a=%22b%22&c", "Accept", "text/html")),
            claims -> claims);

    assertThat(location(response)).isEqualTo(EXTERNAL_URL + "/whoami?a=%22b%22&c");
    assertThat(response.headers().allValues("Set-Cookie").getLast())
        .contains("Path=/alerts;", "Secure", "HttpOnly", "SameSite=Lax");
    assertThat(server.whoAmI(cookie(response))).isEqualTo("oncall admin");
    assertThat(cookie(server.send("POST", "/-/logout", cookie(response))))
        .contains("tocsin_session=");
  }

  @Test
  void aLogoutEndsThatSessionInEverySpellingAndNoOther() throws Exception {
    configure("default_role: viewer");
    String[] ended = cookie(logIn(claims -> claims));
    String[] other = cookie(logIn(claims -> claims));
    // The last character of the tag has unused bits.
    int last = ended[1].length() - 1;
    String[] respelled = {
      "Cookie", ended[1].substring(0, last) + (char) (ended[1].charAt(last) + 1)
    };
    assertThat(server.whoAmI(respelled)).endsWith("viewer");

    assertThat(server.send("POST", "/-/logout", ended).statusCode()).isEqualTo(200);

    assertThat(server.whoAmI(ended)).isEqualTo("Unauthorized");
    assertThat(server.whoAmI(respelled)).isEqualTo("Unauthorized");
    assertThat(server.whoAmI(other)).endsWith("viewer");
  }

  @Test
  void aSessionSecretThatIsAVariableAdmitsNobody() throws Exception {
    Files.writeString(folder.resolve("secret"), "${TOCSIN_SESSION_SECRET}");
    assertThat(server.send("GET", "/-/login").body()).contains("the session secret cannot be used");
  }

  @Test
  void aLoginNeverReturnsToAnotherSite() throws Exception {
    for (String next : List.of("https://other.example", "@other.example", "/%0D%0Aa:b")) {
      assertThat(location(logIn("/-/login?next=" + next, claims -> claims)))
          .isEqualTo(EXTERNAL_URL + "/");
    }
  }

  @Test
  void invalidIdTokensAreRejected() throws Exception {
    for (var wrong :
        Map.of("iss", "other", "aud", "other", "nonce", "other", "exp", 1).entrySet()) {
      assertThat(logIn(claims -> claims.claim(wrong.getKey(), wrong.getValue())).body())
          .as(wrong.getKey())
          .contains("ID token is invalid");
    }
    key = new ECKeyGenerator(Curve.P_256).generate();
    assertThat(logIn(claims -> claims).body()).contains("ID token is invalid");
  }

  @Test
  void aCallbackNeedsTheCookieOfItsOwnAttempt() throws Exception {
    var started = server.send("GET", "/-/login");
    String callback =
        "/-/login/callback?error=%3Cb%3E&state="
            + AuthenticationRequest.parse(URI.create(location(started))).getState();

    assertThat(server.send("GET", callback, cookie(server.send("GET", "/-/login"))).statusCode())
        .isEqualTo(400);
    assertThat(server.send("GET", callback, cookie(started)).body()).contains("&lt;b&gt;");
    assertThat(server.whoAmI("Cookie", cookie(started)[1].replaceFirst(".*=", "tocsin_session=")))
        .isEqualTo("Unauthorized");
  }

  @Test
  void aSessionFollowsTheRoleMappingAndExpires() throws Exception {
    String[] session = cookie(logIn(claims -> claims));

    configure("group_roles: {sre: viewer}");
    assertThat(server.whoAmI(session)).isEqualTo("oncall viewer");
    now = now.plus(Duration.ofHours(12));
    assertThat(server.whoAmI(session)).isEqualTo("Unauthorized");
  }

  @Test
  void aNewSecretEndsAllSessions() throws Exception {
    String[] session = cookie(logIn(claims -> claims));
    Files.writeString(folder.resolve("secret"), "another session secret");

    assertThat(server.whoAmI(session)).isEqualTo("Unauthorized");
    assertThat(server.whoAmI("Cookie", "tocsin_session=e30....")).isEqualTo("Unauthorized");
  }

  @Test
  void groupsMayBeNumerousNestedAndOnlyInUserInfo() throws Exception {
    configure("groups_claim: realm.roles, group_roles: {team-999: editor}");
    assertThat(logIn(claims -> claims).body()).contains("is in no group");

    List<String> groups = IntStream.range(0, 1000).mapToObj(i -> "team-" + i).toList();
    responses.put("/userinfo", Map.of("sub", "42", "realm", Map.of("roles", groups)));
    assertThat(server.whoAmI(cookie(logIn(claims -> claims)))).isEqualTo("oncall editor");
    assertThat(logIn(claims -> claims.subject("43")).statusCode()).isEqualTo(502);
  }

  @Test
  void anUnverifiedEmailAddressIsNoUserName() throws Exception {
    configure("username_claim: email, default_role: viewer");

    assertThat(
            logIn(claims -> claims.claim("email", "a@example.org").claim("email_verified", false))
                .statusCode())
        .isEqualTo(403);
  }

  @Test
  void otherSitesCannotWriteWithTheSession() throws Exception {
    String session = cookie(logIn(claims -> claims))[1];

    assertThat(post(session, "Origin", "https://tocsin.example")).isEqualTo(200);
    assertThat(post(session, "Origin", "https://wiki.example")).isEqualTo(403);
    assertThat(post(session, "Sec-Fetch-Site", "same-site")).isEqualTo(403);
  }

  private static int post(String session, String header, String value) throws Exception {
    return server.send("POST", "/whoami", "Cookie", session, header, value).statusCode();
  }

  @Test
  void sessionsAndThePasswordPromptSurviveAnOutageOfTheProvider() throws Exception {
    String[] session = cookie(logIn(claims -> claims));
    responses.clear();
    now = now.plus(Duration.ofHours(1));

    assertThat(server.send("GET", "/-/login").statusCode()).isEqualTo(502);
    assertThat(server.whoAmI(session)).isEqualTo("oncall admin");
    assertThat(
            server
                .send("GET", "/?login=password", "Accept", "text/html")
                .headers()
                .allValues("WWW-Authenticate"))
        .contains("Basic");
  }

  @Test
  void userInfoIsNeededOnlyIfTheIdTokenIsNotEnough() throws Exception {
    responses.remove("/userinfo");

    var login =
        logIn(claims -> claims.claim("preferred_username", null).claim("email", "a@example.org"));

    assertThat(server.whoAmI(cookie(login))).isEqualTo("a@example.org admin");
    assertThat(logIn(claims -> claims.claim("groups", null)).body())
        .contains("reading UserInfo failed");
  }

  @Test
  void userInfoMayBeSignedByTheProvider() throws Exception {
    responses.put("/userinfo", signedUserInfo(key, "tocsin"));
    assertThat(server.whoAmI(cookie(logIn(claims -> claims.claim("groups", null)))))
        .isEqualTo("oncall admin");

    for (SignedJWT wrong :
        List.of(
            signedUserInfo(key, "other"),
            signedUserInfo(new ECKeyGenerator(Curve.P_256).generate(), "tocsin"))) {
      responses.put("/userinfo", wrong);
      assertThat(logIn(claims -> claims.claim("groups", null)).statusCode()).isEqualTo(502);
    }
  }

  private static SignedJWT signedUserInfo(ECKey signer, String audience) throws Exception {
    var jwt =
        new SignedJWT(
            new JWSHeader(JWSAlgorithm.ES256),
            new JWTClaimsSet.Builder()
                .subject("42")
                .audience(audience)
                .claim("groups", List.of("sre"))
                .build());
    jwt.sign(new ECDSASigner(signer));
    return jwt;
  }

  @Test
  void aGroupOverageIsNamed() throws Exception {
    assertThat(
            logIn(claims ->
                    claims.claim("groups", null).claim("_claim_names", Map.of("groups", "src1")))
                .body())
        .contains("the provider left the groups");
  }

  @Test
  void aShorterDurationAppliesToOpenSessions() throws Exception {
    String[] session = cookie(logIn(claims -> claims));
    configure("group_roles: {sre: admin}, session_duration: 1h");

    assertThat(server.whoAmI(session)).isEqualTo("oncall admin");
    now = now.plus(Duration.ofHours(1));
    assertThat(server.whoAmI(session)).isEqualTo("Unauthorized");
  }

  /// Keycloak's group mapper sends full paths, and is missing from a new client.
  @Test
  void aUserWithoutARoleLearnsWhichGroupsTheProviderSent() throws Exception {
    assertThat(logIn(claims -> claims.claim("groups", List.of("/sre"))).body())
        .contains("group_roles", "the provider sent the groups [/sre]");
    assertThat(logIn(claims -> claims.claim("groups", null)).body())
        .contains("the provider sent no claim &quot;groups&quot;");

    configure("group_roles: {sre: admin}, default_role: viewer");
    String[] session = cookie(logIn(claims -> claims.claim("groups", List.of("/sre"))));
    assertThat(server.send("POST", "/whoami", session).body()).contains("see group_roles");
  }

  @Test
  void aBrowserIsAskedForTheFragmentOfItsLinkOnce() throws Exception {
    String[] browser = {"User-Agent", "Mozilla/5.0"};
    assertThat(server.send("GET", "/-/login?next=/%22", browser).body())
        .contains(
            "location.hash", "href=\"" + EXTERNAL_URL + "/-/login?next=%2F%22&amp;complete=1\"");

    String complete = "/-/login?next=%2F%23%2Falerts%3Freceiver%3Dshop&complete=1";
    assertThat(location(server.send("GET", complete, browser))).startsWith(issuer);
    assertThat(location(logIn(complete, claims -> claims)))
        .isEqualTo(EXTERNAL_URL + "/#/alerts?receiver=shop");
  }

  @Test
  void thePrefixLeadsToTheConsoleWithAFinalSlash() throws Exception {
    String[] session = cookie(logIn(claims -> claims));
    assertThat(location(server.send("GET", "?a=b", session))).isEqualTo("./alerts/?a=b");
  }
}
