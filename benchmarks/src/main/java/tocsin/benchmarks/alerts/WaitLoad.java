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
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Measures how long after `group_wait` a webhook is notified. Each posted alert forms its own
/// group.
///
/// Usage: `java WaitLoad.java http://127.0.0.1:9093 WEBHOOK_PORT GROUP_WAIT_MILLIS [alerts=200
/// [first=0]]`, where `first` is the number of the first alert.
public final class WaitLoad {
  private static final Pattern NAME = Pattern.compile("\"alertname\":\"Wait(\\d+)\"");
  private static final long BETWEEN_MILLIS = 50;
  private static final long TIMEOUT_SECONDS = 30;

  private final Map<Integer, Long> toldAt = new ConcurrentHashMap<>();
  private final CountDownLatch delivered;

  private final int first;

  private WaitLoad(int alerts, int first) {
    this.delivered = new CountDownLatch(alerts);
    this.first = first;
  }

  /// Runs the benchmark.
  public static void main(String[] args) throws Exception {
    int alerts = args.length > 3 ? Integer.parseInt(args[3]) : 200;
    int first = args.length > 4 ? Integer.parseInt(args[4]) : 0;
    new WaitLoad(alerts, first)
        .run(args[0], Integer.parseInt(args[1]), Long.parseLong(args[2]), alerts);
  }

  private void run(String base, int port, long waitMillis, int alerts) throws Exception {
    HttpServer webhook = webhook(port);
    try (var executor = Executors.newVirtualThreadPerTaskExecutor();
        var client = HttpClient.newHttpClient()) {
      webhook.setExecutor(executor);
      webhook.start();
      long[] postedAt = new long[alerts];
      for (int i = 0; i < alerts; i++) {
        postedAt[i] = System.nanoTime();
        post(client, base, first + i);
        TimeUnit.MILLISECONDS.sleep(BETWEEN_MILLIS);
      }
      boolean all = delivered.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      double[] late =
          toldAt.entrySet().stream()
              .mapToDouble(
                  each -> (each.getValue() - postedAt[each.getKey() - first]) / 1e6 - waitMillis)
              .sorted()
              .toArray();
      System.out.printf(
          Locale.ROOT,
          "after group_wait, ms: p50=%.1f p99=%.1f max=%.1f, delivered %d of %d%s%n",
          late[late.length / 2],
          late[Math.min(late.length - 1, late.length * 99 / 100)],
          Arrays.stream(late).max().orElseThrow(),
          late.length,
          alerts,
          all ? "" : " (gave up)");
      webhook.stop(0);
    }
  }

  private HttpServer webhook(int port) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/",
        exchange -> {
          long now = System.nanoTime();
          byte[] body = exchange.getRequestBody().readAllBytes();
          var name = NAME.matcher(new String(body, StandardCharsets.UTF_8));
          if (name.find() && toldAt.putIfAbsent(Integer.valueOf(name.group(1)), now) == null) {
            delivered.countDown();
          }
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    return server;
  }

  private static void post(HttpClient client, String base, int number)
      throws IOException, InterruptedException {
    client.send(
        HttpRequest.newBuilder(URI.create(base + "/api/v2/alerts"))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/json")
            .POST(
                BodyPublishers.ofString(
                    "[{\"labels\":{\"alertname\":\"Wait%d\"}}]".formatted(number)))
            .build(),
        BodyHandlers.discarding());
  }
}
