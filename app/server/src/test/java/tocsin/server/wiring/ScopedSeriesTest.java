package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.wiring.TeamClient.encode;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Two teams on one member, through the APIs and pages for series, rules and their past.
@Tag("long")
class ScopedSeriesTest {
  @TempDir static Path root;
  private static Installation site;
  private static HttpServer refusing;
  private static TeamClient admin;
  private static TeamClient shop;
  private static TeamClient bank;
  private static TeamClient both;

  @BeforeAll
  static void start() throws Throwable {
    site = new Installation(root);
    Files.writeString(root.resolve("web.yml"), TeamClient.WEB_CONFIG);
    refusing = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    refusing.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(401, -1);
          }
        });
    refusing.start();
    Path routing = root.resolve("alertmanager.yml");
    Files.writeString(
        routing,
        Files.readString(routing)
                .replace("routes: [", "routes: [{matchers: [to=down], receiver: down}, ")
            + """
            - {name: down, webhook_configs: [{url: 'http://127.0.0.1:%d/'}]}
            inhibit_rules: [{source_matchers: [role=source], target_matchers: [role=target]}]
            """
                .formatted(refusing.getAddress().getPort()));
    Files.writeString(
        root.resolve("tocsin.yml"),
        """
        scopes:
          label: team
          inhibit_others: [bank]
          teams:
            shop: {rule_files: [shop.yml]}
            bank: {rule_files: [bank.yml], route_files: [bank-routes.yml]}
        """);
    Files.writeString(
        root.resolve("shop.yml"),
        """
        groups:
        - name: g
          interval: 1s
          rules:
          - alert: Load
            expr: sum(load{team="bank"})
            annotations: {seen: '{{ range query "load" }}[{{ .Labels.host }}]{{ end }}'}
          - {alert: Missing, expr: 'load{host="none"}'}
        """);
    Files.writeString(
        root.resolve("bank.yml"),
        "groups: [{name: g, interval: 1s, rules: [{alert: Vault, expr: load}]}]");
    Files.writeString(
        root.resolve("bank-routes.yml"),
        "{route: {receiver: guard, matchers: [alertname=Load]}, receivers: [{name:" + " guard}]}");
    Endpoint member =
        site.tocsin(
            "data",
            "--tocsin.config=" + root.resolve("tocsin.yml"),
            "--web.config.file=" + root.resolve("web.yml"),
            "--web.enable-otlp-receiver",
            "--ha-tracker.replica-label=replica");
    admin = new TeamClient(member, "admin");
    shop = new TeamClient(member, "shop");
    bank = new TeamClient(member, "bank");
    both = new TeamClient(member, "both");
    shop.write(1, Labels.of("__name__", "load", "host", "till")).ok();
    bank.write(
            7,
            Labels.of("__name__", "load", "host", "vault"),
            Labels.of("__name__", "vault_doors", "vault", "1"))
        .ok();
    eventually(() -> assertThat(site.pages()).contains("Load firing", "Vault firing"));
  }

  @AfterAll
  static void stop() {
    site.close();
    refusing.stop(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/api/v1/query?query=load",
        "/api/v1/series?match%5B%5D=load",
        "/api/v1/labels",
        "/api/v1/label/host/values",
        "/api/v1/metadata",
        "/api/v1/status/tsdb?limit=10000",
        "/federate?match%5B%5D=load",
        "/api/v1/rules",
        "/api/v1/alerts",
        "/api/tocsin/v1/rules/evaluations",
        "/api/tocsin/v1/history",
        "/api/tocsin/v1/history/export",
        "/api/tocsin/v1/noise",
        "/api/tocsin/v1/explain?filter=alertname%3D~%22.%2B%22",
        "/explain?filter=alertname%3DVaul",
        "/graph?g0.expr=load&g0.tab=1",
        "/rules",
        "/rules/ledger",
        "/rules/replay",
        "/history",
        "/noise"
      })
  void eachTeamSeesOnlyItsOwn(String path) throws Throwable {
    eventually(() -> assertThat(bank.text(path)).containsIgnoringCase("vault"));
    assertThat(shop.text(path)).doesNotContainIgnoringCase("vault").doesNotContain("guard");
  }

  @Test
  void queriesAndRulesReadOnlyTheirScope() throws Exception {
    assertThat(shop.query("load{team='bank'}")).isEmpty();
    assertThat(both.query("load")).containsExactlyInAnyOrder("shop=1", "bank=7");
    JsonNode alert = shop.get("/api/v1/alerts").json().at("/data/alerts/0");
    assertThat(alert.at("/labels/team").asText()).isEqualTo("shop");
    assertThat(alert.at("/annotations/seen").asText()).isEqualTo("[till]");
    assertThat(alert.path("value").asDouble()).isOne();

    ProtoOut read =
        new ProtoOut(64)
            .message(
                1,
                new ProtoOut(64)
                    .varint(2, Long.MAX_VALUE)
                    .message(3, new ProtoOut(32).text(2, "__name__").text(3, "load")));
    assertThat(shop.protobuf("/api/v1/read", read).ok().text())
        .contains("till")
        .doesNotContain("vault");
    assertThat(shop.get("/api/v1/status/config").status()).isEqualTo(403);
  }

  @Test
  void aSeriesOfAnotherTeamIsRefusedAndTheRestIsStored() throws Throwable {
    TeamClient.Reply reply =
        shop.write(
            2,
            Labels.of("__name__", "mixed", "team", "bank"),
            Labels.of("__name__", "mixed", "zone", "a"));
    assertThat(reply.status()).isEqualTo(400);
    assertThat(reply.text()).contains("team=\"bank\" is outside the scope team=\"shop\"");
    assertThat(both.write(2, Labels.of("__name__", "mixed")).text())
        .contains("the label team is required");
    assertThat(admin.query("mixed")).containsExactly("shop=2");
    eventually(() -> assertThat(shop.text("/api/tocsin/v1/history")).contains("outside the scope"));
    assertThat(bank.text("/api/tocsin/v1/history")).doesNotContain("outside the scope");
  }

  @Test
  void remoteWrite2SetsTheLabelToo() throws Exception {
    ProtoOut series =
        SeriesProto.addSample(
            new ProtoOut(64).bytes(1, new byte[] {1, 2}), System.currentTimeMillis(), 3);
    ProtoOut request =
        new ProtoOut(64).text(4, "").text(4, "__name__").text(4, "second").message(5, series);
    shop.call(
            "POST",
            "/api/v1/write",
            "application/x-protobuf;proto=io.prometheus.write.v2.Request",
            SeriesProto.compress(request.toBytes()))
        .ok();
    assertThat(admin.query("second")).containsExactly("shop=3");
  }

  @Test
  void eachTeamElectsItsOwnReplica() throws Exception {
    shop.write(1, Labels.of("__name__", "paired", "cluster", "eu", "replica", "a")).ok();
    bank.write(2, Labels.of("__name__", "paired", "cluster", "eu", "replica", "b")).ok();
    assertThat(admin.query("paired")).containsExactlyInAnyOrder("shop=1", "bank=2");
  }

  private static TeamClient.Reply delta(TeamClient sender, long millis, String... teams)
      throws Exception {
    String points =
        Stream.of(teams)
            .map(team ->
                "{'timeUnixNano':'%d000000','asDouble':5,'attributes':[{'key':'team','value':{'stringValue':'%s'}}]}"
                    .formatted(millis, team))
            .collect(Collectors.joining(","));
    return sender.post(
        "/api/v1/otlp/v1/metrics",
        "{'resourceMetrics':[{'scopeMetrics':[{'metrics':[{'name':'sales','sum':{'aggregationTemporality':1,'isMonotonic':true,'dataPoints':[%s]}}]}]}]}"
            .formatted(points));
  }

  @Test
  void eachTeamHasItsOwnDeltaTotals() throws Exception {
    long now = System.currentTimeMillis();
    delta(shop, now - 2_000, "").ok();
    delta(bank, now - 1_500, "").ok();
    TeamClient.Reply reply = delta(shop, now - 1_000, "bank", "shop");
    assertThat(reply.status()).isEqualTo(400);
    assertThat(reply.text()).contains("bank", "is outside the scope");
    assertThat(admin.query("sales_total")).containsExactlyInAnyOrder("shop=10", "bank=5");
  }

  @Test
  void aSharedGroupShowsEachTeamOnlyItsOwnAlerts() throws Throwable {
    admin
        .post(
            "/api/v2/alerts",
            """
            [{'labels':{'alertname':'Shared','team':'shop'}},{'labels':{'alertname':'Shared','team':'bank'}},
            {'labels':{'alertname':'VaultOpen','team':'bank','role':'source'}},{'labels':{'alertname':'Muted','team':'shop','role':'target'}}]\
            """)
        .ok();
    String foreign = Labels.of("alertname", "Shared", "team", "bank").fingerprint().toString();
    String source =
        Labels.of("alertname", "VaultOpen", "team", "bank", "role", "source")
            .fingerprint()
            .toString();
    String explain = "/api/tocsin/v1/explain?filter=" + encode("alertname=Muted");
    eventually(
        () -> assertThat(shop.text("/api/tocsin/v1/history?event=delivered")).contains("Shared"));
    eventually(() ->
        assertThat(shop.text("/api/tocsin/v1/history?event=inhibited"))
            .contains("an alert outside your scope"));

    assertThat(admin.text(explain)).contains("VaultOpen");
    assertThat(shop.text(explain) + shop.text("/api/tocsin/v1/history"))
        .doesNotContain("Vault", foreign, source);
    assertThat(shop.get("/api/tocsin/v1/explain?fingerprint=" + foreign).status()).isEqualTo(404);
    String byReceiver = "/api/tocsin/v1/explain?receiver=team.pager";
    assertThat(admin.text(byReceiver)).contains(foreign);
    assertThat(shop.text(byReceiver)).contains("Shared").doesNotContain("Vault", foreign, source);
    assertThat(shop.get("/alerts/" + foreign + "/why").status()).isEqualTo(404);
    assertThat(shop.text("/api/tocsin/v1/history?fingerprint=" + foreign).strip()).isEqualTo("[]");
  }

  @Test
  void theReplyToASharedNotificationIsHidden() throws Throwable {
    admin
        .post(
            "/api/v2/alerts",
            """
            [{'labels':{'alertname':'Both','team':'shop','to':'down'}},{'labels':{'alertname':'Both','team':'bank','to':'down'}},
            {'labels':{'alertname':'Alone','team':'shop','to':'down'}}]\
            """)
        .ok();
    String shared = "/api/tocsin/v1/explain?filter=" + encode("alertname=Both");
    String alone = "/api/tocsin/v1/explain?filter=" + encode("alertname=Alone");
    eventually(() ->
        assertThat(shop.get(alone).json().path("verdict").asText()).contains("status code 401"));
    eventually(() -> assertThat(admin.text(shared)).contains("status code 401"));
    assertThat(shop.text(shared)).contains("Delivery to down").doesNotContain("status code 401");
  }

  @Test
  void explainNamesTheRouteThatOnlyAScopeKeptAnAlertFrom() throws Exception {
    String path = "/api/tocsin/v1/explain?filter=" + encode("alertname=Load");
    assertThat(both.text(path)).contains("outside-scope", "bank-routes.yml");
    assertThat(shop.text(path)).doesNotContain("outside-scope", "bank");
  }

  @Test
  void aReplayIsAsConfinedAsTheRulesThatItReplaces() throws Throwable {
    String rules =
        "'rules':'groups: [{name: g, interval: 10s, rules: [{alert: Any, expr: load}]}]'";
    String own =
        shop.replay(
            rules
                + ",'compare':true,'config':'{route: {receiver: chat, group_wait:"
                + " 1s}, receivers: [{name: chat, webhook_configs: [{url:"
                + " http://127.0.0.1/}]}]}'");
    assertThat(shop.text(own))
        .contains("till", "shop/replay/chat")
        .doesNotContainIgnoringCase("vault");
    assertThat(bank.get(own).status()).isEqualTo(404);
    assertThat(bank.call("DELETE", own, "application/json", new byte[0]).status()).isEqualTo(404);
    assertThat(bank.text("/api/tocsin/v1/replay")).doesNotContain("id");

    String file = "'file':'" + root.resolve("shop.yml") + "',";
    String all = admin.replay(file + rules);
    assertThat(admin.get(all).json().findParents("host"))
        .filteredOn(labels -> labels.path("alertname").asText().equals("Any"))
        .extracting(labels -> labels.path("host").asText())
        .containsOnly("till");
    assertThat(shop.get(all).status()).isEqualTo(404);

    TeamClient.Reply untrusted =
        shop.post(
            "/api/tocsin/v1/replay",
            "{'from':'%s','config':'{route: {receiver: a}, receivers: [{name: a, webhook_configs: [{url_file: web.yml}]}]}'}"
                .formatted(Instant.now().minusSeconds(60)));
    assertThat(untrusted.status()).isEqualTo(400);
    assertThat(untrusted.text()).contains("url_file");
  }
}
