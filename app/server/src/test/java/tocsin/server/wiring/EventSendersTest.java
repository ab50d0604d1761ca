package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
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

  @BeforeEach
  void start(@TempDir Path root) throws Exception {
    Path settings =
        Files.writeString(
            root.resolve("own.yml"),
            "event_senders: {uptime: {routing_key: '" + KEY + "', labels: {team: shop}}}");
    site = new Installation(root);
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
    assertThat(enqueue("trigger", "a", "info", "").body()).contains("'payload.summary' is missing");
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
    assertThat(member.get("/timeline" + search)).contains("| fired | uptime =1+1");
    assertThat(
            member
                .get("/api/tocsin/v1/history/export" + search + "&format=csv&event=received")
                .lines()
                .skip(1))
        .hasSize(41)
        .allMatch(row -> row.contains(",\"'=1+1\","));
    assertThat(member.json("/api/tocsin/v1/history?event=delivered").findValues("firing"))
        .isNotEmpty();
  }
}
