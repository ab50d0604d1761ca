package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.TestMember;

/// Explain, history, noise and replay over HTTP, on two complete members.
@Tag("long")
class ExplainClusterTest {
  private static final String API = "/api/tocsin/v1";
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<Runnable> stops = new ArrayList<>();
  private static final HttpClient client = HttpClient.newHttpClient();
  private static final List<String> members = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        route:
          {receiver: pager, group_by: [alertname], group_wait: 0s, routes: [{matchers: [alertname=Flappy], receiver: none}]}
        receivers: [{name: none}, {name: pager, webhook_configs: [{url: 'http://127.0.0.1:%d'}]}]
        inhibit_rules: [{source_matchers: [alertname=NodeDown], target_matchers: [alertname=DiskFull]}]
        """
            .formatted(receiverThatFailsTwice()));
    Files.writeString(
        folder.resolve("rules.yml"),
        "groups: [{name: g, rules: [{alert: Hot, expr: vector(3) > 5}]}]");
    String seed = "127.0.0.1:" + FreePort.find();
    startMember(folder, seed, "--cluster.label=explain");
    startMember(folder, "127.0.0.1:0", "--cluster.label=explain", "--cluster.peer=" + seed);
    await(API + "/explain?filter=alertname%3DHot", "\"complete\":true");
    post("/api/v2/alerts", "[{'labels': {'alertname': 'NodeDown', 'instance': '<b>db1'}}]");
    await(API + "/explain?filter=alertname%3DNodeDown", "Sent to pager");
    await(API + "/history?event=delivered", "status 200");
    post("/api/v2/alerts", "[{'labels': {'alertname': 'DiskFull'}}]");
    await(API + "/history?event=inhibited", "by NodeDown");
  }

  private static int receiverThatFailsTwice() throws IOException {
    var attempts = new AtomicInteger();
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(attempts.incrementAndGet() <= 2 ? 503 : 200, -1);
          }
        });
    receiver.start();
    stops.add(() -> receiver.stop(0));
    return receiver.getAddress().getPort();
  }

  private static void startMember(Path folder, String mesh, String... more) throws Exception {
    String address = "127.0.0.1:" + FreePort.find();
    var flags = new ArrayList<>(List.of(more));
    flags.addAll(
        List.of(
            "--config.file=" + folder.resolve("alertmanager.yml"),
            "--rules=" + folder.resolve("rules.yml"),
            "--storage.path=" + folder.resolve("data" + members.size()),
            "--web.listen-address=" + address,
            "--cluster.listen-address=" + mesh));
    stops.add(TestMember.start(flags)::close);
    members.add("http://" + address);
  }

  @AfterAll
  static void stop() {
    client.close();
    stops.reversed().forEach(Runnable::run);
  }

  private static String get(String member, String path) throws Exception {
    return client
        .send(
            HttpRequest.newBuilder(URI.create(member + path)).build(),
            HttpResponse.BodyHandlers.ofString())
        .body();
  }

  private static String get(String path) throws Exception {
    return get(members.getFirst(), path);
  }

  private static void post(String path, String json) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(members.getFirst() + path))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isLessThan(300);
  }

  private static void await(String path, String text) throws Exception {
    for (String member : members) {
      await(member, path, text);
    }
  }

  private static void await(String member, String path, String text) {
    eventually(() -> assertThat(get(member, path)).contains(text));
  }

  @Test
  void everyMemberShowsTheFoldedAttemptsAndTheLastSuccess() throws Exception {
    await(API + "/receivers", "lastSuccess");
    for (String member : members) {
      String page = get(member, "/explain?filter=NodeDown");
      assertThat(page.substring(page.indexOf("class=\"timeline\""))).containsOnlyOnce("code 503");
      assertThat(page)
          .contains("Sent to pager at", "2 times, last at", "&lt;b&gt;db1")
          .containsPattern("class=\"verdict\".*failed attempts had delayed it.*code 503")
          .doesNotContainPattern("\\p{XDigit}{8}-\\p{XDigit}{4}-");
    }
  }

  @Test
  void aPastTimeGetsTheVerdictOfThatTime() throws Exception {
    JsonNode attempt = JSON.readTree(get(API + "/history?event=retried")).get(1);
    assertThat(get(API + "/explain?filter=alertname%3DNodeDown&at=" + attempt.path("at").asText()))
        .startsWith(
            "{\"verdict\":\"Delivery to pager failed 2 times (unexpected status code" + " 503");
    for (String at : List.of("", "now")) {
      assertThat(get("/explain?filter=DiskFull&at=" + at))
          .contains("Not sent: inhibited by NodeDown since");
    }
    assertThat(get("/explain?filter=Hot&at=1h"))
        .contains("is 3, and the threshold is &gt; 5", "Incomplete");
  }

  @Test
  void theHistoryNamesAlertsAndCanBeExported() throws Exception {
    assertThat(get("/history?event=delivered&receiver=pager&since=1h"))
        .contains("<b>NodeDown</b>", "&lt;b&gt;db1");
    assertThat(get("/history?receiver=pag")).contains("No events found");
    assertThat(get("/history?until=1h")).contains("No events found");
    assertThat(
            JSON.readTree(get(API + "/history/export?filter=alertname%3DNodeDown"))
                .findValuesAsText("type"))
        .containsSubsequence("delivered", "retried", "retried", "received")
        .doesNotContain("inhibited");
  }

  @Test
  void badInputIsNamed() throws Exception {
    assertThat(get("/explain?filter=diskful")).contains("Did you mean DiskFull?");
    assertThat(get("/alerts/00000000000000aa/why")).contains("No matching alert");
    assertThat(get("/explain?filter=Hot&at=2999-01-01")).contains("at: expected a time between");
    for (String name :
        List.of("since", "cursor", "event", "filter", "receiver", "limit", "fingerprint")) {
      assertThat(get(API + "/history/events?" + name + "=("))
          .startsWith("{\"error\":\"" + name + ": ");
    }
  }

  @Test
  void theNoiseReportCountsNotificationsFlapsAndAcknowledgements() throws Exception {
    for (int i = 0; i < 3; i++) {
      post("/api/v2/alerts", "[{'labels': {'alertname': 'Flappy'}}]");
      post(API + "/acks", "{'matchers': ['alertname=Flappy'], 'createdBy': 'ops'}");
      post(
          "/api/v2/alerts",
          "[{'labels': {'alertname': 'Flappy'}, 'endsAt': '%s'}]"
              .formatted(Instant.now().minusMillis(1)));
    }
    JsonNode report = JSON.readTree(get(API + "/noise?night=00:00-00:00"));

    int deliveries = JSON.readTree(get(API + "/history?event=delivered")).size();
    assertThat(report.at("/rules/0/name").asText()).isEqualTo("NodeDown");
    assertThat(report.at("/receivers/0/atNight").asInt()).isPositive().isEqualTo(deliveries);
    assertThat(report.at("/flapping/0/flaps").asInt()).isEqualTo(2);
    assertThat(report.at("/timeToAcknowledge/count").asInt()).isEqualTo(3);
    assertThat(report.at("/timeToResolve/count").asInt()).isEqualTo(3);
    assertThat(get("/noise")).contains("<svg class=\"histogram\"", "rules/replay?rule=NodeDown");
    assertThat(get(report.at("/rules/0/replay").asText()))
        .contains("No loaded rule is named <b>NodeDown");
    assertThat(get("/rules/replay?rule=Hot")).contains("vector(3) &gt; 5");
  }

  @Test
  void aReplayIncludesPostedAlerts() throws Exception {
    post(
        API + "/replay",
        "{'from': '%s', 'compare': true, 'config': '%s'}"
            .formatted(
                Instant.now().minusSeconds(3_600),
                "{route: {receiver: none}, receivers: [{name: none}]}"));

    String page = "/rules/replay/" + JSON.readTree(get(API + "/replay")).findPath("id").asText();
    await(members.getFirst(), page, "0 notifications instead of 1");
    assertThat(get(page))
        .contains(
            "A change to alertmanager.yml",
            "Lost: NodeDown",
            "the alert history has no events before");
  }
}
