package tocsin.server.api.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.AlertPool;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.fixture.VirtualMember;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;

class ApiV2Test {
  private static final AlertBounds BOUNDS = new AlertBounds(3, 20, 190, 201);

  private static Matcher matcher(String text) {
    String[] sides = text.split("=", 2);
    if (sides.length < 2) {
      throw new IllegalArgumentException("bad matcher format: " + text);
    }
    return Matcher.equal(sides[0], sides[1].replace("\"", ""));
  }

  @AutoClose private VirtualMember member = new VirtualMember();
  private final HttpClient client = HttpClient.newHttpClient();
  private PrometheusRegistry metrics;
  private HttpServer server;

  @BeforeEach
  void start() throws Exception {
    metrics = new PrometheusRegistry();
    var conventions = new Conventions();
    var received = new ApiMetrics(metrics);
    server =
        LoopbackServer.start(
            "",
            List.of(
                new Errors(List.of(conventions)),
                conventions,
                new AlertsResource(member.services().alerts(), ApiV2Test::matcher),
                new AlertPostHandler(
                    member.services().alerts(),
                    LabelNames::isUtf8,
                    BOUNDS,
                    AlertPool.small(),
                    received),
                new GroupsResource(member.services().alerts(), ApiV2Test::matcher),
                new SilencesResource(member.services().silences(), ApiV2Test::matcher),
                new SilencePostHandler(member.services().silences(), LabelNames::isUtf8),
                new SilenceResource(member.services().silences()),
                new StatusResource(member.services(), ApiV2Test::matcher, "0.34.0")),
            metrics);
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private HttpRequest.Builder to(String path) {
    int port = server.addresses().getFirst().getPort();
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v2" + path));
  }

  private HttpResponse<String> get(String path) throws Exception {
    return send(to(path));
  }

  private HttpResponse<String> post(String path, String body) throws Exception {
    return send(
        to(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String alert(String name, String annotation) {
    return "{\"labels\":{\"alertname\":\"%s\"},\"annotations\":{\"a\":\"%s\"}}"
        .formatted(name, annotation);
  }

  @Test
  void aLongAnnotationIsCutAndItsAlertIsAccepted() throws Exception {
    // Exactly at the limit: 9 + 1 bytes for the label and 1 + 190 for the annotation.
    String largest = alert("B", "é".repeat(95));
    String tooLarge = alert("CC", "é".repeat(95));
    assertThat(post("/alerts", "[" + largest + "," + tooLarge + "]").statusCode()).isEqualTo(200);
    assertThat(member.alerts())
        .extracting(alert -> alert.annotations().get("a"))
        .containsExactly("é".repeat(95), "é".repeat(79) + "... [truncated from 190 bytes]");
  }

  @Test
  void anOversizedLabelRejectsOnlyItsAlert() throws Exception {
    HttpResponse<String> response =
        post("/alerts", "[" + alert("A", "") + "," + alert("C".repeat(191), "") + "]");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body())
        .contains("alert 1 ", "has 191 bytes; the limit is 190 (--alerts.max-value-bytes)");
    assertThat(member.alerts())
        .extracting(alert -> alert.labels().get("alertname"))
        .containsExactly("A");
  }

  @Test
  void anAlertWithTooManyLabelsIsRejected() throws Exception {
    HttpResponse<String> response =
        post(
            "/alerts",
            """
            [{"labels":{"alertname":"A","b":"1","c":"2","d":"3"}}]
            """);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("4 labels; the limit is 3");
    assertThat(member.alerts()).isEmpty();
    CounterSnapshot refused =
        (CounterSnapshot) metrics.scrape("tocsin_alerts_oversized"::equals).get(0);
    assertThat(refused.getDataPoints())
        .extracting(point -> point.getLabels() + " " + point.getValue())
        .contains("{reason=\"labels\"} 1.0", "{reason=\"size\"} 0.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[%s,%s]", "[%s, %s,{\"labels\":{}}]", "[%s,%s] "})
  void alertsOverTheLimitGet503(String body) throws Exception {
    server.close();
    member.close();
    member = new VirtualMember(1);
    start();
    HttpResponse<String> response = post("/alerts", body.formatted(alert("A", ""), alert("B", "")));
    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.body()).contains("1 of 2 alerts rejected");
    assertThat(response.headers().firstValue("Content-Type").orElseThrow())
        .startsWith("application/json");
    assertThat(member.alerts()).hasSize(1);
  }

  @Test
  void aPostedAlertIsListedWithAllFields() throws Exception {
    HttpResponse<String> accepted =
        post(
            "/alerts",
            """
            [{"labels":{"alertname":"A","empty":"","job":"n"},
              "annotations":{"summary":"<hot>"},
              "startsAt":"2026-01-02T03:00:00+00:00",
              "endsAt":"2026-01-02T03:10:00.5Z",
              "generatorURL":"http://prom/graph?g0={a}","what":[1,{"x":2}]}]
            """);
    assertThat(accepted.statusCode()).isEqualTo(200);
    assertThat(accepted.body()).isEmpty();

    HttpResponse<String> shown = get("/alerts");

    assertThat(shown.headers().firstValue("Content-Type").orElseThrow())
        .startsWith("application/json");
    assertThat(shown.headers().firstValue("Cache-Control")).contains("no-store");
    assertThat(shown.body())
        .isEqualTo(
            """
            [{"annotations":{"summary":"<hot>"},"endsAt":"2026-01-02T03:10:00.500Z",\
            "fingerprint":"%s","receivers":[{"name":"team-x"}],\
            "startsAt":"2026-01-02T03:00:00.000Z",\
            "status":{"inhibitedBy":[],"mutedBy":[],"silencedBy":[],"state":"active"},\
            "updatedAt":"2026-01-02T03:04:05.678Z",\
            "generatorURL":"http://prom/graph?g0={a}",\
            "labels":{"alertname":"A","job":"n"}}]
            """
                .formatted(Labels.of("alertname", "A", "job", "n").fingerprint()));
  }

  @Test
  void missingTimesGetDefaults() throws Exception {
    post("/alerts", "[{\"labels\":{\"a\":\"b\"},\"startsAt\":\"0001-01-01T00:00:00.000Z\"}]");
    post("/alerts", "[{\"labels\":{\"a\":\"c\"},\"endsAt\":\"2026-01-01T00:00:00Z\"}]");

    var open = member.alerts().get(0);
    assertThat(open.startsAt()).isEqualTo(VirtualMember.NOW);
    assertThat(open.endsAt()).isEqualTo(VirtualMember.NOW.plusSeconds(300));
    assertThat(open.timedOut()).isTrue();
    var ended = member.alerts().get(1);
    assertThat(ended.startsAt()).isEqualTo(Instant.parse("2026-01-01T00:00:00Z"));
    assertThat(ended.timedOut()).isFalse();
  }

  @Test
  void invalidAlertsAreReportedAndTheOthersAreAccepted() throws Exception {
    HttpResponse<String> response =
        post(
            "/alerts",
            """
            [{"labels":{"a":"b"}},{"labels":{}},
             {"labels":{"a":"c"},"startsAt":"2026-01-02T00:00:00Z","endsAt":"2026-01-01T00:00:00Z"}]
            """);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body())
        .isEqualTo(
            "\"at least one label pair required\\nstart time must be before end" + " time\"\n");
    assertThat(member.alerts()).hasSize(1);
  }

  @Test
  void aMalformedBodyGetsACodeAndAMessage() throws Exception {
    HttpResponse<String> malformed = post("/alerts", "[{]");
    assertThat(malformed.statusCode()).isEqualTo(400);
    assertThat(malformed.body())
        .startsWith(
            "{\"code\":400,\"message\":\"parsing alerts body from \\\"\\\" failed," + " because ");
    assertThat(post("/alerts", "[{\"labels\":{\"a\":1}}]").statusCode()).isEqualTo(400);
    assertThat(post("/alerts", "").body())
        .isEqualTo("{\"code\":602,\"message\":\"alerts in body is required\"}");
    assertThat(post("/alerts", "[{\"annotations\":{}}]").body())
        .isEqualTo("{\"code\":602,\"message\":\"0.labels in body is required\"}");
    HttpResponse<String> uri =
        post("/alerts", "[{\"labels\":{\"a\":\"b\"},\"generatorURL\":\"x y\"}]");
    assertThat(uri.statusCode()).isEqualTo(422);
    assertThat(uri.body())
        .isEqualTo(
            "{\"code\":601,\"message\":\"0.generatorURL in body must be of type uri:"
                + " \\\"x y\\\"\"}");
    assertThat(post("/alerts", "[]").statusCode()).isEqualTo(200);
  }

  @Test
  void unknownPathsMethodsAndMediaTypesGetAlertmanagersErrors() throws Exception {
    HttpResponse<String> path = get("/nothing");
    assertThat(path.statusCode()).isEqualTo(404);
    assertThat(path.body())
        .isEqualTo("{\"code\":404,\"message\":\"path /api/v2/nothing was not found\"}");
    HttpResponse<String> method = send(to("/alerts").PUT(BodyPublishers.noBody()));
    assertThat(method.statusCode()).isEqualTo(405);
    assertThat(method.body())
        .isEqualTo(
            "{\"code\":405,\"message\":\"method PUT is not allowed, but [GET,POST]" + " are\"}");
    assertThat(method.headers().firstValue("Allow")).contains("GET,POST");
    HttpResponse<String> type = send(to("/alerts").POST(BodyPublishers.ofString("[]")));
    assertThat(type.statusCode()).isEqualTo(415);
    assertThat(type.body()).contains("unsupported media type \\\"application/octet-stream\\\"");
    assertThat(send(to("/alerts").header("Accept", "text/html")).statusCode()).isEqualTo(406);
    assertThat(send(to("/alerts").method("HEAD", BodyPublishers.noBody())).statusCode())
        .isEqualTo(405);
  }

  @Test
  void alertsAreFilteredByMatchersReceiverAndState() throws Exception {
    post("/alerts", "[{\"labels\":{\"a\":\"b\"}},{\"labels\":{\"a\":\"c\"}}]");

    assertThat(get("/alerts?filter=" + encoded("a=\"b\"")).body()).contains("\"b\"");
    assertThat(get("/alerts?filter=" + encoded("a=\"x\"")).body()).isEqualTo("[]\n");
    assertThat(get("/alerts?receiver=team-y").body()).isEqualTo("[]\n");
    assertThat(get("/alerts?receiver=team-.").body()).isNotEqualTo("[]\n");
    assertThat(get("/alerts?active=false").body()).isEqualTo("[]\n");
    HttpResponse<String> bad = get("/alerts?filter=nonsense");
    assertThat(bad.statusCode()).isEqualTo(400);
    assertThat(bad.body()).isEqualTo("\"bad matcher format: nonsense\"\n");
    assertThat(get("/alerts?receiver=" + encoded("(")).body())
        .startsWith("\"failed to parse receiver param: error parsing regexp: missing");
  }

  @Test
  void groupsAreListedWithLabelsAndReceiver() throws Exception {
    assertThat(get("/alerts/groups").body()).isEqualTo("[]\n");
    post("/alerts", "[{\"labels\":{\"alertname\":\"A\"}}]");
    assertThat(get("/alerts/groups").body())
        .endsWith(
            "\"labels\":{\"alertname\":\"A\"},\"receiver\":{\"name\":\"team-x\"},"
                + "\"routeLabels\":{}}]\n");
  }

  @Test
  void aSilenceIsCreatedListedAndExpired() throws Exception {
    HttpResponse<String> created =
        post(
            "/silences",
            """
            {"matchers":[{"name":"foo","value":"bar","isRegex":false}],
             "startsAt":"0001-01-01T00:00:00Z","endsAt":"2026-01-02T04:00:00Z",
             "createdBy":"me","comment":""}
            """);
    assertThat(created.body()).isEqualTo("{\"silenceID\":\"" + VirtualMember.ID + "\"}\n");
    String shown =
        """
        {"id":"%s","status":{"state":"active"},"updatedAt":"2026-01-02T03:04:05.678Z",\
        "comment":"","createdBy":"me","endsAt":"2026-01-02T04:00:00.000Z",\
        "matchers":[{"isEqual":true,"isRegex":false,"name":"foo","value":"bar"}],\
        "startsAt":"2026-01-02T03:04:05.678Z"}\
        """
            .formatted(VirtualMember.ID);
    assertThat(get("/silences").body()).isEqualTo("[" + shown + "]\n");
    assertThat(get("/silence/" + VirtualMember.ID).body()).isEqualTo(shown + "\n");
    assertThat(get("/silences?active=false").body()).isEqualTo("[]\n");
    assertThat(get("/silences?filter=" + encoded("foo=\"bar\"")).body()).contains("\"bar\"");
    assertThat(get("/silences?filter=" + encoded("foo=\"baz\"")).body()).isEqualTo("[]\n");
    assertThat(send(to("/silence/" + VirtualMember.ID).DELETE()).statusCode()).isEqualTo(200);
    assertThat(get("/silence/" + VirtualMember.ID).body()).contains("\"state\":\"expired\"");
    HttpResponse<String> gone = get("/silence/" + VirtualMember.SECOND_ID);
    assertThat(gone.statusCode()).isEqualTo(404);
    assertThat(gone.body()).isEmpty();
    assertThat(get("/silence/x").body())
        .isEqualTo(
            "{\"code\":601,\"message\":\"silenceID in path must be of type uuid:"
                + " \\\"x\\\"\"}");
  }

  @Test
  void anInvalidSilenceGetsItsFirstError() throws Exception {
    assertThat(post("/silences", "{}").body()).contains("\"code\":602");
    assertThat(silence("[]", "2026-01-03T00:00:00Z", "").body()).contains("\"code\":612");
    String matchers = "[{\"name\":\"a\",\"value\":\"b\",\"isRegex\":false}]";
    assertThat(silence(matchers, "2026-01-01T00:00:00Z", "").body())
        .isEqualTo("\"Failed to create silence: start time must be before end time\"\n");
    assertThat(silence(matchers, "2026-01-02T03:00:00Z", "").body())
        .isEqualTo("\"Failed to create silence: end time can't be in the past\"\n");
    HttpResponse<String> unknown = silence(matchers, "2026-01-03T00:00:00Z", "\"id\":\"no\",");
    assertThat(unknown.statusCode()).isEqualTo(404);
    assertThat(unknown.body()).isEqualTo("\"silence not found\"\n");
  }

  private HttpResponse<String> silence(String matchers, String end, String more) throws Exception {
    return post(
        "/silences",
        """
        {%s"matchers":%s,"startsAt":"2026-01-02T00:00:00Z","endsAt":"%s",
         "createdBy":"me","comment":"c"}
        """
            .formatted(more, matchers, end));
  }

  @Test
  void statusAndReceiversHaveTheFormatThatAmtoolExpects() throws Exception {
    assertThat(get("/status").body())
        .startsWith(
            """
            {"cluster":{"name":"a","peers":[{"address":"127.0.0.1:1","name":"a"}],\
            "status":"ready"},"config":{"original":%s},\
            "uptime":"2026-01-02T03:04:05.678Z","versionInfo":{\
            """
                .formatted(
                    new ObjectMapper()
                        .writeValueAsString(
                            member.services().member().pipeline().config().printed())))
        .contains("route:\\n  receiver: team-x\\n", "\"version\":\"0.34.0\"");
    assertThat(get("/receivers?receiver_matchers=" + encoded("name=\"team-y\"")).body())
        .isEqualTo("[{\"labels\":{\"name\":\"team-y\"},\"name\":\"team-y\"}]\n");
  }

  @Test
  void otherOriginsMayNeitherReadNorPost() throws Exception {
    HttpResponse<String> read = send(to("/receivers").header("Origin", "http://x"));
    assertThat(read.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
    assertThat(read.headers().firstValue("Vary")).contains("Origin");
    HttpResponse<String> preflight =
        send(
            to("/alerts")
                .header("Origin", "http://x")
                .header("Access-Control-Request-Method", "POST")
                .method("OPTIONS", BodyPublishers.noBody()));
    assertThat(preflight.statusCode()).isEqualTo(204);
    assertThat(preflight.headers().firstValue("Access-Control-Allow-Origin")).isEmpty();
    assertThat(preflight.headers().firstValue("Access-Control-Allow-Methods")).contains("POST");
  }
}
