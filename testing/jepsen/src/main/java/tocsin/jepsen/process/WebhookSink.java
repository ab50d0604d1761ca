package tocsin.jepsen.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;

/// A webhook receiver that records each request. Network and clock faults do not affect it.
public final class WebhookSink implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(100);

  private final HttpServer server;
  private final List<Page> pages = new CopyOnWriteArrayList<>();
  private volatile Answer answer = new Answer(200, Duration.ZERO);

  /// The status and delay of responses.
  public record Answer(int status, Duration delay) {
    /// No response. The connection is closed when another response is set.
    public static final Answer NONE = new Answer(0, Duration.ZERO);
  }

  /// A received notification.
  ///
  /// @param answered the response status; only 2xx counts as delivered
  /// @param externalUrl the sender's
  public record Page(
      Instant at,
      String receiver,
      String groupKey,
      String status,
      List<NotifiedAlert> alerts,
      int answered,
      Instant respondedAt,
      String externalUrl) {}

  /// One alert of a page.
  public record NotifiedAlert(
      String name, String instance, String status, String fingerprint, String startsAt) {}

  /// A sink at an address, on any free port.
  public WebhookSink(String address) {
    try {
      server = HttpServer.create(new InetSocketAddress(address, 0), 64);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::receive);
    server.start();
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      Answer now = answer;
      Instant arrived = Instant.now();
      if (now.delay().isPositive()) {
        Waiting.pause(now.delay());
      }
      while (now.equals(Answer.NONE) && answer.equals(now)) {
        Waiting.pause(LOOK);
      }
      pages.add(page(arrived, Http.parse(body), now.status()));
      if (!now.equals(Answer.NONE)) {
        exchange.sendResponseHeaders(now.status(), -1);
      }
    }
  }

  private static Page page(Instant at, JsonNode json, int answered) {
    var alerts = new ArrayList<NotifiedAlert>();
    for (JsonNode alert : json.path("alerts")) {
      alerts.add(
          new NotifiedAlert(
              alert.path("labels").path("alertname").asText(),
              alert.path("labels").path("instance").asText(),
              alert.path("status").asText(),
              alert.path("fingerprint").asText(),
              alert.path("startsAt").asText()));
    }
    return new Page(
        at,
        json.path("receiver").asText(),
        json.path("groupKey").asText(),
        json.path("status").asText(),
        List.copyOf(alerts),
        answered,
        Instant.now(),
        json.path("externalURL").asText());
  }

  /// Sets the response to later requests.
  public void answerWith(Answer next) {
    answer = next;
  }

  /// Where webhooks must be sent.
  public String url() {
    return "http://"
        + server.getAddress().getHostString()
        + ":"
        + server.getAddress().getPort()
        + "/hook";
  }

  /// Everything that arrived, in order of arrival.
  public List<Page> pages() {
    return List.copyOf(pages);
  }

  /// The number of deliveries of an alert with this status.
  public long notificationCount(String alertname, String status) {
    return pages.stream()
        .filter(page -> page.answered() / 100 == 2)
        .flatMap(page -> page.alerts().stream())
        .filter(alert -> alert.name().equals(alertname) && alert.status().equals(status))
        .count();
  }

  @Override
  public void close() {
    answer = new Answer(503, Duration.ZERO);
    server.stop(0);
  }
}
