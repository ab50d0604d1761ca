package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.rules.SampleSink.Sample;
import tocsin.yaml.Problems;

/// The groups of different teams, which use the same names, do not affect each other.
class ScopedGroupsTest {
  private static final int NEVER = 10_000;

  private final TestCluster cluster = new TestCluster();
  private final TestCluster.Member member = cluster.start("a");

  /// @param team empty for a group of the server
  private static RuleGroupSpec group(String team, String name, String rules) {
    var problems = new Problems();
    RuleGroupSpec group =
        RuleFile.read(
                team + "/rules.yml",
                "groups: [{name: %s, rules: [%s]}]".formatted(name, rules),
                _ -> {},
                problems)
            .getFirst();
    assertThat(problems.report()).isEmpty();
    return team.isEmpty() ? group : group.confinedTo(Scope.of("team", team));
  }

  private void load(RuleGroupSpec... groups) {
    cluster.await(member.manager.update(List.of(groups)));
  }

  private static Labels load(String team, String host) {
    return Labels.of("__name__", "load", "team", team, "host", host);
  }

  @Test
  void aRuleReadsAndLabelsOnlyItsTeamsSeries() {
    cluster.scrape(load("shop", "a"), _ -> 1, second -> second);
    cluster.scrape(load("bank", "a"), _ -> 10, second -> second);
    load(
        group(
            "shop",
            "g",
            "{record: total, expr: 'sum(load{team=\"bank\"})', labels: {team: bank}},"
                + " {alert: One, expr: 'sum(load) == 1'}"),
        group("bank", "g", "{record: total, expr: sum(load)}"));
    cluster.pass(60);

    assertThat(
            member.written.stream()
                .filter(each -> each.labels().get("__name__").equals("total"))
                .map(each -> each.labels().get("team") + "=" + each.value()))
        .containsOnly("shop=1.0", "bank=10.0");
    assertThat(member.alerts()).containsOnlyKeys(Labels.of("alertname", "One", "team", "shop"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"bank", ""})
  void anotherTeamsMissingSamplesHoldNoAlert(String recorder) {
    cluster.scrape(load("shop", "a"), second -> second < 300 ? 1 : 0, second -> second);
    cluster.scrape(load("bank", "b"), _ -> 0, second -> second < 200 ? second : NEVER);
    String record = "{record: total, expr: 'sum by (team) (load)'}";
    load(
        group(recorder, "recording", record),
        group(
            "shop",
            "g",
            (recorder.isEmpty() ? "" : record + ", ") + "{alert: High, expr: total == 1}"));
    cluster.pass(280);
    assertThat(member.alerts()).hasSize(1);

    cluster.pass(70);
    assertThat(member.alerts()).isEmpty();
  }

  @Test
  void aBacklogRewindsOnlyItsTeamsRules() {
    cluster.scrape(load("shop", "a"), _ -> 1, second -> second);
    cluster.scrape(
        load("bank", "a"), _ -> 1, second -> second < 60 ? second : Math.max(second, 200));
    load(
        group("shop", "g", "{record: total, expr: sum(load)}"),
        group("bank", "g", "{record: total, expr: sum(load)}"));
    cluster.pass(300);

    var rewound =
        (CounterSnapshot)
            member.registry.scrape("tocsin_rule_deferred_evaluations_total"::equals).get(0);
    assertThat(rewound.getDataPoints())
        .filteredOn(point -> point.getValue() > 0)
        .extracting(point -> point.getLabels().get("rule_group"))
        .containsExactly("bank/rules.yml;g");
  }

  /// The team `cart` has no sample, so its timer starts now.
  @Test
  void aTimerIsRestoredOnlyFromItsTeamsSamples() {
    Instant start = cluster.loop.now();
    pendingSince("", start.minusSeconds(3_000));
    pendingSince("bank", start.minusSeconds(600));
    pendingSince("shop", start.minusSeconds(1_800));
    List<String> teams = List.of("bank", "cart", "shop");
    teams.forEach(team -> cluster.scrape(load(team, "a"), _ -> 1, second -> second));
    String rule = "{alert: High, expr: sum(load) == 1, for: 2h}";
    load(teams.stream().map(team -> group(team, "g", rule)).toArray(RuleGroupSpec[]::new));
    cluster.pass(120);

    Map<Labels, AlertState> alerts = member.alerts();
    Map.of("bank", 600, "cart", 0, "shop", 1_800)
        .forEach((team, seconds) ->
            assertThat(alerts.get(Labels.of("alertname", "High", "team", team)))
                .as(team)
                .isInstanceOfSatisfying(
                    AlertState.Pending.class,
                    state ->
                        assertThat(state.activeAt())
                            .isBetween(
                                start.minusSeconds(seconds + 1),
                                start.minusSeconds(seconds - 90))));
  }

  /// @param team empty for an alert of the server
  private void pendingSince(String team, Instant since) {
    Labels series = Labels.of("__name__", "ALERTS_FOR_STATE", "alertname", "High");
    cluster
        .store("a")
        .append(
            new Sample(
                team.isEmpty() ? series : series.with("team", team),
                cluster.loop.now().toEpochMilli(),
                (double) since.getEpochSecond()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"sum_over_time(load[6h])", "sum(sum_over_time(load[6h]))"})
  void aCondensedWindowTakesOnlyItsTeamsLateSamples(String expression) {
    cluster.store("a").keepRevisions();
    long start = cluster.loop.now().toEpochMilli();
    for (int i = 0; i < 1_000; i++) {
      push("shop", start - i * 15_000L, 1);
      push("bank", start - i * 15_000L, 2);
    }
    String rule = "{record: total, expr: '%s'}".formatted(expression);
    load(group("shop", "g", rule), group("bank", "g", rule));
    cluster.pass(120);
    assertThat(latestTotals()).isEqualTo(Map.of("shop", 1_000.0, "bank", 2_000.0));

    // Only a rule that reads its whole window again would notice this.
    long middle = start - 500 * 15_000L;
    Map<Long, Double> stored = cluster.store("a").contents().get(load("shop", "a"));
    stored.put(middle, 0.0);
    cluster.pass(60);
    assertThat(latestTotals()).as("the window is condensed").containsEntry("shop", 1_000.0);
    stored.put(middle, 1.0);

    push("bank", middle + 1, 50);
    cluster.pass(60);
    assertThat(latestTotals()).isEqualTo(Map.of("shop", 1_000.0, "bank", 2_050.0));

    push("shop", middle + 1, 7);
    cluster.pass(60);
    assertThat(latestTotals()).isEqualTo(Map.of("shop", 1_007.0, "bank", 2_050.0));
  }

  private void push(String team, long at, double value) {
    cluster.push(List.of(new Sample(load(team, "a"), at, value)));
  }

  /// The last result of each team since the previous call.
  private Map<String, Double> latestTotals() {
    Map<String, Double> totals =
        member.written.stream()
            .collect(
                Collectors.toMap(
                    each -> each.labels().get("team"), Sample::value, (_, later) -> later));
    member.written.clear();
    return totals;
  }

  @Test
  void groupsOfDifferentTeamsDoNotDependOnEachOther() {
    load(group("shop", "g", "{record: a, expr: b}"), group("bank", "g", "{record: b, expr: a}"));
    assertThat(cluster.await(member.manager.cycles())).isEmpty();

    load(group("shop", "g", "{record: a, expr: b}"), group("", "g", "{record: b, expr: a}"));
    assertThat(cluster.await(member.manager.cycles())).hasSize(1);
  }

  @Test
  void aChangeOfOneTeamLeavesTheOthersRunning() {
    cluster.scrape(load("shop", "a"), _ -> 1, second -> second);
    String rule = "{alert: High, expr: load == 1, for: 1h}";
    load(group("shop", "g", rule), group("bank", "g", rule));
    cluster.pass(60);
    RuleGroupSpec running = member.groups().getLast().spec();
    Map<Labels, AlertState> pending = member.alerts();

    load(group("shop", "g", rule), group("bank", "g", "{alert: Other, expr: load == 2}"));
    cluster.pass(60);

    assertThat(member.groups().getLast().spec()).isSameAs(running);
    assertThat(member.alerts()).hasSize(1).isEqualTo(pending);
  }
}
