package tocsin.jepsen.oracle;

import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Prometheus;
import tocsin.ports.FreePort;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A real Prometheus that scrapes the [Exporter] every second.
record Scraper(Daemon daemon, int port) implements AutoCloseable {
    /// Starts one that evaluates the rules itself.
    static Scraper oracle(Path folder, Exporter target, Path rules) throws IOException {
        return start(folder, "oracle", target, "rule_files: ['" + rules + "']");
    }

    /// Starts one replica of the HA pair that writes to the cluster.
    static Scraper replica(Path folder, String name, Exporter target, LoadBalancer balancer)
            throws IOException {
        return start(
                folder,
                name,
                target,
                "remote_write: [{url: '"
                        + balancer.url()
                        + "', queue_config: {batch_send_deadline: 200ms, max_shards: 1}}]");
    }

    private static Scraper start(Path folder, String name, Exporter target, String section)
            throws IOException {
        Path config =
                Files.writeString(
                        folder.resolve(name + ".yml"),
                        """
                        global:
                          scrape_interval: 1s
                          external_labels: {prometheus_replica: %s}
                        scrape_configs:
                          - job_name: services
                            static_configs: [{targets: ['%s']}]
                        %s
                        """
                                .formatted(name, target.address(), section));
        Path program =
                Prometheus.installed()
                        .orElseThrow(() -> new IOException("prometheus is not installed"));
        int port = FreePort.find();
        var daemon =
                new Daemon(
                        name,
                        folder.resolve(name + ".log"),
                        List.of(
                                program.toString(),
                                "--config.file=" + config,
                                "--storage.tsdb.path=" + folder.resolve(name),
                                "--web.enable-lifecycle",
                                "--web.listen-address=127.0.0.1:" + port));
        daemon.start();
        return new Scraper(daemon, port);
    }

    URI uri(String path) {
        return URI.create("http://127.0.0.1:" + port + path);
    }

    @Override
    public void close() {
        daemon.close();
    }
}
