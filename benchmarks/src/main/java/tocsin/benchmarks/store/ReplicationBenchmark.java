package tocsin.benchmarks.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.jepsen.process.Cleanup;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.SeriesProto;

/// Measures sample replication on three members: CPU against a release that is fed three times,
/// lag, and the recovery of an empty member. Arguments: directory, the release's launcher, series,
/// minutes of history.
public final class ReplicationBenchmark {
  private static final int STEP_MILLIS = 15_000;
  private static final int BATCH = 2000;
  private static final int MEASURED_SAMPLES = 3_000_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final Cluster cluster;
  private final boolean replicates;
  private final byte[][] labels;
  private final double[] values;
  private final Random random = new Random(5);
  private long timestamp;
  private int requests;
  private int canaries;

  private ReplicationBenchmark(Cluster cluster, boolean replicates, byte[][] labels, int steps) {
    this.cluster = cluster;
    this.replicates = replicates;
    this.labels = labels;
    values = new double[labels.length];
    timestamp = System.currentTimeMillis() - (long) steps * STEP_MILLIS;
  }

  /// Runs the benchmark and prints its results.
  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    byte[][] labels =
        IntStream.range(0, Integer.parseInt(arguments[2]))
            .mapToObj(RemoteWriteLoad::labels)
            .toArray(byte[][]::new);
    int steps = 4 * Integer.parseInt(arguments[3]);
    try (var sink = new WebhookSink("127.0.0.1")) {
      double before;
      try (var cluster =
              cluster(
                  folder.resolve("release"),
                  new Product.Launched(Path.of(arguments[1]), List.of()),
                  sink);
          var _ = new Cleanup(cluster::close)) {
        before = new ReplicationBenchmark(cluster.start(), false, labels, steps).ingestCpuSeconds();
      }
      try (var cluster = cluster(folder.resolve("current"), new Product.Tocsin(List.of()), sink);
          var _ = new Cleanup(cluster::close)) {
        var benchmark = new ReplicationBenchmark(cluster.start(), true, labels, steps);
        double after = benchmark.ingestCpuSeconds();
        System.out.printf(
            "cluster CPU: %.1f s with one URL, %.1f s for the release with three URLs:"
                + " %.2fx%n",
            after, before, after / before);
        System.out.println("replication lag p99: at most " + benchmark.lagP99() + " s");
        benchmark.recover(sink);
      }
    }
  }

  private static Cluster cluster(Path folder, Product product, WebhookSink sink)
      throws IOException {
    Files.createDirectories(folder);
    Path routes =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route: {receiver: sink, group_by: [alertname], group_wait: 0s}
            receivers: [{name: sink, webhook_configs: [{url: '%s'}]}]
            """
                .formatted(sink.url()));
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            IntStream.range(0, 24)
                .mapToObj(i ->
                    "- {name: g"
                        + i
                        + ", interval: 5s, rules: [{alert: A, expr:"
                        + " 'rate(http_requests_total_"
                        + i
                        + "{pod=\"app-0-7d9f8b\"}[2h]) < 0'}]}\n")
                .collect(Collectors.joining("", "groups:\n", "")));
    return Cluster.on(
        Collections.nCopies(3, Host.LOOPBACK),
        product.with(List.of("--rules=" + rules)),
        folder,
        routes);
  }

  /// Measures the second of two equal rounds. The first creates the series and warms up the JVMs.
  private double ingestCpuSeconds() throws IOException {
    int steps = Math.max(1, MEASURED_SAMPLES / labels.length);
    IntStream.range(0, steps).forEach(_ -> write(1));
    double before = cpuSeconds();
    IntStream.range(0, steps).forEach(_ -> write(1));
    return cpuSeconds() - before;
  }

  private double cpuSeconds() throws IOException {
    double seconds = 0;
    for (Member member : cluster.members()) {
      seconds += RemoteWriteLoad.cpuSeconds(Long.toString(member.daemon().pid()));
    }
    return seconds;
  }

  /// Writes the next `steps` samples of every series.
  private void write(int steps) {
    for (int from = 0; from < labels.length; from += BATCH) {
      var message = new ByteOut(1 << 19);
      var series = new ByteOut(1024);
      for (int i = from; i < Math.min(labels.length, from + BATCH); i++) {
        series.clear().raw(labels[i]);
        for (long step = 0; step < steps; step++) {
          values[i] += random.nextInt(50);
          series.raw(RemoteWriteLoad.sample(timestamp + step * STEP_MILLIS, values[i]));
        }
        message.u8(1 << 3 | 2).uvarint(series.size()).raw(series.array(), 0, series.size());
      }
      byte[] body = SeriesProto.compress(message.array(), message.size());
      for (Member member :
          replicates ? List.of(cluster.member(requests++ % 3)) : cluster.members()) {
        Http.postSamples(member.uri("/api/v1/write"), body).required();
      }
    }
    timestamp += (long) steps * STEP_MILLIS;
  }

  private String lagP99() {
    String name = "tocsin_sample_replication_lag_seconds";
    double count = metric(cluster.members(), name + "_count");
    return Stream.of("0.005", "0.025", "0.1", "0.25", "0.5", "1.0", "2.5", "10.0", "+Inf")
        .filter(bound ->
            metric(cluster.members(), name + "_bucket{le=\"" + bound + "\"}") >= 0.99 * count)
        .findFirst()
        .orElseThrow();
  }

  private static double metric(List<Member> members, String prefix) {
    return members.stream()
        .flatMap(member -> Http.get(member.uri("/metrics")).body().lines())
        .filter(line -> line.startsWith(prefix))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private void recover(WebhookSink sink) throws IOException {
    while (timestamp < System.currentTimeMillis()) {
      write(Math.clamp((System.currentTimeMillis() - timestamp) / STEP_MILLIS, 1, 40));
    }
    IntStream.range(0, 20).forEach(_ -> notificationMillis(sink));
    printLatency(
        "at rest", IntStream.range(0, 40).mapToObj(_ -> notificationMillis(sink)).toList());
    Member empty = cluster.member(2);
    empty.daemon().terminate();
    BlockFolders.remove(empty.folder());
    long started = System.nanoTime();
    empty.start();
    empty.awaitReady(TIMEOUT);
    var latencies = new ArrayList<Long>();
    Waiting.until(
        "the copy ends",
        TIMEOUT,
        () -> {
          latencies.add(notificationMillis(sink));
          return metric(List.of(empty), "tocsin_sample_replication_complete") == 1;
        });
    System.out.printf("empty member complete after %.1f s%n", (System.nanoTime() - started) / 1e9);
    Waiting.until(
        "the member evaluates alerting rules",
        TIMEOUT,
        () -> metric(List.of(empty), "prometheus_rule_evaluations_total") > 0);
    System.out.printf(
        "empty member owns rules after %.1f s%n", (System.nanoTime() - started) / 1e9);
    printLatency("during catch-up", latencies);
  }

  private long notificationMillis(WebhookSink sink) {
    String name = "Canary" + canaries++;
    Instant posted = Instant.now();
    Http.post(
            cluster.member(0).uri("/api/v2/alerts"),
            "[{\"labels\":{\"alertname\":\"" + name + "\"}}]")
        .required();
    Supplier<Optional<WebhookSink.Page>> page =
        () ->
            sink.pages().stream()
                .filter(each -> each.alerts().getFirst().name().equals(name))
                .findFirst();
    Waiting.until(name + " is delivered", TIMEOUT, () -> page.get().isPresent());
    return Duration.between(posted, page.get().orElseThrow().at()).toMillis();
  }

  private static void printLatency(String phase, List<Long> millis) {
    List<Long> sorted = millis.stream().sorted().toList();
    System.out.printf(
        "notification latency %s: median %d ms, maximum %d ms, of %d%n",
        phase, sorted.get(sorted.size() / 2), sorted.getLast(), sorted.size());
  }
}
