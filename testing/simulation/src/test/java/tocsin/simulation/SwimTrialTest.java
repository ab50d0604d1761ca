package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.simulation.SwimTrial.Outcome;

/// Each defence against false suspicion has a trial that fails without it. The bounds come from 600
/// seeds with and without the defence.
@Tag("long")
final class SwimTrialTest {
  private static final long SEEDS = Long.getLong("tocsin.trial.seeds", 30);

  /// A local pause does not count against peers.
  @Test
  void aStarvedMemberSuspectsNoPeerAndStaysAlive() {
    Outcome outcome = run(SwimTrial.STARVED);
    assertThat(outcome.byOthers()).as("%s: the trial hurts", outcome).isPositive();
    assertThat(outcome.byTroubled()).as("%s", outcome).isZero();
    assertThat(outcome.falselyMissed()).as("%s", outcome).isZero();
    assertDetected(outcome, 2_600, 4_500);
  }

  /// Local health awareness reduces about 300 suspicions in two minutes to 50.
  @Test
  void aMemberWithASlowLinkRaisesFewSuspicions() {
    Outcome outcome = run(SwimTrial.SLOW_LINK);
    assertThat(outcome.byTroubled()).as("%s", outcome).isPositive().isLessThan(120 * SEEDS);
    assertThat(outcome.falselyMissed()).as("%s", outcome).isZero();
    assertDetected(outcome, 2_400, 3_500);
  }

  /// Without indirect probes, each run has about 80 suspicions.
  @Test
  void indirectProbesPreventSuspicion() {
    Outcome outcome = run(SwimTrial.DIVIDED);
    assertThat(outcome.byTroubled() + outcome.byOthers()).as("%s", outcome).isZero();
    assertThat(outcome.falselyMissed()).as("%s", outcome).isZero();
    assertDetected(outcome, 2_400, 3_000);
  }

  /// Every message to a suspect carries the suspicion. Without that, it is declared dead in four
  /// runs of five.
  @Test
  void aSuspectLearnsOfTheSuspicionInTimeToRefuteIt() {
    Outcome outcome = run(SwimTrial.DEAF);
    assertThat(outcome.byOthers()).as("%s: the trial hurts", outcome).isGreaterThan(SEEDS);
    assertThat(outcome.falselyMissed()).as("%s", outcome).isZero();
    assertDetected(outcome, 2_400, 3_000);
  }

  /// Without a suspicion period, each run has hundreds of false deaths.
  @Test
  void heavyPacketLossCausesNoFalseDeaths() {
    Outcome outcome = run(SwimTrial.LOSS);
    assertThat(outcome.byOthers()).as("%s: the trial hurts", outcome).isGreaterThan(SEEDS);
    assertThat(outcome.falselyMissed()).as("%s", outcome).isZero();
    assertDetected(outcome, 2_600, 5_000);
  }

  @Test
  void aSeedHasOneOutcome() {
    for (SwimTrial trial : List.of(SwimTrial.STARVED, SwimTrial.LOSS)) {
      Outcome first = trial.run(2);
      assertThat(trial.run(2)).isEqualTo(first);
    }
  }

  private static Outcome run(SwimTrial trial) {
    Outcome outcome = trial.run(SEEDS);
    assertThat(outcome.detectedMillis()).hasSize(Math.toIntExact(SEEDS));
    return outcome;
  }

  private static void assertDetected(Outcome outcome, long halfMillis, long lastMillis) {
    assertThat(outcome.detected(0.5)).as("%s", outcome).isLessThan(halfMillis);
    assertThat(outcome.detected(1)).as("%s", outcome).isLessThan(lastMillis);
  }
}
