package tocsin.benchmarks.notifications;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Measures how long it takes to notify a slow webhook of many groups that are due together.
///
/// Usage: `java GroupsAtOnce.java BASE WEBHOOK-PORT [groups=5000] [rounds=4] [response-ms=50]`.
/// Each round uses new groups. With `-Dintegration=email`, the port speaks SMTP.
public final class GroupsAtOnce {
  private static final int BATCH = 500;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String base;
  private final Sink sink;

  private GroupsAtOnce(String base, Sink sink) {
    this.base = base;
    this.sink = sink;
  }

  /// The webhook, with the counts of one round.
  private static final class Sink {
    private final int answerMillis;
    private final AtomicInteger answered = new AtomicInteger();
    private final AtomicInteger inside = new AtomicInteger();
    private final AtomicInteger mostInside = new AtomicInteger();
    private final AtomicLong first = new AtomicLong();
    private final AtomicLong last = new AtomicLong();

    Sink(int answerMillis) {
      this.answerMillis = answerMillis;
    }

    void clear() {
      answered.set(0);
      mostInside.set(0);
      first.set(0);
    }

    void serve(HttpExchange exchange) throws IOException {
      exchange.getRequestBody().readAllBytes();
      boolean isSlack = exchange.getRequestURI().getPath().equals("/slack");
      answer(() -> {
        exchange.sendResponseHeaders(200, isSlack ? 2 : -1);
        if (isSlack) {
          exchange.getResponseBody().write("ok".getBytes(StandardCharsets.UTF_8));
        }
        exchange.close();
      });
    }

    void acceptMail(ServerSocket server) {
      try {
        while (true) {
          Socket client = server.accept();
          Thread.ofVirtual().start(() -> serveMail(client));
        }
      } catch (IOException _) {
        // The benchmark has ended.
      }
    }

    private void serveMail(Socket client) {
      try (client;
          var in =
              new BufferedReader(
                  new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {
        var out = new PrintStream(client.getOutputStream(), true, StandardCharsets.UTF_8);
        out.print("220 ready\r\n");
        for (String line = in.readLine();
            line != null && !line.equals("QUIT");
            line = in.readLine()) {
          out.print(line.equals("DATA") ? "354 go on\r\n" : "250 ok\r\n");
          if (line.equals("DATA") && in.lines().anyMatch("."::equals)) {
            answer(() -> out.print("250 ok\r\n"));
          }
        }
        out.print("221 bye\r\n");
      } catch (IOException e) {
        System.err.println("SMTP: " + e);
      }
    }

    private void answer(Closeable request) throws IOException {
      first.compareAndSet(0, System.nanoTime());
      int now = inside.incrementAndGet();
      mostInside.accumulateAndGet(now, Math::max);
      try {
        Thread.sleep(answerMillis);
      } catch (InterruptedException e) {
        throw new IOException(e);
      }
      request.close();
      inside.decrementAndGet();
      last.accumulateAndGet(System.nanoTime(), Math::max);
      answered.incrementAndGet();
    }
  }

  /// Runs the benchmark.
  public static void main(String[] args) throws Exception {
    int groups = args.length > 2 ? Integer.parseInt(args[2]) : 5_000;
    int rounds = args.length > 3 ? Integer.parseInt(args[3]) : 4;
    var sink = new Sink(args.length > 4 ? Integer.parseInt(args[4]) : 50);
    var address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[1]));
    try (var _ = listen(address, sink)) {
      var load = new GroupsAtOnce(args[0], sink);
      for (int round = 0; round < rounds; round++) {
        load.round(round, groups);
      }
    }
  }

  private static Closeable listen(InetSocketAddress address, Sink sink) throws IOException {
    if ("email".equals(System.getProperty("integration"))) {
      var smtp = new ServerSocket(address.getPort(), 8_192, address.getAddress());
      Thread.ofVirtual().start(() -> sink.acceptMail(smtp));
      return smtp;
    }
    HttpServer server = HttpServer.create(address, 8_192);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", sink::serve);
    server.start();
    return () -> server.stop(0);
  }

  private void round(int round, int groups) throws Exception {
    Duration cpuBefore = serverCpu();
    sink.clear();
    long started = System.nanoTime();
    for (int i = 0; i < groups; i += BATCH) {
      post(batch(round, i, Math.min(BATCH, groups - i)));
    }
    double posted = seconds(started, System.nanoTime());
    long deadline = started + TIMEOUT.toNanos();
    while (sink.answered.get() < groups && System.nanoTime() - deadline < 0) {
      Thread.sleep(20);
    }
    System.out.printf(
        "round %d: %d of %d delivered, %.2f s from the first request to the last answer,"
            + " %d at once; posted in %.2f s, server CPU %.2f s%n",
        round,
        sink.answered.get(),
        groups,
        seconds(sink.first.get(), sink.last.get()),
        sink.mostInside.get(),
        posted,
        serverCpu().minus(cpuBefore).toMillis() / 1e3);
  }

  /// The CPU time of the process named by `-Dserver.pid`.
  private static Duration serverCpu() {
    return ProcessHandle.of(Long.getLong("server.pid", -1))
        .flatMap(server -> server.info().totalCpuDuration())
        .orElse(Duration.ZERO);
  }

  private static double seconds(long from, long to) {
    return (to - from) / 1e9;
  }

  private static String batch(int round, int first, int count) {
    List<String> all = new ArrayList<>(count);
    for (int i = first; i < first + count; i++) {
      all.add(
          """
          {"labels":{"alertname":"Down%d","instance":"host-%d:9100","severity":"critical"},
           "annotations":{"summary":"host-%d is down"},"startsAt":"%s"}
          """
              .formatted(round, i, i, Instant.now()));
    }
    return "[" + String.join(",", all) + "]";
  }

  private void post(String body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(base + "/api/v2/alerts"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body))
            .build();
    int status = client.send(request, BodyHandlers.discarding()).statusCode();
    if (status != 200) {
      throw new IOException("alerts were answered with " + status);
    }
  }
}
