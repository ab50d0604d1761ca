package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
final class MeshScenarioTest {
  private static final long SEEDS = Long.getLong("tocsin.seeds", 150);

  /// Seeds in which almost no write is acknowledged during the faults.
  private static final long[] ONCE_UNKNOWN = {200_722, 203_052, 203_517, 208_679, 208_936};

  @Test
  void nothingAcknowledgedIsLostAndAllAgree() {
    var verdicts = LongStream.range(0, SEEDS).parallel().mapToObj(MeshScenario::run).toList();
    assertThat(verdicts.stream().filter(verdict -> verdict.problem() != null)).isEmpty();
    assertThat(verdicts.stream().mapToLong(MeshScenario.Verdict::acknowledged).sum())
        .isGreaterThan(50 * SEEDS);
  }

  @Test
  void seedsThatOnceFailedPass() {
    for (long seed : ONCE_UNKNOWN) {
      assertThat(MeshScenario.run(seed).problem()).as("seed %d", seed).isNull();
    }
  }

  @Test
  @Tag("soak")
  void aFreshSeedPasses() {
    long seed = Long.getLong("tocsin.seed", System.nanoTime() & Long.MAX_VALUE);
    assertThat(MeshScenario.run(seed).problem()).as("replay with -Dtocsin.seed=%d", seed).isNull();
  }

  @Test
  void aSeedIsDeterministic() {
    assertThat(MeshScenario.run(7)).isEqualTo(MeshScenario.run(7));
  }
}
