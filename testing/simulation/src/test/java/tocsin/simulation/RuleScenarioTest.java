package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.simulation.RuleScenario.Fault;
import tocsin.simulation.RuleScenario.Verdict;

@Tag("long")
final class RuleScenarioTest {
  private static final long SEEDS = Long.getLong("tocsin.rules.seeds", 5);

  private static List<Verdict> run(Fault fault) {
    List<Verdict> verdicts =
        LongStream.range(0, SEEDS).mapToObj(seed -> RuleScenario.run(seed, fault)).toList();
    assertThat(verdicts).allMatch(verdict -> verdict.samples() > 1_000);
    assertThat(verdicts.stream().filter(verdict -> verdict.problem() != null)).isEmpty();
    return verdicts;
  }

  @Test
  void oneSeedWithCrashesMissesNoEvaluation() {
    Verdict verdict = RuleScenario.run(0, Fault.CRASHES);
    assertThat(verdict.samples()).isGreaterThan(1_000);
    assertThat(verdict.problem()).isNull();
  }

  @Test
  void plannedMovesMissNoEvaluation() {
    // A group waits up to five seconds for its inputs, and is evaluated then.
    assertThat(run(Fault.PLANNED))
        .allMatch(verdict -> verdict.latest().compareTo(Duration.ofSeconds(6)) < 0);
  }

  @Test
  void slowEvaluationsThatOverlapReloadsMissNothing() {
    assertThat(run(Fault.SLOW))
        .anyMatch(verdict -> verdict.latest().compareTo(Duration.ofSeconds(6)) > 0);
  }

  @Test
  void theGroupsOfADeadMemberFailOverWithinSeconds() {
    assertThat(run(Fault.CRASHES))
        .allMatch(verdict -> verdict.latest().compareTo(Duration.ofSeconds(15)) < 0);
  }

  /// These seeds cover evaluations missed in a pause or a reload, progress that arrives before its
  /// alert state, stale markers after a group returns, and a pause during an evaluation.
  @ParameterizedTest
  @ValueSource(longs = {0, 1, 3, 8, 9, 12, 18, 21, 23, 45, 84, 277, 368})
  void regressionSeedsPass(long seed) {
    assertThat(RuleScenario.run(seed, Fault.ANYTHING).problem()).isNull();
  }

  /// In both seeds a new owner receives a group's progress without its alert state.
  @ParameterizedTest
  @ValueSource(longs = {205, 316})
  void nothingIsMissingWhateverBreaks(long seed) {
    assertThat(RuleScenario.run(seed, Fault.ANYTHING).problem()).isNull();
  }

  @Test
  @Tag("soak")
  void nothingIsMissingInARangeOfSeeds() {
    run(Fault.ANYTHING);
  }

  @Test
  @Tag("soak")
  void aFreshSeedPasses() {
    long seed = Long.getLong("tocsin.seed", System.nanoTime() & Long.MAX_VALUE);
    assertThat(RuleScenario.run(seed, Fault.PLANNED).problem())
        .as("replay with -Dtocsin.seed=%d", seed)
        .isNull();
  }
}
