package tocsin.jepsen.oracle;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.net.FreePort;

/// Makes the real senders that scrape the [Exporter] and write to the [LoadBalancer].
record Scraper(Path folder, Duration step, Exporter target, LoadBalancer balancer) {
  static final String REPLICA_LABEL = "prometheus_replica";

  /// The jobs of two sites. Each is also the start of its series' `instance`.
  static final String PUNCTUAL_SITE = "prometheus";

  static final String LAGGING_SITE = "vmagent";

  /// A Prometheus with the default remote write settings.
  Daemon prometheus() throws IOException {
    String name = PUNCTUAL_SITE;
    return prometheus(name, scrapeConfig(name, "{}") + remoteWrite(name, "{}"));
  }

  /// One replica of the HA pair, with the Prometheus Operator's labels. It sends at once, so that
  /// the failover timeout can be short.
  Daemon replica(String name) throws IOException {
    return prometheus(
        name,
        scrapeConfig(
                Exporter.PAIR, "{prometheus: monitoring/main, " + REPLICA_LABEL + ": " + name + "}")
            + remoteWrite(name, "{batch_send_deadline: 200ms}"));
  }

  /// A vmagent with the default remote write settings.
  Daemon vmagent() throws IOException {
    String name = LAGGING_SITE;
    return daemon(
        name,
        Commands.require("vmagent").toString(),
        "-promscrape.config=" + write(name, scrapeConfig(name, "{}")),
        "-remoteWrite.url=" + balancer.url(name),
        "-remoteWrite.tmpDataPath=" + folder.resolve(name),
        "-httpListenAddr=127.0.0.1:" + FreePort.find());
  }

  private Daemon prometheus(String name, String config) throws IOException {
    return daemon(
        name,
        Commands.require("prometheus").toString(),
        "--config.file=" + write(name, config),
        "--storage.tsdb.path=" + folder.resolve(name),
        "--web.listen-address=127.0.0.1:" + FreePort.find());
  }

  private String scrapeConfig(String job, String externalLabels) {
    return """
    global: {scrape_interval: %dms, external_labels: %s}
    scrape_configs:
      - job_name: %s
        metrics_path: /%s
        honor_labels: true
        static_configs: [{targets: ['%s']}]
    """
        .formatted(step.toMillis(), externalLabels, job, job, target.address());
  }

  private String remoteWrite(String name, String queue) {
    return "remote_write: [{url: '%s', queue_config: %s}]\n".formatted(balancer.url(name), queue);
  }

  private Path write(String name, String config) throws IOException {
    return Files.writeString(folder.resolve(name + ".yml"), config);
  }

  private Daemon daemon(String name, String... command) {
    return new Daemon(name, folder.resolve(name + ".log"), List.of(command));
  }
}
