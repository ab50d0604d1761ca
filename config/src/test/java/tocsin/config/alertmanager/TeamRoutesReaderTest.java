package tocsin.config.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.config.OfflineReader;
import tocsin.config.RoutingFragment;
import tocsin.config.RoutingFragment.Source;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Settings;
import tocsin.inhibit.InhibitRule;
import tocsin.integration.TemplateWording;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.routing.Route;
import tocsin.template.TemplateData;
import tocsin.yaml.Problems;

class TeamRoutesReaderTest {
  private static final String BASE =
      """
      global: {opsgenie_api_key: server-key, smtp_smarthost: 'mail:25', smtp_from: a@b}
      route:
        receiver: default
        group_wait: 7s
        routes: [{matchers: [severity=page], receiver: central}]
      receivers: [{name: default}, {name: central}]
      inhibit_rules: [{source_matchers: [severity=page], target_matchers: [severity=low]}]
      """;
  private static final String TEAM =
      """
      route: {receiver: chat, matchers: ['service=~"cart|pay"'], routes: [{mute_time_intervals: [night], matchers: [a=b]}]}
      receivers: [{name: chat}]
      time_intervals: [{name: night, time_intervals: [{weekdays: [monday]}]}]
      inhibit_rules: [{source_matchers: [a=b], target_matchers: [c=d]}]
      """;
  private static final String OWN = "{route: {receiver: default}, receivers: [{name: default}]}";
  private static final Optional<Scope> SHOP = Optional.of(Scope.of("namespace", "shop"));
  private static final Source ROUTES = new Source("team.yml", "shop/team/", SHOP, false);
  private static final Source UPLOAD = new Source("upload", "shop/", SHOP, true);

  private final AlertmanagerFile.Read base =
      OfflineReader.with(Map.of()).read(Path.of("am.yml"), BASE, new Problems()).orElseThrow();

  private RoutingFragment read(Source source, String text) {
    var problems = new Problems();
    Optional<RoutingFragment> read =
        base.fragments()
            .orElseThrow()
            .read(source, text, Map.of(), problems)
            .map(TeamRoutesReader.Read::routing);
    assertThat(problems.report()).isEmpty();
    return read.orElseThrow();
  }

  private String errors(Source source, String text, Map<String, String> templates) {
    var problems = new Problems();
    assertThat(base.fragments().orElseThrow().read(source, text, templates, problems)).isEmpty();
    return problems.report();
  }

  private List<Route> routes(RoutingFragment fragment, String... labels) {
    return base.withFragments(List.of(fragment), Scopes.DEFAULT)
        .pipeline()
        .route()
        .match(Labels.of(labels));
  }

  @Test
  void routesComeBeforeTheServersAndInheritFromItsRoot() {
    RoutingFragment team = read(ROUTES, TEAM);
    assertThat(routes(team, "namespace", "shop", "service", "pay"))
        .singleElement()
        .satisfies(route -> {
          assertThat(route.receiver()).isEqualTo("shop/team/chat");
          assertThat(route.groupWait()).isEqualTo(Duration.ofSeconds(7));
          assertThat(route.key()).isEqualTo("{}/{namespace=\"shop\",service=~\"cart|pay\"}");
        });
    assertThat(routes(team, "namespace", "shop", "service", "pay", "severity", "page"))
        .extracting(Route::receiver)
        .containsExactly("shop/team/chat", "central");
    assertThat(routes(team, "namespace", "bank", "service", "pay"))
        .extracting(Route::receiver)
        .containsExactly("default");
    assertThat(
            routes(team, "namespace", "shop", "service", "pay", "a", "b")
                .getFirst()
                .muteTimeIntervals())
        .containsExactly("shop/team/night");
    assertThat(team.inhibitRules().getFirst().isSource(Labels.of("a", "b", "namespace", "bank")))
        .isFalse();
    assertThat(team.inhibitRules().getFirst().isTarget(Labels.of("c", "d", "namespace", "bank")))
        .isFalse();
  }

  @Test
  void anUploadInheritsNothingAndKeepsItsAlerts() {
    assertThat(routes(read(UPLOAD, OWN), "namespace", "shop", "severity", "page"))
        .singleElement()
        .satisfies(route -> {
          assertThat(route.receiver()).isEqualTo("shop/default");
          assertThat(route.groupWait()).isEqualTo(Duration.ofSeconds(30));
        });
    assertThat(
            errors(
                UPLOAD,
                "{route: {receiver: a}, receivers: [{name: a, opsgenie_configs:" + " [{}]}]}",
                Map.of()))
        .contains("API Key");
  }

  @Test
  void anUploadWithoutAScopeReplacesTheServersRouting() {
    assertThat(
            routes(read(new Source("upload", "", Optional.empty(), true), OWN), "severity", "page"))
        .extracting(Route::receiver)
        .containsExactly("default");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          email_configs: [{to: a@b, tls_config: {min_version: TLS12, insecure_skip_verify: false}}] |
          email_configs: [{to: a@b, smarthost: 'mail:25'}] |
          email_configs: [{to: a@b, smarthost: 'own:25'}] |
          email_configs: [{to: a@b, tls_config: {server_name: x}, auth_username: u, auth_password: p}] |
          slack_configs: [{http_config: {}}] |
          slack_configs: [{http_config: {follow_redirects: false}}] |
          email_configs: [{to: a@b, tls_config: {insecure_skip_verify: true}}] | tls_config.insecure_skip_verify
          email_configs: [{to: a@b, smarthost: 'own:25', auth_username: u}] | smarthost
          slack_configs: [{send_resolved: true, http_config: {proxy_url: 'http://team.example'}}] | http_config.proxy_url
          """)
  void withheldCredentialsAreRefusedWithTheirCause(String integration, @Nullable String cause) {
    String server =
        BASE.replace(
            "global: {",
            "global: {smtp_auth_username: u, smtp_auth_password: p, slack_api_url:"
                + " 'http://chat.example', ");
    var problems = new Problems();
    var _ =
        OfflineReader.with(Map.of())
            .read(Path.of("am.yml"), server, problems)
            .orElseThrow()
            .fragments()
            .orElseThrow()
            .read(ROUTES, "receivers: [{name: a, " + integration + "}]", Map.of(), problems);
    if (cause == null) {
      assertThat(problems.report()).isEmpty();
    } else {
      assertThat(problems.report()).contains("[0]." + cause + ": with this field");
    }
  }

  @Test
  void theServersCredentialsGoOnlyToTheServersAddresses() {
    String receiver = "receivers: [{name: a, opsgenie_configs: [%s]}]";
    assertThat(read(ROUTES, receiver.formatted("{}")).receivers()).hasSize(1);
    assertThat(errors(ROUTES, receiver.formatted("{api_url: 'http://team.example/'}"), Map.of()))
        .contains("API Key");
    assertThat(
            errors(
                ROUTES,
                receiver.formatted("{http_config: {proxy_url: 'http://team.example/'}}"),
                Map.of()))
        .contains("API Key");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          receivers: [{name: a, webhook_configs: [{url_file: f}]}]                                                    | files on the server
          receivers: [{name: a, webhook_configs: [{url: 'http://a', http_config: {tls_config: {ca_file: f}}}]}]       | files on the server
          receivers: [{name: a, webhook_configs: [{url: 'http://a', http_config: {http_headers: {X: {files: [f]}}}}]}] | files on the server
          receivers: [{name: a, webhook_configs: [{url: 'http://a', http_config: {proxy_from_environment: yes}}]}]    | server's environment
          receivers: [{name: a, webhook_configs: [{url: <secret>}]}]                                                  | enter the secret itself
          receivers: [{name: a, sns_configs: [{topic_arn: t}]}]                                                       | AWS credentials
          include: ['*.yml']                                                                                          | unknown field "include"
          expand_env: true                                                                                            | unknown field "expand_env"
          templates: [/etc/a.tmpl]                                                                                    | templates
          route: {receiver: central}                                                                                  | undefined receiver
          """)
  void aTeamCannotUseWhatIsTheServers(String text, String error) {
    assertThat(errors(ROUTES, text, Map.of())).contains(error);
    assertThat(errors(UPLOAD, text, Map.of())).contains(error);
  }

  @Test
  void uploadedTemplatesMustParseAndHavePlainNames() throws Exception {
    assertThat(errors(UPLOAD, OWN, Map.of("a.tmpl", "{{ define"))).contains("a.tmpl");
    assertThat(errors(UPLOAD, OWN, Map.of("../a.tmpl", ""))).contains("without a directory");
    RoutingFragment own =
        base.fragments()
            .orElseThrow()
            .read(
                UPLOAD,
                OWN.replaceFirst("}$", ", templates: ['*.tmpl']}"),
                Map.of(
                    "a.tmpl",
                    "{{ define \"a\" }}{{ end }}",
                    "b.txt",
                    "{{ define \"b\" }}{{ end }}"),
                new Problems())
            .orElseThrow()
            .routing();
    assertThat(own.wording().templates().missing("{{ template \"a\" }}")).isEmpty();
    assertThat(own.wording().templates().missing("{{ template \"b\" }}")).isEmpty();
  }

  @Test
  void aRootThatInheritsHasTheServersTemplatesAndGlobal() {
    RoutingFragment root =
        base.fragments()
            .orElseThrow()
            .readInheriting(
                new Source("base", "m/base/", Optional.empty(), true),
                "{route: {receiver: a}, receivers: [{name: a, opsgenie_configs:" + " [{}]}]}",
                new Problems())
            .orElseThrow()
            .routing();
    var server = (TemplateWording) base.wording();
    assertThat(((OnCallTemplates) root.wording().templates()).templates())
        .isSameAs(((OnCallTemplates) server.templates()).templates());
    assertThat(root.wording().externalUrl()).isEqualTo(server.externalUrl());
  }

  @Test
  void anUploadHasMimirsFunctions() throws Exception {
    var data =
        TemplateData.of(
            new TemplateData.Facts(
                "r",
                "firing",
                List.of(),
                "",
                Labels.EMPTY,
                Labels.EMPTY,
                Labels.EMPTY,
                Labels.EMPTY,
                "",
                ""));
    String text =
        read(UPLOAD, OWN)
            .wording()
            .templates()
            .expandText(
                """
                {{ tenantID }} {{ queryFromGeneratorURL "/graph?g0.expr=a+%2B+b&g0.tab=1" \
                | grafanaExploreURL "http://g" "ds" "now-1h" "now" | urlUnescape }}\
                """,
                data);
    assertThat(text)
        .isEqualTo(
            """
            shop http://g/explore?left={"range":{"from":"now-1h","to":"now"},"queries":[{"datasource":\
            {"type":"prometheus","uid":"ds"},"expr":"a + b","instant":false,"range":true,"refId":"A"}]}\
            """);
  }

  @Test
  void withTeamsTheServersInhibitionsStayWithinEach() {
    Scopes scopes =
        Settings.read(
                Path.of("tocsin.yml"),
                "scopes: {label: team, inhibit_others: [infra]}",
                new Problems())
            .scopes();
    InhibitRule rule = base.withFragments(List.of(), scopes).pipeline().inhibitRules().getFirst();
    Labels bank = Labels.of("team", "bank");
    assertThat(List.of(bank, Labels.of("team", "infra"), Labels.EMPTY))
        .allMatch(source -> rule.reaches(source, bank));
    assertThat(List.of(bank, Labels.EMPTY))
        .noneMatch(target -> rule.reaches(Labels.of("team", "shop"), target));
    assertThat(base.withFragments(List.of(), Scopes.DEFAULT)).isSameAs(base);
  }
}
