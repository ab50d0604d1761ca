package tocsin.server.configapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.expect;
import static tocsin.server.configapi.Client.path;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// What the tools of a member say about rules that run for each source.
@Tag("long")
class PerSourceTest {
  private static final String SHARE = "pool{state=\"busy\"} / ignoring(state) sum by (job) (pool)";
  private static final String SETTINGS =
      """
      rule_files: [rules.yml]
      scopes: {label: tenant}
      evaluation:
        per_source:
          - {file: rules.yml, labels: [area, cluster], max_sources: 2}
      """;
  private static final Labels EU = Labels.of("cluster", "eu", "area", "a");
  private static final Labels US = Labels.of("cluster", "us", "area", "a");

  @TempDir private static Path folder;
  private static ProxiedCluster cluster;
  private static Client root;

  @BeforeAll
  static void start() throws Throwable {
    cluster = new ProxiedCluster(folder, 1);
    root = cluster.as("root");
    pool(EU, 90);
    pool(US, 10);
    write(Labels.of("__name__", "up", "area", "a", "instance", "forgotten"), 1);
    write(EU.with("__name__", "only_eu"), 1);
    write(Labels.of("__name__", "pool", "cluster", "stray", "area", "a"), 1);
    Files.writeString(folder.resolve("tocsin.yml"), SETTINGS);
    Files.writeString(
        folder.resolve("rules.yml"),
        """
        groups:
        - name: g
          interval: 1s
          rules:
          - {alert: Busy, expr: '%s > 0.8'}
          - {record: 'job:busy', expr: '%s > 0.8'}
          - {alert: OnRecorded, expr: 'job:busy > 0'}
          - {alert: Local, expr: only_eu > 1}
        """
            .formatted(SHARE, SHARE));
    expect(200, root.post("/-/reload", ""));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void pool(Labels source, double busy) throws Exception {
    Labels pool = source.with("__name__", "pool").with("job", "db");
    write(pool.with("state", "busy"), busy);
    write(pool.with("state", "idle"), 100 - busy);
  }

  private static void write(Labels labels, double value) throws Exception {
    ProtoOut series = SeriesProto.series(labels);
    for (int minutes = 2; minutes >= 0; minutes--) {
      series =
          SeriesProto.addSample(
              series, System.currentTimeMillis() - Duration.ofMinutes(minutes).toMillis(), value);
    }
    byte[] body = SeriesProto.compress(new ProtoOut(64).message(1, series).toBytes());
    expect(
        204,
        root.with("Content-Type", "application/x-protobuf").send("POST", "/api/v1/write", body));
  }

  private static JsonNode explain(Client client, String name, String matcher, String more)
      throws Exception {
    return new ObjectMapper()
        .readTree(
            client
                .get(
                    "/api/tocsin/v1/explain?filter=alertname%3D"
                        + name
                        + "&filter="
                        + URLEncoder.encode(matcher, StandardCharsets.UTF_8)
                        + more)
                .body());
  }

  private static void await(String name, String matcher, String code, String... texts)
      throws Throwable {
    eventually(() -> {
      JsonNode answer = explain(root, name, matcher, "");
      assertThat(answer.path("rules")).as("%s", answer).hasSize(1);
      assertThat(answer.at("/rules/0/code").asText()).as("%s", answer).isEqualTo(code);
      assertThat(answer.at("/rules/0/verdict").asText()).contains(texts);
    });
  }

  @Test
  void explainSeesWhatTheRuleOfASourceSees() throws Throwable {
    await("Busy", "cluster=us", "condition-false", "0.1");
    await("OnRecorded", "cluster=us", "recording-rule-empty", "0.1");
    await("Local", "cluster=us", "series-missing", "only_eu");
    await("Busy", "cluster=eu", "firing", "Firing since");
    eventually(() ->
        assertThat(
                explain(root, "Busy", "cluster=eu", "&at=" + Instant.now().minusSeconds(1))
                    .at("/rules/0/code")
                    .asText())
            .isEqualTo("firing"));
  }

  @Test
  void explainSeesWhatTheRuleOfATenantSees() throws Throwable {
    pool(Labels.of("tenant", "shop"), 20);
    expect(
        202,
        cluster
            .as("shop")
            .post(
                path("n"),
                "{name: g, interval: 1s, rules: [{alert: Own, expr: '%s > 0.8'}]}"
                    .formatted(SHARE)));
    await("Own", "job=db", "condition-false", "0.2");
  }

  @Test
  void explainNamesASourceThatIsNotEvaluated() throws Throwable {
    await("Busy", "cluster=ap", "not-evaluated", "no such source");
    await("Busy", "cluster=stray", "not-evaluated", "max_sources");
    assertThat(explain(cluster.as("shop"), "Busy", "cluster=stray", "").path("rules")).isEmpty();
  }

  @Test
  void theLimitShowsInAMetricAndOnEveryPage() throws Throwable {
    eventually(() -> {
      assertThat(root.get("/metrics").body()).contains("tocsin_rule_sources_over_limit 1");
      assertThat(root.get("/rules").body()).contains("1 source beyond max_sources");
    });
    assertThat(cluster.as("shop").get("/rules").body()).doesNotContain("max_sources");
  }

  @Test
  void aReplayRunsTheRulesForEachSource() throws Throwable {
    Instant now = Instant.now();
    String range = "{\"from\": \"%s\", \"to\": \"%s\"}".formatted(now.minusSeconds(30), now);
    String id =
        new ObjectMapper()
            .readTree(
                root.with("Content-Type", "application/json")
                    .post("/api/tocsin/v1/replay", range)
                    .body())
            .path("id")
            .asText();
    eventually(() ->
        assertThat(root.get("/api/tocsin/v1/replay/" + id).body())
            .contains("Busy", "\"eu\"", "max_sources")
            .doesNotContain("\"us\""));
  }

  @Test
  void aGroupOnARemoteStorageIsRefused() throws Throwable {
    Files.writeString(
        folder.resolve("tocsin.yml"),
        SETTINGS
            + """
            storages: [{name: far, query: {urls: ['%s']}}]
            storage: {rules: far}
            """
                .formatted(cluster.hook("unused")));
    assertThat(root.post("/-/reload", "").body())
        .contains("tocsin.yml:5", "reads a remote storage");
    await("Busy", "cluster=eu", "firing", "Firing since");
  }

  @Test
  void sourcesAreListedAndTheirGroupIsShownOnce() throws Throwable {
    eventually(() -> {
      JsonNode eu =
          new ObjectMapper().readTree(root.get("/api/tocsin/v1/sources").body()).at("/sources/0");
      assertThat(eu.path("name").asText()).isEqualTo("area=a,cluster=eu");
      assertThat(eu.path("series").asInt()).isEqualTo(3);
      assertThat(eu.at("/ruleFiles/0").asText()).endsWith("rules.yml");
      assertThat(eu.has("lastSampleAt")).isTrue();
      assertThat(root.get("/metrics").body())
          .contains("tocsin_source_series{source=\"area=a,cluster=us\"} 2");
    });
    assertThat(root.get("/sources").body()).contains("rules.yml", "unwatched");
    assertThat(root.get("/rules").body())
        .containsOnlyOnce("<b>Busy</b>")
        .contains("cluster%3Deu", "cluster%3Dus");
    for (String path : List.of("/sources", "/api/tocsin/v1/sources")) {
      assertThat(cluster.as("shop").get(path).body()).doesNotContain("rules.yml", "forgotten");
    }
  }

  @Test
  void aSenderWithoutTheLabelIsReportedAndExplained() throws Throwable {
    eventually(() ->
        assertThat(root.get("/api/tocsin/v1/sources").body())
            .contains("forgotten", "lacks the label cluster"));
    assertThat(explain(root, "Busy", "instance=forgotten", "").path("verdict").asText())
        .contains("belongs to no source");
  }
}
