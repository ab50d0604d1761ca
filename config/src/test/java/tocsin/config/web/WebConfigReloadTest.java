package tocsin.config.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.config.web.WebConfigFile.BadFileException;
import tocsin.yaml.Problems;

/// No blank or missing setting widens access, and every deliberate widening is reported.
final class WebConfigReloadTest {
  private static final String USERS = "basic_auth_users: {boss: HASH, reader: HASH}\n";
  private static final String STRICT =
      USERS
          + """
          roles: {boss: admin}
          tls_server_config:
            cert: c
            key: k
            client_ca: ca
            client_auth_type: RequireAndVerifyClientCert
            client_allowed_sans: [prometheus]
            min_version: TLS13
          rate_limit:
            interval: 1s
          http_server_config:
            headers:
              Content-Security-Policy: strict
          bearer_tokens: {grafana: {token_file: t, role: viewer}}
          trusted_proxy:
            addresses: [10.0.0.1]
            user_header: User
            groups_header: Groups
            group_roles: {guests: viewer}
            default_role: editor
          oidc:
            issuer: https://sso.example
            client_id: tocsin
            session_secret_file: s
            groups_claim: roles
            session_duration: 1h
            group_roles: {sre: editor}
          """;

  @TempDir private Path folder;
  private final List<String> warnings = new ArrayList<>();

  private Path write(String text) throws Exception {
    return Files.writeString(
        folder.resolve("web.yml"), text.replace("HASH", "$2y$10$" + ".".repeat(53)));
  }

  private WebConfig edit(String before, String after) throws Exception {
    WebConfig previous = WebConfigFile.reload(write(before), WebConfig.OPEN);
    var problems = new Problems();
    WebConfig config = WebConfigFile.reload(write(after), previous, problems);
    problems.warnings().forEach(warning -> warnings.add(warning.toString()));
    return config;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        " \r\n",
        "\ufeff",
        "# header\n",
        "---\n",
        "~",
        "null",
        "basic_auth_users:\n",
        "basic_auth_users: {}",
        "http_server_config: {http2: true}",
        "---\n---\n" + USERS
      })
  void onlyEmptyBracesTurnAuthenticationOff(String text) throws Exception {
    assertThatThrownBy(() -> edit(USERS, text)).hasMessageContaining("write {}");

    assertThat(edit(USERS, "{}").requiresAuthentication()).isFalse();
    assertThat(warnings).singleElement().asString().contains("authentication is off");
  }

  @ParameterizedTest
  @ValueSource(strings = {"roles:", "roles: {}", "roles: {boss: }", "roles: ~"})
  void withAnEmptyRolesKeyEveryoneIsAViewer(String roles) throws Exception {
    WebConfig config = edit(USERS + "roles: {boss: admin}", USERS + roles);

    assertThat(List.of(config.role("boss"), config.role("reader"))).containsOnly(Role.VIEWER);
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "client_ca: ca",
        "client_allowed_sans: [prometheus]",
        "min_version: TLS13",
        "interval: 1s",
        "Content-Security-Policy: strict",
        "group_roles: {guests: viewer}",
        "groups_claim: roles",
        "session_duration: 1h"
      })
  void aBlankValueIsRejected(String setting) {
    String key = setting.substring(0, setting.indexOf(':'));

    assertThatThrownBy(() -> edit(STRICT, STRICT.replace(setting, key + ":")))
        .hasMessageContainingAll(key, "would widen access");
  }

  @Test
  void noPrefixOfAFileMakesAnAdminOrDropsClientCertificates() throws Exception {
    WebConfig strict = edit(STRICT, STRICT);
    assertThat(warnings).isEmpty();
    int accepted = 0;
    for (int length = 0; length < STRICT.length(); length++) {
      Path file = write(STRICT.substring(0, length));
      WebConfig config;
      try {
        config = WebConfigFile.reload(file, strict);
      } catch (BadFileException _) {
        continue;
      }
      accepted++;
      assertThat(config.requiresAuthentication()).isTrue();
      assertThat(config.role("reader")).isEqualTo(Role.VIEWER);
      config.tls().ifPresent(tls -> assertThat(tls.allowedSans()).containsExactly("prometheus"));
    }
    assertThat(accepted).isPositive();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {boss: admin}     | {reader: editor}        | "reader" has the role editor
          reader: HASH      | writer: HASH            | "writer" has the role viewer
          role: viewer      | role: admin             | "grafana" has the role admin
          [prometheus]      | [prometheus, other]     | other names
          TLS13             | TLS12                   | other TLS versions
          interval: 1s      | interval: 0s            | not limited
          10.0.0.1          | 10.0.0.0/8              | other addresses
          {guests: viewer}  | {others: viewer}        | "guests" has the role editor
          sre: editor       | sre: admin              | "sre" has the role admin
          sso.example       | other.example           | other.example
          """)
  void aDeliberateWideningIsReported(String before, String after, String warning) throws Exception {
    edit(STRICT, STRICT.replace(before, after));

    assertThat(warnings).singleElement().asString().contains("wider than before", warning);
  }

  @Test
  void aStartWarnsOfBlankSettingsAndOfASecondDocument() throws Exception {
    var problems = new Problems();
    LoadedWebConfig.load(write("basic_auth_users:\n---\n" + USERS), problems);

    assertThat(Problems.lines(problems.warnings()))
        .contains("more than one document", "basic_auth_users: is empty");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{a: {token:SECRET}}",
        "{a: {token SECRET}}",
        "{a: {token=SECRET}}",
        "{a: {tokn:SECRET}}",
        "{a: {SECRET}}",
        "{a: {token: x,SECRET}}",
        "{a:SECRET}",
        "{SECRET}",
        "{SECRET: admin}",
        "{a: {token: *SECRET}}",
        "{a: {token_file: SECRET}}",
        "{a: {role: SECRET}}",
        "{a: {role: editor token:SECRET}}",
        "{a: {token:SECRET, token:SECRET}}",
        "{a: {token:SECRET role: editor}}"
      })
  void aMistypedTokenIsNotQuoted(String tokens) throws Exception {
    for (String secret : List.of("planted0a1b2c3d4e5f6a7b8", "planted-dummy-credential")) {
      Path file = write("bearer_tokens: " + tokens.replace("SECRET", secret));

      assertThatThrownBy(() -> LoadedWebConfig.load(file))
          .hasMessageContaining("web.yml:1")
          .hasMessageNotContaining("planted");
    }
  }
}
