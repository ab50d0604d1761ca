package tocsin.server.configapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.expect;
import static tocsin.server.configapi.Client.path;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Explain names the reason why a rule does not page, to those who may know it.
@Tag("long")
class ExplainRulesTest {
  private static final String RULES =
      """
      groups:
        - name: g
          interval: 1s
          rules:
            - {alert: Churn, expr: time() * vector(1) > 0, for: 10s, labels: {value: '{{ $value }}'}}
            - {alert: Steady, expr: vector(1), for: 1h}
            - {alert: Behind, expr: behind > 10}
            - {alert: Backlog, expr: late > 10}
            - {alert: Calm, expr: late > 100}
            - {alert: NoneLeft, expr: count(nodes) == 0}
            - {alert: OnRecorded, expr: 'job:gone > 5'}
            - {record: Recorded, expr: vector(1)}
        - {name: offset, interval: 1s, query_offset: 10m, rules: [{alert: Offset, expr: fresh > 10}]}
      """;

  @TempDir private static Path folder;
  private static ProxiedCluster cluster;
  private static Client root;

  @BeforeAll
  static void start() throws Throwable {
    cluster = new ProxiedCluster(folder, 1);
    root = cluster.as("root");
    Files.writeString(
        folder.resolve("tocsin.yml"),
        """
        rule_files: [rules.yml]
        evaluation: {catch_up_iterations: 15}
        scopes: {label: tenant, teams: {bank: {rule_files: [bank.yml]}}}
        """);
    Files.writeString(folder.resolve("bank.yml"), "groups: []");
    Files.writeString(
        folder.resolve("rules.yml"),
        RULES
            + "  - {name: old, rules: [{alert: Old, expr: up}, {record: 'job:gone',"
            + " expr: up}]}");
    expect(200, root.post("/-/reload", ""));
    // A member loads its first rules in the background, and only a loaded rule can be removed.
    eventually(() -> assertThat(explain(root, "Old").path("rules")).hasSize(1));
    Files.writeString(folder.resolve("rules.yml"), RULES);
    expect(200, root.post("/-/reload", ""));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static void write(String metric, Duration ago, double value) throws Exception {
    ProtoOut series =
        SeriesProto.addSample(
            SeriesProto.series(Labels.of("__name__", metric)),
            System.currentTimeMillis() - ago.toMillis(),
            value);
    byte[] body = SeriesProto.compress(new ProtoOut(64).message(1, series).toBytes());
    expect(
        204,
        root.with("Content-Type", "application/x-protobuf").send("POST", "/api/v1/write", body));
  }

  private static JsonNode explain(Client client, String name) throws Exception {
    return new ObjectMapper()
        .readTree(client.get("/api/tocsin/v1/explain?filter=alertname%3D" + name).body());
  }

  private static void await(Client client, String name, String code, String... texts)
      throws Throwable {
    eventually(() -> {
      JsonNode answer = explain(client, name);
      assertThat(answer.path("code").asText()).as("%s", answer).isEqualTo(code);
      assertThat(answer.path("verdict").asText()).contains(texts);
    });
  }

  private static void assertUnknown(Client client, String name) throws Exception {
    assertThat(explain(client, name).path("code").asText()).isEqualTo("unknown");
  }

  private static String group(String name, String alert, String expression) {
    return "{name: %s, interval: 1s, rules: [{alert: %s, expr: '%s'}]}"
        .formatted(name, alert, expression);
  }

  @Test
  void aReloadRemovedTheRuleOrItsInput() throws Throwable {
    await(root, "Old", "rule-removed", "the rule Old was removed by a change to", "rules.yml");
    await(root, "OnRecorded", "rule-removed", "the rule job:gone was removed");
    assertUnknown(cluster.as("shop"), "Old");
  }

  @Test
  void aTenantDeletedOrReplacedItsGroup() throws Throwable {
    Client shop = cluster.as("shop");
    expect(202, shop.post(path("n"), group("a", "Deleted", "nothing > 1")));
    expect(202, shop.post(path("n"), group("b", "Replaced", "nothing > 1")));
    await(shop, "Replaced", "series-missing", "nothing");
    expect(202, shop.delete(path("n", "a")));
    expect(202, shop.post(path("n"), group("b", "Other", "nothing > 1")));

    await(root, "Deleted", "rule-removed", "the deletion of api://shop/n/a (version ", "by shop");
    await(shop, "Replaced", "rule-removed", "an upload of api://shop/n/b");
    assertUnknown(cluster.as("bank"), "Deleted");

    expect(202, shop.post(path("n"), group("a", "Deleted", "nothing > 1")));
    await(shop, "Deleted", "series-missing", "nothing");
    assertThat(explain(shop, "Deleted").path("rules")).hasSize(1);
  }

  @Test
  void anUploadWasRefused() throws Throwable {
    expect(400, cluster.as("shop").post(path("n"), group("c", "Refused", "sum(")));
    expect(400, cluster.as("shop").post(path("n"), "rules:\n - alert: NoYaml\n  expr: ["));

    await(root, "Refused", "upload-rejected", "an upload of the rule Refused was rejected", "expr");
    await(cluster.as("shop"), "NoYaml", "upload-rejected", "was rejected");
    assertUnknown(cluster.as("bank"), "Refused");
  }

  @Test
  void aTeamsFileWasRejected() throws Throwable {
    Files.writeString(
        folder.resolve("bank.yml"),
        "groups: [{name: g, rules: [{alert: Added, expr: up}, {alert: Typo, expr:" + " 'sum('}]}]");
    expect(200, root.post("/-/reload", ""));

    await(root, "Added", "reload-failed", "bank.yml was rejected");
    await(cluster.as("bank"), "Added", "reload-failed", "bank.yml was rejected");
    assertUnknown(cluster.as("shop"), "Added");
  }

  @Test
  void onlySomeoneWithoutAScopeLearnsOfAMetricOutsideIt() throws Throwable {
    write("shared", Duration.ZERO, 5);
    expect(202, cluster.as("shop").post(path("n"), group("d", "Foreign", "shared > 1")));

    await(
        root,
        "Foreign",
        "outside-scope",
        "only outside the rule's scope",
        "without the label tenant");
    await(cluster.as("shop"), "Foreign", "series-missing", "matches no series");
  }

  @Test
  void aLabelKeepsChanging() throws Throwable {
    await(root, "Churn", "label-changing", "the label value changes at each evaluation");
    await(root, "Steady", "pending", "(for: 1h)");
  }

  @Test
  void theRuleHasAMistake() throws Throwable {
    await(root, "NoneLeft", "rule-mistake", "the rule has a mistake", "count");
    await(root, "Recorded", "rule-mistake", "Recorded is a recording rule");
  }

  @Test
  void theGroupReadsAnEarlierTime() throws Throwable {
    write("fresh", Duration.ZERO, 50);

    await(root, "Offset", "query-offset", "query_offset of 10m");
  }

  @Test
  void samplesArriveWithOldTimestamps() throws Throwable {
    eventually(() -> {
      write("behind", Duration.ofMinutes(7), 50);
      JsonNode answer = explain(root, "Behind");
      assertThat(answer.path("code").asText()).isEqualTo("samples-behind");
      assertThat(answer.path("verdict").asText()).contains("still arrive, but 7m late");
    });
  }

  @Test
  void aBacklogWasBeyondTheReachOfARewind() throws Throwable {
    await(root, "Steady", "pending", "pending");
    for (int ago = 75; ago >= 0; ago -= 5) {
      write("late", Duration.ofSeconds(ago), ago >= 60 ? 50 : 0);
    }

    await(
        root,
        "Backlog",
        "backlog-not-evaluated",
        "beyond the 15s that a rewind reaches",
        "late is 0");
    await(root, "Calm", "condition-false", "late is 0");
  }
}
