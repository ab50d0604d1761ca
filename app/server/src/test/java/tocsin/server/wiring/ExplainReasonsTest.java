package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.net.FreePort;
import tocsin.reason.Reason;
import tocsin.server.fixture.TestMember;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.remote.Transport;
import tocsin.testkit.Await;

/// Reasons that are planted on one complete member get their own verdict on both.
@Tag("long")
class ExplainReasonsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<Runnable> stops = new ArrayList<>();
  private static final HttpClient client = HttpClient.newHttpClient();
  private static final List<String> members = new ArrayList<>();
  private static final String RULES =
      """
      groups:
      - name: g
        interval: 1s
        rules:
        - {alert: Old, expr: old > 0}
        - {alert: Future, expr: future > 0}
        - {alert: Invalid, expr: invalid > 0}
        - {alert: Wide, expr: wide > 0}
        - {alert: Standby, expr: only_on_b > 0}
        - {alert: Untranslated, expr: orders_total > 0}
        - {alert: Stopped, expr: stopped > 0}
        - {alert: Sparse, expr: 'rate(sparse[1m]) > 0'}
        - {alert: Conflict, expr: conflict > 5 and raced}
        - {record: 'job:broken', expr: 'vector(1) > 2'}
        - {alert: OnRecorded, expr: 'job:broken > 0'}
        - {alert: OnUnloaded, expr: 'job:new > 0'}
        - {alert: Dropped, expr: vector(1), labels: {noisy: 'yes'}}
        - {alert: Renamed, expr: vector(1)}
        - {alert: Pending, expr: vector(1), for: 1h}
      """;
  private static final String OWN =
      """
      rule_files: [rules.yml]
      alerting:
        own_pipeline: true
        alertmanagers: [{static_configs: [{targets: ['127.0.0.1:%d']}]}]
        alert_relabel_configs:
        - {source_labels: [noisy], regex: 'yes', action: drop}
        - {source_labels: [alertname], regex: Renamed, target_label: alertname, replacement: Other}
      """
          .formatted(FreePort.find());

  private static final Instant START = Instant.now();

  @TempDir private static Path folder;
  private static HttpServer receiver;

  @BeforeAll
  static void start() throws Exception {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, -1);
          }
        });
    receiver.start();
    stops.add(() -> receiver.stop(0));
    String seed = "127.0.0.1:" + FreePort.find();
    startMember(seed);
    startMember("127.0.0.1:0", "--cluster.peer=" + seed);
    writeSamples();
    postAlerts();
  }

  private static Path home(int member) throws IOException {
    return Files.createDirectories(folder.resolve("m" + member));
  }

  private static void startMember(String mesh, String... more) throws Exception {
    Path home = home(members.size());
    Files.writeString(
        home.resolve("alertmanager.yml"),
        """
        route: {receiver: none, group_by: [alertname], group_wait: 1h, routes: [{matchers: [page=yes], receiver: pager},
          {matchers: [alertname=Cut], receiver: pager, group_wait: 3s}]}
        receivers: [{name: none}, {name: pager, webhook_configs: [{url: 'http://127.0.0.1:%d', max_alerts: 1}]}]
        """
            .formatted(receiver.getAddress().getPort()));
    Files.writeString(home.resolve("rules.yml"), RULES);
    Files.writeString(home.resolve("tocsin.yml"), OWN);
    String address = "127.0.0.1:" + FreePort.find();
    var flags = new ArrayList<>(List.of(more));
    flags.addAll(
        List.of(
            "--config.file=" + home.resolve("alertmanager.yml"),
            "--tocsin.config=" + home.resolve("tocsin.yml"),
            "--storage.path=" + home.resolve("data"),
            "--web.listen-address=" + address,
            "--web.enable-otlp-receiver",
            "--ha-tracker.replica-label=replica",
            "--ha-tracker.failover-timeout=1h",
            "--alerts.per-alertname-limit=2",
            "--cluster.label=reasons",
            "--cluster.listen-address=" + mesh));
    stops.add(TestMember.start(flags)::close);
    members.add("http://" + address);
  }

  private static void writeSamples() throws Exception {
    // With a value that fires, this would also be an incident in a backlog.
    write(1_200, 0, "stopped");
    for (int ago = 600; ago >= -540; ago -= 60) {
      write(ago, 1_000 - ago, "sparse");
    }
    write(0, 1, "conflict");
    write(0, 2, "conflict");
    write(86_400, 1, "old");
    write(-3_600, 1, "future");
    write(0, 1, "invalid", "a", "1", "a", "2");
    write(0, 1, "wide", "a", "x".repeat(20_000));
    write(0, 1, "up", "cluster", "eu", "replica", "a");
    write(0, 1, "up", "cluster", "eu", "replica", "b");
    write(0, 1, "only_on_b", "cluster", "eu", "replica", "b");
    write(0, 1, "raced", "cluster", "eu", "replica", "b");
    write(0, 1, "raced", "cluster", "eu", "replica", "a");
    post(
        "/api/v1/otlp/v1/metrics",
        "{'resourceMetrics': [{'scopeMetrics': [{'metrics': [{'name': 'orders', 'sum': {'aggregationTemporality': 0, 'isMonotonic': true, 'dataPoints': [{'timeUnixNano': '%d000000', 'asInt': '1'}]}}]}]}]}"
            .formatted(START.toEpochMilli()));
  }

  private static void write(int secondsAgo, double value, String metric, String... labels)
      throws Exception {
    var series = new ProtoOut(64).message(1, new ProtoOut(64).text(1, "__name__").text(2, metric));
    for (int i = 0; i < labels.length; i += 2) {
      series.message(1, new ProtoOut(64).text(1, labels[i]).text(2, labels[i + 1]));
    }
    series.message(
        2, new ProtoOut(64).f64(1, value).varint(2, START.minusSeconds(secondsAgo).toEpochMilli()));
    post(
        "/api/v1/write",
        "application/x-protobuf",
        Transport.packed(new ProtoOut(64).message(1, series).toBytes()));
  }

  private static void postAlerts() throws Exception {
    for (int i = 0; i < 30; i++) {
      alert("'alertname': 'Capped', 'i': '" + i + "'", "");
    }
    post(
        "/api/v2/alerts",
        "[{'labels': {'alertname': 'Cut', 'i': 'a'}}, {'labels': {'alertname': 'Cut', 'i':"
            + " 'b'}}]");
    alert("'alertname': 'Huge', 'a': '" + "x".repeat(70_000) + "'", "");
    alert(
        "'alertname': 'Backwards', 'x': '<b>'",
        ", 'startsAt': '2020-01-02T00:00:00Z', 'endsAt': '2020-01-01T00:00:00Z'");
    alert("'alertname': 'Ended', 'page': 'yes'", ", 'endsAt': '2020-01-01T00:00:00Z'");
    alert("'alertname': 'Brief', 'page': 'yes'", "");
    await("Brief", "group-wait");
    alert(
        "'alertname': 'Lapsed', 'page': 'yes'",
        ", 'endsAt': '" + Instant.now().plusSeconds(10) + "'");
    alert("'alertname': 'Brief', 'page': 'yes'", ", 'endsAt': '" + Instant.now() + "'");
  }

  private static void alert(String labels, String more) throws Exception {
    post("/api/v2/alerts", "[{'labels': {" + labels + "}" + more + "}]");
  }

  private static void post(String path, String json) throws Exception {
    post(path, "application/json", json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static void post(String path, String type, byte[] body) throws Exception {
    client.send(
        HttpRequest.newBuilder(URI.create(members.getFirst() + path))
            .header("Content-Type", type)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build(),
        HttpResponse.BodyHandlers.discarding());
  }

  private static String get(String url) throws Exception {
    return client
        .send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  /// Waits until all members give one verdict with this code, and returns an answer.
  private static JsonNode await(String filter, String code) throws Exception {
    return await(filter, response -> response.path("code").asText().equals(code));
  }

  private static JsonNode await(String filter, Predicate<JsonNode> wanted) throws Exception {
    return Await.result(
        Duration.ofSeconds(90),
        () -> {
          var answers = new ArrayList<JsonNode>();
          for (String member : members) {
            answers.add(
                JSON.readTree(get(member + "/api/tocsin/v1/explain?filter=alertname%3D" + filter)));
          }
          assertThat(answers).allMatch(wanted);
          assertThat(answers.getFirst().path("verdict"))
              .isEqualTo(answers.getLast().path("verdict"));
          return answers.getLast();
        });
  }

  @AfterAll
  static void stop() {
    client.close();
    stops.reversed().forEach(Runnable::run);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Old | sample-too-old | samples of old were rejected at
          Future | sample-in-future | too far in the future
          Invalid | sample-invalid | duplicated label
          Wide | series-limit | is longer than
          Standby | ha-standby | came from replica="b"
          Untranslated | otlp-rejected | no temporality
          Stopped | series-stopped | the last sample is from
          Sparse | window-too-short | they come every 1m
          OnRecorded | recording-rule-empty | the recording rule job:broken has no result
          Pending | pending | (for: 1h)
          Dropped | relabel-dropped | alert_relabel_configs drops the alert
          Renamed | no-integrations | receiver none has no integrations
          Huge | alert-too-large | Rejected at
          Backwards | alert-invalid | start time must be before end time
          Capped&filter=i%3D2 | alert-name-limit | --alerts.per-alertname-limit=2
          Capped&filter=i%3D29 | alert-name-limit | Probably rejected
          Capped | no-integrations | 12 alerts: 10 rejected by the limit per name and 2 without an integration
          Cut | truncated | 2 alerts: 1 left out by max_alerts and 1 sent
          Ended | posted-ended | had already ended when it was posted
          Lapsed | ended-before-flush | (group_wait: 1h); expired at
          Brief | ended-before-flush | (group_wait: 1h)
          """)
  void eachReasonHasItsOwnVerdict(String filter, String code, String text) throws Exception {
    assertThat(await(filter, code).path("verdict").asText()).contains(text);
  }

  @Test
  void aRejectedSampleOfALiveSeriesIsMentioned() throws Exception {
    await(
        "Conflict",
        response ->
            response.path("notes").findValuesAsText("code").stream()
                .filter(code -> !code.startsWith("config"))
                .toList()
                .equals(List.of("sample-conflict")));
  }

  @Test
  void anUnreadableRequestIsMentionedWhereSomethingIsMissing() throws Exception {
    post("/api/v2/alerts", "[{'labels': 1}]");
    await(
        "Nothing",
        response -> response.path("error").asText().contains("Unidentified alerts were rejected"));
    post("/api/v1/write", "application/x-protobuf", Transport.packed(new byte[] {10, 100}));
    await(
        "Stopped",
        response -> response.path("notes").findValuesAsText("code").contains("write-failed"));
  }

  @Test
  void anUnreachableExternalAlertmanagerIsMentionedForAFiringRule() throws Exception {
    await(
        "Renamed",
        response -> response.path("notes").findValuesAsText("code").contains("forwarding-failed"));
  }

  @Test
  void aRuleThatDidNotLoadOnOneMemberIsExplainedUntilItLoads() throws Exception {
    Path rules = home(0).resolve("rules.yml");
    Files.writeString(
        rules,
        RULES
            + "  - {alert: New, expr: 'sum('}\n"
            + "  - record: job:new\n"
            + "    expr: vector(1)\n");
    post("/-/reload", "");
    assertThat(await("New", "reload-failed").path("verdict").asText())
        .contains("the rule New is not loaded on", "rules.yml:20");
    await("OnUnloaded", "reload-failed");
    assertThat(await("Pending", "pending").path("notes").findValuesAsText("code"))
        .contains("reload-failed");
    assertThat(get(members.getLast() + "/explain?filter=New")).contains("not loaded</span>");

    Files.writeString(
        home(0).resolve("more.yml"), "groups: [{name: h, rules: [{alert: New, expr: '('}]}]");
    Files.writeString(
        home(0).resolve("tocsin.yml"),
        OWN.replace("[rules.yml]", "[rules.yml, more.yml]") + "evaluation: {quarantine: true}\n");
    Files.writeString(rules, RULES);
    post("/-/reload", "");
    assertThat(await("New", "file-quarantined").path("verdict").asText())
        .contains("none of its rules run");

    Files.writeString(
        home(0).resolve("more.yml"), "groups: [{name: h, rules: [{alert: OnlyHere, expr: up}]}]");
    post("/-/reload", "");
    await(
        "Nothing",
        response -> response.path("notes").findValuesAsText("code").contains("config-differs"));

    Files.writeString(
        home(0).resolve("more.yml"), "groups: [{name: h, rules: [{alert: New, expr: '('}]}]");
    post("/-/reload", "");
    await("New", "file-quarantined");
    Files.writeString(home(0).resolve("tocsin.yml"), OWN);
    post("/-/reload", "");
    assertThat(await("New", "rule-not-read").path("notes").findValuesAsText("code"))
        .doesNotContain("reload-failed", "file-quarantined");
  }

  @Test
  void pagesShowARejectedAlertAsText() throws Exception {
    await("Backwards", "alert-invalid");
    for (String page : List.of("/explain?filter=Backwards", "/history?filter=Backwards")) {
      assertThat(get(members.getLast() + page))
          .contains("start time must be before end time")
          .doesNotContain("\"<b>");
    }
  }

  @Test
  void theManualListsEveryCode() throws IOException {
    String manual =
        Files.readString(
            Path.of(System.getProperty("tocsin.root"), "docs/reference/explain-codes.md"));
    assertThat(Reason.values())
        .allSatisfy(reason -> assertThat(manual).contains("| `" + reason.code() + "` |"));
  }
}
