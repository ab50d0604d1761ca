package tocsin.jepsen.moving;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Prometheus;
import tocsin.jepsen.process.Waiting;

/// Three real Prometheus servers write to a member that runs their rule file for each source.
/// Shadow mode finds no difference, and then the member sends the union of their alerts.
@Tag("peers")
@Jvms(2)
final class PerSourceIT {
  private static final String RULES =
      """
      groups:
      - name: site
        interval: 1s
        rules:
        - {record: 'job:busy:ratio', expr: 'sum by (job) (pool{state="busy"}) / sum by (job) (pool)'}
        - {record: 'all:pool:sum', expr: sum(pool)}
        - alert: PoolExhausted
          expr: pool{state="busy"} / ignoring(state) sum by (job, instance) (pool) > 0.8
          annotations: {summary: '{{ $labels.instance }} in {{ $externalLabels.cluster }}'}
        - alert: FewTargets
          expr: count(up) < 2
          for: 2s
          annotations: {summary: '{{ query "count(up)" | first | value }} left'}
        - {alert: NoDatabase, expr: 'absent(pool{job="db"})'}
        - {alert: JobBusy, expr: 'job:busy:ratio > 0.8'}
        - {alert: Large, expr: 'all:pool:sum > 55'}
      """;

  /// The targets of each source. The name of a target begins with its job.
  private static final Map<String, List<String>> TARGETS =
      Map.of(
          "eu",
          List.of("db-1", "web-1"),
          "us",
          List.of("web-1"),
          "ap",
          List.of("db-1", "db-2", "web-2"));

  @TempDir private Path folder;
  private final Map<String, Prometheus> servers = new TreeMap<>();

  @Test
  void theMemberSendsExactlyTheAlertsOfItsSources() throws IOException {
    try (var guide = new Guide(folder)) {
      TARGETS.forEach((source, targets) -> targets.forEach(name -> pool(guide, source, name, 10)));
      pool(guide, "eu", "db-1", 90);
      guide.save("tocsin.yml", "{}");
      guide.start("tocsin --config.file=alertmanager.yml --tocsin.config=tocsin.yml");
      TARGETS.keySet().forEach(source -> servers.put(source, server(guide, source)));

      // Rules that began before the first scrapes would alert on their absence.
      Waiting.until(
          "all series have arrived",
          Guide.TIMEOUT,
          () -> values(guide.uri(""), "{__name__=~'up|pool'}").size() == 18);

      String settings = Guide.block("Several servers", "yaml");
      guide.save("sites/site.yml", RULES);
      for (Map.Entry<String, Prometheus> server : servers.entrySet()) {
        guide.save(server.getKey() + "/rules.yml", RULES);
        Http.post(server.getValue().uri("/-/reload"), "").required();
      }
      guide.reload(settings + shadowRules());
      awaitMatchingReport(guide);
      assertThat(guide.endpoints.posted("/pager")).isEmpty();

      guide.reload(settings);
      awaitSame(
          guide,
          "PoolExhausted eu",
          "JobBusy eu",
          "FewTargets us",
          "NoDatabase us",
          "Large eu",
          "Large ap");

      pool(guide, "eu", "db-1", 20);
      pool(guide, "ap", "db-2", 50);
      awaitSame(guide, "PoolExhausted ap", "FewTargets us", "NoDatabase us", "Large ap");
    }
  }

  private static void pool(Guide guide, String source, String target, int busy) {
    // Only one series changes, so that no side can see half of a change.
    guide.endpoints.expose(
        "/" + source + "/" + target,
        "pool{state=\"busy\"} %d\npool{state=\"idle\"} 10\n".formatted(busy));
  }

  private static Prometheus server(Guide guide, String source) {
    String address = guide.endpoints.address();
    String targets =
        TARGETS.getOrDefault(source, List.of()).stream()
            .map(name ->
                "{targets: ['%s'], labels: {__metrics_path__: /%s/%s, job: %s, instance: %s}}"
                    .formatted(address, source, name, name.substring(0, name.indexOf('-')), name))
            .collect(Collectors.joining(", "));
    return guide.prometheus(
        source,
        "groups: []",
        """
        global: {scrape_interval: 5s, external_labels: {cluster: %s}}
        rule_files: [rules.yml]
        scrape_configs: [{job_name: all, static_configs: [%s]}]
        alerting: {alertmanagers: [{static_configs: [{targets: ['%s']}]}]}
        remote_write:
          - url: %s
            queue_config: {batch_send_deadline: 200ms}
            write_relabel_configs:
              - {source_labels: [__name__], regex: '.+:.+|ALERTS.*', action: drop}
        """
            .formatted(source, targets, address, guide.uri("/api/v1/write")));
  }

  private String shadowRules() {
    return servers.values().stream()
        .map(server -> "{urls: ['" + server.uri("") + "']}")
        .collect(
            Collectors.joining(
                ", ", "shadow_rules: {interval: 1s, tolerance: 2s, servers: [", "]}\n"));
  }

  private static void awaitMatchingReport(Guide guide) {
    Waiting.until(
        "the report matches",
        Guide.TIMEOUT,
        () -> {
          JsonNode report = Http.get(guide.uri("/api/tocsin/v1/shadow/rules?since=0s")).json();
          assertThat(report.path("verdict").asText()).as("%s", report).isEqualTo("matches");
          assertThat(report.path("groups")).hasSize(3);
          return true;
        });
  }

  /// Waits until both sides have sent the same alerts, and record the same values.
  private void awaitSame(Guide guide, String... firing) {
    Waiting.until(
        "both sides agree",
        Guide.TIMEOUT,
        () -> {
          var theirs = new TreeMap<String, Boolean>();
          guide
              .endpoints
              .posted("/api/v2/alerts")
              .forEach(batch ->
                  batch.forEach(alert ->
                      theirs.put(
                          text(alert),
                          Instant.parse(alert.path("endsAt").asText()).isAfter(Instant.now()))));
          var ours = new TreeMap<String, Boolean>();
          guide
              .endpoints
              .posted("/pager")
              .forEach(page ->
                  page.path("alerts")
                      .forEach(alert ->
                          ours.put(text(alert), alert.path("status").asText().equals("firing"))));
          assertThat(ours).isEqualTo(theirs);
          assertThat(
                  ours.entrySet().stream()
                      .filter(Map.Entry::getValue)
                      .map(each -> each.getKey().substring(0, each.getKey().indexOf(':'))))
              .containsExactlyInAnyOrder(firing);
          String recorded = "{__name__=~'.+:.+'}";
          for (Map.Entry<String, Prometheus> server : servers.entrySet()) {
            Map<Map<String, String>, String> values =
                values(
                    server.getValue().uri(""),
                    "label_replace(%s, 'cluster', '%s', '', '')"
                        .formatted(recorded, server.getKey()));
            assertThat(
                    values(guide.uri(""), "{__name__=~'.+:.+', cluster='" + server.getKey() + "'}"))
                .isNotEmpty()
                .isEqualTo(values);
          }
          return true;
        });
  }

  private static String text(JsonNode alert) {
    return "%s %s: %s %s"
        .formatted(
            alert.at("/labels/alertname").asText(),
            alert.at("/labels/cluster").asText(),
            sorted(alert.path("labels")),
            sorted(alert.path("annotations")));
  }

  private static Map<String, String> sorted(JsonNode labels) {
    var sorted = new TreeMap<String, String>();
    labels.properties().forEach(label -> sorted.put(label.getKey(), label.getValue().asText()));
    return sorted;
  }

  private static Map<Map<String, String>, String> values(URI server, String query) {
    return Http.get(
            URI.create(
                server + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)))
        .required()
        .json()
        .at("/data/result")
        .valueStream()
        .collect(
            Collectors.toMap(
                each -> sorted(each.path("metric")), each -> each.at("/value/1").asText()));
  }
}
