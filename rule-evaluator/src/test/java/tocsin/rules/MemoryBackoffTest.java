package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;

/// A rule's result is too large from the second minute until the twelfth.
class MemoryBackoffTest {
  private final TestCluster cluster = new TestCluster();

  @ParameterizedTest
  @EnumSource(names = {"RULE_STATE", "RULE_EVALUATION"})
  void anExpensiveRuleIsTriedLessOftenAndKeepsItsAlerts(MemoryUse full) {
    assertThat(failures(full, Duration.ofSeconds(1), "15s")).isBetween(13.0, 15.0);
    assertThat(cluster.pager.pages())
        .extracting(page -> page.labels.get("id"))
        .containsExactly("before", "after");
    assertThat(cluster.pager.pages()).noneMatch(page -> page.resolved.isBefore(cluster.loop.now()));
  }

  @Test
  void aCheapRuleMissesNoEvaluation() {
    assertThat(failures(MemoryUse.RULE_STATE, Duration.ofMillis(20), "15s")).isEqualTo(40);
  }

  @Test
  void aRuleWithTheDefaultIntervalMissesNoEvaluation() {
    assertThat(failures(MemoryUse.RULE_STATE, Duration.ofSeconds(5), "1m")).isEqualTo(10);
  }

  private double failures(MemoryUse full, Duration cost, String interval) {
    cluster.budget = new MemoryBudget(100 << 20, Map.of(full, 20_000L));
    cluster.pace = () -> cost;
    TestCluster.Member member =
        cluster
            .start("a")
            .load(
                "rules.yml",
                "groups: [{name: g, interval: %s, rules: [{alert: A, expr: m > 0}]}]"
                    .formatted(interval));
    scrape("before", 0, 1200);
    scrape("after", 720, 1200);
    for (int i = 0; i < 50; i++) {
      scrape("flood" + i, 120, 720);
    }
    cluster.pass(790);
    return member.metric("prometheus_rule_evaluation_failures_total");
  }

  private void scrape(String id, long from, long until) {
    cluster.scrape(
        Labels.of("__name__", "m", "id", id), at -> at >= from && at < until ? 1 : 0, at -> at + 1);
  }
}
