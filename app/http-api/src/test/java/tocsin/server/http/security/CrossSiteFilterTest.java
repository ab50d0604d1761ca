package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Matcher;

/// The server has only the route `/whoami`, so elsewhere 404 means that the filter let a request
/// pass.
final class CrossSiteFilterTest {
  private static final String OTHER = "https://other.example";

  @TempDir private static Path folder;
  @AutoClose private static SecuredServer secured;
  @AutoClose private static SecuredServer open;

  @BeforeAll
  static void start() throws Exception {
    String methods =
        """
        basic_auth_users: {a: '%s'}
        bearer_tokens: {b: {token: 0123456789abcdef, role: admin}}
        trusted_proxy: {addresses: [127.0.0.1], user_header: X-User, default_role: admin}
        """
            .formatted(BCrypt.withDefaults().hashToString(4, "a".toCharArray()));
    secured =
        new SecuredServer(
            Files.writeString(folder.resolve("secured.yml"), methods), InstantSource.system());
    open =
        new SecuredServer(
            Files.writeString(folder.resolve("open.yml"), "{}"), InstantSource.system());
  }

  @ParameterizedTest
  @CsvSource({"Authorization,Basic YTph", "Authorization,Bearer 0123456789abcdef", "X-User,c"})
  void noWayToLogInLetsAnotherSiteWrite(String header, String login) throws Exception {
    for (String path : new String[] {"/whoami", "/-/reload", "/api/v2/silences", "/api/v1/write"}) {
      assertThat(
              secured
                  .send(
                      "POST",
                      path,
                      header,
                      login,
                      "Origin",
                      OTHER,
                      "Content-Type",
                      "application/json")
                  .statusCode())
          .isEqualTo(403);
    }
    assertThat(secured.send("POST", "/whoami", header, login).statusCode()).isEqualTo(200);
    assertThat(secured.send("GET", "/whoami", header, login, "Origin", OTHER).statusCode())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @CsvSource({
    "Sec-Fetch-Site,cross-site,403",
    "Sec-Fetch-Site,same-site,403",
    "Sec-Fetch-Site,same-origin,200",
    "Origin,null,403",
    "Origin,https://tocsin.example.org,403",
    "Origin,http://tocsin.example,403",
    "Origin,https://tocsin.example:8443,403",
    "Origin,https://tocsin.example,200",
    "Origin,https://TOCSIN.example:443,200",
    "Referer,https://other.example/,200",
    "Content-Type,application/x-www-form-urlencoded,403"
  })
  void theSourceIsAlsoCheckedWithoutAuthentication(String header, String value, int status)
      throws Exception {
    assertThat(open.send("POST", "/whoami", header, value).statusCode()).isEqualTo(status);
  }

  @Test
  void anotherSiteMayPostOnlyQueries() throws Exception {
    assertThat(open.send("POST", "/api/v1/query", "Origin", OTHER).statusCode()).isEqualTo(404);
    assertThat(
            open.send(
                    "POST", "/api/v2/silences", "Origin", OTHER, "Content-Type", "application/json")
                .statusCode())
        .isEqualTo(403);
    assertThat(open.send("POST", "/api/v2/silences", "Origin", OTHER).statusCode()).isEqualTo(403);
    assertThat(open.send("POST", "/api/tocsin/v1/acks", "Origin", OTHER).body())
        .startsWith("{\"error\":\"cross-site requests are not allowed: ");
  }

  /// Over plain HTTP a browser sends no `Sec-Fetch-Site`, and nginx replaces `Host`.
  @Test
  void behindAProxyTheRefusalNamesTheOriginAndTheSetting() throws Exception {
    String proxy = "http://alerts.internal:8080";
    assertThat(open.send("POST", "/whoami", "Origin", proxy).body())
        .contains(proxy, "--web.external-url")
        .doesNotContain("--web.cors.origin");
    assertThat(open.send("POST", "/whoami", "Origin", "http://\"<b>").body())
        .contains("an unnamed site");

    String[] forwarded = {
      "X-Forwarded-Host", "alerts.internal:8080, inner.internal", "Origin", proxy
    };
    assertThat(open.send("POST", "/whoami", forwarded).statusCode()).isEqualTo(200);
    forwarded[3] = OTHER;
    assertThat(open.send("POST", "/whoami", forwarded).statusCode()).isEqualTo(403);
  }

  @ParameterizedTest
  @CsvSource({
    "https://karma.example, /api/v2/silences, application/json, 404",
    "https://karma.example, /api/v2/silences, text/plain, 403",
    "https://karma.example, /-/reload, application/json, 403",
    "https://other.example, /api/v2/silences, application/json, 403"
  })
  void aNamedDashboardMayRelayJsonWithItsPassword(
      String origin, String path, String type, int status) throws Exception {
    var karma = Matcher.equal("origin", "https://karma.example");
    try (var server =
        new SecuredServer(folder.resolve("secured.yml"), InstantSource.system(), karma)) {
      var response =
          server.send(
              "POST", path, "Authorization", "Basic YTph", "Origin", origin, "Content-Type", type);
      assertThat(response.statusCode()).isEqualTo(status);
    }
  }
}
