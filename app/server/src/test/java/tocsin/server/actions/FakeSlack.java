package tocsin.server.actions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import tocsin.server.fixture.Endpoint;

/// Slack's Web API, response URLs and signed clicks. It also issues OAuth 2 tokens at `/token`.
final class FakeSlack implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final byte[] OK =
      """
      {"ok": true, "ts": "1.2", "channel": "C1", "access_token": "access"}
      """
          .getBytes(UTF_8);
  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Map.Entry<String, JsonNode>> requests = new CopyOnWriteArrayList<>();

  /// Which requests get a 429, by their path and channel.
  volatile Predicate<String> limited = _ -> false;

  FakeSlack() throws IOException {
    server.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          if (!path.equals("/token")) {
            JsonNode body = JSON.readTree(exchange.getRequestBody());
            if (limited.test(path + " " + body.path("channel").asText())) {
              requests.add(Map.entry("limited", body));
              exchange.getResponseHeaders().add("Retry-After", "600");
              exchange.sendResponseHeaders(429, -1);
              exchange.close();
              return;
            }
            requests.add(Map.entry(path, body));
          }
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, OK.length);
          exchange.getResponseBody().write(OK);
          exchange.close();
        });
    server.start();
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  List<JsonNode> received(String path) {
    return requests.stream()
        .filter(each -> each.getKey().equals(path))
        .map(Map.Entry::getValue)
        .toList();
  }

  /// Waits for a request that contains a text.
  JsonNode await(String path, String text) throws Throwable {
    eventually(() -> assertThat(received(path).toString()).contains(text));
    return received(path).stream()
        .filter(each -> each.toString().contains(text))
        .findFirst()
        .orElseThrow();
  }

  /// The request body for a click on the button at an index.
  String click(JsonNode message, int button, String user) {
    JsonNode blocks = message.findPath("blocks");
    JsonNode actions = blocks.get(blocks.size() - 1);
    ObjectNode action = actions.get("elements").get(button).deepCopy();
    action.set("block_id", actions.get("block_id"));
    JsonNode payload =
        JSON.valueToTree(
            Map.of(
                "type",
                "block_actions",
                "user",
                Map.of("id", user, "username", "oncall"),
                "message",
                message,
                "actions",
                List.of(action),
                "response_url",
                url() + "/response"));
    return "payload=" + URLEncoder.encode(payload.toString(), UTF_8);
  }

  int send(Endpoint member, String body, String secret, Instant at) throws Exception {
    String signature =
        "v0="
            + Hashing.hmacSha256(secret.getBytes(UTF_8))
                .hashString("v0:" + at.getEpochSecond() + ":" + body, UTF_8);
    return postForm(
            member.url() + "/api/tocsin/v1/slack/actions",
            body,
            "X-Slack-Signature",
            signature,
            "X-Slack-Request-Timestamp",
            String.valueOf(at.getEpochSecond()))
        .statusCode();
  }

  HttpResponse<String> postForm(String url, String body, String... headers) throws Exception {
    return client.send(
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .headers(headers)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Override
  public void close() {
    client.close();
    server.stop(0);
  }
}
