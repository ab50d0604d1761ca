package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
final class SampleScenarioTest {
  private static final long SEEDS = Long.getLong("tocsin.seeds", 6);

  /// Seeds in which a sample had reached a peer from a third member, and was never copied.
  private static final long[] ONCE_DIVERGED = {6, 7, 21, 24, 42, 103};

  @Test
  void noAcknowledgedSampleIsLostAndMembersConverge() {
    var verdicts = new ArrayList<SampleScenario.Verdict>();
    for (long seed = 0; seed < SEEDS; seed++) {
      verdicts.add(SampleScenario.run(seed));
    }
    assertThat(verdicts.stream().filter(verdict -> !verdict.problems().isEmpty())).isEmpty();
    assertThat(verdicts.stream().mapToLong(SampleScenario.Verdict::replicated).sum())
        .isGreaterThan(100 * SEEDS);
    assertThat(verdicts.stream().mapToLong(SampleScenario.Verdict::unreplicated).sum())
        .isGreaterThan(SEEDS);
  }

  @Test
  void seedsThatOnceFailedPass() {
    for (long seed : ONCE_DIVERGED) {
      assertThat(SampleScenario.run(seed).problems()).as("seed %d", seed).isEmpty();
    }
  }

  @Test
  @Tag("soak")
  void aFreshSeedPasses() {
    long seed = Long.getLong("tocsin.seed", System.nanoTime() & Long.MAX_VALUE);
    assertThat(SampleScenario.run(seed).problems())
        .as("replay with -Dtocsin.seed=%d", seed)
        .isEmpty();
  }

  @Test
  void aSeedIsDeterministic() {
    assertThat(SampleScenario.run(7)).isEqualTo(SampleScenario.run(7));
  }
}
