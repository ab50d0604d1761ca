package tocsin.server.shadow.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.InheritedTimer;

/// Plants one difference at a time. The sides may disagree for 90 s.
class RuleComparisonsTest {
  private static final String DOWN = "{alert: Down, expr: up == 0}";
  private static final String SUM = "{record: 'up:sum', expr: sum(up)}";
  private static final Labels UP = Labels.of("__name__", "up", "instance", "a.b");
  private static final Labels ALERT = Labels.of("alertname", "Down", "instance", "a.b");

  private static Sides withSameSamples(String rules) {
    var sides = new Sides(rules);
    sides.ours.add(UP, -600, 900, _ -> 0);
    sides.theirs.add(UP, -600, 900, _ -> 0);
    return sides;
  }

  @Test
  void anAlertMatchesAlthoughTheSidesEvaluateAtDifferentOffsets() {
    Sides sides = withSameSamples(DOWN);
    sides.fireThere(ALERT);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("alert undecided");
    sides.fireHere(ALERT);
    sides.pass(300);
    sides.theirAlerts.clear();
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("alert matching");
    sides.ourAlerts.clear();
    sides.pass(15);
    assertThat(sides.findings()).containsExactly("alert matching ended");
    assertThat(sides.rule(0).verdict()).isEqualTo(RulesReport.Verdict.MATCHES);
  }

  @Test
  void aBriefAlertMatchesEvenIfTheSidesNeverHaveItTogether() {
    Sides sides = withSameSamples(DOWN);
    sides.fireThere(ALERT);
    sides.pass(15);
    sides.theirAlerts.clear();
    sides.pass(30);
    sides.fireHere(ALERT);
    sides.pass(15);
    sides.ourAlerts.clear();
    sides.pass(120);
    assertThat(sides.findings()).containsExactly("alert matching ended");
  }

  @Test
  void aBriefAlertOfOneSideIsADifference() {
    Sides sides = withSameSamples(DOWN);
    sides.fireThere(ALERT);
    sides.pass(15);
    sides.theirAlerts.clear();
    sides.pass(120);
    assertThat(sides.findings()).containsExactly("alert missing timing ended");
  }

  @Test
  void lagMakesAnAlertMissingAndThenLateAlsoIfAnotherMemberTakesOver() {
    var sides = new Sides(DOWN);
    sides.theirs.add(UP, -600, 900, second -> second < 0 ? 1 : 0);
    sides.ours.add(UP, -600, -15, _ -> 1);
    sides.fireThere(ALERT);
    sides.pass(120);
    assertThat(sides.findings()).containsExactly("alert missing lag");

    sides.comparisons = new RuleComparisons();
    sides.ours.add(UP, 0, 900, _ -> 0);
    sides.pass(15);
    sides.fireHere(ALERT);
    sides.pass(15);
    assertThat(sides.findings()).containsExactly("alert late lag ended", "alert matching");
    assertThat(sides.rule(0).findings().getFirst().cause().detail())
        .startsWith("Tocsin caught up after 2m15s.");
  }

  @Test
  void anAlertWithOtherLabelsIsOneDifferenceFromItsStartToItsEnd() {
    Sides sides = withSameSamples(DOWN);
    sides.theirConfig("global: {external_labels: {cluster: eu}}");
    sides.fireHere(ALERT);
    sides.pass(30);
    sides.fireThere(ALERT);
    sides.pass(120);
    sides.theirAlerts.clear();
    sides.pass(30);
    sides.ourAlerts.clear();
    sides.pass(120);
    assertThat(sides.findings()).containsExactly("alert different external_label ended");
  }

  @Test
  void alertsAreComparedAsTheyAreSent() {
    Sides sides = withSameSamples(DOWN);
    sides.theirConfig(
        """
        global: {external_labels: {cluster: eu, replica: a}}
        alerting:
          alert_relabel_configs:
          - {action: labeldrop, regex: replica}
          - {action: drop, source_labels: [instance], regex: test}
        """);
    sides.labelling = new Labelling(Labels.of("cluster", "eu"), List.of(), List.of());
    for (Labels alert : List.of(ALERT, ALERT.with("instance", "test"))) {
      sides.fireHere(alert);
      sides.fireThere(alert);
    }
    sides.pass(120);
    assertThat(sides.findings()).containsExactly("alert extra alert_relabeling", "alert matching");
  }

  @Test
  void aQuietRuleDiffersIfItsInputDoesNotArrive() {
    var sides = new Sides(DOWN);
    sides.theirs.add(UP, -600, 900, _ -> 1);
    sides.ours.add(UP.with("instance", "other"), -600, 900, _ -> 1);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("rule different series_not_received");
    sides.ours.add(UP, 0, 900, _ -> 1);
    sides.pass(90);
    assertThat(sides.findings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {DOWN, SUM})
  void aRuleIsUndecidedUntilTheServersSamplesHaveArrived(String rule) {
    var sides = new Sides(rule);
    sides.theirs.add(UP, -600, 900, _ -> 0);
    sides.ours.add(UP, 300, 900, _ -> 0);
    sides.fireThere(ALERT);
    sides.pass(330);
    assertThat(sides.rule(0).verdict()).isEqualTo(RulesReport.Verdict.UNDECIDED);
    sides.fireHere(ALERT);
    sides.pass(300);
    assertThat(sides.rule(0).verdict()).isEqualTo(RulesReport.Verdict.MATCHES);
  }

  @ParameterizedTest
  @ValueSource(strings = {DOWN, SUM})
  void anOperatorsLabelsAreNoDifference(String rule) {
    var sides = new Sides(rule);
    sides.theirConfig("global: {external_labels: {prometheus: k8s, prometheus_replica: k8s-0}}");
    sides.theirs.add(UP, -600, 900, _ -> 0);
    sides.ours.add(UP.with("prometheus", "k8s"), -600, 900, _ -> 0);
    sides.fireThere(ALERT);
    sides.fireHere(ALERT);
    sides.pass(120);
    assertThat(sides.rule(0).verdict()).isEqualTo(RulesReport.Verdict.MATCHES);
    assertThat(sides.rule(0).count(ComparisonResult.Result.MATCHING)).isOne();
  }

  @Test
  void aRuleThatReadsMoreHistoryThanTocsinHasDiffers() {
    var sides = new Sides("{alert: Down, expr: 'avg_over_time(up[1h]) < 0.5'}");
    sides.theirs.add(UP, -7200, 900, _ -> 1);
    sides.ours.add(UP, -600, 900, _ -> 1);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("rule different short_history");
  }

  @Test
  void aMatcherOnAnExternalLabelIsNamed() {
    var sides = new Sides("{record: r, expr: 'count(up{cluster=\"\"})'}");
    sides.theirConfig("global: {external_labels: {cluster: eu}}");
    sides.theirs.add(UP, -600, 900, _ -> 1);
    sides.ours.add(UP.with("cluster", "eu"), -600, 900, _ -> 1);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("series missing external_label");
  }

  @Test
  void aLabelThatRemoteWriteRemovesIsNamed() {
    var sides = new Sides("{record: r, expr: 'count(up{instance=\"a.b\"})'}");
    sides.theirConfig(
        "remote_write: [{write_relabel_configs: [{action: labeldrop, regex: instance}]}]");
    sides.ours.add(UP.without(Set.of("instance")), -600, 900, _ -> 1);
    sides.theirs.add(UP, -600, 900, _ -> 1);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("series missing relabeled_by_remote_write");
  }

  @Test
  void lostSamplesAreCounted() {
    var sides = new Sides("{record: r, expr: 'count_over_time(up[4m])'}");
    sides.theirs.add(UP, -600, 900, _ -> 1);
    sides.ours.add(UP, -600, -120, _ -> 1);
    sides.ours.add(UP, -60, 900, _ -> 1);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("series different samples_missing");
  }

  @Test
  void aSeriesOfAnotherSenderIsNamed() {
    Sides sides = withSameSamples(SUM);
    sides.ours.add(UP.with("instance", "tocsin"), -600, 900, _ -> 1);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("series different other_sender");
  }

  @Test
  void aValueThatTheServerRecordedDuringAScrapeIsNoDifference() {
    Sides sides = withSameSamples(SUM);
    sides.theirs.add(Labels.of("__name__", "up:sum"), -607, 900, _ -> 42);
    sides.pass(60);
    assertThat(sides.findings()).isEmpty();
    assertThat(sides.rule(0).count(ComparisonResult.Result.MATCHING)).isOne();
  }

  @Test
  void theReplicaWhoseSamplesTocsinKeepsDecides() {
    var sides = new Sides(SUM);
    sides.theirs.add(UP, -607, 900, second -> second);
    sides.ours.add(UP, -600, 900, second -> second);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("series different other_replica");
    sides.otherReplicas.add(sides.ours);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("series different other_replica ended");
  }

  @Test
  void recordedInputMayDifferInTimeButNotInNumber() {
    Sides sides = withSameSamples(SUM + ", {record: total, expr: 'sum(up:sum)'}");
    sides.theirConfig("global: {external_labels: {cluster: eu}}");
    sides.labelling = new Labelling(Labels.of("cluster", "eu"), List.of(), List.of());
    Labels input = Labels.of("__name__", "up:sum");
    sides.theirs.add(input, -607, 900, second -> second);
    sides.ours.add(input, -600, 900, second -> second);
    sides.pass(60);
    assertThat(sides.findings()).isEmpty();
    sides.ours.add(input.with("cluster", "eu"), -607, 900, second -> second);
    sides.pass(60);
    assertThat(sides.findings()).containsExactly("series different recorded_twice");
  }

  @Test
  void aStormIsCountedInFullButListedAndExaminedInPart() {
    Sides sides = withSameSamples(DOWN);
    IntStream.range(0, 1_000).forEach(i -> sides.fireThere(ALERT.with("instance", "i" + i)));
    sides.pass(120);
    assertThat(sides.rule(0).count(ComparisonResult.Result.MISSING)).isEqualTo(1_000);
    assertThat(sides.findings()).hasSize(FindingLog.MAX_LISTED);
    sides.theirAlerts.clear();
    sides.pass(15);
    assertThat(sides.findings()).hasSize(FindingLog.MAX_LISTED);
    assertThat(sides.theirs.queries).isLessThan(100);
  }

  @Test
  void inShadowModeOnlyTimersFromBeforeTheComparisonAreInherited() {
    Sides sides = withSameSamples("{alert: Down, expr: up == 0, for: 1h}");
    Instant early = Sides.START.minusSeconds(600);
    sides.theirAlerts.add(new Server.Alert(ALERT, false, early));
    sides.ourAlerts.add(sides.alert(ALERT, new AlertState.Pending(Sides.START)));
    RulePair rule = sides.pairs().getFirst();
    AlertPair alert = AlertPair.of(rule, Labelling.NONE, Set.of()).getFirst();
    assertThat(
            alert.timers(
                rule.ours().orElseThrow(), RuleComparisons.inheritLimit(rule, Sides.START)))
        .extracting(InheritedTimer::activeAt)
        .containsExactly(early);
    assertThat(
            alert.timers(
                rule.ours().orElseThrow(),
                RuleComparisons.inheritLimit(rule, early.minusSeconds(1))))
        .isEmpty();
  }
}
