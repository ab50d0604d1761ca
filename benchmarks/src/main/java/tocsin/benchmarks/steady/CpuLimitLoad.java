package tocsin.benchmarks.steady;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;

/// A storm on clusters that are short of CPU. It counts missed and repeated pages.
///
/// Each alert is a group of its own. For three minutes, a probe and a silenced alert start every 3
/// s. The storm starts after 20 s and lasts for 90 s. Two senders post each change to every member
/// at once, and every alert again after 30 s. Like Prometheus, they retry no failed request.
///
/// The arguments are: the storm's groups, the webhook's port, and each [Stack], with its members as
/// the stores.
public final class CpuLimitLoad {
  private static final Duration GROUP_WAIT = Duration.ofSeconds(10);
  private static final Duration REFRESH = Duration.ofSeconds(30);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final String SILENCED = "Silenced";
  private static final int BATCH = 64;

  private final List<Incident> incidents = new CopyOnWriteArrayList<>();
  private final Map<Page, List<Instant>> pages = new ConcurrentHashMap<>();

  private record Incident(int number, String name, Instant start, Instant end) {
    String json(Instant now) {
      return """
      {"labels":{"alertname":"%s","n":"%d"},"startsAt":"%s","endsAt":"%s"}
      """
          .formatted(name, number, start, end.isAfter(now) ? now.plusSeconds(240) : end);
    }
  }

  private record Page(String stack, int incident) {}

  private CpuLimitLoad() {}

  /// Runs the benchmark.
  public static void main(String[] args) throws IOException {
    List<Stack> stacks = Stream.of(args).skip(2).map(Stack::parse).toList();
    var load = new CpuLimitLoad();
    HttpServer webhook = load.listen(Integer.parseInt(args[1]));
    try {
      stacks.forEach(load::connect);
      load.run(Integer.parseInt(args[0]));
      stacks.forEach(load::report);
    } finally {
      webhook.stop(0);
    }
  }

  private HttpServer listen(int port) throws IOException {
    var server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/",
        exchange -> {
          String stack = exchange.getRequestURI().getPath().substring(1);
          String body =
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          for (JsonNode alert : Http.parse(body).path("alerts")) {
            if (alert.path("status").asText().equals("firing")) {
              var page = new Page(stack, alert.at("/labels/n").asInt());
              pages.computeIfAbsent(page, _ -> new CopyOnWriteArrayList<>()).add(Instant.now());
            }
          }
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    server.start();
    return server;
  }

  /// Creates the silence, and starts two senders for each member.
  private void connect(Stack stack) {
    String silence =
        """
        {"matchers":[{"name":"alertname","value":"%s","isRegex":false}],"startsAt":"%s","endsAt":"%s",
        "createdBy":"benchmark","comment":"maintenance"}
        """
            .formatted(SILENCED, Instant.now(), Instant.now().plus(HOUR));
    Http.post(stack.ruler().resolve("/api/v2/silences"), silence).required();
    for (URI member : stack.stores()) {
      for (int sender = 0; sender < 2; sender++) {
        Thread.startVirtualThread(() -> send(member.resolve("/api/v2/alerts")));
      }
    }
  }

  private void send(URI url) {
    var sentAt = new HashMap<Incident, Instant>();
    while (true) {
      Waiting.pause(Duration.ofSeconds(1));
      Instant now = Instant.now();
      List<Incident> due =
          incidents.stream()
              .filter(each -> isDue(each, sentAt.getOrDefault(each, Instant.EPOCH), now))
              .toList();
      due.forEach(each -> sentAt.put(each, now));
      due.stream().gather(Gatherers.windowFixed(BATCH)).forEach(batch -> post(url, batch, now));
    }
  }

  private static boolean isDue(Incident incident, Instant sentAt, Instant now) {
    boolean hasJustEnded = sentAt.isBefore(incident.end()) && !incident.end().isAfter(now);
    return hasJustEnded || sentAt.plus(REFRESH).isBefore(now);
  }

  private static void post(URI url, List<Incident> batch, Instant now) {
    try {
      Http.post(
          url,
          batch.stream().map(each -> each.json(now)).collect(Collectors.joining(",", "[", "]")));
    } catch (UncheckedIOException _) {
      // The member restarts or is too slow. The next refresh has these alerts again.
    }
  }

  private void run(int stormGroups) {
    for (int second = 0; second < 180; second++) {
      if (second % 3 == 0) {
        fire("Probe", HOUR);
        fire(SILENCED, HOUR);
      }
      for (int i = 0; second == 20 && i < stormGroups; i++) {
        fire("Storm", Duration.ofSeconds(90));
      }
      Waiting.pause(Duration.ofSeconds(1));
    }
    Waiting.pause(Duration.ofMinutes(2));
  }

  private void fire(String name, Duration length) {
    Instant now = Instant.now();
    incidents.add(new Incident(incidents.size(), name, now, now.plus(length)));
  }

  private void report(Stack stack) {
    int missed = 0;
    int repeated = 0;
    int silenced = 0;
    var delays = new ArrayList<Duration>();
    for (Incident incident : incidents) {
      List<Instant> times =
          pages.getOrDefault(new Page(stack.name(), incident.number()), List.of());
      if (incident.name().equals(SILENCED)) {
        silenced += times.size();
      } else if (times.isEmpty()) {
        missed++;
      } else {
        repeated += times.size() - 1;
        delays.add(Duration.between(incident.start().plus(GROUP_WAIT), times.getFirst()));
      }
    }
    delays.sort(null);
    System.out.printf(
        Locale.ROOT,
        "%-12s paged %d  missed %d  repeated %d  silenced but sent %d  median delay %.1f" + " s%n",
        stack.name(),
        delays.size(),
        missed,
        repeated,
        silenced,
        delays.isEmpty() ? Double.NaN : delays.get(delays.size() / 2).toMillis() / 1000.0);
  }
}
