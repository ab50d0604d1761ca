package tocsin.server.storages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Replays six hours that only a real Prometheus has.
@Tag("peers")
class RemoteReplayTest {
  private static final int MINUTES = 360;
  private static final Instant START =
      Instant.now().minus(Duration.ofDays(1)).truncatedTo(ChronoUnit.HOURS);
  private static final Instant END = START.plus(Duration.ofMinutes(MINUTES));

  /// Prometheus has an outdated `queue:sum`, which the replay must not read.
  private static final String RULES =
      """
      groups:
      - name: queues
        rules:
        - {alert: Long, expr: queue > 10, for: 5m, labels: {limit: '{{ query "limit" | first | value }}'}}
        - {record: 'queue:sum', expr: sum(queue)}
        - {alert: OverLimit, expr: 'queue:sum > on() limit{note!="\\"ü"}'}
        - {alert: Gap, expr: early < 0}
      """;

  @TempDir static Path root;
  private static Process process;
  private static Endpoint prometheus;

  @BeforeAll
  static void startPrometheus() throws Throwable {
    var text = new StringBuilder();
    series(text, "queue{name=\"a\"}", MINUTES, at -> at >= 60 && at < 90);
    series(text, "queue{name=\"b\"}", MINUTES, at -> (at >= 80 && at < 83) || at >= 300);
    series(text, "limit", MINUTES, _ -> true);
    series(text, "queue:sum", MINUTES, _ -> false);
    series(text, "early", MINUTES / 2, _ -> false);
    Files.writeString(root.resolve("samples.txt"), text + "# EOF\n");
    Files.writeString(root.resolve("rules.yml"), RULES);
    Files.writeString(root.resolve("prometheus.yml"), "{}");
    assertThat(
            start("promtool", "tsdb", "create-blocks-from", "openmetrics", "samples.txt", "blocks")
                .waitFor())
        .isZero();
    prometheus = new Endpoint(FreePort.find());
    process =
        start(
            "prometheus",
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=blocks",
            "--web.listen-address=127.0.0.1:" + prometheus.port());
    eventually(() -> prometheus.get("/-/ready"));
  }

  private static void series(StringBuilder text, String name, int minutes, IntPredicate isHigh) {
    for (int at = 0; at <= minutes; at++) {
      long time = START.getEpochSecond() + 60L * at;
      text.append("%s %d %d\n".formatted(name, isHigh.test(at) ? 20 : 1, time));
    }
  }

  private static Process start(String... command) throws IOException {
    return new ProcessBuilder(command)
        .directory(root.toFile())
        .redirectErrorStream(true)
        .redirectOutput(root.resolve(command[0] + ".log").toFile())
        .start();
  }

  @AfterAll
  static void stopPrometheus() {
    process.destroy();
    process.onExit().join();
  }

  @Test
  void theCommandFindsTheSameAlertsByQueriesAndByRemoteRead() throws IOException {
    String read = "read: {urls: ['" + prometheus.url() + "/api/v1/read']}";
    for (String source :
        List.of("--url=" + prometheus.url(), "--tocsin.config=" + config("read", read))) {
      double before = requests();
      assertReport(new ObjectMapper().readTree(replay(0, source, "--format=json")));
      assertThat(requests() - before).as("requests").isLessThan(MINUTES);
    }
  }

  @Test
  void aMemberReplaysEachGroupOnItsStorage() throws Throwable {
    Path config =
        config("query", "query: {language: metricsql, urls: ['" + prometheus.url() + "']}");
    Files.writeString(
        root.resolve("own.yml"),
        "groups: [{name: own, rules: [{alert: Own, expr: queue default 0}]}]");
    Files.writeString(
        config,
        Files.readString(config)
            .replace("[rules.yml]", "[rules.yml, own.yml]")
            .replace("groups: [", "groups: [{group: own, storage: remote}, "));
    try (var site = new Installation(root)) {
      Endpoint member = site.tocsin("member", "--tocsin.config=" + config);
      String range = "{'from':'%s','to':'%s'}".formatted(START, END);
      String id =
          new ObjectMapper()
              .readTree(member.send("POST", "/api/tocsin/v1/replay", range))
              .path("id")
              .asText();
      String path = "/api/tocsin/v1/replay/" + id;
      eventually(() -> assertThat(member.json(path).path("state").asText()).isEqualTo("done"));
      JsonNode report = member.json(path).path("report");
      assertThat(((ArrayNode) report.path("warnings")).remove(0).asText())
          .startsWith("Rule own/Own failed")
          .contains("parse error");
      assertReport(report);
      assertThat(member.json(path).at("/report/after/notifications/firing").asInt()).isEqualTo(4);
      assertThat(member.get("/rules/replay/" + id))
          .contains("OverLimit", "early has no samples", "Rule own/Own failed");
    }
  }

  @Test
  void aServerThatFailsIsNamedAndNotAskedAtEveryEvaluation() throws IOException {
    assertThat(replay(3, "--url=" + prometheus.url() + "/wrong", "--strict"))
        .contains("Rule queues/Long failed", "127.0.0.1:" + prometheus.port(), "status 404")
        .contains("no longer asked");
  }

  /// Only one group is routed to the storage.
  private static Path config(String name, String source) throws IOException {
    return Files.writeString(
        root.resolve(name + ".yml"),
        """
        rule_files: [rules.yml]
        storages: [{name: remote, %s}]
        storage: {groups: [{file: '*/rules.yml', group: queues, storage: remote}]}
        """
            .formatted(source));
  }

  private static String replay(int expectedStatus, String... more) {
    var output = new ByteArrayOutputStream();
    var arguments =
        new ArrayList<>(
            List.of(
                "replay",
                "--from=" + START,
                "--to=" + END,
                "--rules=" + root.resolve("rules.yml")));
    arguments.addAll(List.of(more));
    var errors = new ByteArrayOutputStream();
    int status =
        Cli.runIsolated(
            new Streams(
                InputStream.nullInputStream(),
                new PrintStream(output, true, UTF_8),
                new PrintStream(errors, true, UTF_8)),
            arguments.toArray(String[]::new));
    assertThat(status).as(errors.toString(UTF_8)).isEqualTo(expectedStatus);
    return output.toString(UTF_8);
  }

  private static double requests() throws IOException {
    return prometheus
        .get("/metrics")
        .lines()
        .filter(line -> line.startsWith("prometheus_http_requests_total"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private static void assertReport(JsonNode report) {
    assertThat(report.at("/after/episodes"))
        .extracting(each ->
            "%s %s %s-%s"
                .formatted(
                    each.path("alert").asText(),
                    each.at("/labels/limit").asText("none"),
                    minute(each.path("start")),
                    minute(each.path("end"))))
        .containsExactly(
            "OverLimit none 60-90", "Long 20 65-90", "OverLimit none 300-", "Long 20 305-");
    assertThat(report.path("warnings"))
        .extracting(JsonNode::asText)
        .containsExactly("Missing data: early has no samples in 47% of the range (read by Gap)");
  }

  private static String minute(JsonNode time) {
    return time.isMissingNode()
        ? ""
        : String.valueOf(Duration.between(START, Instant.parse(time.asText())).toMinutes());
  }
}
