package tocsin.benchmarks.notifications;

import com.sun.net.httpserver.HttpExchange;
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
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Measures how late three escalation steps reach a webhook, whose path is the number of the step.
/// A step's time counts from the start of the request that posted its alert.
///
/// Usage: `java EscalationDelays.java BASE WEBHOOK-PORT SCHEDULES ALERTS GROUP-WAIT-S STEP-S`.
public final class EscalationDelays {
  private static final int STEPS = 3;
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final Duration BETWEEN_POSTS = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern INSTANCE = Pattern.compile("\"host-(\\d+)\"");

  private final Duration groupWait;
  private final Duration step;
  private final Map<Integer, Instant> posted = new ConcurrentHashMap<>();
  private final Map<Page, Duration> delays = new ConcurrentHashMap<>();
  private final AtomicInteger repeated = new AtomicInteger();

  private record Page(int alert, int step) {}

  private EscalationDelays(Duration groupWait, Duration step) {
    this.groupWait = groupWait;
    this.step = step;
  }

  /// Runs the benchmark.
  public static void main(String[] args) throws Exception {
    int alerts = Integer.parseInt(args[3]);
    var run =
        new EscalationDelays(
            Duration.ofSeconds(Long.parseLong(args[4])),
            Duration.ofSeconds(Long.parseLong(args[5])));
    var address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1]));
    HttpServer webhook = HttpServer.create(address, 8_192);
    webhook.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    webhook.createContext("/", run::receive);
    webhook.start();
    try {
      run.post(args[0], Integer.parseInt(args[2]), alerts);
      run.await(alerts);
    } finally {
      webhook.stop(0);
    }
    System.exit(run.report(alerts) ? 0 : 1);
  }

  private void receive(HttpExchange exchange) throws IOException {
    Instant now = Instant.now();
    try (exchange) {
      Matcher instance =
          INSTANCE.matcher(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      if (instance.find()) {
        var page =
            new Page(
                Integer.parseInt(instance.group(1)),
                Integer.parseInt(exchange.getRequestURI().getPath().substring(1)));
        Instant due =
            posted
                .getOrDefault(page.alert(), Instant.EPOCH)
                .plus(groupWait)
                .plus(step.multipliedBy(page.step()));
        if (delays.putIfAbsent(page, Duration.between(due, now)) != null) {
          repeated.incrementAndGet();
        }
      }
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private void post(String base, int schedules, int alerts)
      throws IOException, InterruptedException {
    long posts = step.dividedBy(BETWEEN_POSTS);
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      post(client, base, "");
      Instant start = Instant.now();
      for (int i = 0; i < posts; i++) {
        Thread.sleep(Duration.between(Instant.now(), start.plus(BETWEEN_POSTS.multipliedBy(i))));
        int from = (int) (alerts * (long) i / posts);
        int until = (int) (alerts * (i + 1L) / posts);
        Instant now = Instant.now();
        IntStream.range(from, until).forEach(alert -> posted.put(alert, now));
        post(
            client,
            base,
            IntStream.range(from, until)
                .mapToObj(alert -> json(alert, alert % schedules, now))
                .collect(Collectors.joining(",")));
      }
    }
  }

  private static String json(int alert, int schedule, Instant start) {
    return """
    {"labels":{"alertname":"Down","instance":"host-%d","service":"s%d"},"startsAt":"%s","endsAt":"%s"}
    """
        .formatted(alert, schedule, start, start.plus(Duration.ofHours(1)));
  }

  private static void post(HttpClient client, String base, String alerts)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(base + "/api/v2/alerts"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("[" + alerts + "]"))
            .build();
    int status = client.send(request, BodyHandlers.discarding()).statusCode();
    if (status != 200) {
      throw new IOException("posting alerts returned " + status);
    }
  }

  private void await(int alerts) throws InterruptedException {
    Instant deadline =
        Instant.now().plus(groupWait).plus(step.multipliedBy(STEPS - 1)).plus(TIMEOUT);
    while (delays.size() < alerts * STEPS && Instant.now().isBefore(deadline)) {
      Thread.sleep(BETWEEN_POSTS);
    }
  }

  /// Returns whether each step was sent once and in time.
  private boolean report(int alerts) {
    for (int i = 0; i < STEPS; i++) {
      int number = i;
      List<Long> millis =
          delays.entrySet().stream()
              .filter(each -> each.getKey().step() == number)
              .map(each -> each.getValue().toMillis())
              .sorted()
              .toList();
      System.out.printf("step %d: %d of %d sent", i + 1, millis.size(), alerts);
      if (!millis.isEmpty()) {
        System.out.printf(
            "; late by %d ms at least, %d ms median, %d ms p99, %d ms at most",
            millis.getFirst(),
            millis.get(millis.size() / 2),
            millis.get(millis.size() * 99 / 100),
            millis.getLast());
      }
      System.out.println();
    }
    long off = delays.values().stream().filter(each -> each.abs().compareTo(LIMIT) > 0).count();
    System.out.printf("%d more than 1 s from their time, %d repeated%n", off, repeated.get());
    return delays.size() == alerts * STEPS && off == 0 && repeated.get() == 0;
  }
}
