package tocsin.benchmarks.alerts;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// Measures the delay of a page whose sender is killed. Starts three members with default timeouts,
/// kills the one whose request reaches the webhook, and waits for the next request.
///
/// Usage: `java SenderKilled.java PROGRAM FOLDER ROUNDS`, for Tocsin or Alertmanager.
public final class SenderKilled {
  private static final int MEMBERS = 3;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration SETTLE = Duration.ofSeconds(5);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final BlockingQueue<HttpExchange> requests = new LinkedBlockingQueue<>();
  private final List<ProcessBuilder> commands = new ArrayList<>();
  private final List<Process> members = new ArrayList<>();
  private final List<String> urls = new ArrayList<>();

  private SenderKilled() {}

  /// Prints the delay of each round.
  public static void main(String[] args) throws Exception {
    var run = new SenderKilled();
    HttpServer webhook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext("/", run.requests::add);
    webhook.start();
    try {
      run.start(args[0], Path.of(args[1]), webhook.getAddress().getPort());
      for (int round = 0; round < Integer.parseInt(args[2]); round++) {
        run.round(round);
      }
    } finally {
      for (Process member : run.members) {
        member.destroyForcibly().waitFor();
      }
      webhook.stop(0);
    }
  }

  private void start(String program, Path folder, int webhook) throws IOException {
    List<String> peers = List.of(freeAddress(), freeAddress(), freeAddress());
    for (int i = 0; i < MEMBERS; i++) {
      Path home = Files.createDirectories(folder.resolve("member-" + i));
      String config =
"""
route: {receiver: hook, group_by: [alertname], group_wait: 1s, group_interval: 1h}
receivers: [{name: hook, webhook_configs: [{url: 'http://127.0.0.1:%d/%d'}]}]
"""
              .formatted(webhook, i);
      String web = freeAddress();
      var line =
          new ArrayList<>(
              List.of(
                  program,
                  "--config.file=" + Files.writeString(home.resolve("alertmanager.yml"), config),
                  "--storage.path=" + home.resolve("data"),
                  "--web.listen-address=" + web,
                  "--cluster.listen-address=" + peers.get(i)));
      peers.forEach(peer -> line.add("--cluster.peer=" + peer));
      urls.add("http://" + web);
      commands.add(
          new ProcessBuilder(line)
              .redirectErrorStream(true)
              .redirectOutput(home.resolve("log").toFile()));
      members.add(commands.getLast().start());
    }
  }

  private void round(int round) throws IOException, InterruptedException {
    for (String url : urls) {
      awaitReady(url);
    }
    Thread.sleep(SETTLE);
    String alert =
        "[{\"labels\":{\"alertname\":\"Down%d\"},\"startsAt\":\"%s\"}]"
            .formatted(round, Instant.now());
    for (String url : urls) {
      client.send(
          HttpRequest.newBuilder(URI.create(url + "/api/v2/alerts"))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(alert))
              .build(),
          HttpResponse.BodyHandlers.discarding());
    }
    int sender = Integer.parseInt(nextRequest().getRequestURI().getPath().substring(1));
    long killed = System.nanoTime();
    members.get(sender).destroyForcibly().waitFor();
    try (HttpExchange takeover = nextRequest()) {
      System.out.printf(
          "round %d: page arrived %.2f s after its sender was killed%n",
          round, (System.nanoTime() - killed) / 1e9);
      takeover.getRequestBody().readAllBytes();
      takeover.sendResponseHeaders(200, -1);
    }
    members.set(sender, commands.get(sender).start());
  }

  private HttpExchange nextRequest() throws InterruptedException {
    return Objects.requireNonNull(
        requests.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "no page arrived");
  }

  private void awaitReady(String url) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!isReady(url)) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException(url + " did not become ready");
      }
      Thread.sleep(200);
    }
  }

  private boolean isReady(String url) throws InterruptedException {
    try {
      return client
          .send(
              HttpRequest.newBuilder(URI.create(url + "/api/v2/status")).build(),
              HttpResponse.BodyHandlers.ofString())
          .body()
          .contains("\"ready\"");
    } catch (IOException _) {
      return false;
    }
  }

  private static String freeAddress() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return "127.0.0.1:" + socket.getLocalPort();
    }
  }
}
