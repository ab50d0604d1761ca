package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.server.MainProcess;

/// Sends the largest bodies that they admit, and larger ones, to all routes and forms of a member
/// with a heap of 256 MiB. The member must respond with a status that is not retried, and deliver a
/// canary alert.
@Tag("long")
final class LargeRequestTest {
  private static final ApiDescription API = ApiDescription.load();
  private static final String REPLAYS = "/api/tocsin/v1/replay";
  private static final int MIB = 1 << 20;

  /// One expensive input for each parser.
  private static final Set<String> SAMPLES =
      Set.of(
          "/api/v1/query query of sum",
          "/api/v1/query query of repeats",
          "/silences/preview filter of hosts",
          REPLAYS + " config of aliases",
          REPLAYS + " rules of groups");

  @TempDir static Path folder;

  private static final Set<String> delivered = ConcurrentHashMap.newKeySet();
  private static final Map<String, Integer> firstRefused = new HashMap<>();
  private static HttpServer receiver;
  private static ExampleMember member;
  private static Process process;
  private static Path home;

  private record Answer(int status, String text) {
    boolean isTooLarge() {
      return status == 413
          || (status >= 400 && text.matches("(?s).*(too large|exceeds the|longer than).*"));
    }
  }

  @BeforeAll
  static void listen() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            delivered.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(200, -1);
          }
        });
    receiver.start();
  }

  /// A route that ends the process fails only its own test.
  @BeforeEach
  void startUnlessRunning() throws Exception {
    if (process != null && process.isAlive()) {
      return;
    }
    member = new ExampleMember();
    home = Files.createTempDirectory(folder, "member");
    String[] arguments = member.configure(home);
    Path routing = home.resolve("alertmanager.yml");
    Files.writeString(
        routing,
        Files.readString(routing)
            .replace("0s}", "0s, routes: [{matchers: [canary=yes], receiver: canary}]}")
            .replace(
                "receivers: [",
                "receivers: [{name: canary, webhook_configs: [{url: 'http://127.0.0.1:%d'}]}, "
                    .formatted(receiver.getAddress().getPort())));
    process =
        new ProcessBuilder(MainProcess.withHeap("256m", arguments))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    await("the start", () -> member.probe("/-/ready").statusCode() == 200);
    member.awaitExamples();
  }

  @AfterAll
  static void stop() throws InterruptedException {
    process.destroyForcibly().waitFor();
    member.close();
    receiver.stop(0);
  }

  /// Without a signing secret, the route for Slack does not read its body.
  static List<Operation> operationsWithBody() {
    return API.operations().stream()
        .filter(each -> !each.bodyType().isEmpty() && !each.path().endsWith("/slack/actions"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("operationsWithBody")
  void theLargestBodyLeavesTheMemberPaging(Operation operation) throws Exception {
    List<LargeInputs.Shape> shapes = LargeInputs.of(operation, API);
    check(
        operation,
        shapes.stream()
            .filter(shape ->
                shape.equals(shapes.getFirst())
                    || SAMPLES.contains(operation.path() + " " + shape.name()))
            .toList());
  }

  /// Takes some minutes.
  @Tag("soak")
  @ParameterizedTest
  @MethodSource("operationsWithBody")
  void theLargestValueOfEachFieldLeavesTheMemberPaging(Operation operation) throws Exception {
    check(operation, LargeInputs.of(operation, API));
  }

  private static void check(Operation operation, List<LargeInputs.Shape> shapes) throws Exception {
    String url = operation.path() + "?" + operation.exampleQuery();
    for (JsonNode parameter : operation.node().path("parameters")) {
      String name = parameter.path("name").asText();
      if (parameter.path("required").asBoolean() && !parameter.has("example")) {
        String value = member.valueOf(operation.path(), name);
        url =
            url.contains("{" + name + "}")
                ? url.replace("{" + name + "}", value)
                : url + "&" + name + "=" + value;
      }
    }
    int limit = limit(operation);
    Answer beyond = send(operation, url, " ".repeat(limit + 1).getBytes(UTF_8));
    assertThat(beyond.status()).as("%s: %s", operation, beyond).isBetween(400, 428);
    for (LargeInputs.Shape shape : shapes) {

      Answer answer;
      // The search starts one step above what the last route admitted, which saves most of
      // the time.
      String kind = operation.bodyType() + shape.name().replaceFirst(".* of ", "");
      int size = Math.min(firstRefused.getOrDefault(kind, 16 * MIB), limit / 10 * 9);

      do {
        String what = "%s with %s of %d bytes".formatted(operation, shape.name(), size);
        try {
          answer = send(operation, url, shape.body().apply(size));
        } catch (IOException e) {
          throw new AssertionError(what + " got no response\n" + log(), e);
        }
        assertThat(answer.status()).as("%s: %s", what, answer).isLessThan(429);
        size /= 2;
      } while (answer.isTooLarge() && size > 1_000);
      assertThat(answer.isTooLarge())
          .as("%s admits no %s: %s", operation, shape.name(), answer)
          .isFalse();
      firstRefused.put(kind, 4 * size);
      awaitReplays();
    }
    assertCanaryIsDelivered();
  }

  /// As documented in limits.md.
  private static int limit(Operation operation) {
    if (operation.path().equals("/api/v2/alerts") || operation.path().equals("/api/v2/silences")) {
      return 64 * MIB;
    }
    return operation.bodyType().endsWith("protobuf") ? 32 * MIB : 10 * MIB;
  }

  @Test
  void aViewerDoesNotSeeTheSecretsOfAReplay() throws Exception {
    String body =
        """
        {"from": "%s", "config": "{route: {receiver: pasted}, receivers: [{name: pasted, pagerduty_configs: [{routing_key: hunter2}]}]} # hunter2"}
        """;
    String id =
        member.post(REPLAYS, body.formatted(Instant.now().minusSeconds(60))).path("id").asText();
    awaitReplays();
    assertThat(
            member.send("Bearer viewer-0123456789", "GET", "/rules/replay?of=" + id, "", "").body())
        .contains("receiver: pasted", "routing_key: &lt;secret&gt;")
        .doesNotContain("hunter2");
  }

  @Test
  void aReloadRefusesFilesThatDoNotFit() throws Exception {
    Path rules = home.resolve("rules.yml");
    String before = Files.readString(rules);
    for (String text : List.of(LargeInputs.aliases(5 * MIB), "#".repeat(17 * MIB))) {
      Files.writeString(rules, text);
      assertThat(member.send(ExampleMember.ADMIN, "POST", "/-/reload", "", "").body())
          .containsPattern("rules.yml.*(is too large|a sixteenth of the heap)");
    }
    Files.writeString(rules, before);
    assertThat(member.send(ExampleMember.ADMIN, "POST", "/-/reload", "", "").statusCode())
        .isEqualTo(200);
    assertCanaryIsDelivered();
  }

  /// The previous request may hold its memory for a moment after its response.
  private static Answer send(Operation operation, String url, byte[] body)
      throws IOException, InterruptedException {
    Answer answer = sendOnce(operation, url, body);
    for (int retry = 0; answer.status() == 503 && retry < 20; retry++) {
      Thread.sleep(250);
      answer = sendOnce(operation, url, body);
    }
    return answer;
  }

  /// Like most senders, it reads the response only after it has written the whole body.
  private static Answer sendOnce(Operation operation, String url, byte[] body) throws IOException {
    String head =
        String.join(
            "\r\n",
            operation.method() + " " + url + " HTTP/1.1",
            "Host: " + member.address().getAuthority(),
            "Authorization: "
                + (url.contains("/v1/events?") ? ExampleMember.EVENT_SENDER : ExampleMember.ADMIN),
            "Sec-Fetch-Site: same-origin",
            url.startsWith("/mimir/") || url.contains("/v1/config/")
                ? "X-Scope-OrgID: " + ExampleMember.TENANT
                : "Accept: */*",
            "Content-Type: " + operation.bodyType(),
            "Content-Length: " + body.length,
            "Connection: close\r\n\r\n");
    try (var socket = new Socket(member.address().getHost(), member.address().getPort())) {
      socket.setSoTimeout(120_000);
      socket.getOutputStream().write(head.getBytes(UTF_8));
      socket.getOutputStream().write(body);
      String response = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
      if (response.isEmpty()) {
        throw new IOException("the connection was closed");
      }
      String text = response.substring(response.indexOf("\r\n\r\n"));
      return new Answer(
          Integer.parseInt(response.substring(9, 12)),
          text.substring(0, Math.min(500, text.length())).strip());
    }
  }

  private static void awaitReplays() throws Exception {
    await(
        "the replays",
        () ->
            member.get(REPLAYS).findValuesAsText("state").stream()
                .allMatch(state -> state.matches("done|failed")));
  }

  private static void assertCanaryIsDelivered() throws Exception {
    String name = UUID.randomUUID().toString();
    String alert = "[{\"labels\": {\"alertname\": \"%s\", \"canary\": \"yes\"}}]".formatted(name);
    member.post("/api/v2/alerts", alert);
    await("the canary", () -> delivered.stream().anyMatch(page -> page.contains(name)));
  }

  private static void await(String what, Callable<Boolean> condition) {
    eventually(
        Duration.ofMinutes(3),
        () -> {
          if (!process.isAlive()) {
            throw new IllegalStateException("the member exited before " + what + "\n" + log());
          }
          assertThat(condition.call()).as(() -> "waiting for " + what + "\n" + log()).isTrue();
        });
  }

  private static String log() {
    try {
      String log = Files.readString(folder.resolve("log"), ISO_8859_1);
      return log.substring(Math.max(0, log.length() - 1_500));
    } catch (IOException e) {
      return e.toString();
    }
  }
}
