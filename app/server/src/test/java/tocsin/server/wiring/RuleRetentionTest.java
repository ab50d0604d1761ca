package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
class RuleRetentionTest {
  private static final String PROBLEMS = "/api/tocsin/v1/problems";

  @TempDir Path root;

  private String rules(String expression) throws IOException {
    return "--rules="
        + Files.writeString(
            root.resolve("rules.yml"),
            "groups: [{name: g, query_offset: 1d, rules: [{record: budget, expr: '%s'}]}]"
                .formatted(expression));
  }

  private static void awaitRetention(Endpoint api, String time) {
    eventually(() ->
        assertThat(api.get("/api/v1/status/runtimeinfo"))
            .contains("\"storageRetention\":\"" + time + "\""));
  }

  @Test
  void theRetentionFollowsTheRangesOffsetsAndSubqueriesOfFilesAndStoredRules() throws Exception {
    try (var site = new Installation(root)) {
      Endpoint api = site.tocsin("data", rules("up"), "--web.enable-config-api");
      awaitRetention(api, "15d");

      var _ = rules("max_over_time(rate(a[10d] offset 2d)[20d:1d] offset 3d)");
      api.send("POST", "/-/reload", "");
      awaitRetention(api, "870h");

      api.send(
          "POST",
          "/mimir/prometheus/config/v1/rules/slo",
          "{name: g, rules: [{record: r, expr: 'rate(a[90d])'}]}");
      awaitRetention(api, "2166h");
      assertThat(api.get(PROBLEMS)).doesNotContain("retention");
    }
  }

  @Test
  void aLimitThatCutsAWindowIsListedAndRaisesAnAlarmOnceItDeletes() throws Exception {
    long old = Instant.now().minus(Duration.ofDays(20)).getEpochSecond();
    Path samples = Files.writeString(root.resolve("old.txt"), "a 1 " + old + "\n# EOF\n");
    assertThat(
            Cli.runSilently(
                "tsdb",
                "create-blocks-from",
                "openmetrics",
                samples.toString(),
                root.resolve("data/samples").toString()))
        .isZero();
    try (var site = new Installation(root)) {
      Endpoint api =
          site.tocsin("data", rules("sum_over_time(a[30d])"), "--storage.samples.retention=15d");

      eventually(() ->
          assertThat(api.get(PROBLEMS))
              .contains("further back", "budget", "--storage.samples.retention=15d"));
      assertThat(api.get("/api/v2/alerts")).doesNotContain("TocsinRetentionTooShort");
      eventually(
          Duration.ofMinutes(4),
          () -> assertThat(site.pages()).containsExactly("TocsinRetentionTooShort firing"));
    }
  }
}
