package tocsin.benchmarks.alerts;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Creates silences, a tenth of them regular expressions, and posts a storm of which they mute
/// half. Until the storm is notified, an unrelated alert with a `group_wait` of 1 s is posted twice
/// a second.
///
/// Usage: `java SilenceLoad.java URL SERVER_PID WEBHOOK_PORT SILENCES ALERTS EXPRESSION`, where `#`
/// in the expression stands for the number of a host.
public final class SilenceLoad {
  private static final Pattern NAME = Pattern.compile("\"alertname\":\"(\\w+)\"");
  private static final Pattern LEFT_OUT = Pattern.compile("\"truncatedAlerts\":(\\d+)");
  private static final int BATCH = 1_000;

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Map<String, CompletableFuture<Integer>> notified = new ConcurrentHashMap<>();
  private final String end = Instant.now().plus(Duration.ofHours(2)).toString();
  private final String base;

  private SilenceLoad(String base) {
    this.base = base;
  }

  /// Runs the benchmark.
  public static void main(String[] args) throws Exception {
    var load = new SilenceLoad(args[0]);
    ProcessHandle server = ProcessHandle.of(Long.parseLong(args[1])).orElseThrow();
    HttpServer webhook = load.webhook(Integer.parseInt(args[2]));
    try {
      double atStart = cpuSeconds(server);
      load.silence(Integer.parseInt(args[3]), args[5]);
      load.secondsLate("First");
      double beforeStorm = cpuSeconds(server);
      double late = load.storm(Integer.parseInt(args[4]));
      System.out.printf(
          Locale.ROOT,
          "unrelated pages at most %.2f s late; CPU %.1f s for the storm, %.1f s to"
              + " create the silences; %d alerts notified%n",
          late,
          cpuSeconds(server) - beforeStorm,
          beforeStorm - atStart,
          load.notification("Storm").get());
    } finally {
      webhook.stop(0);
    }
  }

  private static double cpuSeconds(ProcessHandle process) {
    return process.info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }

  private void silence(int count, String expression) throws Exception {
    var posts = new ArrayList<Callable<Integer>>();
    for (int i = 0; i < count; i++) {
      boolean regex = i % 10 == 0;
      String value = (regex ? expression : "host#:9100").replace("#", String.valueOf(2 * i));
      String body =
          """
          {"matchers":[{"name":"instance","value":"%s","isRegex":%b}],"startsAt":"%s",
          "endsAt":"%s","createdBy":"benchmark","comment":"maintenance"}
          """
              .formatted(value.replace("\\", "\\\\"), regex, Instant.now(), end);
      posts.add(() -> post("silences", body));
    }
    try (var threads = Executors.newFixedThreadPool(16)) {
      for (Future<Integer> each : threads.invokeAll(posts)) {
        each.get();
      }
    }
  }

  /// Returns the longest delay of an unrelated page.
  private double storm(int alerts) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Integer> storm = threads.submit(() -> postStorm(alerts));
      var pages = new ArrayList<Future<Double>>();
      while (!storm.isDone()) {
        String name = "Page" + pages.size();
        pages.add(threads.submit(() -> secondsLate(name)));
        TimeUnit.MILLISECONDS.sleep(500);
      }
      storm.get();
      double worst = 0;
      for (Future<Double> each : pages) {
        worst = Math.max(worst, each.get());
      }
      return worst;
    }
  }

  private int postStorm(int alerts) throws Exception {
    for (int from = 0; from < alerts; from += BATCH) {
      post(
          "alerts",
          IntStream.range(from, Math.min(alerts, from + BATCH))
              .mapToObj(host -> alert("Storm", "host" + host + ":9100"))
              .collect(Collectors.joining(",", "[", "]")));
    }
    return notification("Storm").get(1, TimeUnit.HOURS);
  }

  private double secondsLate(String name) throws Exception {
    long began = System.nanoTime();
    post("alerts", "[" + alert(name, "other") + "]");
    notification(name).get(1, TimeUnit.HOURS);
    return (System.nanoTime() - began) / 1e9 - 1;
  }

  private String alert(String name, String instance) {
    return """
    {"labels":{"alertname":"%s","instance":"%s"},"startsAt":"%s","endsAt":"%s"}
    """
        .formatted(name, instance, Instant.now(), end);
  }

  /// Completes with the number of alerts in the first notification of a group.
  private CompletableFuture<Integer> notification(String name) {
    return notified.computeIfAbsent(name, _ -> new CompletableFuture<>());
  }

  private HttpServer webhook(int port) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    server.createContext(
        "/",
        exchange -> {
          var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
          var name = NAME.matcher(body);
          var leftOut = LEFT_OUT.matcher(body);
          if (name.find() && leftOut.find()) {
            notification(name.group(1)).complete(1 + Integer.parseInt(leftOut.group(1)));
          }
        });
    server.start();
    return server;
  }

  private int post(String path, String body) throws IOException, InterruptedException {
    var response =
        client.send(
            HttpRequest.newBuilder(URI.create(base + "/api/v2/" + path))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body))
                .build(),
            BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException("posting " + path + " failed: " + response.body());
    }
    return response.statusCode();
  }
}
