package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.yaml.Problems;

import java.util.List;
import java.util.Map;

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
                        (recorder.isEmpty() ? "" : record + ", ")
                                + "{alert: High, expr: total == 1}"));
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
                        member.registry
                                .scrape("tocsin_rule_deferred_evaluations_total"::equals)
                                .get(0);
        assertThat(rewound.getDataPoints())
                .filteredOn(point -> point.getValue() > 0)
                .extracting(point -> point.getLabels().get("rule_group"))
                .containsExactly("bank/rules.yml;g");
    }

    @Test
    void groupsOfDifferentTeamsDoNotDependOnEachOther() {
        load(
                group("shop", "g", "{record: a, expr: b}"),
                group("bank", "g", "{record: b, expr: a}"));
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
