package tocsin.server.shadow.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;

/// Differences that show while a rule is quiet on both sides. The server has `cluster="eu"`.
class QuietRulesTest {
  private static final String BUSY =
      "pool{state=\"busy\"} / ignoring (state) sum by (instance) (pool)";
  private static final String DOWN = "{alert: A, expr: up == 0}";
  private static final String RECORD = "{record: r, expr: up}";
  private static final Labels UP = Labels.of("__name__", "up", "instance", "a");
  private static final Labels RECORDED = Labels.of("__name__", "r", "instance", "a");

  private static Sides sides(String settings, String rules) {
    var sides = new Sides(settings, rules);
    sides.theirConfig("global: {external_labels: {cluster: eu}}");
    sides.labelling = new Labelling(Labels.of("cluster", "eu"), List.of(), List.of());
    Labels pool = Labels.of("__name__", "pool", "instance", "a");
    send(sides, UP, 1);
    send(sides, pool.with("state", "busy"), 10);
    send(sides, pool.with("state", "idle"), 90);
    return sides;
  }

  private static void send(Sides sides, Labels series, double value) {
    sides.theirs.add(series, -900, 900, _ -> value);
    sides.ours.add(series.with("cluster", "eu"), -900, 900, _ -> value);
  }

  private static Sides alert(String expression) {
    return sides("", "{alert: A, expr: '" + expression + "'}");
  }

  /// With a second site, `cluster` is not constant.
  private static Sides withAnotherSite(Sides sides) {
    sides.ours.add(UP.with("instance", "b").with("cluster", "us"), -900, 900, _ -> 1);
    return sides;
  }

  private static List<String> findings(Sides sides) {
    sides.pass(120);
    return sides.findings();
  }

  private static String detail(Sides sides) {
    return sides.rule(0).findings().getFirst().cause().detail();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BUSY + " > 0.8",
        "max(" + BUSY + ") > 0.8",
        "up == 0 and sum by (instance) (pool) > 0",
        "up == 0 unless max by (instance) (pool) > 500",
        "up > 9 * sum without (state, cluster) (pool)",
        "rate(no_errors_yet[5m]) / sum by (instance) (pool) > 1",
        "(up * on (instance) sum by (instance) (pool)) / up > 500"
      })
  void aJoinThatAnExternalLabelBreaksDiffers(String expression) {
    Sides sides = withAnotherSite(alert(expression));
    assertThat(findings(sides)).containsExactly("rule different external_label");
    assertThat(detail(sides)).contains("adds the label cluster");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pool{state=\"busy\"} / ignoring (state) sum by (instance, cluster) (pool) > 0.8",
        "pool / ignoring (state) group_left sum without (state) (pool) > 0.95",
        "pool / on (instance) group_left sum by (instance) (pool) > 0.95",
        "sum(pool) / sum(up) > 500 and on () hour() > 9",
        "up * on (instance) group_left (state) (pool == 10) > 50",
        "up / topk(1, up) > 5",
        "up == 0 or absent(up) or absent_over_time(up[1m])",
        "sum(up) < 1",
        "vector(1) > 2"
      })
  void aRuleThatWorksWithExternalLabelsMatches(String expression) {
    assertThat(findings(alert(expression))).isEmpty();
  }

  @Test
  void anAlertThatABrokenJoinLosesHasTheSameReason() {
    Sides sides = withAnotherSite(alert(BUSY + " > 0.05"));
    sides.fireThere(Labels.of("alertname", "A", "instance", "a"));
    assertThat(findings(sides))
        .containsExactlyInAnyOrder("rule different external_label", "alert missing external_label");
  }

  @Test
  void aRecordingRuleWithABrokenJoinDiffersWithOrWithoutAResult() {
    assertThat(findings(withAnotherSite(sides("", "{record: r, expr: '" + BUSY + "'}"))))
        .containsExactly("series missing external_label");
    assertThat(findings(withAnotherSite(sides("", "{record: r, expr: '" + BUSY + " > 0.8'}"))))
        .containsExactly("rule different external_label");
  }

  @Test
  void aJoinWithARecordedSumDiffers() {
    Sides sides =
        sides(
            "",
            "{record: 'a:pool', expr: 'sum by (instance) (pool)'},"
                + " {alert: A, expr: 'up / a:pool > 5'}");
    Labels recorded = Labels.of("__name__", "a:pool", "instance", "a");
    sides.ours.add(recorded, -900, 900, _ -> 100);
    sides.theirs.add(recorded, -900, 900, _ -> 100);
    assertThat(findings(withAnotherSite(sides))).containsExactly("rule different external_label");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sum(up) < 1", "absent(up)", "pool > 0 and on () count(up) < 1"})
  void aTotalThatIncludesAnotherSiteDiffers(String expression) {
    Sides sides = alert(expression);
    sides.ours.add(UP.with("cluster", "us"), -900, 900, _ -> 1);
    assertThat(findings(sides)).containsExactly("rule different other_sender");
    assertThat(detail(sides)).contains("gives 1 in the server, and 2 in Tocsin");
  }

  @Test
  void theSeriesOfAnotherSiteAloneAreNoDifference() {
    Sides sides = alert("up == 0");
    sides.ours.add(UP.with("cluster", "us"), -900, 900, _ -> 1);
    assertThat(findings(sides)).isEmpty();
  }

  @Test
  void theValuesOfAnotherReplicaAreNoDifference() {
    Sides sides = alert("load > 9000");
    sides.theirs.add(Labels.of("__name__", "load"), -607, 900, second -> second);
    sides.ours.add(Labels.of("__name__", "load"), -600, 900, second -> second);
    assertThat(findings(sides)).isEmpty();
  }

  @Test
  void anotherIntervalOrLimitDiffers() {
    Sides sides = sides("limit: 1,", DOWN);
    sides.theirInterval = Duration.ofSeconds(15);
    assertThat(findings(sides))
        .containsExactly("rule different different_interval", "rule different different_limit");
    assertThat(detail(sides)).contains("is 1m in Tocsin, and 15s", "evaluation.interval");
  }

  @Test
  void anotherDefaultOffsetDiffers() {
    Sides sides = sides("", DOWN);
    sides.theirDefaultOffset = Duration.ofMinutes(1);
    assertThat(findings(sides)).containsExactly("rule different different_offset");
    sides.ourOffset = Duration.ofMinutes(1);
    assertThat(findings(sides)).isEmpty();
  }

  @Test
  void theOffsetOfAGroupThatWritesNothingIsUndecidedUnlessTheServerShowsIt() {
    Sides sides = sides("query_offset: 10m,", DOWN);
    assertThat(findings(sides)).containsExactly("rule undecided different_offset");
    sides.theirShownOffset = Optional.of(Duration.ofSeconds(30));
    assertThat(findings(sides)).containsExactly("rule different different_offset");
    sides.theirShownOffset = Optional.of(Duration.ofMinutes(10));
    assertThat(findings(sides)).isEmpty();
  }

  /// Runs rounds while the server records with an offset.
  private static List<String> withTheirOffset(String settings, int seconds) {
    Sides sides = sides(settings, RECORD + ", " + DOWN);
    for (int second = 0; second < 120; second += 15) {
      sides.theirs.add(RECORDED, second - seconds, second - seconds, _ -> 1);
      sides.pass(15);
    }
    return sides.findings();
  }

  @Test
  void theOffsetOfAGroupThatRecordsIsMeasured() {
    assertThat(withTheirOffset("query_offset: 10m,", 600)).isEmpty();
    assertThat(withTheirOffset("query_offset: 30s,", 30)).isEmpty();
    for (List<String> findings :
        List.of(
            withTheirOffset("query_offset: 10m,", 0),
            withTheirOffset("", 60),
            withTheirOffset("", 600))) {
      assertThat(findings).containsExactly("rule different different_offset");
    }
  }

  @Test
  void aGroupThatStartsLateHasNoOffset() {
    assertThat(withTheirOffset("", 20)).isEmpty();
  }

  @Test
  void aResultThatEndedIsNoOffset() {
    Sides sides = sides("", RECORD + ", " + DOWN);
    sides.theirs.add(RECORDED, -900, -615, _ -> 1);
    sides.theirs.add(RECORDED, -600, -600, _ -> StaleMarker.VALUE);
    assertThat(findings(sides)).isEmpty();
  }
}
