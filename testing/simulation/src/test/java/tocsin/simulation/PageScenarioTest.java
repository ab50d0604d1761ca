package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.simulation.PageScenario.Verdict;

/// `-Dtocsin.page.seeds=N` runs more.
@Tag("long")
final class PageScenarioTest {
  private static final long SEEDS = Long.getLong("tocsin.page.seeds", 60);

  private static final long SHORT_RUN = 10;

  @Test
  void alertsAndResolutionsAreNotifiedUnderFaultsAndDuplicatesHaveACause() {
    assertPass(0, SHORT_RUN);
  }

  @Test
  void furtherSeedsPass() {
    assertPass(SHORT_RUN, SEEDS);
  }

  private static void assertPass(long from, long to) {
    List<Verdict> verdicts = LongStream.range(from, to).mapToObj(PageScenario::run).toList();
    assertThat(verdicts.stream().flatMap(verdict -> verdict.lost().stream())).isEmpty();
    assertThat(verdicts.stream().flatMap(verdict -> verdict.unfinished().stream())).isEmpty();
    assertThat(verdicts.stream().mapToLong(Verdict::pages).sum()).isGreaterThan(10 * (to - from));
  }

  /// Seeds that found a log entry arriving before its alert, and a resolution lost to a fast clock.
  @ParameterizedTest
  @ValueSource(longs = {391, 1412, 1393})
  void seedsThatFoundFaultsPass(long seed) {
    assertThat(PageScenario.run(seed).unfinished()).isEmpty();
  }

  @Test
  void aSeedIsDeterministic() {
    assertThat(PageScenario.run(7)).isEqualTo(PageScenario.run(7));
  }
}
