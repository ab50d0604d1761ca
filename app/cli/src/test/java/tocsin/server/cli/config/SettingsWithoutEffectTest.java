package tocsin.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.server.cli.CliRun;

final class SettingsWithoutEffectTest {
  private static final Map<String, String> FILES =
      Map.of(
          "alertmanager.yml",
"""
route: {receiver: pager}
receivers: [{name: pager, webhook_configs: &hook [{url_file: absent}]}, {name: lead, webhook_configs: *hook}]
""",
          "tocsin.yml",
          "",
          "web.yml",
          "basic_auth_users: {ana: $2y$10$" + "a".repeat(53) + "}\n",
          "rules/a.yml",
          "groups:\n- name: g\n  rules: [{alert: Down, expr: up == 0}]\n  ",
          "shop.yml",
          "{route: {receiver: chat}, receivers: [{name: chat, slack_configs: [{api_url:"
              + " 'http://localhost', text: '{{ x }}'}]}]}");

  @TempDir private Path folder;

  private CliRun check(String name, String addition, String flag) throws IOException {
    Files.createDirectories(folder.resolve("rules"));
    for (var file : FILES.entrySet()) {
      String more =
          file.getKey().equals(name)
              ? addition.replace("URLS", "urls: ['http://localhost:1']").replace("; ", "\n")
              : "";
      Files.writeString(folder.resolve(file.getKey()), file.getValue() + more);
    }
    return CliRun.of(
        "check-config",
        folder.resolve("alertmanager.yml").toString(),
        "--tocsin.config=" + folder.resolve("tocsin.yml"),
        "--web.config.file=" + folder.resolve("web.yml"),
        "--rules=" + folder.resolve("rules/a.yml"),
        flag);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
tocsin.yml | rule_files: ["a.yml,b.yml"] | a comma does not separate
tocsin.yml | rule_files: [rules] | it is a folder
tocsin.yml | rule_files: [rules/*.yaml] | no file matches
tocsin.yml | scopes: {label: t, teams: {a: {route_files: [shops.yml]}}} | no file matches
tocsin.yml | scopes: {label: t, teams: {a: {route_files: [shop.yml]}}} | this template will fail
tocsin.yml | storage: {groups: [{file: rule/a.yml, storage: local}]} | tocsin.yml:1: storage.groups[0]: the entry selects no
tocsin.yml | storage: {groups: [{group: "*", storage: local}, {group: g, storage: local}]} | earlier entries
tocsin.yml | storages: [{name: s, query: {URLS}, write: {url: "http://localhost:1"}}] | no rule group reads this
tocsin.yml | shadow_rules: {servers: [{URLS}], groups: [{group: G}]} | {group: G} selects no
tocsin.yml | shadow_rules: {servers: [{URLS}], live: [{file: b.yml}]} | shadow_rules.live[0]
tocsin.yml | shadow_rules: {servers: [{URLS}], groups: []} | no rule is in shadow mode
tocsin.yml | outbox: {receivers: {lead: {escalations: [{receiver: pager, after: 1m}]}}} | no route, step or fallback
tocsin.yml | outbox: {defaults: {fallback: {receiver: lead}}, receivers: {lead: {escalations: [{receiver: pager, after: 1m}]}}} | only its integrations
tocsin.yml | outbox: {receivers: {pager: {fallback: {receiver: pager}}}} | its own fallback
tocsin.yml | outbox: {defaults: {digest: {after: 1m}}} | digest.after: has no effect
tocsin.yml | alerting: {alertmanagers: [{static_configs: [{targets: []}]}]} | has no targets
tocsin.yml | alerting: {alertmanagers: [{dns_sd_configs: [{names: [a], port: 9093}]}]} | SRV record
tocsin.yml | silences: {notices: {copy_labels: [team]}} | set created
tocsin.yml | destinations: {allow: [10.0.0.0/8], deny: [10.1.0.0/16]} | overrides its entry 10.1.0.0/16
tocsin.yml | external_labels: {site: "${NO_SUCH_SITE}"} | ${NO_SUCH_SITE} stays as text
tocsin.yml | on_call: {heartbeats: {a: {timeout: 1h, token: "$(HEARTBEAT_SECRET)"}}} | token: the variable is not expanded, so this secret admits nobody
alertmanager.yml | global: {smtp_auth_password: $MAIL_SECRET} | set expand_env
alertmanager.yml | templates: [absent.tmpl] | no file matches
rules/a.yml | concurrency: 2 | concurrency: has no effect
web.yml | bearer_tokens: {a: {token: "${OPERATOR_SECRET}"}} | token: the variable is not expanded, so this secret admits nobody
web.yml | bearer_tokens: {a: {token: "{{ operator_secret }}"}} | token: the variable is not expanded, so this secret admits nobody
web.yml | rate_limit: {burst: 5} | without interval
web.yml | tls_server_config: {client_allowed_sans: [a]} | TLS is off
web.yml | http_server_config: {http2: true} | needs TLS
web.yml | trusted_proxy: {addresses: [127.0.0.1], user_header: U, groups_header: G, default_role: viewer} | set group_roles
""")
  void eachGetsAWarningAndFailsOnlyAStrictCheck(String file, String setting, String warning)
      throws IOException {
    CliRun ran = check(file, setting, "--strict=false");
    assertThat(ran.status()).as(ran.out()).isZero();
    assertThat(ran.err()).contains(warning).doesNotContain("_SECRET");
    assertThat(check(file, setting, "--strict").status()).isOne();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
tocsin.yml | storage: {groups: [{file: rules/a.yml, storage: local}]}
tocsin.yml | shadow_rules: {servers: [{URLS}], groups: [{file: ./rules/*.yml}], live: [{file: "rules/[a-c].yml"}]}
tocsin.yml | outbox: {defaults: {fallback: {receiver: lead}}, receivers: {lead: {deadline: 1h}}}
tocsin.yml | problems: {last_resort: lead}; outbox: {receivers: {lead: {deadline: 1h}}}
tocsin.yml | destinations: {allow: [10.1.0.0/16], deny: [10.0.0.0/8]}
tocsin.yml | alerting: {alert_relabel_configs: [{regex: "(?P<host>.*)", target_label: a, replacement: "${host}${1}"}]}
alertmanager.yml | templates: [absent/*.tmpl]
alertmanager.yml | global: {smtp_auth_password: pa$WORD}
web.yml | http_server_config: {http2: false}
""")
  void aSettingThatWorksGetsNone(String file, String setting) throws IOException {
    CliRun ran = check(file, setting, "--strict");
    assertThat(ran.status()).as(ran.out() + ran.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "check-config FILE STRICT OTHER",
        "amtool STRICT check-config FILE",
        "amtool STRICT check-config FILE OTHER"
      })
  void theSyntaxOfMatchersIsCheckedWithoutATocsinYml(String line) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("a.yml"),
            "{route: {receiver: a, routes: [{matchers: [a=b c]}]}, receivers: [{name:" + " a}]}");
    CliRun ran =
        CliRun.of(
            line.replace("STRICT", "--enable-feature=utf8-strict-mode")
                .replace("OTHER", "--enable-feature=promql-experimental-functions")
                .replace("FILE", file.toString())
                .split(" "));
    assertThat(ran.status()).isZero();
    assertThat(ran.err()).contains("a start with this --enable-feature will fail");
  }
}
