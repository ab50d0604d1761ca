package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.simulation.PageScenario.Verdict;

import java.util.List;
import java.util.stream.LongStream;

/// `-Dtocsin.page.seeds=N` runs more.
final class PageScenarioTest {
    private static final long SEEDS = Long.getLong("tocsin.page.seeds", 60);

    private static List<Verdict> verdicts;

    @BeforeAll
    static void runSeeds() {
        verdicts = LongStream.range(0, SEEDS).mapToObj(PageScenario::run).toList();
    }

    @Test
    void firingAlertsAreNotifiedUnderFaults() {
        assertThat(verdicts.stream().flatMap(verdict -> verdict.lost().stream())).isEmpty();
        assertThat(verdicts.stream().mapToInt(Verdict::pages).sum())
                .isGreaterThan((int) (10 * SEEDS));
    }

    @Test
    void resolutionsAreSentAndDuplicatesHaveACause() {
        assertThat(verdicts.stream().flatMap(verdict -> verdict.unfinished().stream())).isEmpty();
    }

    /// Seeds that found a log entry arriving before its alert, and a resolution lost to a fast
    /// clock.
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
