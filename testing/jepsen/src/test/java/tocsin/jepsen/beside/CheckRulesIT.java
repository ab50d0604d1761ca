package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.jepsen.process.Prometheus;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// `check rules --url` gives the same findings against a real Prometheus and against a member that
/// it writes to.
@Tag("peers")
@Jvms(2)
final class CheckRulesIT {
  private static final String ROUTING =
      """
      route: {receiver: pager, routes: [{matchers: [severity=info], receiver: none}]}
      receivers: [{name: none}, {name: pager, webhook_configs: [{url: SINK}]}]
      """;
  private static final String RULES =
      """
      groups:
      - name: g
        rules:
        - {alert: Sound, expr: up == 0, annotations: {summary: '{{ $labels.instance }}'}}
        - {alert: Typo, expr: upp == 0}
        - {alert: Gauge, expr: 'rate(go_goroutines[5m]) > 1e9'}
        - {alert: Short, expr: 'rate(process_cpu_seconds_total[500ms]) > 1e9'}
        - {alert: Text, expr: sum(up) == 0, annotations: {summary: '{{ $labels.instance }}'}}
        - {alert: Join, expr: up * on(job) sum(up) == 0}
        - {alert: Lost, expr: up == 0, labels: {severity: info}}
        # tocsin:ignore series-missing
        - {alert: Accepted, expr: upp == 1}
      """;

  @TempDir private Path folder;

  private Commands.Outcome check(String... flags) {
    var line = new ArrayList<>(Launcher.command());
    line.addAll(List.of("check", "rules", folder.resolve("rules.yml").toString()));
    line.addAll(List.of(flags));
    return Commands.run(line);
  }

  private Daemon prometheus(int port, SingleMember member) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            """
            global: {scrape_interval: 1s}
            scrape_configs: [{job_name: self, static_configs: [{targets: ['127.0.0.1:%d']}]}]
            remote_write: [{url: '%s', queue_config: {batch_send_deadline: 1s}, metadata_config: {send_interval: 1s}}]
            """
                .formatted(port, member.uri("/api/v1/write")));
    return new Daemon(
        "prometheus",
        folder.resolve("prometheus.log"),
        List.of(
            Prometheus.installed().orElseThrow().toString(),
            "--config.file=" + config,
            "--storage.tsdb.path=" + folder.resolve("tsdb"),
            "--web.listen-address=127.0.0.1:" + port));
  }

  @Test
  void bothServersGiveEachFindingWithItsLine() throws Exception {
    Files.writeString(folder.resolve("rules.yml"), RULES);
    int port = FreePort.find();
    try (var member = new SingleMember(folder, ROUTING);
        Daemon prometheus = prometheus(port, member)) {
      prometheus.start();
      Waiting.until(
          "samples and metadata have arrived",
          Duration.ofMinutes(2),
          () ->
              Http.get(member.uri("/api/v1/metadata?metric=go_goroutines")).body().contains("gauge")
                  && Http.get(
                          member.uri(
                              "/api/v1/query?query=count_over_time(process_cpu_seconds_total%5B5m%5D)%3E3"))
                      .body()
                      .contains("self"));
      for (Commands.Outcome outcome :
          List.of(
              check("--url=" + member.uri("")),
              check("--url=http://127.0.0.1:" + port, "--alertmanager.url=" + member.uri("")))) {
        assertThat(
                outcome
                    .output()
                    .lines()
                    .filter(line -> line.endsWith("]"))
                    .map(line ->
                        line.replaceAll(".*rules.yml:(\\d+): (\\w+): .*\\[(.*)]", "$1 $2 $3"))
                    .distinct())
            .as("%s", outcome)
            .containsExactly(
                "5 error series-missing",
                "6 error rate-of-gauge",
                "7 error window-too-short",
                "8 error template-label-missing",
                "9 error join-mismatch",
                "10 error no-integrations");
        assertThat(outcome.status()).isEqualTo(3);
      }
    }
  }
}
