package tocsin.server.wiring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.TestMember;

/// Two members trace to a loopback server, which is also their webhook.
@Tag("long")
class TracingClusterTest {
  private static final int ALERTS = 16;
  private static final String ROUTING =
      """
      route: {receiver: team, group_by: [alertname], group_wait: 2s}
      receivers: [{name: team, webhook_configs: [{url: 'http://%s/hook'}]}]
      """;
  private static final String TRACING =
      "tracing: {endpoint: '%s', client_type: http, insecure: true, sampling_fraction: 1}";

  @TempDir Path folder;
  private final Map<String, String> traceParents = new ConcurrentHashMap<>();
  private final Queue<String> exports = new ConcurrentLinkedQueue<>();

  @Test
  void aTraceReachesTheWebhookWhicheverMemberSends() throws Exception {
    HttpServer sink = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    sink.createContext("/", this::receive);
    sink.start();
    String address = "127.0.0.1:" + sink.getAddress().getPort();
    Path config = folder.resolve("alertmanager.yml");
    Files.writeString(config, ROUTING.formatted(address) + TRACING.formatted(address));
    Path rules = Files.writeString(folder.resolve("rules.yml"), "groups: []");
    String seed = "127.0.0.1:" + FreePort.find();
    try (var first = start("first", "--cluster.listen-address=" + seed, "--cluster.label=t");
        var second =
            start(
                "second",
                "--cluster.listen-address=127.0.0.1:0",
                "--cluster.label=t",
                "--cluster.peer=" + seed);
        var client = HttpClient.newHttpClient()) {
      var status = HttpRequest.newBuilder(URI.create(first.api().url() + "/api/v2/status")).build();
      eventually(() ->
          assertThat(client.send(status, HttpResponse.BodyHandlers.ofString()).body())
              .contains("\"second\"", "\"ready\""));
      Files.writeString(
          rules, "groups: [{name: g, interval: 1s, rules: [{alert: Hot, expr: vector(1)}]}]");
      first.assembly().reload();
      second.assembly().reload();
      for (int i = 0; i < ALERTS; i++) {
        post(client, first, i);
      }
      eventually(() -> assertThat(traceParents).hasSize(ALERTS + 1));
      for (int i = 0; i < ALERTS; i++) {
        assertThat(traceParents.get("A" + i)).startsWith("00-" + trace(i)).endsWith("-01");
      }

      // This also exports the spans that are still waiting.
      Files.writeString(config, ROUTING.formatted(address));
      first.assembly().reload();
      second.assembly().reload();
      post(client, first, ALERTS);
      eventually(() -> assertThat(traceParents).containsEntry("A" + ALERTS, "none"));
    } finally {
      sink.stop(0);
    }

    for (String member : new String[] {"first", "second"}) {
      assertThat(exports)
          .anySatisfy(export ->
              assertThat(export)
                  .contains(
                      "service.instance.id",
                      member,
                      "notify.Integration.Notify",
                      "alerting.alert.name",
                      "alerting.alert.fingerprint",
                      "status 200"));
    }
    // In an encoded span, the name follows the trace's ID and its own.
    String ofRule =
        new String(HexFormat.of().parseHex(traceParents.get("Hot").split("-", -1)[1]), ISO_8859_1);
    assertThat(String.join("", exports))
        .containsPattern(
            Pattern.compile(Pattern.quote(ofRule) + ".{12}rules\\.Eval", Pattern.DOTALL));
  }

  private static String trace(int alert) {
    return "%032x".formatted(alert + 1);
  }

  private static void post(HttpClient client, TestMember member, int alert) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(member.api().url() + "/api/v2/alerts"))
            .header("Content-Type", "application/json")
            .header("traceparent", "00-" + trace(alert) + "-0123456789abcdef-01")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "[{\"labels\": {\"alertname\": \"A%d\"}}]".formatted(alert)));
    assertThat(client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode())
        .isEqualTo(200);
  }

  private TestMember start(String name, String... cluster) throws Exception {
    var flags = new ArrayList<>(List.of(cluster));
    flags.add("--cluster.peer-name=" + name);
    flags.add("--config.file=" + folder.resolve("alertmanager.yml"));
    flags.add("--rules=" + folder.resolve("rules.yml"));
    flags.add("--storage.path=" + folder.resolve(name));
    flags.add("--web.listen-address=127.0.0.1:0");
    return TestMember.start(flags);
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (exchange.getRequestURI().getPath().equals("/hook")) {
        traceParents.putIfAbsent(
            new ObjectMapper().readTree(body).at("/groupLabels/alertname").asText(),
            Objects.requireNonNullElse(
                exchange.getRequestHeaders().getFirst("traceparent"), "none"));
      } else {
        exports.add(new String(body, ISO_8859_1));
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }
}
