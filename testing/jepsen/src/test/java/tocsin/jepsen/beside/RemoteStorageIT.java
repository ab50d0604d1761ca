package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;
import tocsin.net.FreePort;

/// Rules over real remote storages.
@Tag("peers")
@Jvms(3)
final class RemoteStorageIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int GROUPS = 24;
  private static final Host HOST =
      new Host(
          "127.0.0.1",
          List.of("env", "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1"),
          Optional.empty());
  private static final String GROUP =
      """
      - name: gN
        labels: {instance: gN}
        rules:
        - {record: 'gN:depth', expr: 'sum(last_over_time(depth[1h]))'}
        - {alert: Deep, expr: 'last_over_time(gN:depth[1h]) == 7'}
        - {alert: Waiting, expr: 'last_over_time(depth[1h])', for: 9m}
        - {alert: Fresh, expr: 'last_over_time(fresh[1h])'}
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final String address = "127.0.0.1:" + FreePort.find();

  @Test
  void threeMembersShardRulesOverVictoriaMetricsAndSurviveAKill() throws Exception {
    String settings =
        """
        storages:
        - name: vm
          query: {urls: ["http://ADDRESS/prometheus?extra_label=tenant=x"]}
          write: {url: "http://ADDRESS/api/v1/write?extra_label=tenant=x"}
        storage: {rules: vm, api: vm}
        """;
    String groups =
        IntStream.range(0, GROUPS)
            .mapToObj(i -> GROUP.replace("gN", "g" + i))
            .collect(Collectors.joining());
    try (var storage = victoriaMetrics();
        var sink = new WebhookSink("127.0.0.1");
        var cluster = cluster(3, settings, groups, sink)) {
      start(storage, "/health");
      importSamples("depth{tenant=\"x\"} 7\ndepth{tenant=\"other\"} 100\n");
      cluster.start();
      Member survivor = cluster.member(0);
      Waiting.until(
          "every group fires",
          TIMEOUT,
          () ->
              sink.notificationCount("Deep", "firing") >= GROUPS
                  && pendingSince(survivor).size() == GROUPS);
      awaitSharded(cluster.members());
      List<String> pending = pendingSince(survivor);
      long killedAt = Instant.now().getEpochSecond();

      cluster.member(1).daemon().killHard();
      importSamples("fresh{tenant=\"x\"} 1\n");

      Waiting.until(
          "every group fires again",
          TIMEOUT,
          () -> sink.notificationCount("Fresh", "firing") >= GROUPS);
      awaitSharded(List.of(survivor, cluster.member(2)));
      Waiting.until(
          "no evaluation around the kill is missing",
          TIMEOUT,
          () -> groupsWithoutGap(survivor, killedAt + 6, 8, 4) == GROUPS);
      assertThat(pendingSince(survivor)).isEqualTo(pending);
      assertThat(sink.notificationCount("Deep", "resolved")).isZero();
    }
  }

  @Test
  void rulesOverRemoteReadSeeWhatTheyRecordAndTheirAlertsAreRelabelled() throws Exception {
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            "scrape_configs: [{job_name: self, scrape_interval: 1s, static_configs: [{targets: ['%s']}]}]"
                .formatted(address));
    String settings =
        """
        storages: [{name: central, read: {urls: ["http://ADDRESS/api/v1/read"]}}]
        storage: {rules: central}
        self_scrape: {interval: 1s}
        external_labels: {site: eu}
        alerting:
          alert_relabel_configs:
          - {source_labels: [site], target_label: instance}
          - {source_labels: [alertname], regex: Dropped, action: drop}
        """;
    String groups =
        """
        - name: g
          rules:
          - {alert: Dropped, expr: vector(1)}
          - {alert: LocalSeriesLeaked, expr: 'count({job="tocsin"})'}
          - {record: 'job:up', expr: sum(up)}
          - {alert: Up, expr: 'job:up == 1', for: 2s}
        """;
    try (var storage =
            daemon(
                "prometheus",
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("tsdb"),
                "--web.listen-address=" + address);
        var sink = new WebhookSink("127.0.0.1");
        var cluster = cluster(1, settings, groups, sink)) {
      start(storage, "/-/ready");
      cluster.start();
      Waiting.until(
          "the alert on the recorded series fires",
          TIMEOUT,
          () -> sink.notificationCount("Up", "firing") > 0);
      assertThat(sink.pages())
          .flatExtracting(WebhookSink.Page::alerts)
          .extracting(alert -> alert.name() + " " + alert.instance())
          .containsExactly("Up eu");
    }
  }

  /// The storage, vmagent and the wait for senders have their default settings.
  @Test
  @Tag("soak")
  void anOutageOfQueriesAndWritesLeavesNoFalsePageNoMissedOneAndNoHole() throws Exception {
    String settings =
        """
        storages: [{name: vm, query: {urls: ["http://ADDRESS"]}, write: {url: "http://ADDRESS/api/v1/write"}}]
        storage: {rules: vm, api: vm}
        """;
    String group =
        """
        - name: gN
          interval: 15s
          query_offset: 30s
          labels: {instance: gN}
          rules:
          - {record: 'gN:depth', expr: 'sum(last_over_time(depth[20s]))'}
          - {alert: Silent, expr: 'absent_over_time(depth[20s]) and on () last_over_time(depth[1h])'}
          - {alert: Steady, expr: 'last_over_time(depth[20s]) > 0'}
          - {alert: Incident, expr: 'last_over_time(depth[20s]) > 1', for: 15s}
          - {alert: Recorded, expr: 'gN:depth > 1'}
        """;
    int count = 6;
    String groups =
        IntStream.range(0, count)
            .mapToObj(i -> group.replace("gN", "g" + i))
            .collect(Collectors.joining());
    var depth = new AtomicInteger(1);
    HttpServer exporter = exporter(depth);
    try (var storage = victoriaMetrics();
        var agent = vmagent(exporter);
        var sink = new WebhookSink("127.0.0.1");
        var cluster = cluster(3, settings, groups, sink)) {
      start(storage, "/health");
      agent.start();
      cluster.start();
      Waiting.until(
          "every group fires", TIMEOUT, () -> sink.notificationCount("Steady", "firing") >= count);
      long stoppedAt = Instant.now().getEpochSecond();

      storage.terminate();
      for (int value : List.of(1, 2, 1)) {
        depth.set(value);
        Waiting.pause(Duration.ofMinutes(1));
      }
      start(storage, "/health");

      Waiting.until(
          "the incident has resolved in every group",
          TIMEOUT.multipliedBy(2),
          () ->
              sink.notificationCount("Incident", "resolved") >= count
                  && sink.notificationCount("Recorded", "resolved") >= count);
      Waiting.until(
          "no evaluation around the outage is missing",
          TIMEOUT,
          () -> groupsWithoutGap(cluster.member(0), stoppedAt + 270, 300, 20) == count);
      assertThat(sink.notificationCount("Silent", "firing")).isZero();
      assertThat(sink.notificationCount("Steady", "resolved")).isZero();
      for (String alert : List.of("Steady", "Incident", "Recorded")) {
        assertThat(sink.notificationCount(alert, "firing")).as(alert).isEqualTo(count);
      }
    } finally {
      exporter.stop(0);
    }
  }

  private static HttpServer exporter(AtomicInteger depth) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange
                .getResponseBody()
                .write(("depth " + depth + "\n").getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
    return server;
  }

  private Daemon vmagent(HttpServer exporter) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("vmagent.yml"),
            "scrape_configs: [{job_name: queue, scrape_interval: 5s, static_configs: [{targets: ['127.0.0.1:%d']}]}]"
                .formatted(exporter.getAddress().getPort()));
    return daemon(
        "vmagent",
        "-promscrape.config=" + config,
        "-remoteWrite.url=http://" + address + "/api/v1/write",
        "-remoteWrite.tmpDataPath=" + folder.resolve("vmagent"),
        "-httpListenAddr=127.0.0.1:" + FreePort.find());
  }

  private Daemon victoriaMetrics() {
    return daemon(
        "victoria-metrics",
        "-storageDataPath=" + folder.resolve("vm"),
        "-httpListenAddr=" + address);
  }

  private Daemon daemon(String... command) {
    return new Daemon(command[0], folder.resolve(command[0] + ".log"), List.of(command));
  }

  private void start(Daemon storage, String readyPath) {
    storage.start();
    Waiting.until(
        "the storage is ready",
        TIMEOUT,
        () -> Http.get(URI.create("http://" + address + readyPath)).status() == 200);
  }

  private void importSamples(String text) {
    assertThat(
            Http.post(URI.create("http://" + address + "/api/v1/import/prometheus"), text).status())
        .isEqualTo(204);
  }

  private Cluster cluster(int size, String settings, String groups, WebhookSink sink)
      throws IOException {
    Files.writeString(folder.resolve("rules.yml"), "groups:\n" + groups);
    Path own =
        Files.writeString(
            folder.resolve("tocsin.yml"),
            "rule_files: [rules.yml]\nevaluation: {interval: 2s, query_offset: 0s}\n"
                + settings.replace("ADDRESS", address));
    Path routing =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route: {receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 1s}
            receivers: [{name: pager, webhook_configs: [{url: "%s"}]}]
            """
                .formatted(sink.url()));
    return Cluster.on(
        Collections.nCopies(size, HOST),
        new Product.Tocsin(List.of("--tocsin.config=" + own)),
        folder,
        routing);
  }

  private static void awaitSharded(List<Member> members) {
    Waiting.until(
        "each member owns a share of the groups",
        TIMEOUT,
        () -> {
          var shares = members.stream().mapToLong(RemoteStorageIT::ownedGroups).summaryStatistics();
          return shares.getMin() > 0 && shares.getSum() == GROUPS;
        });
  }

  private static long ownedGroups(Member member) {
    return Http.get(member.uri("/metrics"))
        .required()
        .body()
        .lines()
        .filter(line -> line.matches("tocsin_rule_group_owned.* 1(\\.0)?"))
        .count();
  }

  private static List<String> pendingSince(Member member) {
    return Http.get(member.uri("/api/v1/alerts"))
        .required()
        .json()
        .at("/data/alerts")
        .valueStream()
        .filter(alert -> alert.path("state").asText().equals("pending"))
        .map(alert -> alert.path("labels") + alert.path("activeAt").asText())
        .sorted()
        .toList();
  }

  /// How many groups have all their points of the seconds before `end`. The member forwards the
  /// query.
  private static long groupsWithoutGap(Member member, long end, int seconds, int points) {
    String query =
        URLEncoder.encode("{__name__=~'g.+:depth'}[" + seconds + "s]", StandardCharsets.UTF_8);
    return Http.get(member.uri("/api/v1/query?time=" + end + "&query=" + query))
        .required()
        .json()
        .at("/data/result")
        .valueStream()
        .filter(series -> series.path("values").valueStream().distinct().count() >= points)
        .count();
  }
}
