package tocsin.server.configapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.CONFIG;
import static tocsin.server.configapi.Client.expect;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a tenant or its clients ordinarily do loses no page.
@Tag("long")
class TenantPagesTest {
  @TempDir private static Path folder;
  private static ProxiedCluster cluster;

  @BeforeAll
  static void start() throws Throwable {
    cluster = new ProxiedCluster(folder, 1);
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        "inhibit_rules: [{source_matchers: [severity=critical], target_matchers:"
            + " [severity=warning]}]",
        StandardOpenOption.APPEND);
    expect(200, cluster.as("root").post("/-/reload", ""));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Client tenant(String name) {
    return cluster.as("root").of(name).with("Content-Type", "application/json");
  }

  private static void fire(Client client, String name, String severity) throws Exception {
    expect(
        200,
        client.post(
            "/api/v2/alerts",
            "[{'labels': {'alertname': '%s', 'severity': '%s'}}]"
                .formatted(name, severity)
                .replace('\'', '"')));
  }

  private static String upload(String config) throws Exception {
    return new ObjectMapper().writeValueAsString(Map.of("alertmanager_config", config));
  }

  private static String gauge(String name) {
    return "{'resourceMetrics': [{'scopeMetrics': [{'metrics': [{'name': '%s', 'gauge': {'dataPoints': [{'asInt': '7', 'timeUnixNano': '%d000000'}]}}]}]}]}"
        .formatted(name, System.currentTimeMillis() - 1_000)
        .replace('\'', '"');
  }

  @Test
  void theHeaderConfinesRequestsOutsideTheMount() throws Throwable {
    fire(tenant("a"), "OfA", "page");

    assertThat(tenant("a").json("/api/v2/alerts").at("/0/labels/tenant").asText()).isEqualTo("a");
    assertThat(tenant("b").json("/api/v2/alerts")).isEmpty();
    expect(403, cluster.as("shop").of("bank").get("/api/v1/query?query=up"));
    assertThat(expect(400, tenant("a/b").post("/api/v1/write", ""))).contains("invalid tenant");
  }

  @Test
  void theStatusCannotBeSavedInPlaceOfTheServersReceivers() throws Throwable {
    Client client = tenant("grafana");
    String shown = client.json("/mimir/alertmanager/api/v2/status").at("/config/original").asText();

    assertThat(expect(400, client.post(CONFIG, upload(shown))))
        .contains("have no integrations", ": file.");
    fire(client, "After", "page");
    eventually(() -> assertThat(cluster.pages()).contains("file After"));
    expect(
        201, client.post(CONFIG, upload("{route: {receiver: none}, receivers: [{name: none}]}")));
    eventually(() ->
        assertThat(cluster.as("root").get("/metrics").body())
            .contains("tocsin_alerts_left_without_integration_total 1"));
  }

  @Test
  void anUploadReplacesTheServersInhibitionsForItsTenantOnly() throws Throwable {
    Client own = tenant("own");
    String routes =
        "{route: {receiver: r, group_wait: 0s, group_interval: 1s}, receivers: [{name: r,"
            + " webhook_configs: [{url: '%s'}]}]}";
    expect(201, own.post(CONFIG, upload(routes.formatted(cluster.hook("own")))));
    eventually(() -> assertThat(own.get("/api/v2/receivers").body()).contains("own/r"));
    for (Client each : new Client[] {own, tenant("plain")}) {
      fire(each, "Critical", "critical");
      fire(each, "Warning", "warning");
    }

    eventually(() -> assertThat(cluster.pages()).contains("own Critical", "own Warning"));
    assertThat(
            tenant("plain")
                .json("/api/v2/alerts?filter=severity%3Dwarning")
                .at("/0/status/inhibitedBy"))
        .hasSize(1);
  }

  @Test
  void aTenantsWebhookCannotReachAMember() throws Throwable {
    Client client = tenant("caller");
    String routes =
        "{route: {receiver: r, group_wait: 0s}, receivers: [{name: r, webhook_configs:"
            + " [{url: '%s/api/v2/silences'}]}]}";
    expect(201, client.post(CONFIG, upload(routes.formatted(cluster.url()))));
    eventually(() -> assertThat(client.get("/api/v2/receivers").body()).contains("caller/r"));
    fire(client, "Call", "page");

    eventually(
        () -> assertThat(client.get("/receivers").body()).contains("receiver can only post to"));
    Client marked = cluster.as("root").with("X-Tocsin-Team-Receiver", "true");
    assertThat(marked.post("/api/tocsin/v1/inbox", "{}").statusCode()).isNotEqualTo(403);
  }

  @Test
  void otlpReachesItsTenantAtBothAddresses() throws Exception {
    String export = gauge("queue");
    expect(200, tenant("mounted").post("/mimir/otlp/v1/metrics", export));
    expect(200, tenant("direct").post("/api/v1/otlp/v1/metrics", export));

    assertThat(cluster.as("root").json("/api/v1/query?query=queue").findValuesAsText("tenant"))
        .containsExactlyInAnyOrder("mounted", "direct");
  }

  @Test
  void anUploadedTemplateAppliesWithoutBeingListed() throws Throwable {
    Client client = tenant("templates");
    String routes =
        "{route: {receiver: r, group_wait: 0s}, receivers: [{name: r, webhook_configs: [{url: '%s'}]}]}"
            .formatted(cluster.hook("{{ template \"hook\" . }}"));
    Map<String, String> files = Map.of("a.tmpl", "{{ define \"hook\" }}unlisted{{ end }}");
    expect(
        201,
        client.post(
            CONFIG,
            new ObjectMapper()
                .writeValueAsString(
                    Map.of("template_files", files, "alertmanager_config", routes))));
    eventually(() -> assertThat(client.get("/api/v2/receivers").body()).contains("templates/r"));
    fire(client, "Templated", "page");

    eventually(() -> assertThat(cluster.pages()).contains("unlisted Templated"));
  }

  @Test
  void sourceTenantsNeedACredentialThatMayReadThem() throws Exception {
    String group = "{name: g, source_tenants: [shop, bank], rules: [{alert: A, expr: up}]}";
    String rollback = "/api/tocsin/v1/config/rules/rollback?namespace=all&group=g&version=";
    Client shop = cluster.as("shop");
    Client form =
        shop.with("Content-Type", "application/x-www-form-urlencoded")
            .with("Sec-Fetch-Site", "same-origin");

    assertThat(expect(403, shop.post(Client.path("all"), group))).contains("source_tenants");
    for (String button : List.of("save", "check", "replay")) {
      String fields =
          "namespace=all&do="
              + button
              + "&text="
              + URLEncoder.encode(group, StandardCharsets.UTF_8);
      assertThat(expect(403, form.post("/rule-groups/edit", fields)))
          .contains("this needs the role viewer");
    }
    assertThat(expect(400, cluster.as("root").post(Client.path("all"), group)))
        .contains("needs a tenant's group");
    assertThat(expect(403, cluster.as("root").of("bank").post(Client.path("all"), group)))
        .contains("scopes.allow.source_tenants");
    expect(202, cluster.as("both").of("shop").post(Client.path("all"), group));

    String version =
        shop.json("/api/tocsin/v1/config/rules/versions?namespace=all&group=g")
            .at("/versions/0/id")
            .asText();
    expect(202, shop.delete(Client.path("all", "g")));
    expect(403, shop.post(rollback + version, ""));
    expect(200, cluster.as("both").of("shop").post(rollback + version, ""));
  }

  @Test
  void aQueryReadsSeveralTenantsWithinItsCredentialsScope() throws Exception {
    for (String name : List.of("shop", "bank", "third")) {
      expect(200, tenant(name).post("/mimir/otlp/v1/metrics", gauge("load")));
    }
    Client both = cluster.as("both").of("shop|bank");
    String query = "/mimir/prometheus/api/v1/query?query=";

    assertThat(both.json(query + "load").findValuesAsText("tenant"))
        .containsExactlyInAnyOrder("shop", "bank");
    assertThat(both.json(query + "sum(load)by(__tenant_id__)").findValuesAsText("__tenant_id__"))
        .containsExactlyInAnyOrder("shop", "bank");
    expect(403, cluster.as("shop").of("shop|bank").get(query + "load"));
  }

  @Test
  void theConsoleAndExplainSayThatAGroupIsPaused() throws Exception {
    Client client = tenant("pausing");
    String group = "{name: g, paused: %s, rules: [{alert: Nap, expr: '%s'}]}";
    expect(400, client.post(Client.path("n"), group.formatted(true, "sum(")));
    expect(202, client.post(Client.path("n"), group.formatted(false, "up")));
    eventually(() -> assertThat(client.get("/api/v1/rules").body()).contains("Nap"));
    expect(202, client.post(Client.path("n"), group.formatted(true, "up")));

    eventually(() -> assertThat(client.get("/rules").body()).contains("Paused"));
    eventually(() ->
        assertThat(client.get("/api/tocsin/v1/explain?filter=alertname%3DNap").body())
            .contains("the rule Nap was paused by an upload"));
  }
}
