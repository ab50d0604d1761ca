package tocsin.jepsen.moving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Prometheus;
import tocsin.jepsen.process.Waiting;

/// Follows the three steps of the guide to moving rules with a real pair that has the Prometheus
/// Operator's labels, and then lets the rules query that pair. The member has no other settings.
@Tag("peers")
@Tag("long")
@Jvms(2)
final class ShortPathIT {
  private static final String ALERTS =
      """
      - name: shop
        interval: 2s
        rules:
        - {alert: PoolExhausted, expr: 'pool{state="busy"} / ignoring (state) sum by (job, instance) (pool) > 0.8', for: 10s}
        - {alert: PoolsBusy, expr: 'sum(pool{state="busy"}) > 50', for: 10s}
        - {alert: JobBusy, expr: 'job:busy:sum / sum by (job) (pool) > 0.5', for: 10s}
        - {alert: TargetWithoutPool, expr: 'up unless count by (job, instance) (pool)', for: 10s}
        - {alert: CountedTwice, expr: 'count(up) > 2 or count(job:busy:sum) > 1 or count(busy:twice) > 2', for: 10s}
      """;
  private static final String RECORDS =
      """
      - name: records
        interval: 2s
        rules:
        - {record: 'job:busy:sum', expr: 'sum by (job) (pool{state="busy"})'}
        - {record: 'busy:twice', expr: 'pool{state="busy"} * 2'}
      """;
  private static final String TARGETS =
      """
      rule_files: [rules.yml]
      scrape_configs:
        - job_name: web
          scrape_interval: 2s
          static_configs:
            - {targets: ['%1$s'], labels: {instance: web-1, __metrics_path__: /1}}
            - {targets: ['%1$s'], labels: {instance: web-2, __metrics_path__: /2}}
      """;
  private static final List<String> FIRING = List.of("JobBusy", "PoolExhausted", "PoolsBusy");

  @TempDir private Path folder;
  private final List<Prometheus> pair = new ArrayList<>();

  @Test
  void theSameAlertsPageOnce() throws IOException {
    try (var guide = new Guide(folder)) {
      expose(guide, "/1", 90);
      expose(guide, "/2", 10);
      guide.save("tocsin.yml", "{}");
      guide.start("tocsin --config.file=alertmanager.yml --tocsin.config=tocsin.yml");
      String sends =
          guide.addressed(Guide.block("1. Send the samples", "yaml"))
              + TARGETS.formatted(guide.endpoints.address());
      for (int i = 0; i < 2; i++) {
        pair.add(
            guide.prometheus(
                "prometheus-" + i, "groups:\n" + RECORDS + ALERTS, guide.replica(i) + sends));
      }
      Waiting.until(
          "the pair has paged",
          Guide.TIMEOUT,
          () -> pages(guide, "firing").size() == FIRING.size());

      guide.save("rules/rules.yml", "groups:\n" + RECORDS + ALERTS);
      guide.reload(Guide.block("2. Pass the rule files", "yaml"));
      awaitTheAlertsOfThePair(guide);

      for (int i = 0; i < 2; i++) {
        guide.save("prometheus-" + i + "/rules.yml", "groups:\n" + RECORDS);
        Http.post(pair.get(i).uri("/-/reload"), "").required();
      }
      guide.save("rules/rules.yml", "groups:\n" + ALERTS);
      guide.reload(
          Guide.block("Without remote write", "yaml")
              .replace("{cluster: eu}", "{cluster: eu, prometheus: monitoring/main}")
              .replace("http://prometheus-0:9090", pair.getFirst().uri("").toString())
              .replace("http://prometheus-1:9090", pair.getLast().uri("").toString()));
      awaitTheAlertsOfThePair(guide);
      assertThat(pages(guide, "resolved")).isEmpty();

      expose(guide, "/1", 10);
      Waiting.until(
          "the alerts are resolved",
          Guide.TIMEOUT,
          () -> pages(guide, "resolved").size() >= FIRING.size());
      assertThat(pages(guide, "firing"))
          .extracting(labels -> labels.path("alertname").asText())
          .containsExactlyInAnyOrderElementsOf(FIRING);
      assertThat(pages(guide, "resolved"))
          .containsExactlyInAnyOrderElementsOf(pages(guide, "firing"));
    }
  }

  private static void expose(Guide guide, String path, int busy) {
    guide.endpoints.expose(
        path, "pool{state=\"busy\"} %d\npool{state=\"idle\"} 10\n".formatted(busy));
  }

  /// Waits until every rule has run for some time without an error.
  private static void awaitTheAlertsOfThePair(Guide guide) {
    Instant settled = Instant.now().plusSeconds(6);
    Waiting.until(
        "the member has the alerts of the pair",
        Guide.TIMEOUT,
        () -> {
          JsonNode groups = Http.get(guide.uri("/api/v1/rules")).json();
          assertThat(groups.findValuesAsText("health")).as("%s", groups).containsOnly("ok");
          assertThat(groups.findValuesAsText("lastEvaluation"))
              .allMatch(time -> Instant.parse(time).isAfter(settled));
          JsonNode alerts = Http.get(guide.uri("/api/v1/alerts")).json();
          assertThat(alerts.findValuesAsText("state")).containsOnly("firing");
          assertThat(alerts.findValues("labels"))
              .containsExactlyInAnyOrderElementsOf(pages(guide, "firing"));
          return true;
        });
  }

  /// The labels of the notified alerts.
  private static List<JsonNode> pages(Guide guide, String status) {
    return guide.endpoints.posted("/pager").stream()
        .filter(page -> page.path("status").asText().equals(status))
        .map(page -> page.path("commonLabels"))
        .toList();
  }
}
