package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.SampleSink.Sample;
import tocsin.yaml.Problems;

class RuleManagerTest {
  private static final Labels NODE = Labels.of("__name__", "up", "instance", "n1");
  private static final String DOWN =
      """
      groups:
        - name: g
          rules:
            - alert: Down
              expr: up == 0
              for: 1m
              labels: {severity: page}
              annotations: {summary: 'value {{ $value }}'}
      """;

  private final World world = new World();

  private RuleView rule() {
    return world.groups().getFirst().rules().getFirst();
  }

  private List<Alert> sent() {
    List<Alert> sent = List.copyOf(world.alerts);
    world.alerts.clear();
    return sent;
  }

  private void pass(int seconds) {
    world.loop.advance(Duration.ofSeconds(seconds));
  }

  @Test
  void aReloadCompilesOnlyTheGroupsThatChanged() {
    String groups =
        "groups: [{name: a, rules: [{record: a, expr: x}]}, {name: b, rules: [{record: b,"
            + " expr: %s}]}]";
    world.run(groups.formatted("y"));
    List<RuleGroupSpec> changed =
        RuleFile.read("rules.yml", "\n" + groups.formatted("z"), _ -> {}, new Problems());
    world.compiled.clear();
    world.run(changed.toArray(RuleGroupSpec[]::new));
    assertThat(world.compiled).containsExactly("z");
    pass(120);
    assertThat(world.evaluated).contains("x 0", "z 0");
  }

  /// Otherwise its alerts would expire and be notified as resolved.
  @Test
  void aFailingRuleKeepsResendingItsAlerts() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(120);
    assertThat(sent()).isNotEmpty();
    world.failures.put("up == 0", "the storage is away");
    for (int i = 0; i < 30; i++) {
      pass(90);
      assertThat(sent()).isNotEmpty().allMatch(alert -> !alert.isResolved(world.loop.now()));
    }
    world.failures.clear();
    world.nothing("up == 0");
    pass(30);
    assertThat(sent()).singleElement().matches(alert -> alert.isResolved(world.loop.now()));
  }

  @Test
  void alertsDoNotExpireWhileAQueryHangs() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(120);
    assertThat(sent()).isNotEmpty();
    world.slow = true;
    world.pace = Duration.ofMinutes(30);
    for (int i = 0; i < 20; i++) {
      pass(90);
      assertThat(sent())
          .isNotEmpty()
          .allMatch(alert -> alert.endsAt().isAfter(world.loop.now().plusSeconds(120)));
    }
  }

  /// Older state is keyed by labels in file order.
  @Test
  void stateUnderTheFormerKeyIsMigrated() {
    String two = DOWN.replace("{severity: page}", "{team: core, severity: page}");
    world.result("up == 0", NODE, 0);
    world.run(two);
    pass(120);
    assertThat(sent()).isNotEmpty();
    world.renameRules("{severity=page, team=core}", "{team=core, severity=page}");
    world.restart();
    world.run(two);
    pass(31);
    assertThat(rule().state()).isEqualTo("firing");
    assertThat(sent()).allMatch(alert -> alert.endsAt().isAfter(world.loop.now()));
  }

  /// The state is older than the tombstone retention.
  @Test
  void oldStateUnderTheFormerKeyIsIgnored() {
    String two =
        DOWN.replace("{severity: page}", "{team: core, severity: page}")
            .replace("for: 1m", "keep_firing_for: 10m");
    world.result("up == 0", NODE, 0);
    world.run(two);
    pass(120);
    world.renameRules("{severity=page, team=core}", "{team=core, severity=page}");
    world.restart();
    world.nothing("up == 0");
    pass(7 * 3_600);
    world.run(two);
    pass(31);
    assertThat(rule().state()).isEqualTo("inactive");
  }

  @Test
  void theOrderOfLabelsDoesNotMatter() {
    String two = DOWN.replace("{severity: page}", "{severity: page, team: core}");
    world.result("up == 0", NODE, 0);
    world.run(two);
    pass(120);
    assertThat(sent()).isNotEmpty();
    world.run(
        two.replace("{severity: page, team: core}", "{team: core, severity: page}")
            .replace("value", "now"));
    pass(31);
    assertThat(rule().state()).isEqualTo("firing");
  }

  @Test
  void aRemovedAndReaddedRuleRestartsItsTimer() {
    String kept =
        DOWN.substring(0, DOWN.indexOf("      - alert")) + "      - {record: r, expr: x}\n";
    String both = kept + DOWN.substring(DOWN.indexOf("      - alert"));
    world.result("up == 0", NODE, 0);
    world.run(both);
    pass(35);
    world.run(kept);
    pass(600);
    world.run(both);
    pass(45);
    assertThat(sent()).isEmpty();
    assertThat(world.groups().getFirst().rules().getLast().state()).isEqualTo("pending");
    pass(60);
    assertThat(sent()).hasSize(1);
  }

  @Test
  void aRuleReaddedBeforeTheNextEvaluationKeepsItsState() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(65);
    world.run(DOWN.replace("Down", "Other"));
    world.run(DOWN);
    pass(31);
    assertThat(sent()).hasSize(1);
  }

  @Test
  void anAlertGoesFromPendingToFiringAndIsResolved() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    assertThat(rule().state()).isEqualTo("unknown");
    pass(35);
    assertThat(rule().state()).isEqualTo("pending");
    assertThat(sent()).isEmpty();
    pass(60);
    assertThat(rule().state()).isEqualTo("firing");
    List<Alert> firing = sent();
    assertThat(firing).hasSize(1);
    assertThat(firing.getFirst().labels())
        .isEqualTo(Labels.of("alertname", "Down", "instance", "n1", "severity", "page"));
    assertThat(firing.getFirst().annotations()).isEqualTo(Labels.of("summary", "value 0.0"));
    assertThat(firing.getFirst().generatorUrl())
        .isEqualTo("http://tocsin/graph?g0.expr=up+%3D%3D+0&g0.tab=1");
    world.nothing("up == 0");
    pass(30);
    assertThat(rule().state()).isEqualTo("inactive");
    List<Alert> resolved = sent();
    assertThat(resolved).hasSize(1);
    assertThat(resolved.getFirst().isResolved(world.loop.now())).isTrue();
  }

  @Test
  void anAlertThatStillFiresIsSentAgainOnlyWhenTheResendDelayIsExceeded() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    while (world.alerts.isEmpty()) {
      pass(1);
    }
    assertThat(sent()).hasSize(1);
    pass(60);
    assertThat(sent()).isEmpty();
    pass(30);
    assertThat(sent()).hasSize(1);
  }

  @Test
  void aRestartDoesNotResetFor() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(65);
    assertThat(rule().state()).isEqualTo("pending");
    world.restart();
    world.run(DOWN);
    pass(35);
    assertThat(rule().state()).isEqualTo("firing");
    assertThat(sent()).hasSize(1);
    world.restart();
    world.run(DOWN);
    pass(35);
    assertThat(rule().state()).isEqualTo("firing");
    assertThat(sent()).as("resent once, in case it was lost").hasSize(1);
  }

  @Test
  void anAlertThatResolvedDuringDowntimeIsSentAsResolved() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(95);
    assertThat(sent()).hasSize(1);
    world.restart();
    world.nothing("up == 0");
    pass(300);
    world.run(DOWN);
    pass(35);
    // It fired in the last evaluation before the crash, so it is sent whole, and its end again.
    assertThat(sent())
        .extracting(alert -> alert.isResolved(alert.updatedAt()))
        .containsExactly(false, true, true);
  }

  @Test
  void theSeriesOfAlertsAreWrittenAndMarkedStaleWhenTheyVanish() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(35);
    assertThat(world.written)
        .extracting(
            sample -> sample.labels().get("__name__") + " " + sample.labels().get("alertstate"))
        .containsExactly("ALERTS_FOR_STATE ", "ALERTS pending");
    Sample forState = world.written.getFirst();
    assertThat((long) forState.value())
        .isEqualTo(Instant.ofEpochMilli(forState.timestampMillis()).getEpochSecond());
    world.written.clear();
    pass(60);
    assertThat(world.written)
        .filteredOn(sample -> StaleMarker.is(sample.value()))
        .extracting(sample -> sample.labels().get("alertstate"))
        .containsExactly("pending");
  }

  @Test
  void aRecordingRuleWritesItsNameAndLabelsAndMarksWhatVanished() {
    world.result("sum(x)", Labels.of("job", "a"), 5);
    world.run(
        "groups: [{name: g, rules: [{record: 'job:x:sum', expr: sum(x), labels: {env:"
            + " prod}}]}]");
    pass(30);
    assertThat(world.written)
        .singleElement()
        .satisfies(sample -> {
          assertThat(sample.labels())
              .isEqualTo(Labels.of("__name__", "job:x:sum", "env", "prod", "job", "a"));
          assertThat(sample.value()).isEqualTo(5);
        });
    world.nothing("sum(x)");
    pass(30);
    assertThat(StaleMarker.is(world.written.getLast().value())).isTrue();
  }

  @Test
  void aFailureKeepsTheAlertsAndReportsTheError() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(95);
    world.failures.put("up == 0", "query timed out in expression evaluation");
    pass(30);
    assertThat(rule().health()).isEqualTo("err");
    assertThat(rule().lastError()).isEqualTo("query timed out in expression evaluation");
    assertThat(rule().state()).isEqualTo("firing");
    assertThat(rule().history().evaluations().getFirst().error()).isNotEmpty();
  }

  @Test
  void twoSeriesThatBecomeOneAlertAreAnError() {
    world.results.put(
        "up == 0",
        List.of(
            new Sample(NODE, 0, 0),
            new Sample(Labels.of("__name__", "down", "instance", "n1"), 0, 0)));
    world.run(DOWN);
    pass(35);
    assertThat(rule().lastError())
        .isEqualTo(
            "vector contains metrics with the same labelset after applying alert" + " labels");
  }

  @Test
  void moreAlertsThanTheLimitDropTheStateOfTheRule() {
    world.run("groups: [{name: g, limit: 1, rules: [{alert: A, expr: x}]}]");
    world.results.put(
        "x", List.of(new Sample(Labels.of("i", "1"), 0, 1), new Sample(Labels.of("i", "2"), 0, 1)));
    pass(30);
    assertThat(rule().lastError()).isEqualTo("exceeded limit of 1 with 2 alerts");
    assertThat(rule().alerts()).isEmpty();
    assertThat(sent()).isEmpty();
  }

  @Test
  void aSlowGroupSkipsEvaluationsAndNeverOverlaps() {
    world.slow = true;
    world.result("sum(x)", Labels.of("job", "a"), 5);
    world.run("groups: [{name: g, rules: [{record: r, expr: sum(x)}]}]");
    pass(600);
    List<Long> slots = world.written.stream().map(Sample::timestampMillis).toList();
    assertThat(slots).isSorted().doesNotHaveDuplicates().hasSizeBetween(4, 7);
  }

  /// As in Prometheus, evaluations that take 4/3 of an interval run late before any is skipped.
  @Test
  void oneEvaluationWaitsForASlowOne() {
    world.slow = true;
    world.pace = Duration.ofSeconds(20);
    world.result("sum(x)", Labels.of("job", "a"), 5);
    world.run("groups: [{name: g, rules: [{record: r, expr: sum(x)}]}]");
    pass(170);
    long first = world.written.getFirst().timestampMillis();
    assertThat(world.written)
        .extracting(sample -> (sample.timestampMillis() - first) / 30_000)
        .containsExactly(0L, 1L, 2L);
  }

  @Test
  void anEditOfOneRuleDoesNotResetAnother() {
    world.result("up == 0", NODE, 0);
    world.run(DOWN);
    pass(65);
    world.run(DOWN + "      - {record: other, expr: y}\n");
    pass(35);
    assertThat(rule().state()).isEqualTo("firing");
  }

  @Test
  void theSeriesOfARemovedGroupAreMarkedStale() {
    world.result("sum(x)", Labels.of("job", "a"), 5);
    world.run("groups: [{name: g, rules: [{record: r, expr: sum(x)}]}]");
    pass(35);
    world.run(new RuleGroupSpec[0]);
    pass(70);
    assertThat(StaleMarker.is(world.written.getLast().value())).isTrue();
  }

  @Test
  void aStandbyMemberEvaluatesOnlyRecordingRules() {
    world.owner = false;
    world.result("up == 0", NODE, 0);
    world.result("y", Labels.of("job", "a"), 1);
    world.run(DOWN + "      - {record: other, expr: y}\n");
    pass(95);
    assertThat(sent()).isEmpty();
    assertThat(world.written)
        .extracting(sample -> sample.labels().get("__name__"))
        .containsOnly("other");
  }
}
