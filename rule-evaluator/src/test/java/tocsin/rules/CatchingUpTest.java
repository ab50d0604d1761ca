package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.RuleGroupMark.Tick;
import tocsin.rules.RuleSettings.Downtime;
import tocsin.rules.RuleSettings.Operation;

/// Missed evaluations and clock jumps.
class CatchingUpTest {
  private static final Labels NODE = Labels.of("__name__", "up", "instance", "n1");
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final String DOWN =
      "groups: [{name: g, rules: [{alert: Down, expr: down, for: 5m}]}]";

  private final World world = new World();

  private void pass(int seconds) {
    world.loop.advance(Duration.ofSeconds(seconds));
  }

  private void with(Downtime downtime, int most) {
    Operation defaults = Operation.DEFAULT;
    world.operation =
        new Operation(
            downtime, most, defaults.concurrency(), defaults.inputWait(), defaults.restoration());
    world.restart();
  }

  private RuleGroupView group() {
    return world.groups().getFirst();
  }

  private Instant activeAt() {
    return group().rules().getFirst().alerts().getFirst().state().orElseThrow().activeAt();
  }

  private List<Instant> slots() {
    return group().ticks().reversed().stream().map(Tick::slot).toList();
  }

  private static void assertNoGap(List<Instant> slots) {
    var gaps = new ArrayList<String>();
    for (int i = 1; i < slots.size(); i++) {
      if (!Duration.between(slots.get(i - 1), slots.get(i)).equals(INTERVAL)) {
        gaps.add(slots.get(i - 1) + " to " + slots.get(i));
      }
    }
    assertThat(gaps).isEmpty();
  }

  @Test
  void evaluationResumesAfterABackwardClockJump() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    world.member.skew(Duration.ofHours(-1));
    pass(35);
    world.member.skew(Duration.ZERO);
    world.evaluated.clear();
    pass(65);
    assertThat(world.evaluated).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 45, 100, 3600, 86_400})
  void evaluationResumesAfterAForwardClockJump(int seconds) {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    world.member.skew(Duration.ofSeconds(seconds));
    pass(35);
    world.result("down", NODE.with("instance", "n2"), 1);
    pass(30);
    world.member.skew(Duration.ZERO);
    world.evaluated.clear();
    pass(95);
    assertThat(world.evaluated).hasSizeBetween(2, 3);
    // A timer started under the wrong clock is extended by the skew, to at most twice its
    // `for`.
    pass(340);
    assertThat(group().rules().getFirst().state()).isEqualTo("firing");
    world.alerts.clear();
    pass(95);
    assertThat(world.alerts).as("resent every minute").isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {-86_400, -3600, -100, 100, 3600, 86_400})
  void resolutionsAreSentDespiteAClockJump(int seconds) {
    world.result("down", NODE, 1);
    world.result("up", NODE, 1);
    world.run("groups: [{name: g, rules: [{alert: Down, expr: down}, {alert: Up, expr: up}]}]");
    pass(65);
    world.member.skew(Duration.ofSeconds(seconds));
    world.result("down", NODE.with("instance", "n2"), 1);
    pass(65);
    world.nothing("down");
    world.member.skew(Duration.ZERO);
    pass(65);
    world.alerts.clear();
    world.nothing("up");
    pass(65);
    assertThat(world.alerts)
        .filteredOn(alert -> alert.isResolved(world.loop.now()))
        .extracting(alert -> alert.labels().get("alertname"))
        .contains("Up");
    world.restart();
    world.run("groups: [{name: g, rules: [{alert: Down, expr: down}, {alert: Up, expr: up}]}]");
    assertThat(group().rules()).extracting(RuleGroupView.RuleView::state).containsOnly("inactive");
  }

  /// A member cannot tell which clock is wrong. Pending alerts must not fire early, and firing ones
  /// must continue.
  @ParameterizedTest
  @ValueSource(ints = {20, 45, 100, 3600, 86_400})
  void aBackwardClockJumpNeitherFiresNorResolvesAlerts(int seconds) {
    world.result("up", NODE, 1);
    world.run(
        "groups: [{name: g, rules: [{alert: Down, expr: down, for: 5m}, {alert: Up, expr:"
            + " up}]}]");
    pass(35);
    world.result("down", NODE, 1);
    pass(65);
    Instant since = activeAt();
    world.member.skew(Duration.ofSeconds(-seconds));
    pass(95);
    assertThat(group().rules().get(1).state()).isEqualTo("firing");
    assertThat(world.alerts).noneMatch(alert -> alert.startsAt().isAfter(alert.endsAt()));
    world.member.skew(Duration.ZERO);
    pass(65);
    assertThat(activeAt()).isEqualTo(since);
    assertThat(group().rules().getFirst().state()).isEqualTo("pending");
    pass(125);
    assertThat(group().rules().getFirst().state()).isEqualTo("firing");
  }

  @Test
  void missedEvaluationsRunAtTheirOriginalTimes() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    Instant since = activeAt();
    var _ = world.manager.stop();
    pass(180);
    world.evaluated.clear();
    world.restart();
    world.run(DOWN);
    assertThat(world.evaluated)
        .as("with the last two before")
        .hasSize(8)
        .first()
        .asString()
        .startsWith("down -");
    assertThat(activeAt()).as("the condition held all the while").isEqualTo(since);
    assertNoGap(slots());
    assertThat(group().ticks()).extracting(Tick::kind).contains(Kind.CAUGHT_UP);
    pass(95);
    assertThat(group().rules().getFirst().state()).isEqualTo("firing");
    assertNoGap(slots());
  }

  @Test
  void aConditionThatEndedDuringDowntimeRestartsItsTimer() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    var _ = world.manager.stop();
    world.nothing("down");
    world.read.put("down", 1L);
    pass(180);
    world.restart();
    world.run(DOWN);
    assertThat(group().rules().getFirst().alerts()).isEmpty();
    world.result("down", NODE, 1);
    pass(65);
    assertThat(activeAt()).isAfter(world.loop.now().minusSeconds(65));
  }

  @Test
  void aPeriodWithoutSamplesPausesTheTimer() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    Instant since = activeAt();
    var _ = world.manager.stop();
    world.nothing("down");
    world.read.put("down", 0L);
    pass(180);
    world.restart();
    world.run(DOWN);
    assertThat(activeAt()).isEqualTo(since.plusSeconds(180));
    assertThat(group().rules().getFirst().history().evaluations().getFirst().skipped())
        .isEqualTo("no samples exist for that time");
  }

  @Test
  void theCountPolicyCountsDowntime() {
    world.result("down", NODE, 1);
    with(Downtime.COUNT, 240);
    world.run(DOWN);
    pass(65);
    Instant since = activeAt();
    world.restart();
    world.evaluated.clear();
    pass(180);
    world.run(DOWN);
    assertThat(world.evaluated).isEmpty();
    assertThat(activeAt()).isEqualTo(since);
  }

  @Test
  void theFreezePolicyExcludesDowntime() {
    world.result("down", NODE, 1);
    with(Downtime.FREEZE, 240);
    world.run(DOWN);
    pass(65);
    Instant since = activeAt();
    world.restart();
    pass(180);
    world.run(DOWN);
    assertThat(activeAt()).isEqualTo(since.plusSeconds(180));
  }

  @Test
  void evaluationsBeyondTheCatchUpLimitAreRecordedAsSkipped() {
    world.result("down", NODE, 1);
    with(Downtime.RECHECK, 4);
    world.run(DOWN);
    pass(65);
    Instant since = activeAt();
    world.restart();
    world.evaluated.clear();
    pass(600);
    world.run(DOWN);
    assertThat(world.evaluated).hasSize(4);
    assertThat(group().ticks()).extracting(Tick::kind).contains(Kind.LET_GO);
    assertThat(activeAt()).isEqualTo(since.plus(INTERVAL.multipliedBy(16)));
  }

  @Test
  void aNewOwnerImmediatelyRunsAMissedEvaluation() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    world.owns(false);
    pass(30);
    assertThat(slots().getLast()).isBefore(world.loop.now().minusSeconds(30));
    world.owns(true);
    assertThat(slots().getLast()).isAfter(world.loop.now().minusSeconds(30));
    assertNoGap(slots());
  }

  @Test
  void aFormerOwnerLeavesTheAlertSeriesToTheNewOwner() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    world.owns(false);
    world.written.clear();
    pass(30);
    assertThat(world.written).isEmpty();
  }

  @Test
  void afterARestartTheSeriesOfAlertsThatEndedMeanwhileAreMarkedStale() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(65);
    world.restart();
    world.nothing("down");
    world.written.clear();
    pass(30);
    world.run(DOWN);
    pass(30);
    assertThat(world.written)
        .extracting(sample -> sample.labels().get("__name__"))
        .containsExactlyInAnyOrder("ALERTS", "ALERTS_FOR_STATE");
  }

  @Test
  void ruleHealthSurvivesARestart() {
    world.failures.put("down", "no luck");
    world.run(DOWN);
    pass(35);
    world.restart();
    world.run(DOWN);
    assertThat(group().rules().getFirst().lastError()).isEqualTo("no luck");
    assertThat(group().rules().getFirst().health()).isEqualTo("err");
    assertThat(group().lastEvaluation()).isPresent();
  }

  /// The owner records only into its own store.
  @Test
  void aDelayedMemberStillRecordsIntoItsOwnStore() {
    world.result("up", NODE, 1);
    world.owner = false;
    world.run("groups: [{name: g, rules: [{record: r, expr: up}]}]");
    pass(65);
    Instant next = group().lastEvaluation().orElseThrow().plus(INTERVAL);
    world
        .open(RuleGroupSchema.MAP, world.loop)
        .put("rules.yml;g", new RuleGroupMark(next, Duration.ZERO, List.of(), List.of()));
    Duration untilThen = Duration.between(world.loop.now(), next);
    world.member.pause(untilThen.plusSeconds(20));
    world.evaluated.clear();
    pass((int) untilThen.toSeconds() + 22);
    assertThat(world.evaluated).isNotEmpty();
  }

  /// Catching up takes longer than an interval, so new evaluations queue up.
  @Test
  void anEvaluationDueDuringCatchUpIsNotMissed() {
    world.result("down", NODE, 1);
    world.run(DOWN);
    pass(120);
    world.restart();
    pass(300);
    world.slow = true;
    world.pace = Duration.ofSeconds(5);
    world.run(DOWN);
    pass(1);
    assertThat(world.evaluated).isNotEmpty();
    pass(100);
    world.slow = false;
    pass(600);
    assertNoGap(slots());
    assertThat(group().ticks()).noneMatch(tick -> tick.kind() == Kind.TOO_SLOW);
  }

  /// Half an hour of six-second evaluations would delay alerts by six minutes.
  @Test
  void catchingUpStaysWithinItsTimeBudget() {
    world.result("down", NODE, 1);
    world.run("groups: [{name: g, rules: [{alert: Down, expr: down}]}]");
    world.slow = true;
    world.pace = Duration.ofSeconds(3);
    pass(120);
    world.restart();
    pass(1800);
    world.alerts.clear();
    world.run("groups: [{name: g, rules: [{alert: Down, expr: down}]}]");
    pass(90);
    assertThat(world.alerts).isNotEmpty().noneMatch(alert -> alert.isResolved(world.loop.now()));
    pass(60);
    assertThat(group().ticks()).extracting(Tick::kind).contains(Kind.CAUGHT_UP, Kind.LET_GO);
  }

  @Test
  void aSlowSharedGroupContinuesAfterAForwardClockJump() {
    world.shared = true;
    world.slow = true;
    world.pace = Duration.ofSeconds(10);
    world.result("down", NODE, 1);
    world.run("groups: [{name: g, rules: [{alert: Down, expr: down}]}]");
    pass(120);
    world.member.skew(Duration.ofDays(1));
    pass(65);
    world.member.skew(Duration.ZERO);
    pass(120);
    world.alerts.clear();
    pass(600);
    assertThat(world.alerts).isNotEmpty();
  }

  @Test
  void anEvaluationThatTakesLongerThanAnIntervalIsNoDowntime() {
    world.result("down", NODE, 1);
    with(Downtime.FREEZE, 240);
    world.run(DOWN);
    pass(65);
    Instant since = activeAt();
    world.slow = true;
    world.pace = Duration.ofSeconds(24);
    pass(150);
    assertThat(activeAt()).isEqualTo(since);
    assertThat(slots()).doesNotHaveDuplicates();
  }
}
