package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Runs a `per_source` group during a rolling upgrade of two members. Two sources each have a
/// pending and a firing alert throughout, and a third source is excluded.
final class SourceFeatures {
  static final String FILE = "sites.yml";
  static final List<String> ALERTS = List.of("FiringWeb", "FiringDatabase");
  static final String SETTINGS =
      """
      evaluation:
        source_timeout: 1h
        per_source: [{file: sites.yml, labels: [site], matchers: ['site!="old"']}]
      """;

  /// The sums drop `site`, so an alert has it only from its source.
  static final String RULES =
      """
      groups:
        - name: sites
          interval: 1s
          rules:
            - {alert: Pending, expr: 'sum(last_over_time(up[1h]))', for: 1h}
            - {alert: FiringWeb, expr: 'sum(last_over_time(up{job="web"}[1h]))'}
            - {alert: FiringDatabase, expr: 'sum(last_over_time(up{job="database"}[1h]))'}
      """;

  private static final List<String> ACTIVE =
      List.of("Pending eu", "Pending us", "FiringWeb eu", "FiringDatabase us");

  private final Duration timeout;

  /// Each alert, with every start that a member has shown for it.
  private final Set<String> starts = new HashSet<>();

  SourceFeatures(Duration timeout) {
    this.timeout = timeout;
  }

  /// Whether a group of `/api/v1/rules` is one of these.
  static boolean owns(JsonNode group) {
    return group.path("file").asText().contains(FILE);
  }

  void writeSamples(Cluster cluster) {
    AddedFeatures.writeSample(cluster.member(0), "__name__", "up", "job", "web", "site", "eu");
    AddedFeatures.writeSample(cluster.member(0), "__name__", "up", "job", "web", "site", "old");
    AddedFeatures.writeSample(cluster.member(1), "__name__", "up", "job", "database", "site", "us");
  }

  /// The group is evaluated for both sources after `start`, and no timer has restarted.
  void assertRulesRun(Cluster cluster, Instant start) {
    for (Member member : cluster.members()) {
      Waiting.until(
          member.name() + " shows a new evaluation for each source",
          timeout,
          () -> {
            List<JsonNode> alerts = alertsEvaluatedAfter(member, start);
            assertThat(alerts)
                .map(SourceFeatures::name)
                .containsExactlyInAnyOrderElementsOf(ACTIVE);
            alerts.forEach(
                alert -> starts.add(name(alert) + " " + alert.path("activeAt").asText()));
            return true;
          });
    }
    assertThat(starts).hasSameSizeAs(ACTIVE);
  }

  private static List<JsonNode> alertsEvaluatedAfter(Member member, Instant start) {
    return Http.get(member.uri("/api/v1/rules"))
        .required()
        .json()
        .at("/data/groups")
        .valueStream()
        .filter(SourceFeatures::owns)
        .filter(group -> Instant.parse(group.path("lastEvaluation").asText()).isAfter(start))
        .flatMap(group -> group.findParents("activeAt").stream())
        .toList();
  }

  private static String name(JsonNode alert) {
    return alert.at("/labels/alertname").asText() + " " + alert.at("/labels/site").asText();
  }
}
