package tocsin.server.release;

import tocsin.ports.FreePort;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.wiring.Assembly;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// A complete member in the test's JVM, on loopback, with a receiver that has no integrations.
/// Quarantine is on, so loading its rule file writes to the data directory.
final class InProcessMember implements AutoCloseable {
    private final Lifecycle lifecycle = new Lifecycle();
    private final int webPort = FreePort.find();
    private final int clusterPort = FreePort.find();

    void start(Path data) throws Exception {
        Path config =
                Files.writeString(
                        data.resolveSibling("alertmanager.yml"),
                        "route: {receiver: none}\nreceivers: [{name: none}]\n");
        Files.writeString(data.resolveSibling("rules.yml"), "groups: []\n");
        Path own =
                Files.writeString(
                        data.resolveSibling("tocsin.yml"),
                        "rule_files: [rules.yml]\nevaluation: {quarantine: true}\n");
        var request =
                (CommandLineReader.Request.Serve)
                        CommandLineReader.read(
                                "--config.file=" + config,
                                "--tocsin.config=" + own,
                                "--storage.path=" + data,
                                "--storage.samples.retention=100y",
                                "--web.external-url=http://tocsin.example",
                                "--web.listen-address=127.0.0.1:" + webPort,
                                "--cluster.listen-address=127.0.0.1:" + clusterPort);
        Assembly.open(request.options(), lifecycle);
    }

    int clusterPort() {
        return clusterPort;
    }

    String get(String path) throws IOException {
        try (InputStream body =
                URI.create("http://127.0.0.1:" + webPort + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        lifecycle.close();
    }
}
