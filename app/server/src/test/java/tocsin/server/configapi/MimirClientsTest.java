package tocsin.server.configapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.CONFIG;
import static tocsin.server.configapi.Client.GROUPS;
import static tocsin.server.configapi.Client.expect;
import static tocsin.server.configapi.Client.parse;
import static tocsin.server.configapi.Client.path;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Re-enacts the calls of Mimir's clients against three members behind a round-robin proxy. Nothing
/// here waits between a write and the read that must see it.
@Tag("long")
class MimirClientsTest {
  private static final String VERSIONS = "/api/tocsin/v1/config/";
  private static final String ALERTMANAGER = "/mimir/alertmanager/api/v2";
  private static ProxiedCluster cluster;

  @BeforeAll
  static void start(@TempDir Path folder) throws Throwable {
    cluster = new ProxiedCluster(folder, 3);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static String group(String name, String expression) {
    return "name: '%s'\nrules:\n  - {alert: Sample, expr: '%s'}\n".formatted(name, expression);
  }

  private static String routes(String hook) {
    return """
    template_files:
      chat.tmpl: '{{ define "chat.title" }}{{ .CommonLabels.alertname }}{{ end }}'
    alertmanager_config: |
      templates: [chat.tmpl]
      route: {receiver: ops, group_by: [alertname], group_wait: 0s, group_interval: 1s}
      receivers: [{name: ops, webhook_configs: [{url: '%s'}]}]
    """
        .formatted(cluster.hook(hook));
  }

  /// Lists the groups, and posts and deletes in parallel, as mimirtool and Alloy do.
  ///
  /// @param wanted the texts of groups by namespace
  /// @param owned the namespaces that it may delete from
  private static void sync(Client client, Map<String, List<String>> wanted, Predicate<String> owned)
      throws Exception {
    JsonNode stored = client.yaml(GROUPS);
    var calls = new ArrayList<Callable<HttpResponse<String>>>();
    wanted.forEach((namespace, groups) ->
        groups.stream()
            .filter(text -> stored.path(namespace).valueStream().noneMatch(parse(text)::equals))
            .forEach(text -> calls.add(() -> client.post(path(namespace), text))));
    stored.forEachEntry((namespace, groups) ->
        groups
            .valueStream()
            .map(group -> group.path("name"))
            .filter(name ->
                owned.test(namespace)
                    && wanted.getOrDefault(namespace, List.of()).stream()
                        .noneMatch(text -> parse(text).path("name").equals(name)))
            .forEach(name -> calls.add(() -> client.delete(path(namespace, name.asText())))));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<HttpResponse<String>> call : threads.invokeAll(calls)) {
        expect(202, call.get());
      }
    }
  }

  @Test
  void mimirtoolSyncsRulesAndASecondSyncWritesNothing() throws Exception {
    Client client = cluster.as("root").of("mimirtool");
    String full =
        """
        name: 'disks + 100%; a\\b?#'
        interval: 30s
        query_offset: 1m
        limit: 5
        rules:
          - alert: DiskFull
            expr: "  disk_used_ratio\\n\\t> 0.9 \\n"
            for: 10m
            keep_firing_for: 5m
            labels: {severity: page, 'on': 'yes', code: '007'}
            annotations: {summary: "{{ $labels.device }}: voll ü\\nline\\n"}
          - {record: 'a:b', expr: '1'}
        """;
    var wanted =
        Map.of(
            "a/b c",
            List.of(full, group("second", "up == 0")),
            "a//%2F",
            List.of(group("x/y", "up")));
    assertThat(expect(200, client.get(GROUPS))).isEqualTo("{}\n");
    expect(202, client.post(path("old"), group("gone", "up")));

    sync(client, wanted, _ -> true);
    int writes = cluster.writes();
    sync(client, wanted, _ -> true);

    assertThat(cluster.writes()).isEqualTo(writes);
    assertThat(client.yaml(GROUPS).fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("a/b c", "a//%2F");
    assertThat(client.yaml(path("a/b c", "disks + 100%; a\\b?#"))).isEqualTo(parse(full));
    assertThat(client.yaml(path("a//%2F"))).hasSize(1);
    assertThat(client.yaml(path("old"))).isEmpty();
    assertThat(client.yaml("/mimir/api/v1/rules"))
        .as("cortextool's path")
        .isEqualTo(client.yaml(GROUPS));
  }

  @Test
  void alloyChangesOnlyItsOwnNamespacesAndGetsTheReasonInTheFirstLine() throws Exception {
    Client client = cluster.as("root").of("alloy");
    String namespace = "alloy/shop/rules/0b5d";
    Predicate<String> owned = name -> name.startsWith("alloy/");
    expect(202, client.post(path("manual"), group("kept", "up")));
    sync(client, Map.of(namespace, List.of(group("a", "up"), group("b", "up"))), owned);
    sync(client, Map.of(namespace, List.of(group("a", "up == 0"))), owned);

    assertThat(
            expect(400, client.post(path(namespace), group("a", "sum(")))
                .lines()
                .findFirst()
                .orElseThrow())
        .contains(namespace + ":3", "could not parse expression");
    assertThat(client.yaml(GROUPS).findValuesAsText("expr")).containsExactly("up == 0", "up");
    assertThat(expect(201, client.post(CONFIG, routes("alloy")))).isEmpty();
  }

  @Test
  void terraformAndMimirtoolReadEachWriteBackFromAnotherMember() throws Exception {
    Client client = cluster.as("root").of("terraform");
    for (int round = 0; round < 10; round++) {
      String text = group("g", "up == " + round);
      assertThat(expect(404, client.get(path("n", "g")))).contains("group does not exist");
      expect(202, client.post(path("n"), text));
      assertThat(client.yaml(path("n", "g"))).isEqualTo(parse(text));
      assertThat(client.yaml(path("n", "g"))).isEqualTo(parse(text));
      expect(202, client.delete(round % 2 == 0 ? path("n", "g") : path("n")));

      assertThat(client.yaml(CONFIG))
          .isEqualTo(parse("{template_files: {}, alertmanager_config: ''}"));
      expect(201, client.post(CONFIG, routes("round" + round)));
      assertThat(client.yaml(CONFIG)).isEqualTo(parse(routes("round" + round)));
      expect(200, client.delete(CONFIG));
    }
    expect(200, client.delete(CONFIG));
    assertThat(expect(404, client.delete(path("n", "g")))).contains("group does not exist");
    assertThat(expect(404, client.delete(path("n")))).contains("group namespace does not exist");
  }

  /// Pyrra has one namespace for each objective, and accepts only these exact statuses.
  @Test
  void pyrraChecksReadinessAndThenStoresAndDeletesAnObjective() throws Exception {
    Client client = cluster.as("root").of("pyrra");
    String objective =
        """
        name: checkout
        interval: 30s
        rules:
            - record: requests:increase4w
              expr: sum by (code) (increase(requests_total{job="checkout"}[4w]))
              labels:
                slo: checkout
            - alert: SLOMetricAbsent
              expr: absent(requests_total{job="checkout"}) == 1
              for: 2m
        """;
    expect(200, cluster.as("root").get("/mimir/ready"));
    expect(200, cluster.as("shop").get("/mimir/ready"));

    expect(202, client.with("Content-Type", "application/yaml").post(path("checkout"), objective));
    assertThat(client.yaml(path("checkout", "checkout"))).isEqualTo(parse(objective));
    expect(202, client.delete(path("checkout")));
    assertThat(client.yaml(GROUPS)).isEmpty();
  }

  @Test
  void grafanaDiscoversTheRulerAndSeesASavedRuleRun() throws Throwable {
    Client client = cluster.as("root").of("grafana");
    assertThat(
            client
                .json("/mimir/prometheus/api/v1/status/buildinfo")
                .at("/data/features/ruler_config_api")
                .textValue())
        .isEqualTo("true");
    assertThat(expect(404, client.get(path("test", "test") + "?subtype=mimir")))
        .contains("group does not exist");

    String pending = "{name: g, interval: 1s, rules: [{alert: Waits, expr: vector(1), for: 1d}%s]}";
    assertThat(
            parse(
                expect(
                    202, client.post(path("my rules") + "?subtype=mimir", pending.formatted("")))))
        .isEqualTo(parse("{status: success, data: null, errorType: '', error: ''}"));
    expect(
        202,
        client
            .with("Content-Type", "application/x-www-form-urlencoded")
            .post(path("other"), group("g", "up")));
    String rules = "/mimir/prometheus/api/v1/rules";
    var since = new TreeSet<String>();
    eventually(() -> {
      since.clear();
      for (int i = 0; i < 3; i++) {
        JsonNode groups = client.json(rules + "?file=my%20rules&rule_group[]=g").at("/data/groups");
        assertThat(groups.findValuesAsText("file")).containsExactly("my rules");
        assertThat(groups.findValuesAsText("activeAt")).hasSize(1);
        since.addAll(groups.findValuesAsText("activeAt"));
      }
      assertThat(since).hasSize(1);
    });

    expect(
        202,
        client.post(path("my rules"), pending.formatted(", {record: added, expr: vector(2)}")));
    eventually(() ->
        assertThat(
                client
                    .json("/mimir/prometheus/api/v1/query?query=added")
                    .at("/data/result/0/metric"))
            .hasToString("{\"__name__\":\"added\"}"));
    eventually(() ->
        assertThat(cluster.as("root").json("/api/v1/query?query=added").findValuesAsText("tenant"))
            .containsExactly("grafana"));
    eventually(() ->
        assertThat(client.json("/mimir/prometheus/api/v1/alerts").findValuesAsText("activeAt"))
            .as("the timer")
            .containsExactlyElementsOf(since));
    assertThat(
            client
                .of("another")
                .json("/mimir/prometheus/api/v1/query?query=added")
                .at("/data/result"))
        .isEmpty();
    eventually(() ->
        assertThat(client.json(rules).findValuesAsText("file"))
            .containsExactly("my rules", "other"));
    assertThat(cluster.as("root").json(rules).findValuesAsText("name"))
        .doesNotContain("from-file", "Waits");
    assertThat(cluster.as("root").json("/api/v1/rules").findValuesAsText("name"))
        .contains("from-file", "Waits");
  }

  @Test
  void grafanaTestsItsAlertmanagerAndTheDefaultTenantReplacesTheFile() throws Throwable {
    Client client = cluster.as("root").of("anonymous");
    assertThat(
            client
                .json("/mimir/api/v1/status/buildinfo")
                .at("/data/features/alertmanager_config_api")
                .textValue())
        .isEqualTo("true");
    expect(200, client.get("/mimir/alertmanager/api/v1/status/buildinfo"));
    expect(404, client.get("/mimir/api/v2/status"));
    assertThat(client.json(ALERTMANAGER + "/status").at("/config/original").asText())
        .contains("name: file");
    for (String list : List.of("/alerts", "/alerts/groups", "/silences")) {
      assertThat(client.json(ALERTMANAGER + list).isArray()).isTrue();
    }

    expect(201, client.post(CONFIG, routes("uploaded")));
    assertThat(cluster.as("root").yaml(CONFIG))
        .as("without the header")
        .isEqualTo(parse(routes("uploaded")));
    awaitReceiver("ops");
    fire(client, "Replaced");
    eventually(() -> assertThat(cluster.pages()).contains("uploaded Replaced"));
    expect(200, client.delete(CONFIG));
    awaitReceiver("file");
  }

  private static void awaitReceiver(String name) throws Throwable {
    for (int i = 0; i < 3; i++) {
      Client member = cluster.member(i, "root");
      eventually(() ->
          assertThat(member.json("/api/v2/receivers").findValuesAsText("name")).contains(name));
    }
  }

  private static void fire(Client client, String name) throws Exception {
    expect(
        200,
        client
            .with("Content-Type", "application/json")
            .post(
                ALERTMANAGER + "/alerts",
                "[{\"labels\": {\"alertname\": \"%s\"}}]".formatted(name)));
  }

  @Test
  void ofTwoTenantsWithTheSameAlertExactlyTheOneWithoutASilenceIsNotified() throws Throwable {
    Client shop = cluster.as("shop");
    Client bank = cluster.as("root").of("bank");
    expect(201, shop.post(CONFIG, routes("shop")));
    expect(201, bank.post(CONFIG, routes("bank")));
    awaitReceiver("shop/ops");
    awaitReceiver("bank/ops");
    expect(
        200,
        shop.with("Content-Type", "application/json")
            .post(
                ALERTMANAGER + "/silences",
                """
                {"matchers": [{"name": "alertname", "value": "Same", "isRegex": false}], "createdBy": "ann",
                 "comment": "c", "startsAt": "2020-01-01T00:00:00Z", "endsAt": "2100-01-01T00:00:00Z"}
                """));
    for (int i = 0; i < 3; i++) {
      Client member = cluster.member(i, "shop");
      eventually(() ->
          assertThat(member.json(ALERTMANAGER + "/silences").findValuesAsText("state"))
              .containsExactly("active"));
    }

    fire(shop, "Same");
    fire(bank, "Same");
    eventually(() -> assertThat(cluster.pages()).contains("bank Same"));
    fire(shop, "Later");
    eventually(() -> assertThat(cluster.pages()).contains("shop Later"));

    assertThat(cluster.pages().stream().filter(page -> page.endsWith(" Same")).distinct())
        .containsExactly("bank Same");
    assertThat(bank.json(ALERTMANAGER + "/silences")).isEmpty();
    assertThat(bank.json(ALERTMANAGER + "/alerts").findValuesAsText("tenant")).containsOnly("bank");
  }

  @Test
  void pushedSamplesBelongToTheirTenant() throws Throwable {
    byte[] name = "\n\b__name__\u0012\u0006pushed".getBytes(UTF_8);
    ByteBuffer series = ByteBuffer.allocate(64).order(ByteOrder.LITTLE_ENDIAN);
    series
        .put((byte) 0x0a)
        .put((byte) name.length)
        .put(name)
        .put(new byte[] {0x12, 16, 0x09})
        .putDouble(1)
        .put((byte) 0x10);
    for (long time = Instant.now().toEpochMilli(); time > 0; time >>= 7) {
      series.put((byte) (time > 0x7f ? time | 0x80 : time));
    }
    int size = series.position();
    // One literal in Snappy's format, with one series in it.
    ByteBuffer body =
        ByteBuffer.allocate(size + 4)
            .put(new byte[] {(byte) (size + 2), (byte) ((size + 1) << 2), 0x0a, (byte) size})
            .put(series.flip());
    Client client = cluster.as("root").of("pusher");

    expect(
        204,
        client
            .with("Content-Type", "application/x-protobuf")
            .with("Content-Encoding", "snappy")
            .send("POST", "/mimir/api/v1/push", body.array()));

    String query = "/mimir/prometheus/api/v1/query?query=pushed";
    eventually(() ->
        assertThat(client.json(query).at("/data/result/0/metric"))
            .hasToString("{\"__name__\":\"pushed\"}"));
    eventually(() ->
        assertThat(cluster.as("root").json(query).findValuesAsText("tenant"))
            .containsExactly("pusher"));
    eventually(
        () -> assertThat(client.of("pusher|other").json(query).at("/data/result")).hasSize(1));
    assertThat(client.of("other").json(query).at("/data/result")).isEmpty();
  }

  @Test
  void aCredentialReachesOnlyItsTenantsAndSecretsNeedTheRoleThatWritesThem() throws Exception {
    expect(202, cluster.as("shop").post(path("private"), group("g", "up")));
    assertThat(cluster.as("both").of("shop").yaml(GROUPS).has("private")).isTrue();
    assertThat(cluster.as("bank").yaml(GROUPS).has("private")).isFalse();
    assertThat(cluster.as("root").yaml(GROUPS).has("private")).isFalse();
    for (String route :
        List.of(
            GROUPS,
            CONFIG,
            ALERTMANAGER + "/alerts",
            "/mimir/prometheus/api/v1/rules",
            "/mimir/prometheus/api/v1/query?query=1",
            VERSIONS + "rules/versions?namespace=private&group=g")) {
      expect(403, cluster.as("bank").of("shop").get(route));
      expect(403, cluster.as("bank").of("anonymous").get(route));
      assertThat(expect(400, cluster.as("root").of("../a").get(route))).contains("invalid tenant");
      expect(401, cluster.as("nobody").of("../a").get(route));
    }
    assertThat(expect(401, cluster.as("both").get(GROUPS))).startsWith("no org id");
    expect(400, cluster.as("both").of("shop|bank").get(GROUPS));
    expect(403, cluster.as("reader").post(path("n"), group("g", "up")));
    for (String route :
        List.of(CONFIG, VERSIONS + "alertmanager/versions", VERSIONS + "alertmanager/diff")) {
      expect(403, cluster.as("both").of("shop").get(route));
    }
    Client foreign = cluster.as("root").with("Sec-Fetch-Site", "cross-site");
    expect(403, foreign.post(path("n"), group("g", "up")));
    expect(
        200,
        foreign
            .with("Content-Type", "application/x-www-form-urlencoded")
            .post("/mimir/prometheus/api/v1/query", "query=1"));
  }

  @Test
  void badInputGetsItsReasonAndChangesNothing() throws Exception {
    Client client = cluster.as("root").of("small");
    expect(202, client.post(path("n"), group("g", "up")));
    expect(201, client.post(CONFIG, routes("small")));
    String rule = "{record: r, expr: up}";
    var groups =
        Map.of(
            "",
            "empty",
            "name: g\nrules: [\n",
            "n:3",
            "rules: []",
            "group name",
            "name: g\nsource_tenants: ['a|b']",
            "n:2: source_tenants",
            "groups: [{name: g}]",
            "group name",
            "name: g\n---\nname: h",
            "one YAML document",
            "{name: g, rules: [%s, %s, %s]}".formatted(rule, rule, rule),
            "max_rules",
            "name: g\n#" + "x".repeat(1 << 20),
            "too large",
            "{name: &a %s, x: [%s]}".formatted("x".repeat(100_000), "*a, ".repeat(20)),
            "too large");
    for (Map.Entry<String, String> bad : groups.entrySet()) {
      assertThat(expect(400, client.post(path("n"), bad.getKey()))).contains(bad.getValue());
    }
    expect(400, client.post(path("a/../b"), group("g", "up")));
    expect(400, client.send("POST", path("n"), new byte[] {(byte) 0xff}));
    var configs =
        Map.of(
            "alertmanager_config: ''",
            "empty",
            routes("x").replace("receiver: ops", "receiver: none"),
            "alertmanager_config:2",
            routes("x").replace("{{ end }}", ""),
            "chat.tmpl",
            routes("x").replace("chat.tmpl", "/etc/chat.tmpl"),
            "without a directory",
            routes("x").replace("url:", "url_file:"),
            "files on the server",
            routes("x").replace(cluster.hook("x"), "<secret>"),
            "<secret>",
            routes("x") + "  include: [other.yml]\n",
            "include",
            routes("x") + "  expand_env: true\n",
            "expand_env");
    for (Map.Entry<String, String> bad : configs.entrySet()) {
      assertThat(expect(400, client.post(CONFIG, bad.getKey()))).contains(bad.getValue());
    }

    assertThat(client.yaml(GROUPS)).hasSize(1);
    assertThat(client.json(VERSIONS + "rules/versions?namespace=n&group=g").path("versions"))
        .hasSize(1);
    assertThat(client.json(VERSIONS + "alertmanager/versions").path("versions")).hasSize(1);
  }

  @Test
  void aReturningMemberRevivesNothingAndAppliesWhatIsStoredEvenWithoutTheFlag() throws Throwable {
    Client client = cluster.as("root").of("returning");
    expect(202, client.post(path("n"), group("deleted", "up")));
    cluster.stop(2);
    try {
      expect(202, client.delete(path("n", "deleted")));
      expect(202, client.post(path("n"), group("added", "up")));
      cluster.start(2, false);
      cluster.awaitSettled();
      Client without = cluster.member(2, "root");
      expect(404, without.get(GROUPS));
      eventually(() ->
          assertThat(
                  without
                      .json("/api/v1/rules?file[]=api://returning/n")
                      .at("/data/groups")
                      .valueStream())
              .map(group -> group.path("name").asText())
              .containsExactly("added"));
      cluster.stop(2);
    } finally {
      cluster.start(2, true);
      cluster.awaitSettled();
    }
    for (int i = 0; i < 3; i++) {
      assertThat(client.yaml(GROUPS).findValuesAsText("name")).containsExactly("added");
    }
  }

  @Test
  void lokisTenantIsTheDefaultOneUntilATenantOfThatNameStoresSomething() throws Throwable {
    Client loki = cluster.member(0, "root").of("fake").with("Content-Type", "application/json");
    String alert =
        "[{\"labels\": {\"alertname\": \"FromLoki\", \"tenant\": \"own\"}, \"endsAt\":"
            + " \"2020-01-01T00:00:00Z\"}]";
    expect(200, loki.post("/api/v2/alerts", alert));
    expect(403, cluster.as("shop").of("fake").get("/api/v2/alerts"));

    expect(201, cluster.member(0, "fake").post(CONFIG, routes("fake")));
    expect(400, loki.post("/api/v2/alerts", alert));
    expect(200, loki.delete(CONFIG));
    // Its earlier versions are still stored.
    expect(400, loki.post("/api/v2/alerts", alert));
  }

  @Test
  void anUploadWithAVariableIsStoredWithAWarning() throws Exception {
    var response =
        cluster
            .as("shop")
            .post(
                GROUPS + "/variables",
                "{name: g, rules: [{alert: A, expr: 'up{job=\"%{PATH}\"}'}]}");
    expect(202, response);
    assertThat(response.body()).contains("warnings", "%{PATH} is expanded only");
    expect(202, cluster.as("shop").delete(GROUPS + "/variables"));
  }
}
