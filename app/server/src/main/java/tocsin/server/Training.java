package tocsin.server;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import tocsin.server.cli.Cli;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.flags.CommandLineReader.Request;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.log.LogFormat;
import tocsin.server.log.LogLevel;
import tocsin.server.log.Logging;
import tocsin.server.member.environment.StartException;
import tocsin.server.wiring.Assembly;

/// Training runs for the AOT caches. One starts a temporary member and exercises it, which halves
/// the time of later starts and of their first queries, and lowers the cost of a first storm. The
/// other is [CommandTraining].
final class Training {
  private static final List<String> PAGES =
      List.of(
          "/-/ready",
          "/metrics",
          "/api/v2/status",
          "/api/v2/alerts",
          "/api/v2/alerts/groups",
          "/api/v2/silences",
          "/api/v2/receivers",
          "/api/v1/query?query=up",
          "/api/v1/rules",
          "/api/v1/series?match%5B%5D=up",
          "/api/v1/label/job/values?match%5B%5D=up",
          "/alerts",
          "/silences",
          "/rules",
          "/cluster",
          "/silences/new",
          "/status",
          "/receivers");
  private static final String CONFIG = "route: {receiver: none}\nreceivers: [{name: none}]\n";

  /// Enough notifications to profile delivery.
  private static final int STORM_BATCHES = 40;

  private static final Duration STORM_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration STORM_POLL = Duration.ofMillis(500);

  /// Enough to profile ingestion, because a storm leaves no time for warm-up.
  private static final int BATCHES = 400;

  private static final int BATCH = 64;

  /// Each batch is posted as new alerts and as refreshes.
  private static final int TWICE = 2;

  /// How often each query runs.
  private static final int ROUNDS = 20;

  private Training() {}

  static int run(boolean commandsOnly) {
    Logging.configure(LogLevel.ERROR, LogFormat.LOGFMT);
    try {
      Path folder = Files.createTempDirectory("tocsin-training");
      try {
        if (commandsOnly) {
          CommandTraining.run(folder);
        } else {
          serve(folder);
        }
      } finally {
        delete(folder);
      }
      return 0;
    } catch (IOException | StartException e) {
      System.err.println("tocsin: training failed: " + e.getMessage());
      return 1;
    } catch (InterruptedException e) {
      return 1;
    }
  }

  private static void serve(Path folder) throws IOException, StartException, InterruptedException {
    Path config = Files.writeString(folder.resolve("alertmanager.yml"), CONFIG);
    try (var lifecycle = new Lifecycle()) {
      String base = open(config, folder.resolve("first"), lifecycle, List.of());
      visit(base, config);
      // A member that restarts joins its peers and catches up before it is ready.
      try (var second = new Lifecycle()) {
        open(
            config,
            folder.resolve("second"),
            second,
            List.of("--cluster.peer=" + clusterAddress(base)));
      }
    }
  }

  private static String clusterAddress(String base) throws IOException {
    try (var status = URI.create(base + "/api/v2/status").toURL().openStream()) {
      return new ObjectMapper().readTree(status).at("/cluster/peers/0/address").asText();
    }
  }

  /// Starts a member, and returns its URL.
  private static String open(Path config, Path data, Lifecycle lifecycle, List<String> moreFlags)
      throws StartException, InterruptedException {
    var flags =
        new ArrayList<>(
            List.of(
                "--config.file=" + config,
                "--storage.path=" + data,
                "--web.listen-address=127.0.0.1:0",
                "--cluster.listen-address=127.0.0.1:0",
                "--cluster.settle-timeout=0s"));
    flags.addAll(moreFlags);
    Request request = CommandLineReader.read(flags.toArray(String[]::new));
    if (!(request instanceof Request.Serve(var options))) {
      throw new IllegalStateException("the training's flags were not accepted: " + request);
    }
    return "http://127.0.0.1:" + Assembly.open(options, lifecycle).addresses().getFirst().getPort();
  }

  private static void visit(String base, Path config) throws IOException, InterruptedException {
    try (var client = HttpClient.newHttpClient()) {
      post(client, base, "[{\"labels\":{\"alertname\":\"x\"}}]");
      storm(client, base, config);
      for (int i = 0; i < BATCHES; i++) {
        post(client, base, batch(i / TWICE));
      }
      for (String page : PAGES) {
        client.send(
            HttpRequest.newBuilder(URI.create(base + page)).build(), BodyHandlers.ofByteArray());
      }
      query(client, base);
    }
    // Loads the HTTP client, which subcommands and notifications both use.
    if (Cli.runSilently("alert", "query", "x", "--alertmanager.url=" + base) != 0) {
      throw new IOException("`alert query` failed");
    }
  }

  /// Notifies the member's own inbox of a group for each instance.
  private static void storm(HttpClient client, String base, Path config)
      throws IOException, InterruptedException {
    Files.writeString(
        config,
        """
        route:
          receiver: none
          routes: [{matchers: [severity=critical], receiver: inbox, group_by: [alertname, instance], group_wait: 1s}]
        receivers: [{name: none}, {name: inbox, webhook_configs: [{url: '%s/api/tocsin/v1/inbox'}]}]
        """
            .formatted(base));
    ask(client, base + "/-/reload", "");
    for (int i = 0; i < STORM_BATCHES; i++) {
      post(client, base, batch(i).replace("warning", "critical"));
    }
    var metrics = HttpRequest.newBuilder(URI.create(base + "/metrics")).build();
    String done =
        "alertmanager_notification_latency_seconds_count{integration=\"webhook\"} "
            + STORM_BATCHES * BATCH;
    Instant deadline = Instant.now().plus(STORM_TIMEOUT);
    while (!client.send(metrics, BodyHandlers.ofString()).body().contains(done)) {
      if (Instant.now().isAfter(deadline)) {
        throw new IOException("the notifications were not sent within " + STORM_TIMEOUT);
      }
      Thread.sleep(STORM_POLL);
    }
  }

  private static void query(HttpClient client, String base)
      throws IOException, InterruptedException {
    Instant now = Instant.now();
    byte[] samples = TrainingQueries.samples(now.toEpochMilli());
    client.send(
        HttpRequest.newBuilder(URI.create(base + "/api/v1/write"))
            .header("Content-Encoding", "snappy")
            .header("Content-Type", "application/x-protobuf")
            .POST(BodyPublishers.ofByteArray(samples))
            .build(),
        BodyHandlers.ofByteArray());
    long end = now.getEpochSecond();
    for (int i = 0; i < ROUNDS; i++) {
      for (String each : TrainingQueries.ALL) {
        String form = "query=" + URLEncoder.encode(each, StandardCharsets.UTF_8);
        ask(client, base + "/api/v1/query", form + "&time=" + end);
        String range = "&start=" + (end - 600) + "&end=" + end + "&step=5";
        ask(client, base + "/api/v1/query_range", form + range);
      }
    }
  }

  private static void ask(HttpClient client, String address, String form)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(address))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(form))
            .build();
    var response = client.send(request, BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(form + ": " + response.body());
    }
  }

  private static void post(HttpClient client, String base, String alerts)
      throws IOException, InterruptedException {
    client.send(
        HttpRequest.newBuilder(URI.create(base + "/api/v2/alerts"))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(alerts))
            .build(),
        BodyHandlers.ofByteArray());
  }

  /// Alerts as Prometheus writes them.
  private static String batch(int number) {
    var alerts = new StringJoiner(",", "[", "]");
    for (int i = 0; i < BATCH; i++) {
      alerts.add(
          """
          {"annotations":{"summary":"Disk of node-%3$d is nearly full"},\
          "endsAt":"2100-01-01T00:00:00.000Z","startsAt":"2026-01-01T00:00:00.123Z",\
          "generatorURL":"http://prometheus:9090/graph?g0.expr=up+%%3D%%3D+0\\u0026g0.tab=1",\
          "labels":{"alertname":"Alert%2$d","instance":"node-%1$d-%3$d:9100","job":"node",\
          "severity":"warning"}}\
          """
              .formatted(number, i % TWICE, i));
    }
    return alerts.toString();
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
