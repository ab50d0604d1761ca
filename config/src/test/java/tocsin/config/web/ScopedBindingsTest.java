package tocsin.config.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.config.web.WebConfigFile.BadFileException;
import tocsin.labels.Scope;
import tocsin.yaml.Problems;

final class ScopedBindingsTest {
  private static final String FILE =
"""
basic_auth_users: {ann: HASH, boss: HASH, other: HASH}
roles:
  boss: admin
  ann:
    role: editor
    scope: {namespace: [shop, cart]}
bearer_tokens:
  prometheus:
    token_file: t
    role: sender
    scope: {namespace: db}
trusted_proxy:
  addresses: [10.0.0.1]
  user_header: User
  groups_header: Groups
  group_roles:
    staff: viewer
    mail: {role: admin, scope: {namespace: mail}}
    web:
      role: editor
      scope: {namespace: web}
oidc:
  issuer: https://sso.example
  client_id: tocsin
  session_secret_file: s
  default_role:
    role: viewer
    scope: {namespace: public}
""";

  @TempDir private Path folder;
  private final List<String> warnings = new ArrayList<>();

  private WebConfig read(String text, WebConfig previous) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("web.yml"), text.replace("HASH", "$2y$10$" + ".".repeat(53)));
    var problems = new Problems();
    WebConfig config = WebConfigFile.reload(file, previous, problems);
    problems.warnings().forEach(warning -> warnings.add(warning.toString()));
    return config;
  }

  private WebConfig change(String before, String after) throws Exception {
    assertThat(FILE).contains(before);
    return read(FILE.replace(before, after), read(FILE, WebConfig.OPEN));
  }

  private static Grant grant(Role role, String... teams) {
    return new Grant(role, Optional.of(new Scope("namespace", List.of(teams))));
  }

  @Test
  void usersTokensAndGroupsTakeAScope() throws Exception {
    WebConfig config = read(FILE, WebConfig.OPEN);
    Authentication methods = config.authentication();

    assertThat(config.grant("ann")).isEqualTo(grant(Role.EDITOR, "cart", "shop"));
    assertThat(config.grant("boss")).isEqualTo(Grant.of(Role.ADMIN));
    assertThat(config.grant("other")).isEqualTo(Grant.of(Role.VIEWER));
    assertThat(methods.tokens().getFirst().grant()).isEqualTo(grant(Role.SENDER, "db"));
    assertThat(methods.oidc().orElseThrow().roles().grantsOf(List.of("any")))
        .containsExactly(grant(Role.VIEWER, "public"));
    assertThat(warnings).isEmpty();
  }

  @Test
  void eachRoleAppliesWhereAnyGroupGrantsIt() throws Exception {
    List<Grant> grants =
        read(FILE, WebConfig.OPEN)
            .authentication()
            .proxy()
            .orElseThrow()
            .roles()
            .grantsOf(List.of("staff", "mail", "web", "unlisted"));

    assertThat(Grant.combined(grants, Role.VIEWER)).contains(Grant.of(Role.VIEWER));
    assertThat(Grant.combined(grants, Role.SENDER)).contains(grant(Role.SENDER, "mail", "web"));
    assertThat(Grant.combined(grants, Role.EDITOR)).contains(grant(Role.EDITOR, "mail", "web"));
    assertThat(Grant.combined(grants, Role.ADMIN)).contains(grant(Role.ADMIN, "mail"));
    assertThat(Grant.combined(List.of(Grant.of(Role.SENDER)), Role.VIEWER)).isEmpty();
    assertThat(Grant.combined(List.of(Grant.of(Role.VIEWER)), Role.SENDER)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "~",
        "{}",
        "''",
        "shop",
        "[shop]",
        "{namespace: }",
        "{namespace: []}",
        "{namespace: ''}",
        "{namespace: [a, '']}",
        "{namespace: a, team: b}",
        "{__name__: a}",
        "{team: a}"
      })
  void aBlankOrInvalidScopeIsAnErrorAlsoAtStart(String scope) {
    for (String valid : List.of("[shop, cart]", "db", "web", "public")) {
      String text = FILE.replace("{namespace: " + valid + "}", scope);

      assertThatThrownBy(() -> read(text, WebConfig.OPEN))
          .as(valid)
          .isInstanceOf(BadFileException.class)
          .hasMessageContaining("scope");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"[shop, cart]", "db", "web", "public"})
  void aReloadDoesNotRemoveAScope(String values) {
    assertThatThrownBy(() -> change("scope: {namespace: " + values + "}", ""))
        .hasMessageContainingAll(".scope", "would widen access");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
[shop, cart]      | [shop, db]             | "ann" has the role editor for
role: sender      | role: viewer           | "prometheus" has the role viewer for
{namespace: db}   | {namespace: [db, web]} | "prometheus" has the role sender for
{namespace: web}  | {namespace: shop}      | "web" has the role editor for namespace="shop"
public            | secret                 | default role is viewer for namespace="secret"
""")
  void aWiderScopeIsReported(String before, String after, String warning) throws Exception {
    change(before, after);

    assertThat(warnings).singleElement().asString().contains("wider than before", warning);
  }

  @Test
  void aNarrowerBindingIsAppliedSilently() throws Exception {
    change("[shop, cart]", "shop");
    change("boss: admin", "boss: {role: admin, scope: {namespace: shop}}");
    change("role: editor", "role: sender");

    assertThat(warnings).isEmpty();
  }
}
