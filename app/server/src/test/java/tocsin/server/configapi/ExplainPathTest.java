package tocsin.server.configapi;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.expect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;
import tocsin.testkit.Await;

/// Both members say why a notification was sent, what nearly applied and what has changed, and a
/// team learns only what is its own.
@Tag("long")
class ExplainPathTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ROUTING =
      """
      route:
        receiver: chat
        group_by: [alertname]
        group_wait: 0s
        group_interval: 1s
        routes:
        - {matchers: [alertname=Repeated], repeat_interval: 2s}
        - {matchers: [alertname=Handoff], receiver: pager}
        - {matchers: [alertname=Moved], receiver: chat}
        - {matchers: [level=high], receiver: server-secret}
      inhibit_rules:
      - {source_matchers: [alertname=Source], target_matchers: [alertname=Freed]}
      - {source_matchers: [alertname=Slow], target_matchers: [alertname=Early]}
      - {name: server-secret, source_matchers: [alertname=Down], target_matchers: [alertname=Own], equal: [host]}
      receivers:
      - {name: pager}
      - {name: chat, webhook_configs: [{url: 'HOOK'}]}
      - {name: ana, webhook_configs: [{url: 'HOOK'}]}
      - {name: ben, webhook_configs: [{url: 'HOOK'}]}
      - {name: server-secret, webhook_configs: [{url: 'HOOK'}]}
      """;
  private static final String OWN =
      """
      rule_files: [rules.yml, sites.yml]
      evaluation: {per_source: [{file: sites.yml, labels: [site], expect: [{site: eu}]}]}
      alerting:
        alert_relabel_configs: [{regex: x, action: labeldrop}, {source_labels: [env], regex: dev, action: drop}]
      scopes: {label: tenant, teams: {shop: {route_files: [shop.yml]}, bank: {route_files: [bank.yml]}}}
      on_call:
        people: {ana: {notify: [{receiver: ana}]}, ben: {notify: [{receiver: ben}]}}
        schedules:
          db: {location: UTC, fallback: chat, rotations: [{people: [ana], start: '2020-01-01T00:00', length: 1w}]}
      outbox: {receivers: {pager: {escalations: [{schedule: db, after: 0s}]}}}
      """;
  private static final String TEAM =
      """
      route: {receiver: none, routes: [{matchers: [level=high], receiver: %1$s}]}
      receivers: [{name: none}, {name: %1$s}]
      """;
  private static final String RULES =
      """
      groups:
      - name: g
        interval: 1s
        rules:
        - {alert: Kept, expr: blip > 0, keep_firing_for: 1h}
        - {alert: Excluded, expr: 'lag{job!="batch"} > 10'}
        - {alert: Averaged, expr: avg(lag) > 60}
        - {alert: Summed, expr: sum(lag) > 1}
        - {alert: Excepted, expr: lag > 10 unless on (job) maintenance}
        - {alert: Misspelt, expr: maintenanse > 0}
        - {alert: Dropped, expr: vector(1), labels: {env: dev}}
        - {alert: Edited, expr: lag > 1000}
        - {alert: OldName, expr: lag > 777}
        # - {alert: Commented, expr: lag > 1}
      """;

  @TempDir private static Path folder;
  private static ProxiedCluster cluster;
  private static Client root;

  @BeforeAll
  static void start() throws Throwable {
    cluster = new ProxiedCluster(folder, 2);
    root = cluster.member(0, "root");
    save("alertmanager.yml", ROUTING);
    save("tocsin.yml", OWN);
    save("rules.yml", RULES);
    save(
        "sites.yml",
        "groups: [{name: s, interval: 1s, rules: [{alert: Hidden, expr: 'load{site=\"eu\"}"
            + " > 0'}, {alert: Sourceless, expr: lag > 0}]}]");
    save("shop.yml", TEAM.formatted("night"));
    save("bank.yml", TEAM.formatted("vault"));
    reload();
    write(1, "blip");
    write(99, "lag", "job", "batch");
    write(1, "lag", "job", "web");
    write(1, "maintenance", "job", "Batch");
    write(1, "load", "site", "eu");
    String silence = silence("ops", "alertname", "Unsilenced");
    for (String name :
        List.of(
            "Source",
            "Repeated",
            "Handoff",
            "Moved",
            "Freed",
            "Early",
            "Unsilenced",
            "Grown",
            "Shrunk",
            "Flapping")) {
      post(name, "i", "1", 3_600);
    }
    post("Shrunk", "i", "2", 3_600);
    for (String name :
        List.of("Kept", "Handoff", "Moved", "Early", "Grown", "Shrunk&filter=i%3D2", "Flapping")) {
      await(name, "Sent to");
    }
    for (String name : List.of("Freed", "Unsilenced")) {
      Await.result(
          Duration.ofSeconds(60),
          () ->
              assertThat(explain(root, name).findValuesAsText("type"))
                  .containsAnyOf("inhibited", "silenced"));
    }
    change(silence);
  }

  private static void change(String silence) throws Exception {
    write(0, "blip");
    post("Grown", "i", "2", 3_600);
    post("Slow", "i", "1", 3_600);
    post("Shrunk", "i", "2", 0);
    post("Source", "i", "1", 0);
    post("Flapping", "i", "1", 0);
    expect(200, root.send("DELETE", "/api/v2/silence/" + silence, new byte[0]));
    send(
        "/api/tocsin/v1/schedules/db/overrides",
        Map.of("add", "ben", "remove", "ana", "endsAt", in(3_600), "createdBy", "ben"));
    await("Flapping", "Resolved notification sent");
    post("Flapping", "i", "1", 3_600);
    save("alertmanager.yml", ROUTING.replace("Moved], receiver: chat", "Moved], receiver: ana"));
    save("rules.yml", RULES.replace("1000", "500").replace("OldName", "NewName"));
    save("bank.yml", TEAM.formatted("safe"));
    reload();
    save("rules.yml", RULES.replace("1000", "50").replace("OldName", "NewName"));
    save("bank.yml", TEAM.formatted("vault"));
    save("shop.yml", TEAM.formatted("day"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void save(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text.replace("HOOK", cluster.hook("any")));
  }

  private static void reload() throws Exception {
    expect(200, root.post("/-/reload", ""));
    expect(200, cluster.member(1, "root").post("/-/reload", ""));
  }

  private static String in(int seconds) {
    return Instant.now().plusSeconds(seconds).toString();
  }

  private static JsonNode send(String path, Object body) throws Exception {
    var response =
        root.with("Content-Type", "application/json")
            .send("POST", path, JSON.writeValueAsBytes(body));
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    return JSON.readTree(response.body());
  }

  private static void post(String name, String label, String value, int seconds) throws Exception {
    post(Map.of("alertname", name, label, value), seconds);
  }

  private static void post(Map<String, String> labels, int seconds) throws Exception {
    send(
        "/api/v2/alerts",
        List.of(Map.of("labels", labels, "startsAt", in(0), "endsAt", in(seconds))));
  }

  private static String silence(String author, String... labels) throws Exception {
    return send(
            "/api/v2/silences",
            Map.of(
                "matchers",
                Labels.of(labels).toMap().entrySet().stream()
                    .map(each ->
                        Map.of("name", each.getKey(), "value", each.getValue(), "isRegex", false))
                    .toList(),
                "startsAt",
                in(0),
                "endsAt",
                in(3_600),
                "createdBy",
                author,
                "comment",
                "work"))
        .path("silenceID")
        .asText();
  }

  private static void write(double value, String metric, String... labels) throws Exception {
    ProtoOut series =
        SeriesProto.addSample(
            SeriesProto.series(Labels.of(labels).with("__name__", metric)),
            System.currentTimeMillis(),
            value);
    expect(
        204,
        root.with("Content-Type", "application/x-protobuf")
            .send(
                "POST",
                "/api/v1/write",
                SeriesProto.compress(new ProtoOut(64).message(1, series).toBytes())));
  }

  private static JsonNode explain(Client client, String filter) throws Exception {
    return JSON.readTree(client.get("/api/tocsin/v1/explain?filter=alertname%3D" + filter).body());
  }

  private static String sentences(JsonNode report) {
    return Stream.of("verdict", "text", "reason")
        .flatMap(field -> report.findValuesAsText(field).stream())
        .collect(joining("\n"));
  }

  /// Waits until both members give the same answer, with these words.
  private static JsonNode await(String filter, String... words) throws Exception {
    return Await.result(
        Duration.ofSeconds(40),
        () -> {
          JsonNode report = explain(root, filter);
          assertThat(sentences(report))
              .contains(words)
              .isEqualTo(sentences(explain(cluster.member(1, "root"), filter)));
          return report;
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Grown | its group grew by Grown{i="2"}
          Shrunk | Shrunk{i="2"} of its group resolved
          Repeated | repeat_interval (2s) had passed
          Unsilenced | was expired early
          Freed | its inhibition by Source{i="1"} had ended: that alert resolved
          Early | the source Slow arrived at
          Kept | keep_firing_for (1h) keeps the alert firing
          Handoff | the handoff from ana to ben
          Flapping | fired again after it had resolved
          Moved | to ana was added
          Edited | has not been reloaded, which would change Edited: expr from lag > 500 to lag > 50
          Commented | is commented out in
          Misspelt | the metric maintenance has a similar name
          Hidden | is live, but evaluation.per_source hides the label site
          Sourceless | is live, but belongs to no source
          Nothing | No matching alert or rule found
          """)
  void theVerdictHasTheCause(String filter, String words) throws Exception {
    assertThat(await(filter, words).path("verdict").asText()).contains(words);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Excluded | would be true without the matcher job!="batch"
          Averaged | for a single series, which avg(lag) hides
          Summed | drops these labels of its input: job
          Excepted | the left has {job="batch"}, the right {job="Batch"}
          Dropped | Entry 2 of alert_relabel_configs
          Edited | expr from lag > 1000 to lag > 500
          NewName | in place of OldName
          Handoff | The shift of ana in db did not apply, because of the override
          Early&filter=i%3D7 | the nearest Early has i="1"
          """)
  void thePathHasTheCause(String filter, String words) throws Exception {
    assertThat(await(filter, words).path("verdict").asText()).isNotBlank();
  }

  @Test
  void theStepsOfAnotherReceiverAreNoNearMiss() throws Exception {
    assertThat(sentences(await("Grown", "Sent to"))).doesNotContain("pager");
  }

  @Test
  void aPastTimeHasTheSameCause() throws Exception {
    await("Freed", "that alert resolved");
    await("Freed&at=" + Instant.now(), "that alert resolved");
  }

  @Test
  void theHistoryListsNoEditAsARejection() throws Exception {
    await("Moved", "was added");
    assertThat(root.get("/api/tocsin/v1/history?event=refused").body())
        .contains("OldName was removed")
        .doesNotContain("was added");
  }

  @Test
  void aTeamSeesOnlyItsOwnNearMisses() throws Exception {
    String own = silence("shop", "tenant", "shop", "host", "<b>db7");
    String foreign = silence("bank", "tenant", "bank", "alertname", "Own");
    String wider = silence("ops", "host", "<b>db7");
    post(Map.of("alertname", "Down", "tenant", "bank", "host", "<b>db7:1"), 3_600);
    post(Map.of("alertname", "Own", "tenant", "bank", "host", "vault"), 3_600);
    post(
        Map.of("alertname", "Own", "tenant", "shop", "level", "High", "host", "<b>db7:9100"),
        3_600);
    await("Own", own, foreign, wider, "server-secret", "bank.yml was edited");

    Client shop = cluster.as("shop");
    for (String answer :
        List.of(
            explain(shop, "Own").toString(),
            explain(shop, "Own&at=" + Instant.now()).toString(),
            shop.get("/explain?filter=Own").body())) {
      assertThat(answer)
          .contains(own, "night did not apply", "the case differs", "shop.yml was edited")
          .doesNotContain(foreign, wider, "secret", "bank", "vault", "Down", "rules.yml", "pager");
    }
    assertThat(shop.get("/explain?filter=Own").body()).doesNotContain("<b>db7");
    assertThat(explain(shop, "Commented").path("code").asText()).isEqualTo("unknown");
  }
}
