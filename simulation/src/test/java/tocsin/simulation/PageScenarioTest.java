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
        verdicts = LongStream.range(0, SEEDS).parallel().mapToObj(PageScenario::run).toList();
    }

    @Test
    void whateverBreaksSomebodyIsToldOfWhatFires() {
        assertThat(verdicts.stream().flatMap(verdict -> verdict.lost().stream())).isEmpty();
        assertThat(verdicts.stream().mapToInt(Verdict::pages).sum())
                .isGreaterThan((int) (10 * SEEDS));
    }

    @Test
    void everyEndIsToldAndEveryCopyHasItsCause() {
        assertThat(verdicts.stream().flatMap(verdict -> verdict.unfinished().stream())).isEmpty();
    }

    /// In the first two a group was told by a member that had heard of the last word about it, and
    /// not yet of the alert; in the third an end gave way to a clock that was ahead.
    @ParameterizedTest
    @ValueSource(longs = {391, 1412, 1393})
    void whatSeedsFoundStaysMended(long seed) {
        assertThat(PageScenario.run(seed).unfinished()).isEmpty();
    }

    @Test
    void aSeedTellsTheSameStoryTwice() {
        assertThat(PageScenario.run(7)).isEqualTo(PageScenario.run(7));
    }
}
