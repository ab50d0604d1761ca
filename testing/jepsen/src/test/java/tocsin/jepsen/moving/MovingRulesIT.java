package tocsin.jepsen.moving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Prometheus;
import tocsin.jepsen.process.Waiting;

/// Follows the guide to moving rules through shadow mode, with a real HA pair. Its files and
/// commands are used as they are printed, except for their addresses.
@Tag("peers")
@Tag("long")
@Jvms(2)
final class MovingRulesIT {
  private static final String DISKS =
      "- {name: disks, interval: 15s, rules: [{alert: DiskFull, expr: disk_used > 0.9}]}\n";
  private static final String QUEUES =
      "- {name: queues, interval: 15s, rules: [{alert: QueueLong, expr: queue_length >"
          + " 100}]}\n";

  /// The mistake that the guide's report shows.
  private static final String MISTAKE =
      ", write_relabel_configs: [{source_labels: [queue], regex: debug, action: drop}]}]";

  private static final String REST =
      """
      rule_files: [rules.yml]
      scrape_configs:
        - job_name: app
          scrape_interval: 5s
          static_configs: [{targets: ['%s']}]
          metric_relabel_configs: [{action: labeldrop, regex: job|instance}]
      """;

  @TempDir private Path folder;
  private final List<Prometheus> pair = new ArrayList<>();

  @Test
  void aGroupMovesWithoutARepeatedPage() throws IOException {
    try (var guide = new Guide(folder)) {
      sendTheSamples(guide);

      guide.save("rules/rules.yml", "groups:\n" + DISKS + QUEUES);
      guide.reload(withPair(Guide.block("Compare first", "yaml")));
      List<String> console = Guide.block("Read the report", "console").lines().toList();
      Waiting.until(
          "the report is as printed",
          Guide.TIMEOUT,
          () -> {
            JsonNode counts =
                Http.get(guide.uri("/api/tocsin/v1/shadow/rules")).json().path("counts");
            assertThat(counts.path("matching").asInt()).as("%s", counts).isEqualTo(2);
            assertThat(counts.path("undecided").asInt()).as("%s", counts).isZero();
            Commands.Outcome report = Commands.run(guide.command(console.getFirst().substring(2)));
            assertThat(timeless(report.required()).lines())
                .containsExactlyElementsOf(
                    console.stream().skip(1).map(MovingRulesIT::timeless).toList());
            assertThat(report.complaints()).doesNotContain("Warning", "Note");
            return true;
          });

      String check =
          Pattern.compile("`(tocsin shadow rules .*?)`")
              .matcher(Guide.section("Switch a group"))
              .results()
              .findFirst()
              .orElseThrow()
              .group(1);
      Commands.run(guide.command(check)).required();
      guide.reload(withPair(Guide.block("Switch a group", "yaml")));
      awaitMode(guide, "live");
      for (int i = 0; i < pair.size(); i++) {
        guide.save("prometheus-" + i + "/rules.yml", "groups:\n" + QUEUES);
        Http.post(pair.get(i).uri("/-/reload"), "").required();
      }
      awaitMode(guide, "moved");

      expose(guide, 0.5);
      Waiting.until("both alerts are resolved", Guide.TIMEOUT, () -> statuses(guide).size() >= 4);
      assertThat(statuses(guide)).containsExactly("firing", "firing", "resolved", "resolved");
    }
  }

  private void sendTheSamples(Guide guide) throws IOException {
    expose(guide, 0.95);
    guide.save("tocsin.yml", "{}");
    guide.start("tocsin --config.file=alertmanager.yml --tocsin.config=tocsin.yml");
    String printed = guide.addressed(Guide.block("1. Send the samples", "yaml"));
    for (int i = 0; i < 2; i++) {
      String own =
          guide.replica(i)
              + printed.replace("}]", MISTAKE)
              + REST.formatted(guide.endpoints.address());
      pair.add(guide.prometheus("prometheus-" + i, "groups:\n" + DISKS + QUEUES, own));
    }
    // The comparison looks an interval back, as a reader's servers have long been running.
    String query =
        "/api/v1/query?query=" + URLEncoder.encode("disk_used offset 20s", StandardCharsets.UTF_8);
    Waiting.until(
        "the pair has paged and sent samples",
        Guide.TIMEOUT,
        () ->
            statuses(guide).size() == 2
                && Stream.of(
                        guide.uri(query), pair.getFirst().uri(query), pair.getLast().uri(query))
                    .allMatch(uri -> Http.get(uri).json().at("/data/result").size() == 2));
  }

  private static void expose(Guide guide, double used) {
    guide.endpoints.expose(
        "/metrics",
        """
        disk_used{disk="a"} %1$s
        disk_used{disk="b"} %1$s
        queue_length{queue="orders"} 1
        queue_length{queue="debug"} 1
        """
            .formatted(used));
  }

  private String withPair(String settings) {
    return settings
        .replace("http://prometheus-0:9090", pair.getFirst().uri("").toString())
        .replace("http://prometheus-1:9090", pair.getLast().uri("").toString());
  }

  private static String timeless(String text) {
    return text.replaceAll("since \\S+", "since").replaceAll("(?m) +$", "");
  }

  private static void awaitMode(Guide guide, String mode) {
    Waiting.until(
        "the mode is " + mode,
        Guide.TIMEOUT,
        () ->
            Http.get(guide.uri("/api/tocsin/v1/shadow/rules?group=disks"))
                .json()
                .at("/groups/0/mode")
                .asText()
                .equals(mode));
  }

  private static List<String> statuses(Guide guide) {
    return guide.endpoints.posted("/pager").stream()
        .map(page -> page.path("status").asText())
        .toList();
  }
}
