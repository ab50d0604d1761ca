package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Moves rules from a real Prometheus, which already sends its alerts and samples to three members.
/// The rules read an hour of samples, so that a scrape that fails under load changes no result.
@Tag("peers")
class MovingRulesTest {
  private static final String DISKS =
      """
      - name: disks
        rules:
        - alert: DiskFull
          expr: last_over_time(disk_full[1h]) == 1
          for: 2s
        - alert: DiskSlow
          expr: last_over_time(disk_full{disk="a"}[1h]) >= 0
          for: 1h
        - record: disk:full:max
          expr: max_over_time(disk_full{disk="b"}[1h]) * 0 + 7
      """;

  private static final String PLANTED =
      """
      - name: planted
        rules:
        - alert: Dropped
          expr: last_over_time(queue_length{queue="debug"}[1h]) > 0
          for: 1h
        - alert: Quiet
          expr: last_over_time(queue_length[1h]) > 1000
        - alert: Join
          expr: last_over_time(disk_full[1h]) + ignoring (disk) group_left sum by (job, instance) (last_over_time(disk_full[1h])) > 9
        - alert: Threshold
          expr: last_over_time(queue_length{queue="mail"}[1h]) > %s
        - alert: Aggregated
          expr: sum(last_over_time(queue_length{queue="mail"}[1h])) > 0
          for: 1h
        - alert: Patient
          expr: last_over_time(queue_length{queue="mail"}[1h]) > 0
          for: %s
        - record: cluster:queue_length:sum
          expr: sum without (queue) (last_over_time(queue_length[1h]))
        - alert: %s
          expr: vector(1) > 2
      """;

  @TempDir Path root;

  private final Endpoint prometheus = new Endpoint(FreePort.find());
  private final List<Runnable> cleanUp = new ArrayList<>();
  private volatile boolean full;

  @AfterEach
  void stop() {
    cleanUp.reversed().forEach(Runnable::run);
  }

  @Test
  void plantedDifferencesGetTheirReasonsAndAGroupGoesLiveWithoutRepeatingAPage() throws Throwable {
    Files.writeString(root.resolve("tocsin.yml"), "{}");
    try (var site = new Installation(root)) {
      List<Endpoint> members = startMembers(site);
      Endpoint first = members.getFirst();
      startPrometheus(first);
      eventually(() ->
          assertThat(prometheus.json("/api/v1/alertmanagers").at("/data/activeAlertmanagers"))
              .isNotEmpty());
      full = true;
      eventually(() -> assertThat(site.pages()).containsExactly("DiskFull firing"));
      Instant slowSince = activeAt(prometheus, "DiskSlow");

      Files.writeString(
          root.resolve("tocsin-rules.yml"),
          "groups:\n" + DISKS + PLANTED.formatted("1", "0s", "OnlyHere"));
      configure(members, "[]");
      for (Endpoint member : members) {
        eventually(() ->
            assertThat(findings(member))
                .containsExactlyInAnyOrder(
                    "DiskFull alert matching",
                    "DiskSlow alert matching",
                    "Quiet rule different dropped_by_remote_write",
                    "Dropped rule different dropped_by_remote_write",
                    "Dropped alert missing dropped_by_remote_write",
                    "Threshold rule different different_expression",
                    "Threshold alert extra different_expression",
                    "Aggregated alert matching",
                    "Patient rule different different_timer",
                    "Patient alert extra different_timer",
                    "cluster:queue_length:sum series different" + " dropped_by_remote_write",
                    "OnlyHere rule extra rule_missing",
                    "OnlyThere rule missing rule_missing"));
      }
      assertThat(check(first, "planted")).isEqualTo(2);
      assertThat(
              first
                  .json("/api/tocsin/v1/explain?filter=alertname%3DThreshold")
                  .path("code")
                  .asText())
          .isEqualTo("rule-shadowed");
      assertThat(first.get("/rules")).contains("In shadow mode");
      assertThat(first.get("/shadow/rules"))
          .contains("dropped by remote write", "Nothing notifies for alerting rules");
      eventually(() -> assertThat(activeAt(first, "DiskSlow")).isEqualTo(slowSince));
      eventually(() -> assertThat(check(first, "disks")).isZero());
      assertThat(sources(first)).containsExactly("prometheus");

      configure(members, "[{group: disks}]");
      eventually(() -> assertThat(sources(first)).containsExactly("tocsin"));
      Files.writeString(
          root.resolve("rules.yml"), "groups:\n" + PLANTED.formatted("100", "1h", "OnlyThere"));
      prometheus.send("POST", "/-/reload", "");
      eventually(() -> assertThat(report(first).findValuesAsText("mode")).contains("moved"));
      site.awaitFlushes(first, "Canary");
      assertThat(site.pages()).containsExactly("DiskFull firing");
      assertThat(activeAt(members.getLast(), "DiskSlow")).isEqualTo(slowSince);

      full = false;
      eventually(
          () -> assertThat(site.pages()).containsExactly("DiskFull firing", "DiskFull resolved"));
    }
  }

  private List<Endpoint> startMembers(Installation site) throws Throwable {
    List<String> mesh = Stream.generate(() -> "127.0.0.1:" + FreePort.find()).limit(3).toList();
    String[] flags =
        Stream.concat(
                Stream.of("--tocsin.config=" + root.resolve("tocsin.yml")),
                mesh.stream().map(peer -> "--cluster.peer=" + peer))
            .toArray(String[]::new);
    var members = new ArrayList<Endpoint>();
    for (String address : mesh) {
      members.add(site.tocsin(new Endpoint(FreePort.find()), "m" + members.size(), address, flags));
    }
    for (Endpoint member : members) {
      eventually(() -> {
        JsonNode cluster = member.json("/api/v2/status").path("cluster");
        assertThat(cluster.path("status").asText()).isEqualTo("ready");
        assertThat(cluster.path("peers")).hasSize(3);
      });
    }
    return members;
  }

  private void configure(List<Endpoint> members, String live) throws IOException {
    Files.writeString(
        root.resolve("tocsin.yml"),
        """
        rule_files: [tocsin-rules.yml]
        evaluation: {interval: 1s, max_settle: 1s}
        shadow_rules:
          servers: [{urls: ['http://127.0.0.1:%d', '%s']}]
          interval: 500ms
          tolerance: 2s
          live: %s
        """
            .formatted(FreePort.find(), prometheus.url(), live));
    for (Endpoint member : members) {
      member.send("POST", "/-/reload", "");
    }
  }

  private void startPrometheus(Endpoint tocsin) throws IOException {
    Files.writeString(
        root.resolve("rules.yml"),
        "groups:\n" + DISKS + PLANTED.formatted("100", "1h", "OnlyThere"));
    Files.writeString(
        root.resolve("prometheus.yml"),
        """
        global:
          scrape_interval: 1s
          evaluation_interval: 1s
          external_labels: {cluster: eu}
        rule_files: [rules.yml]
        scrape_configs: [{job_name: app, static_configs: [{targets: ['127.0.0.1:%d']}]}]
        alerting: {alertmanagers: [{static_configs: [{targets: ['127.0.0.1:%d']}]}]}
        remote_write:
        - url: %s/api/v1/write
          queue_config: {batch_send_deadline: 100ms}
          write_relabel_configs:
          - {regex: unused, action: labeldrop}
          - {source_labels: [queue], regex: debug, action: drop}
          - {source_labels: [__name__], regex: '.+:.+|ALERTS.*', action: drop}
        """
            .formatted(startExporter(), tocsin.port(), tocsin.url()));
    Process process =
        new ProcessBuilder(
                System.getProperty("tocsin.prometheus", "prometheus"),
                "--config.file=" + root.resolve("prometheus.yml"),
                "--storage.tsdb.path=" + root.resolve("prometheus"),
                "--storage.remote.flush-deadline=1s",
                "--rules.alert.resend-delay=1h",
                "--web.enable-lifecycle",
                "--web.external-url=http://prometheus",
                "--web.listen-address=127.0.0.1:" + prometheus.port())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("prometheus.log").toFile())
            .start();
    cleanUp.add(() -> process.destroyForcibly().onExit().join());
  }

  private int startExporter() throws IOException {
    HttpServer exporter =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    exporter.createContext(
        "/",
        exchange -> {
          byte[] body =
              """
              disk_full{disk="a"} %d
              disk_full{disk="b"} 0
              queue_length{queue="mail"} 5
              queue_length{queue="debug"} 3
              """
                  .formatted(full ? 1 : 0)
                  .getBytes(UTF_8);
          exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    exporter.start();
    cleanUp.add(() -> exporter.stop(0));
    return exporter.getAddress().getPort();
  }

  private static JsonNode report(Endpoint member) throws IOException {
    return member.json("/api/tocsin/v1/shadow/rules?since=0s");
  }

  /// The current findings, as `rule subject result reason`.
  private static List<String> findings(Endpoint member) throws IOException {
    var lines = new ArrayList<String>();
    for (JsonNode group : report(member).path("groups")) {
      for (JsonNode rule : group.path("rules")) {
        for (JsonNode finding : rule.path("findings")) {
          lines.add(
              Stream.of(
                      rule.path("name"),
                      finding.path("subject"),
                      finding.path("result"),
                      finding.path("reason"))
                  .map(JsonNode::asText)
                  .collect(Collectors.joining(" "))
                  .strip());
        }
      }
    }
    return lines;
  }

  private static int check(Endpoint member, String group) {
    return Cli.runSilently(
        "shadow",
        "rules",
        "--check",
        "--since=0s",
        "--group=" + group,
        "--alertmanager.url=" + member.url());
  }

  /// Who last sent each alert in the pipeline.
  private static List<String> sources(Endpoint member) throws IOException {
    return member
        .json("/api/v2/alerts")
        .valueStream()
        .map(alert ->
            alert.path("generatorURL").asText().startsWith("http://prometheus")
                ? "prometheus"
                : "tocsin")
        .toList();
  }

  private static Instant activeAt(Endpoint engine, String name) throws IOException {
    List<Instant> starts =
        engine
            .json("/api/v1/alerts")
            .at("/data/alerts")
            .valueStream()
            .filter(alert -> alert.at("/labels/alertname").asText().equals(name))
            .map(alert -> OffsetDateTime.parse(alert.path("activeAt").asText()).toInstant())
            .toList();
    assertThat(starts).hasSize(1);
    return starts.getFirst().truncatedTo(ChronoUnit.MILLIS);
  }
}
