package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.environment.Telemetry;
import tocsin.server.fixture.TestMember;

/// Runs a member against a loopback server that is its receiver, its OTLP collector and its event
/// webhook.
class TelemetryTest {
  private static final String TRACE = "0123456789abcdef0123456789abcdef";
  private static final String GRPC = "/opentelemetry.proto.collector.trace.v1.TraceService/Export";
  private static final String CONFIG =
      """
      route: {receiver: team, group_by: [alertname], group_wait: 0s, group_interval: 1s}
      receivers: [{name: team, webhook_configs: [{url: 'http://%1$s/hook'}]}]
      inhibit_rules: [{source_matchers: [alertname=Down], target_matchers: [alertname=Slow]}]
      tracing: {endpoint: '%1$s', insecure: true, headers: {X-Key: {secrets: [hunter2]}}, %2$s}
      event_recorder:
        file_outputs: [{path: events.jsonl}]
        webhook_outputs: [{url: 'http://%1$s/events', batch: true, retry_backoff: 1ms}]
      """;

  @TempDir Path folder;
  private final Server peer = new Server();
  private final HttpClient client = HttpClient.newHttpClient();
  private final Map<String, String> received = new ConcurrentHashMap<>();
  private final AtomicBoolean eventsFailedOnce = new AtomicBoolean();
  private String url;

  @BeforeEach
  void start() throws Exception {
    var connector =
        new ServerConnector(
            peer,
            new HttpConnectionFactory(),
            new HTTP2CServerConnectionFactory(new HttpConfiguration()));
    connector.setHost("127.0.0.1");
    peer.addConnector(connector);
    peer.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback)
              throws IOException {
            receive(request, response);
            response.write(true, ByteBuffer.allocate(5), callback);
            return true;
          }
        });
    peer.start();
  }

  private void receive(Request request, Response response) throws IOException {
    String path = Request.getPathInContext(request);
    byte[] body = Content.Source.asInputStream(request).readAllBytes();
    if (path.equals(GRPC)) {
      body =
          new GZIPInputStream(new ByteArrayInputStream(body, 5, ByteBuffer.wrap(body).getInt(1)))
              .readAllBytes();
      response.setTrailersSupplier(() -> HttpFields.build().put("grpc-status", "0"));
    }
    if (path.equals("/events") && !eventsFailedOnce.getAndSet(true)) {
      response.setStatus(503);
      return;
    }
    received.merge(
        path, request.getHeaders() + new String(body, StandardCharsets.ISO_8859_1), String::concat);
  }

  @AfterEach
  void stop() throws Exception {
    client.close();
    peer.stop();
  }

  @Test
  @Tag("long")
  void alertsAreTracedRecordedAndCounted() throws Exception {
    Path events = folder.resolve("events.jsonl");
    try (var member = start(configure("compression: gzip"))) {
      String silence =
          call(
              "POST",
              "/api/v2/silences",
              "{'matchers':[{'name':'alertname','value':'Quiet','isRegex':false}],'startsAt':'2020-01-01','endsAt':'2999-01-01','createdBy':'ops','comment':'work'}");
      call(
          "POST",
          "/api/v2/alerts",
          "[{'labels':{'alertname':'Down'},'startsAt':'2024-07-01T12:00:00+08:00'},{'labels':{'alertname':'Slow'}},{'labels':{'alertname':'Quiet'}}]");
      await(
          events, "NOTIFY_REASON_FIRST_NOTIFICATION", "silenceMutedAlert", "inhibitionMutedAlert");
      assertThat(call("GET", "/metrics", ""))
          .contains(
              "alertmanager_http_request_duration_seconds_count{code=\"200\",handler=\"/api/v2/silences\",method=\"post\"}"
                  + " 1",
              "prometheus_config_last_reload_successful 1",
              "alertmanager_notifications_total{integration=\"webhook\",receiver_name=\"team\"}",
              "alertmanager_alerts{group_key=\"{}:{alertname=\\\"Slow\\\"}\",state=\"suppressed\"}"
                  + " 1");

      configure("client_type: http");
      member.assembly().reload();
      call(
          "DELETE",
          "/api/v2/silence/" + new ObjectMapper().readTree(silence).path("silenceID").asText(),
          "");
      call("POST", "/api/v2/alerts", "[{'labels':{'alertname':'Down'},'endsAt':'2025-01-01'}]");
      await(events, "NOTIFY_REASON_ALL_ALERTS_RESOLVED");
    }

    assertThat(received.get("/hook")).contains("2024-07-01T12:00:00+08:00");
    assertThat(Files.readString(events))
        .contains(
            "alertmanagerStartupEvent",
            "silenceCreated",
            "silenceUpdated",
            "alertCreated",
            "alertGrouped",
            "alertResolved",
            "inhibitRules",
            "alertmanagerShutdownEvent");
    assertThat(received.get("/events")).contains(Files.readAllLines(events));
    // The sampling fraction is 0, so a span is exported only if it continues the client's
    // trace.
    String traceId = new String(HexFormat.of().parseHex(TRACE), StandardCharsets.ISO_8859_1);
    for (String path : List.of(GRPC, "/v1/traces")) {
      assertThat(received.get(path))
          .contains(
              "hunter2",
              traceId,
              "POST /api/v2/alerts",
              "provider.mem.Put",
              "notify.Integration.Notify");
    }
    assertThat(received.get(GRPC))
        .contains("dispatch.AggregationGroup.insert", "notify.MuteStage.Exec")
        .containsOnlyOnce("provider.mem.Put");
  }

  @Test
  void observingANotifierHidesNoneOfItsMethods() {
    assertThat(Telemetry.ObservedNotifier.class.getMethods()).noneMatch(Method::isDefault);
  }

  private Path configure(String tracing) throws IOException {
    return Files.writeString(
        folder.resolve("alertmanager.yml"),
        CONFIG.formatted(peer.getURI().getAuthority(), tracing));
  }

  private TestMember start(Path config) throws Exception {
    var member =
        TestMember.start(
            "--config.file=" + config,
            "--storage.path=" + folder.resolve("data"),
            "--web.listen-address=127.0.0.1:0",
            "--cluster.listen-address=",
            "--auto-gomemlimit.ratio=0.8",
            "--web.systemd-socket",
            "--enable-feature=event-recorder,receiver-name-in-metrics,group-key-in-metrics");
    url = member.api().url();
    return member;
  }

  private String call(String method, String path, String body) throws Exception {
    var response =
        client.send(
            HttpRequest.newBuilder(URI.create(url + path))
                .header("Content-Type", "application/json")
                .header("traceparent", "00-" + TRACE + "-0123456789abcdef-01")
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return response.body();
  }

  private static void await(Path file, String... texts) {
    eventually(() -> assertThat(file).content().contains(texts));
  }
}
