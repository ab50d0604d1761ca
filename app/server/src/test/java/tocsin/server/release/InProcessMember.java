package tocsin.server.release;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tocsin.net.FreePort;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.wiring.Assembly;

/// A complete member in the test's JVM, on loopback, with a receiver that has no integrations.
/// Quarantine is on, so loading its rule file writes to the data directory.
final class InProcessMember implements AutoCloseable {
  private final Lifecycle lifecycle = new Lifecycle();
  private final int webPort = FreePort.find();
  private final int clusterPort = FreePort.find();

  void start(Path data) throws Exception {
    start(data, "");
  }

  /// @param settings further sections of `tocsin.yml`
  void start(Path data, String settings, String... flags) throws Exception {
    Path config =
        Files.writeString(
            data.resolveSibling("alertmanager.yml"),
            "route: {receiver: none}\nreceivers: [{name: none}]\n");
    Files.writeString(data.resolveSibling("rules.yml"), "groups: []\n");
    Path own =
        Files.writeString(
            data.resolveSibling("tocsin.yml"),
            "rule_files: [rules.yml]\nevaluation: {quarantine: true}\n" + settings);
    var arguments = new ArrayList<>(List.of(flags));
    arguments.addAll(
        List.of(
            "--config.file=" + config,
            "--tocsin.config=" + own,
            "--storage.path=" + data,
            "--storage.samples.retention=100y",
            "--web.external-url=http://tocsin.example",
            "--web.listen-address=127.0.0.1:" + webPort,
            "--cluster.listen-address=127.0.0.1:" + clusterPort));
    var request =
        (CommandLineReader.Request.Serve) CommandLineReader.read(arguments.toArray(String[]::new));
    Assembly.open(request.options(), lifecycle);
  }

  int clusterPort() {
    return clusterPort;
  }

  String get(String path) throws IOException {
    return read(connect(path));
  }

  String get(String path, String tenant) throws IOException {
    URLConnection connection = connect(path);
    connection.setRequestProperty("X-Scope-OrgID", tenant);
    return read(connection);
  }

  /// Waits until the response to a GET contains `text`.
  void await(String path, String text) throws Exception {
    FixtureProcess.await(text + " in " + path, () -> get(path).contains(text));
  }

  private URLConnection connect(String path) throws IOException {
    return URI.create("http://127.0.0.1:" + webPort + path).toURL().openConnection();
  }

  private static String read(URLConnection connection) throws IOException {
    try (InputStream body = connection.getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
