package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// Runs the rules and the dashboard of `deploy/monitoring` against a member's own metrics.
@Tag("peers")
@Jvms(3)
class MonitoringIT {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final Path FILES = ROOT.resolve("deploy/monitoring");
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static Daemon member;
  private static Daemon peer;
  private static String url;

  /// Uses the manual's heartbeat route, a default receiver that fails, a team and a storage.
  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    String address = "127.0.0.1:" + FreePort.find();
    String mesh = "127.0.0.1:" + FreePort.find();
    url = "http://" + address;
    String manual = Files.readString(ROOT.resolve("docs/guides/monitoring.md"));
    String routing =
        matches("# alertmanager.yml[^`]*", manual)
            .getFirst()
            .replace("https://heartbeat.example.org/ping", url + "/api/tocsin/v1/inbox")
            .replace("route:", "route:\n  group_wait: 0s")
            .replace(
                "name: default",
                "{name: default, webhook_configs: [{url: '" + url + "/missing'}]}");
    String settings =
        """
        self_scrape: {interval: 1s}
        evaluation: {interval: 1s, query_offset: 0s}
        scopes: {label: namespace, teams: {shop: {limits: {max_alerts: 10}}}}
        storages: [{name: remote, query: {urls: ['%1$s']}, write: {url: '%1$s/api/v1/write'}}]
        """
            .formatted(url);
    String rules =
        """
        groups:
          - name: input
            rules:
              - {record: up, expr: vector(1), labels: {job: node}}
              - {alert: Undeliverable, expr: vector(1)}
        """;
    member =
        new Daemon(
            "member",
            folder.resolve("log"),
            tocsin(
                "--config.file=" + Files.writeString(folder.resolve("alertmanager.yml"), routing),
                "--tocsin.config=" + Files.writeString(folder.resolve("tocsin.yml"), settings),
                "--rules=" + Files.writeString(folder.resolve("rules.yml"), rules),
                "--rules=" + FILES.resolve("alerts.yml"),
                "--rules=" + FILES.resolve("heartbeat.yml"),
                "--storage.path=" + folder.resolve("data"),
                "--web.listen-address=" + address,
                "--cluster.listen-address=" + mesh));
    member.start();
    // Some metrics have a series only for each peer. This one has no rules and sends nothing.
    Path silent =
        Files.writeString(
            folder.resolve("peer.yml"), "{route: {receiver: nobody}, receivers: [{name: nobody}]}");
    peer =
        new Daemon(
            "peer",
            folder.resolve("peer-log"),
            tocsin(
                "--config.file=" + silent,
                "--storage.path=" + folder.resolve("peer-data"),
                "--web.listen-address=127.0.0.1:" + FreePort.find(),
                "--cluster.listen-address=127.0.0.1:" + FreePort.find(),
                "--cluster.peer=" + mesh));
    peer.start();
  }

  @AfterAll
  static void stop() {
    peer.close();
    member.close();
  }

  @Test
  void ruleTestsPassInTocsinAndPromtool() {
    String tests = FILES.resolve("alerts.test.yml").toString();
    assertThat(Commands.run(tocsin("test", "rules", tests)).required()).contains("SUCCESS");
    assertThat(Commands.run(List.of("promtool", "test", "rules", tests)).required())
        .contains("SUCCESS");
  }

  @Test
  void everyAlertHasATestAndARunbook() throws IOException {
    String tests = read("alerts.test.yml");
    String runbooks = Files.readString(ROOT.resolve("docs/guides/problems.md"));
    assertThat(matches("(?<=alert: )\\w+", read("alerts.yml")))
        .isNotEmpty()
        .allSatisfy(name -> {
          assertThat(tests).contains("alertname: " + name + "\n");
          assertThat(runbooks).contains("## " + name + "\n");
        });
  }

  @Test
  void everyMetricInTheRulesExists() throws IOException {
    List<String> metrics = matches("\\w+(?=\\{job=)", read("alerts.yml"));
    assertThat(metrics).isNotEmpty();
    metrics.forEach(metric -> awaitData(metric + "{job='tocsin'}"));
  }

  @Test
  void everyDashboardQueryReturnsData() throws IOException {
    JsonNode dashboard = Http.parse(read("dashboard.json"));
    List<String> panels = dashboard.findValuesAsText("expr");
    List<String> variables =
        matches("(?<=label_values\\()[^,]+", dashboard.findValuesAsText("query").toString());
    assertThat(List.of(panels, variables)).noneMatch(List::isEmpty);
    Stream.concat(panels.stream(), variables.stream())
        .map(query -> query.replace("$job", "tocsin").replace("$instance", ".+"))
        .forEach(query -> awaitData(query.replace("$__rate_interval", "1m")));
  }

  @Test
  void theHeartbeatReachesItsReceiver() {
    URI inbox = URI.create(url + "/api/tocsin/v1/inbox");
    Waiting.until(
        "a heartbeat arrives", TIMEOUT, () -> Http.get(inbox).body().contains("TocsinHeartbeat"));
  }

  private static void awaitData(String query) {
    URI request =
        URI.create(url + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8));
    Waiting.until(
        query + " returns data",
        TIMEOUT,
        () -> !Http.get(request).json().at("/data/result").isEmpty());
  }

  private static List<String> tocsin(String... arguments) {
    return Stream.concat(Launcher.command().stream(), Stream.of(arguments)).toList();
  }

  private static String read(String file) throws IOException {
    return Files.readString(FILES.resolve(file));
  }

  private static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(MatchResult::group).toList();
  }
}
