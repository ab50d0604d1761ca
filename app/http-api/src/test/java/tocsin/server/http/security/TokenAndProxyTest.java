package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TokenAndProxyTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final String[] BEARER = {"Authorization", "Bearer " + TOKEN};

  @TempDir private static Path folder;
  @AutoClose private static SecuredServer server;

  @BeforeAll
  static void start() throws Exception {
    server = new SecuredServer(configure(""), InstantSource.system());
  }

  private static Path configure(String text) throws IOException {
    return Files.writeString(folder.resolve("web.yml"), text);
  }

  private static void trust(String addresses) throws IOException {
    configure(
        """
        trusted_proxy:
          addresses: [%s]
          user_header: X-User
          groups_header: X-Groups
          group_roles: {sre: admin, support: viewer}
        """
            .formatted(addresses));
  }

  @Test
  void aTokenHasItsNameAndIsAViewerByDefault() throws Exception {
    configure("bearer_tokens: {grafana: {token: %s}}".formatted(TOKEN));

    assertThat(server.whoAmI(BEARER)).isEqualTo("grafana viewer");
    assertThat(server.send("POST", "/whoami", BEARER).statusCode()).isEqualTo(403);
    for (String wrong : List.of("Bearer", "Bearer " + TOKEN + "0", "Basic " + TOKEN, TOKEN)) {
      assertThat(server.whoAmI("Authorization", wrong)).isEqualTo("Unauthorized");
    }
    assertThat(server.send("GET", "/metrics", BEARER).body())
        .containsPattern("rejected_total.reason=\"unauthorized\". [1-9]");
  }

  @Test
  void theScopeOfARequestDependsOnTheRoleThatItNeeds() throws Exception {
    configure(
"""
trusted_proxy:
  addresses: [127.0.0.1]
  user_header: X-User
  groups_header: X-Groups
  group_roles:
    staff: viewer
    shop: {role: editor, scope: {team: shop}}
    cart: {role: editor, scope: {team: cart}}
""");
    String[] staff = {"X-User", "u", "X-Groups", "staff,shop,cart"};
    String[] shop = {"X-User", "u", "X-Groups", "shop"};

    assertThat(server.whoAmI(staff)).isEqualTo("u editor");
    assertThat(server.send("POST", "/whoami", staff).body())
        .isEqualTo("u editor team=~\"cart|shop\"");
    assertThat(server.whoAmI(shop)).isEqualTo("u editor team=\"shop\"");
    assertThat(server.send("GET", "/metrics", staff).statusCode()).isEqualTo(200);
    assertThat(server.send("GET", "/metrics", shop).body()).contains("this concerns all teams");
  }

  @Test
  void aTokenFollowsItsFile() throws Exception {
    Path file = Files.writeString(folder.resolve("token"), "\ufeff" + TOKEN + "\r\n");
    configure("bearer_tokens: {prometheus: {token_file: token, role: editor}}");
    assertThat(server.send("POST", "/whoami", BEARER).body()).isEqualTo("prometheus editor");

    Files.writeString(file, "short");
    assertThat(server.whoAmI(BEARER)).isEqualTo("Unauthorized");
    assertThat(server.whoAmI("Authorization", "Bearer short")).isEqualTo("Unauthorized");
  }

  @Test
  void removingTheLastTokenKeepsAuthenticationOn() throws Exception {
    configure("bearer_tokens:\n");

    assertThat(server.whoAmI()).isEqualTo("Unauthorized");
  }

  @Test
  void aFileThatIsTruncatedWhileBeingSavedKeepsAuthenticationOn() throws Exception {
    trust("127.0.0.1");
    assertThat(server.whoAmI()).isEqualTo("Unauthorized");
    configure("");
    assertThat(server.whoAmI()).isEqualTo("Unauthorized");
    configure("{}");
    assertThat(server.whoAmI()).isEqualTo("admin");
  }

  @Test
  void aProxyUserGetsTheHighestRoleOfTheirGroups() throws Exception {
    trust("127.0.0.0/8");

    assertThat(server.whoAmI("X-User", "u", "X-Groups", "support, sre,x")).isEqualTo("u admin");
    assertThat(server.whoAmI("X-User", "u", "X-Groups", "support")).isEqualTo("u viewer");
    assertThat(server.whoAmI("X-User", "u", "X-Groups", "x")).contains("is in no group");
    assertThat(server.whoAmI("X-User", "u", "X-User", "v")).contains("must replace");
    assertThat(server.whoAmI("X-User", "", "X-Groups", "sre")).isEqualTo("Unauthorized");
  }

  @Test
  void proxyHeadersFromOtherAddressesAreIgnored() throws Exception {
    trust("192.0.2.1");

    assertThat(server.whoAmI("X-User", "u", "X-Groups", "sre", "X-Forwarded-For", "192.0.2.1"))
        .isEqualTo("Unauthorized");
  }

  @Test
  void configurationErrorsAreReportedTogetherAndWithoutSecrets() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("bad.yml"),
            """
            bearer_tokens: {a: {token: planted}, b: {token_file: absent}, c: planted}
            oidc: {issuer: 'https://u:planted@sso.example', session_duration: 0s}
            trusted_proxy: {addresses: [proxy], group_roles: {sre: root}}
            """);

    assertThatThrownBy(
            () -> LiveWebConfig.open(file, SecuredServer.offline(), new PrometheusRegistry()))
        .hasMessageContainingAll(
            "at least 16 characters",
            "cannot read the secret file",
            "without credentials",
            "client_id",
            "session_secret_file",
            "at least 1m",
            "no user has access",
            "expected an IP address",
            "user_header",
            "expected sender, viewer, editor or admin")
        .hasMessageNotContaining("planted");
  }
}
