package tocsin.benchmarks.steady;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.ProcessUsage;
import tocsin.jepsen.process.Waiting;

/// What Prometheus, Kubernetes and a dashboard ask of an alert manager that has no rules.
///
/// Two senders refresh every alert at every member once a minute, and one alert in a hundred is
/// replaced every 10 s. Each member is probed every 5 s. Every 30 s its metrics, groups and
/// silences are read, and the cluster gets a silence.
///
/// The arguments are: alerts, the webhook's port, the minutes at which measurements start, and each
/// [Stack], with its members as the stores.
public final class AlertsOnlyLoad {
  private static final int RULES = 30;
  private static final int MEASURED_SECONDS = 180;

  private final List<Stack> stacks;
  private final int alerts;
  private final Map<String, Integer> notifications = new ConcurrentHashMap<>();

  /// The start of each firing alert, by its number.
  private final TreeMap<Integer, Instant> firing = new TreeMap<>();

  private final long began = System.nanoTime();
  private int second;

  private AlertsOnlyLoad(int alerts, List<Stack> stacks) {
    this.alerts = alerts;
    this.stacks = stacks;
    IntStream.range(0, alerts).forEach(number -> firing.put(number, Instant.now()));
  }

  /// Runs the benchmark.
  public static void main(String[] args) throws IOException {
    var load =
        new AlertsOnlyLoad(
            Integer.parseInt(args[0]), Stream.of(args).skip(3).map(Stack::parse).toList());
    HttpServer webhook =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1])), 0);
    webhook.createContext(
        "/",
        exchange -> {
          exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
          load.notifications.merge(
              exchange.getRequestURI().getPath().substring(1), 1, Integer::sum);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    webhook.start();
    try {
      Stream.of(args[2].split(",", -1)).map(Integer::valueOf).forEach(load::measureFrom);
    } finally {
      webhook.stop(0);
    }
  }

  private void measureFrom(int minute) {
    runUntil(60 * minute);
    notifications.clear();
    List<Double> before = stacks.stream().map(Stack::cpuSeconds).toList();
    runUntil(second + MEASURED_SECONDS);
    for (int i = 0; i < stacks.size(); i++) {
      Stack stack = stacks.get(i);
      System.out.printf(
          Locale.ROOT,
          "from minute %3d  %-12s %6.1f millicores  resident %4d MiB  anonymous %4d MiB "
              + " %d notifications%n",
          minute,
          stack.name(),
          (stack.cpuSeconds() - before.get(i)) * 1000 / MEASURED_SECONDS,
          stack.processes().stream().mapToLong(ProcessUsage::residentMebibytes).sum(),
          stack.processes().stream().mapToLong(ProcessUsage::anonymousMebibytes).sum(),
          notifications.getOrDefault(stack.name(), 0));
    }
  }

  private void runUntil(int end) {
    for (; second < end; second++) {
      Waiting.pause(Duration.ofSeconds(second).minusNanos(System.nanoTime() - began));
      if (second % 2 == 0) {
        post(
            firing.keySet().stream().filter(number -> number % RULES == second / 2 % RULES),
            Duration.ofMinutes(4));
      }
      if (second % 5 == 0) {
        get("/-/ready");
      }
      if (second % 10 == 1) {
        replaceOldest(Math.max(1, alerts / 100));
      }
      if (second % 30 == 3) {
        Stream.of("/metrics", "/api/v2/alerts/groups", "/api/v2/silences").forEach(this::get);
        silence();
      }
    }
  }

  private void replaceOldest(int count) {
    int next = firing.lastKey() + 1;
    post(firing.keySet().stream().limit(count), Duration.ZERO);
    for (int i = 0; i < count; i++) {
      firing.pollFirstEntry();
      firing.put(next + i, Instant.now());
    }
    post(firing.tailMap(next).keySet().stream(), Duration.ofMinutes(4));
  }

  private void post(Stream<Integer> numbers, Duration valid) {
    List<Integer> batch = numbers.toList();
    for (int sender = 0; sender < 2; sender++) {
      Instant end = Instant.now().plus(valid);
      String body =
          batch.stream()
              .map(number -> alert(number, end))
              .collect(Collectors.joining(",", "[", "]"));
      members().forEach(member -> Http.post(member.resolve("/api/v2/alerts"), body).required());
    }
  }

  private String alert(int number, Instant end) {
    return """
    {"labels":{"alertname":"Rule%d","namespace":"team-%d","pod":"pod-%d","job":"kubelet","cluster":"prod","severity":"%s"},
    "annotations":{"summary":"pod-%d is not ready","description":"%s"},
    "startsAt":"%s","endsAt":"%s","generatorURL":"http://prometheus.example/graph?g0.expr=up"}
    """
        .formatted(
            number % RULES,
            number % 7,
            number,
            number % 5 == 0 ? "critical" : "warning",
            number,
            "Its readiness probe has failed for 15 minutes. ".repeat(3),
            firing.get(number),
            end);
  }

  private void silence() {
    String body =
        """
        {"matchers":[{"name":"pod","value":"other-%d","isRegex":false}],"startsAt":"%s","endsAt":"%s",
        "createdBy":"benchmark","comment":"maintenance"}
        """
            .formatted(second, Instant.now(), Instant.now().plus(Duration.ofHours(1)));
    stacks.forEach(stack -> Http.post(stack.ruler().resolve("/api/v2/silences"), body).required());
  }

  private void get(String path) {
    members().forEach(member -> Http.get(member.resolve(path)).required());
  }

  private Stream<URI> members() {
    return stacks.stream().flatMap(stack -> stack.stores().stream());
  }
}
