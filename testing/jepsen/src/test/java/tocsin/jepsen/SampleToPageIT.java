package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.process.WebhookSink.NotifiedAlert;
import tocsin.jepsen.process.WriteRequest;

/// The one real process of the quick tests: the launcher starts the packaged jars, and a sample
/// becomes a page. [MainJobIT] has three members and a real Prometheus.
@Jvms(1)
class SampleToPageIT {
  private static final String ROUTING =
      """
      route: {receiver: pager, group_wait: 0s, group_interval: 1s}
      receivers: [{name: pager, webhook_configs: [{url: '%s'}]}]
      """;
  private static final String RULES =
      """
      groups:
        - name: disks
          interval: 1s
          rules: [{alert: DiskFull, expr: disk_used_ratio > 0.9}]
      """;

  @AutoClose private final WebhookSink pager = new WebhookSink("127.0.0.1");

  @Test
  void aSamplePagesAndTheNextOneResolves(@TempDir Path folder) throws IOException {
    Path config = Files.writeString(folder.resolve("routes.yml"), ROUTING.formatted(pager.url()));
    Path rules = Files.writeString(folder.resolve("rules.yml"), RULES);
    var product = new Product.Tocsin(List.of("--rules=" + rules));

    try (var cluster = Cluster.on(List.of(Host.LOOPBACK), product, folder, config)) {
      cluster.start();
      writeAndAwait(cluster, 0.95, "firing");
      writeAndAwait(cluster, 0.5, "resolved");
    }

    assertThat(pager.pages())
        .flatExtracting(WebhookSink.Page::alerts)
        .extracting(NotifiedAlert::name, NotifiedAlert::instance, NotifiedAlert::status)
        .containsExactly(tuple("DiskFull", "db1", "firing"), tuple("DiskFull", "db1", "resolved"));
  }

  private void writeAndAwait(Cluster cluster, double value, String status) {
    long now = System.currentTimeMillis();
    var request =
        new WriteRequest().add(now, value, "__name__", "disk_used_ratio", "instance", "db1");
    Http.postSamples(cluster.member(0).uri("/api/v1/write"), request.body()).required();
    try {
      Waiting.until(
          "the alert is notified as " + status,
          Duration.ofMinutes(1),
          () -> pager.notificationCount("DiskFull", status) > 0);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + cluster.logs(), e);
    }
  }
}
