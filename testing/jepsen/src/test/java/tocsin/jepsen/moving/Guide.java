package tocsin.jepsen.moving;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.jepsen.process.Prometheus;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// A reader of the guides to migration and to moving rules, with a directory in which one member
/// runs.
final class Guide implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final Path GUIDES = Path.of(System.getProperty("tocsin.root"), "docs/guides");

  final Endpoints endpoints = new Endpoints();
  private final Path folder;
  private final String address = "127.0.0.1:" + FreePort.find();
  private final List<Daemon> daemons = new ArrayList<>();

  /// Each alert is notified on its own, to the endpoint `/pager`.
  Guide(Path folder) throws IOException {
    this.folder = folder;
    save(
        "alertmanager.yml",
        """
        route: {receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 1s}
        receivers: [{name: pager, webhook_configs: [{url: 'http://%s/pager'}]}]
        """
            .formatted(endpoints.address()));
  }

  private static String text() throws IOException {
    return Files.readString(GUIDES.resolve("migration.md"))
        + "\n## \n"
        + Files.readString(GUIDES.resolve("rollback.md"))
        + "\n## \n"
        + Files.readString(GUIDES.resolve("moving-rules.md"));
  }

  /// The first command with this beginning, from a code block or a sentence.
  static String printed(String beginning) throws IOException {
    return Pattern.compile("(?m)(?:^ *|`)(" + Pattern.quote(beginning) + "[^`\n]*)")
        .matcher(text())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  /// The text under a heading.
  static String section(String heading) throws IOException {
    return text().split(Pattern.quote("\n## " + heading + "\n"), -1)[1].split("\n## ", -1)[0];
  }

  /// The first code block in a language under a heading.
  static String block(String heading, String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
            .matcher(section(heading))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1)
            .stripTrailing()
            .stripIndent()
        + "\n";
  }

  void save(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  /// Replaces the member's address in the guide with the real one.
  String addressed(String text) {
    return text.replace("tocsin:9093", address);
  }

  /// A printed `tocsin` command, to run in the directory.
  List<String> command(String printed) {
    var line = new ArrayList<>(List.of("env", "-C", folder.toString()));
    line.addAll(Launcher.command());
    line.addAll(List.of(addressed(printed).strip().replaceFirst("^tocsin ", "").split(" ", -1)));
    return line;
  }

  /// Starts the member on a free port, and waits until it is ready.
  Daemon start(String printed) {
    var daemon =
        new Daemon(
            "tocsin",
            folder.resolve("tocsin.log"),
            command(
                printed.strip() + " --cluster.listen-address= --web.listen-address=" + address));
    daemons.add(daemon);
    daemon.start();
    Waiting.until("Tocsin is ready", TIMEOUT, () -> Http.get(uri("/-/ready")).status() == 200);
    return daemon;
  }

  /// Starts a real Alertmanager with the member's configuration file.
  Daemon alertmanager(String listen, Path storage) {
    var daemon =
        new Daemon(
            "alertmanager",
            folder.resolve("alertmanager.log"),
            List.of(
                Commands.require("prometheus-alertmanager").toString(),
                "--config.file=" + folder.resolve("alertmanager.yml"),
                "--storage.path=" + storage,
                "--cluster.listen-address=",
                "--web.listen-address=" + listen));
    daemons.add(daemon);
    daemon.start();
    Waiting.until(
        "Alertmanager is ready",
        TIMEOUT,
        () -> Http.get(URI.create("http://" + listen + "/-/ready")).status() == 200);
    return daemon;
  }

  /// Starts a real Prometheus, whose rules are in `NAME/rules.yml`.
  Prometheus prometheus(String name, String rules, String configuration) {
    var server =
        new Prometheus(
            Commands.require("prometheus"), folder.resolve(name), rules, _ -> configuration);
    daemons.add(server.daemon());
    return server.start();
  }

  /// The start of the configuration of one replica, as the Prometheus Operator writes it. It sends
  /// its alerts to the member.
  String replica(int number) {
    return """
    global:
      external_labels: {cluster: eu, prometheus: monitoring/main, prometheus_replica: prometheus-main-%d}
    alerting:
      alertmanagers: [{static_configs: [{targets: ['%s']}]}]
      alert_relabel_configs: [{action: labeldrop, regex: prometheus_replica}]
    """
        .formatted(number, address);
  }

  /// Saves `tocsin.yml`, and reloads the member.
  void reload(String settings) throws IOException {
    save("tocsin.yml", settings);
    Http.post(uri("/-/reload"), "").required();
  }

  URI uri(String path) {
    return URI.create("http://" + address + path);
  }

  @Override
  public void close() {
    // A server would wait for its last remote write if the member stopped first.
    daemons.reversed().forEach(Daemon::close);
    endpoints.close();
  }
}
