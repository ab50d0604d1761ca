package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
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
import tocsin.jepsen.process.Prometheus;
import tocsin.jepsen.process.ServiceAddress;
import tocsin.jepsen.process.Site;
import tocsin.jepsen.process.Volume;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// One member gets a full disk, and then another loses its way to the rules' remote storage. A real
/// Prometheus writes to the cluster through one address, and is that storage too.
@Tag("namespaces")
@Jvms(3)
final class SickMemberIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /// So many that each member has some of each kind.
  private static final int GROUPS = 20;

  private static final String RULES =
      """
      - {name: local%1$d, interval: 2s, rules: [{alert: Local%1$d, expr: 'broken{instance="local"} > 0'}]}
      - {name: remote%1$d, interval: 2s, rules: [{alert: Remote%1$d, expr: 'broken{instance="remote"} > 0'}]}
      """;
  private static final String PROMETHEUS =
      """
      global: {scrape_interval: 1s}
      scrape_configs: [{job_name: host, honor_labels: true, static_configs: [{targets: ['127.0.0.1:%d']}]}]
      remote_write: [{url: '%s/api/v1/write', queue_config: {batch_send_deadline: 500ms}, metadata_config: {send: false}}]
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  @AutoClose private final WebhookSink pager = new WebhookSink("127.0.0.1");
  private final Set<String> broken = ConcurrentHashMap.newKeySet();

  @Test
  void everyIncidentPagesOnce() throws IOException {
    assertThat(Volume.impossible()).as("missing prerequisite").isEmpty();
    HttpServer exporter = exporter();
    try (Cluster cluster = cluster();
        var service =
            new ServiceAddress(
                cluster.members().stream().map(each -> each.place().webPort()).toList());
        var prometheus =
            new Prometheus(
                Prometheus.installed().orElseThrow(),
                folder.resolve("prometheus"),
                "",
                _ -> PROMETHEUS.formatted(exporter.getAddress().getPort(), service.url()));
        var ofSecond = new ServiceAddress(List.of(prometheus.uri("").getPort()))) {
      for (Member member : cluster.members()) {
        useStorage(
            member, member == cluster.member(1) ? ofSecond.url() : prometheus.uri("").toString());
      }
      cluster.member(0).mount();
      cluster.start();
      prometheus.start();
      await(
          cluster,
          "samples arrive",
          () -> get(cluster.member(0), "/api/v1/query?query=broken").contains("local"));
      await(
          cluster,
          "the second member has groups",
          () ->
              get(cluster.member(1), "/metrics")
                  .matches("(?s).*\\ntocsin_rule_group_owned\\{[^}]*;remote[^}]*}" + " 1.*"));

      assertThat(cluster.member(0).volume().fill()).isPositive();
      await(
          cluster,
          "a write fails",
          () -> get(cluster.member(0), "/-/ready").contains("not durable"));
      ofSecond.cut(true);
      await(
          cluster,
          "the member with the full disk steps aside",
          () -> problems(cluster.member(0)).contains("cannot write to its disk"));
      broken.addAll(List.of("local", "remote"));

      await(
          cluster, "all incidents page", () -> pageCounts().stream().allMatch(count -> count > 0));
      // The list is renewed every five seconds, and a new owner can page sooner.
      await(
          cluster,
          "the second member lists why it has stepped aside",
          () -> problems(cluster.member(1)).contains("cannot query the storage central"));
      assertThat(cluster.member(1).daemon().output())
          .containsOnlyOnce("Leaving rules and notifications to the peers");
      assertThat(problems(cluster.member(2))).doesNotContain("stepped_aside");
      assertThat(pageCounts()).containsOnly(1L);
    } finally {
      exporter.stop(0);
    }
  }

  private List<Long> pageCounts() {
    return IntStream.range(0, 2 * GROUPS)
        .mapToObj(i -> (i % 2 == 0 ? "Local" : "Remote") + i / 2)
        .map(name -> pager.notificationCount(name, "firing"))
        .toList();
  }

  private Cluster cluster() throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route: {receiver: pager, group_by: [alertname], group_wait: 1s}
            receivers: [{name: pager, webhook_configs: [{url: '%s'}]}]
            """
                .formatted(pager.url()));
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            IntStream.range(0, GROUPS)
                .mapToObj(RULES::formatted)
                .collect(Collectors.joining("", "groups:\n", "")));
    var site =
        new Site(
            Collections.nCopies(3, Host.LOOPBACK),
            "127.0.0.1",
            (place, log, line, environment) -> {
              var own = new ArrayList<>(line);
              own.add("--tocsin.config=" + folder.resolve(place.name() + ".yml"));
              return new Daemon(place.name(), log, own, environment);
            });
    var product = new Product.Tocsin(List.of("--rules=" + rules));
    return Cluster.of(new Cluster.Plan(product, site, folder, config, 0, false, false));
  }

  private void useStorage(Member member, String url) throws IOException {
    Files.writeString(
        folder.resolve(member.name() + ".yml"),
        """
        storages: [{name: central, query: {urls: ['%s']}}]
        storage: {groups: [{group: 'remote*', storage: central}]}
        evaluation: {query_offset: 0s}
        """
            .formatted(url));
  }

  private HttpServer exporter() throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/metrics",
        exchange -> {
          var text = new StringBuilder();
          for (String host : List.of("local", "remote")) {
            text.append(
                "broken{instance=\"%s\"} %d\n".formatted(host, broken.contains(host) ? 1 : 0));
          }
          // Enough to use up the last page of the WAL soon.
          IntStream.range(0, 300)
              .forEach(i -> text.append("load{n=\"%d\"} %d\n".formatted(i, System.nanoTime())));
          byte[] body = text.toString().getBytes(StandardCharsets.UTF_8);
          try (exchange) {
            exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    server.start();
    return server;
  }

  private static String problems(Member member) {
    return get(member, "/api/tocsin/v1/problems");
  }

  private static String get(Member member, String path) {
    return Http.get(member.uri(path)).body();
  }

  private static void await(Cluster cluster, String what, Callable<Boolean> condition) {
    try {
      Waiting.until(what, TIMEOUT, condition);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + cluster.logs(), e);
    }
  }
}
