package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.MainProcess;
import tocsin.server.fixture.Endpoint;
import tocsin.testkit.Await;

/// Members run as processes, because each needs its own environment.
@Tag("long")
class ClusterVariablesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String AS_TEXT =
      """
      {"alertname":"Down","copy":"pod-${OWN}","replica":"pod-${OWN}","site":"eu","zone":"%{OWN}"}\
      """;

  private final List<Process> processes = new ArrayList<>();
  private final int[] meshPorts = {FreePort.find(), FreePort.find()};

  @TempDir Path folder;

  @BeforeEach
  void configure() throws IOException {
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        "{route: {receiver: nobody}, receivers: [{name: nobody}]}");
    Files.writeString(
        folder.resolve("tocsin.yml"),
        """
        rule_files: [rules.yml]
        rule_variables: [OWN]
        external_labels: {site: $SITE, replica: 'pod-${OWN}'}
        problems: {alerts: false}
        """);
    Files.writeString(
        folder.resolve("rules.yml"),
        """
        groups:
        - name: g
          interval: 1s
          rules:
          - alert: Down
            expr: vector(1)
            labels: {zone: '%{OWN}', copy: '{{ $externalLabels.replica }}'}
        """);
  }

  @AfterEach
  void stopAll() {
    processes.forEach(Process::destroy);
    processes.forEach(process -> process.onExit().join());
  }

  private Endpoint start(int member, String value, int... peers) throws IOException {
    var api = new Endpoint(FreePort.find());
    var command =
        new ArrayList<>(
            MainProcess.withHeap(
                "256m",
                "--config.file=alertmanager.yml",
                "--tocsin.config=tocsin.yml",
                "--storage.path=data" + member,
                "--web.listen-address=127.0.0.1:" + api.port(),
                "--cluster.listen-address=127.0.0.1:" + meshPorts[member]));
    for (int peer : peers) {
      command.add("--cluster.peer=127.0.0.1:" + meshPorts[peer]);
    }
    var builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(value + ".log").toFile());
    builder.environment().put("SITE", "eu");
    builder.environment().put("OWN", value);
    processes.add(builder.start());
    Await.eventually(TIMEOUT, () -> api.get("/-/ready"));
    return api;
  }

  private static List<String> alerts(Endpoint api) throws IOException {
    return api.json("/api/v2/alerts")
        .valueStream()
        .map(alert -> alert.path("labels"))
        .map(JsonNode::toString)
        .toList();
  }

  private static void awaitEvaluation(Endpoint api) {
    Await.eventually(
        TIMEOUT, () -> assertThat(api.get("/api/v1/rules")).contains("\"health\":\"ok\""));
    Await.eventually(TIMEOUT, () -> assertThat(alerts(api)).isNotEmpty());
  }

  @Test
  void anAlertKeepsItsLabelsOnEveryMemberAndAfterARestart() throws IOException {
    start(0, "first", 0, 1);
    Endpoint second = start(1, "second", 0, 1);
    awaitEvaluation(second);
    assertThat(alerts(second)).containsExactly(AS_TEXT);
    Await.eventually(
        TIMEOUT,
        () ->
            assertThat(second.get("/api/tocsin/v1/problems"))
                .contains("${OWN} is not expanded", "%{OWN} is not expanded"));

    stopAll();
    Endpoint alone = start(1, "third", 0, 1);
    awaitEvaluation(alone);

    assertThat(alerts(alone)).containsExactly(AS_TEXT);
    assertThat(alone.get("/api/v1/status/config")).contains("pod-${OWN}");
  }

  @Test
  void aLaterDifferenceAppliesNoFileThatWasNotReloaded() throws IOException {
    Endpoint first = start(0, "first");
    awaitEvaluation(first);
    assertThat(alerts(first)).singleElement().asString().contains("pod-first");
    Files.writeString(
        folder.resolve("rules.yml"), "  - {alert: New, expr: up}\n", StandardOpenOption.APPEND);

    start(1, "second", 0);

    Await.eventually(
        TIMEOUT, () -> assertThat(first.get("/api/v1/status/config")).contains("pod-${OWN}"));
    assertThat(first.get("/api/v1/rules")).doesNotContain("New");
  }
}
