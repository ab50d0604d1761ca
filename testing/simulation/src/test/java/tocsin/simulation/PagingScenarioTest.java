package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class PagingScenarioTest {
  private static final long SEEDS = Long.getLong("tocsin.paging.seeds", 60);

  @Test
  @Tag("long")
  void aHealedPartitionRepeatsNoSentOrSilencedAlert() {
    var verdicts = LongStream.range(0, SEEDS).mapToObj(PagingScenario::run).toList();
    assertThat(verdicts.stream().filter(verdict -> verdict.problem() != null)).isEmpty();
    assertThat(verdicts.stream().mapToLong(PagingScenario.Verdict::pages).sum())
        .isGreaterThan(5 * SEEDS);
  }

  @Test
  @Tag("soak")
  void aFreshSeedPasses() {
    long seed = Long.getLong("tocsin.seed", System.nanoTime() & Long.MAX_VALUE);
    assertThat(PagingScenario.run(seed).problem())
        .as("replay with -Dtocsin.seed=%d", seed)
        .isNull();
  }
}
