package tocsin.server.actions;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import tocsin.integration.Urls;
import tocsin.server.fixture.Endpoint;

/// Twilio and Pushover on loopback. Each response is slow, and a request has no outcome when it is
/// first polled.
final class FakePhones implements AutoCloseable {
  static final String CALLBACK = "https://tocsin.example/api/tocsin/v1/twilio";

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Set<String> polled = ConcurrentHashMap.newKeySet();

  volatile String callOutcome = "{\"status\": \"in-progress\"}";
  volatile String smsOutcome = "{\"status\": \"sent\"}";

  volatile String alarmOutcome = "{\"acknowledged\": 0, \"expired\": 0}";

  FakePhones() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    requests.add(
        URLDecoder.decode(
            exchange.getRequestURI()
                + " "
                + new String(exchange.getRequestBody().readAllBytes(), UTF_8),
            UTF_8));
    LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    boolean creates = exchange.getRequestMethod().equals("POST");
    byte[] body = (creates ? created(path) : outcome(path)).getBytes(UTF_8);
    exchange.sendResponseHeaders(creates && !path.startsWith("/1/") ? 201 : 200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private String created(String path) {
    if (path.startsWith("/1/")) {
      return "{\"status\": 1, \"receipt\": \"r%d\"}".formatted(received(path).size());
    }
    return "{\"status\": \"queued\", \"sid\": \"%s%d\"}"
        .formatted(path.endsWith("Calls.json") ? "CA" : "SM", received(path).size());
  }

  private String outcome(String path) {
    if (path.startsWith("/1/")) {
      return alarmOutcome;
    }
    return polled.add(path)
        ? "{\"status\": \"queued\"}"
        : path.contains("/Calls/") ? callOutcome : smsOutcome;
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /// The decoded requests that contain a text.
  List<String> received(String text) {
    return requests.stream().filter(each -> each.contains(text)).toList();
  }

  /// Posts a signed callback, and returns the status and the body.
  String post(Endpoint member, String token, Map<String, String> form) throws Exception {
    var signed = new StringBuilder(CALLBACK);
    new TreeMap<>(form).forEach((name, value) -> signed.append(name).append(value));
    String signature =
        Base64.getEncoder()
            .encodeToString(
                Hashing.hmacSha1(token.getBytes(UTF_8)).hashString(signed, UTF_8).asBytes());
    HttpResponse<String> response =
        client.send(
            HttpRequest.newBuilder(URI.create(member.url() + "/api/tocsin/v1/twilio"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("X-Twilio-Signature", signature)
                .POST(HttpRequest.BodyPublishers.ofString(Urls.form(form)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    return response.statusCode() + " " + response.body();
  }

  @Override
  public void close() {
    client.close();
    server.stop(0);
  }
}
