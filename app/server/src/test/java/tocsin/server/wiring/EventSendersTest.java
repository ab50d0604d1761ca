package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.testkit.Await;

/// Events of senders that speak once, and their history, on a whole member.
@Tag("long")
final class EventSendersTest {
  private static final String KEY = "0123456789abcdef0123456789abcdef";
  private static final String ALERTS = "/api/v2/alerts";

  private final HttpClient client = HttpClient.newHttpClient();
  private Installation site;
  private Endpoint member;
  private Path data;

  @BeforeEach
  void start(@TempDir Path root) throws Exception {
    Path settings =
        Files.writeString(
            root.resolve("own.yml"),
            "event_senders: {uptime: {routing_key: '" + KEY + "', labels: {team: shop}}}");
    site = new Installation(root);
    data = root.resolve("data");
    member = site.tocsin("data", "--tocsin.config=" + settings);
  }

  @AfterEach
  void stop() {
    client.close();
    site.close();
  }

  private HttpResponse<String> post(String path, String body, String key) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create(member.url() + path))
            .header("Authorization", "Bearer " + key)
            // As `curl -d` sends it.
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> enqueue(String action, String key, String severity, String summary)
      throws Exception {
    return post(
        "/v2/enqueue",
        "{'routing_key': '%s', 'event_action': '%s', 'dedup_key': '%s', 'payload': {'summary': '%s', 'source': '=1+1', 'severity': '%s'}}"
            .formatted(KEY, action, key, summary, severity),
        "none");
  }

  private static String output(String... arguments) {
    var text = new ByteArrayOutputStream();
    var out = new PrintStream(text, true, StandardCharsets.UTF_8);
    Cli.runIsolated(new Streams(InputStream.nullInputStream(), out, out), arguments);
    return text.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aKeyNamesOneAlertWhichOnlyAWorseSeverityReplaces() throws Exception {
    assertThat(enqueue("trigger", "shop", "error", "slow").statusCode()).isEqualTo(202);
    enqueue("acknowledge", "shop", "", "");
    enqueue("trigger", "shop", "warning", "slower");
    assertThat(member.json(ALERTS).findValuesAsText("severity")).containsExactly("error");
    assertThat(member.json(ALERTS).findValuesAsText("summary")).containsExactly("slower");
    assertThat(member.get("/api/tocsin/v1/acks")).contains("uptime");
    assertThat(Instant.parse(member.json(ALERTS).findPath("endsAt").asText()))
        .isAfter(Instant.now().plus(Duration.ofDays(6)));

    enqueue("trigger", "shop", "critical", "down");
    assertThat(member.json(ALERTS).findValuesAsText("severity")).containsExactly("critical");
    assertThat(member.json("/api/tocsin/v1/acks")).isEmpty();

    enqueue("resolve", "other", "", "");
    assertThat(member.json(ALERTS)).hasSize(1);
    enqueue("resolve", "shop", "", "");
    assertThat(member.json(ALERTS)).isEmpty();
  }

  @Test
  void anInvalidEventNamesItsFieldAndNotItsKey() throws Exception {
    assertThat(enqueue("trigger", "a", "bad", "x").body()).contains("'payload.severity' must be");
    assertThat(enqueue("resolve", "", "", "").body()).contains("'dedup_key' is missing");
    assertThat(enqueue("trigger", "k".repeat(256), "info", "x").statusCode()).isEqualTo(400);
    assertThat(post("/v2/enqueue", "{'routing_key': " + KEY, "none").body())
        .contains("not a JSON object")
        .doesNotContain(KEY);
    assertThat(post("/v2/enqueue", "{'routing_key': 'wrong'}", "none").body())
        .contains("'routing_key' is not the key");
    assertThat(member.json(ALERTS)).isEmpty();
    assertThat(member.get("/status")).contains("event_senders").doesNotContain(KEY);
  }

  @Test
  void aTriggerNeedsOnlyItsKeyWhichMayBeInAHeader() throws Exception {
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(URI.create(member.url() + "/v2/enqueue"))
                .header("X-Routing-Key", KEY)
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "{\"event_action\": \"trigger\", \"dedup_key\": \"backup\"}"))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).isEqualTo(202);
    String change = "{'routing_key': '%s', 'payload': {'summary': 'Deployed'}}";
    assertThat(post("/v2/change/enqueue", change.formatted(KEY), "").statusCode()).isEqualTo(202);
    assertThat(post("/v2/change/enqueue", change.formatted("no"), "").statusCode()).isEqualTo(400);

    JsonNode alerts = member.json(ALERTS);
    assertThat(alerts.findValuesAsText("severity")).containsExactly("critical");
    assertThat(alerts.findValuesAsText("summary")).containsExactly("uptime reports backup");
  }

  @Test
  void aTriggerThatIsRefusedIsListedAndExplained() throws Throwable {
    String url = "--alertmanager.url=" + member.url();
    post("/v2/enqueue", "{'routing_key': 'wrong', 'payload': {'summary': 'a 'quote''}}", "");
    enqueue("resolve", "", "", "");
    assertThat(output("explain", "event_sender=uptime", url)).doesNotContain("invalid");

    post("/v2/enqueue", "{'routing_key': '" + KEY + "', 'payload': {'summary': 'a 'quote''}}", "");
    Await.eventually(() -> {
      assertThat(member.get("/api/tocsin/v1/problems"))
          .contains("the sender uptime was refused: the body is not a JSON object")
          .doesNotContain(KEY);
      assertThat(output("explain", "event_sender=uptime", url)).contains("not a JSON object");
    });
  }

  @Test
  void aWebhookKeepsItsValidAlertsAndWhatGrafanaAdds() throws Exception {
    String message =
        """
        {'alerts': [{'status': 'firing', 'labels': {}},
          {'status': 'firing', 'labels': {'alertname': 'Slow'}, 'values': {'B': 2.5},
           'startsAt': 'soon', 'panelURL': 'https://grafana.example/d/1', 'dashboardURL': ''}]}
        """;
    assertThat(post("/api/tocsin/v1/events", message, KEY).body()).contains("'alerts[0].labels'");

    JsonNode annotations = member.json(ALERTS).findPath("annotations");
    assertThat(annotations.fieldNames())
        .toIterable()
        .containsExactlyInAnyOrder("description", "panelURL", "values");
    assertThat(annotations.path("values").asText()).isEqualTo("B: 2.5");
  }

  @Test
  void matchersEndOnlyTheAlertsOfEventSenders() throws Exception {
    for (String key : List.of("a", "b", "")) {
      enqueue("trigger", key, "info", "x");
      enqueue("trigger", key + key, "error", "x");
    }
    enqueue("trigger", "kept", "critical", "x");
    assertThat(
            Cli.runSilently(
                "alert", "add", "Posted", "severity=info", "--alertmanager.url=" + member.url()))
        .isZero();
    assertThat(Cli.runSilently("resolve", "severity=info", "--alertmanager.url=" + member.url()))
        .isZero();
    String list = "?filter=severity%3Derror";
    assertThat(member.get("/alerts" + list)).contains("Resolve 3 events", "matching/resolution");
    HttpRequest form =
        HttpRequest.newBuilder(URI.create(member.url() + "/alerts/matching/resolution" + list))
            .header("Origin", member.url())
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    assertThat(client.send(form, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(303);

    assertThat(member.json(ALERTS).findValuesAsText("severity"))
        .containsExactlyInAnyOrder("info", "critical");
    assertThat(post("/api/tocsin/v1/events/resolve", "", "").statusCode()).isEqualTo(400);
    assertThat(Cli.runSilently("resolve", "Posted", "--alertmanager.url=" + member.url())).isOne();
  }

  @Test
  void aRestoreNamesTheOpenEventsAndAnExportWarnsOfTheirSenders(@TempDir Path folder)
      throws Exception {
    enqueue("trigger", "shop", "critical", "The shop is down");
    enqueue("trigger", "blog", "critical", "The blog is down");
    enqueue("resolve", "blog", "", "");
    String archive = folder.resolve("backup.zip").toString();
    assertThat(Cli.runSilently("backup", archive, "--alertmanager.url=" + member.url())).isZero();

    assertThat(output("restore", archive, "--storage.path=" + folder.resolve("restored")))
        .contains("open in the backup: 1", "The shop is down");
    assertThat(output("export", folder.toString(), "--live", "--storage.path=" + data))
        .containsPattern("Warning: Alertmanager accepts no events.*: uptime");
  }

  @Test
  void aWebhookCannotLeaveItsTeamAndAPersonCanEndItsAlert() throws Exception {
    String path = "/api/tocsin/v1/events";
    String message =
        "{'alerts': [{'status': '%s', 'labels': {'alertname': '%s', 'team': 'bank'}}]}";
    assertThat(post(path, message.formatted("firing", "A"), "wrong").statusCode()).isEqualTo(401);
    post(path, message.formatted("firing", "A"), KEY);
    post(path, message.formatted("firing", "B"), KEY);
    post(path, message.formatted("resolved", "A"), KEY);
    assertThat(member.json(ALERTS).findValuesAsText("team")).containsExactly("shop");

    String id = member.json(ALERTS).findPath("fingerprint").asText();
    assertThat(member.get("/alerts/" + id)).contains("/resolution");
    String url = "--alertmanager.url=" + member.url();
    assertThat(Cli.runSilently("resolve", id, url)).isZero();
    assertThat(member.json(ALERTS)).isEmpty();
    assertThat(Cli.runSilently("resolve", id, url)).isOne();
  }

  @Test
  void theTimelineFoldsTheLastIncidentAndTheTableKeepsText() throws Throwable {
    enqueue("trigger", "earlier", "info", "x");
    enqueue("resolve", "earlier", "", "");
    for (int i = 0; i < 40; i++) {
      enqueue("trigger", "pod-" + i, "critical", "x");
    }
    String search = "?filter=team%3Dshop";
    Await.eventually(() -> {
      JsonNode rows = member.json("/api/tocsin/v1/history/timeline" + search).path("rows");
      assertThat(rows.findValuesAsText("type"))
          .containsOnlyOnce("fired")
          .contains("notified")
          .doesNotContain("resolved", "grouped", "claimed");
      assertThat(rows.path(0).path("alerts").asText()).endsWith("and 37 more");
    });
    assertThat(member.get("/timeline" + search)).contains("| fired | uptime =1+1: x");
    assertThat(
            member
                .get("/api/tocsin/v1/history/export" + search + "&format=csv&event=received")
                .lines()
                .skip(1))
        .hasSize(41)
        .allMatch(row -> row.contains(",\"'=1+1: x\","))
        .allMatch(row -> row.matches("\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d{3},.*"));
    assertThat(member.json("/api/tocsin/v1/history?event=delivered").findValues("firing"))
        .isNotEmpty();
  }
}
