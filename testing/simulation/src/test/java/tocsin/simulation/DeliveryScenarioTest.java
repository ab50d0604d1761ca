package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `-Dtocsin.delivery.seeds=N` runs more seeds.
@Tag("long")
final class DeliveryScenarioTest {
  private static final long SEEDS = Long.getLong("tocsin.delivery.seeds", 20);

  @Test
  void theInvariantsHoldForRandomRoutesPoliciesAndFaults() {
    var verdicts =
        LongStream.range(0, SEEDS).mapToObj(seed -> DeliveryScenario.run(seed, _ -> {})).toList();
    assertThat(verdicts.stream().filter(verdict -> !verdict.violations().isEmpty())).isEmpty();
    assertThat(verdicts.stream().mapToLong(DeliveryScenario.Verdict::requests).sum())
        .isGreaterThan(10 * SEEDS);
  }

  @Test
  void aRefusalByContentOrSizeBlocksNoOtherAlert() {
    var filters = LongStream.range(0, SEEDS).mapToObj(ContentFilter::random).toList();
    var verdicts =
        LongStream.range(0, SEEDS)
            .mapToObj(seed -> DeliveryScenario.run(seed, filters.get((int) seed), _ -> {}))
            .toList();
    assertThat(verdicts.stream().filter(verdict -> !verdict.violations().isEmpty())).isEmpty();
    assertThat(filters.stream().mapToLong(ContentFilter::refusals).sum()).isGreaterThan(10 * SEEDS);
  }

  @ParameterizedTest
  @ValueSource(longs = {228, 347, 377, 633, 802, 997, 3260, 3406, 3669, 4974, 6628})
  void seedsThatFoundFaultsPass(long seed) {
    assertThat(DeliveryScenario.run(seed, _ -> {}).violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {88, 117})
  void seedsWithRefusalsThatFoundFaultsPass(long seed) {
    assertThat(DeliveryScenario.run(seed, ContentFilter.random(seed), _ -> {}).violations())
        .isEmpty();
  }

  /// A known failure, listed in `docs/internals/rare-faults.md`. Each side of a partition has
  /// another alert in doubt, and the merge of their leases keeps only one side's.
  @Test
  void anAlertInDoubtOnTheLosingSideOfAPartitionGetsNoResolution() {
    assertThat(DeliveryScenario.run(494, _ -> {}).violations())
        .containsOnlyKeys(DeliveryInvariants.Invariant.RESOLUTION_DELIVERED);
  }

  @Test
  @Tag("soak")
  void aFreshSeedPasses() {
    long seed = Long.getLong("tocsin.seed", System.nanoTime() & Long.MAX_VALUE);
    var trace = new StringBuilder();
    var filter = seed % 2 == 0 ? ContentFilter.none() : ContentFilter.random(seed);
    var verdict = DeliveryScenario.run(seed, filter, line -> trace.append('\n').append(line));
    assertThat(verdict.violations()).as("replay with -Dtocsin.seed=%d%s", seed, trace).isEmpty();
  }
}
