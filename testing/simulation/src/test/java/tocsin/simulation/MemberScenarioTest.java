package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import tocsin.simulation.MemberScenario.Faults;
import tocsin.simulation.MemberScenario.Holds;
import tocsin.simulation.MemberScenario.Verdict;

/// Judges what receivers get from three whole members. Each run takes a few seconds.
final class MemberScenarioTest {
    /// Passes under every kind of fault.
    static final long SEED = 0;

    @ParameterizedTest
    @EnumSource(names = {"NONE", "PARTITION"})
    void receiversGetWhatThePlainFoldGives(Faults faults) {
        assertPasses(SEED, faults, Holds.ON);
    }

    @Test
    void aSeedRepeatsItsRunThroughCrashesAndLag() {
        Verdict first = assertPasses(SEED, Faults.CRASHES_AND_LAG, Holds.ON);

        assertThat(MemberScenario.run(SEED, Faults.CRASHES_AND_LAG, Holds.ON)).isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NONE", "PARTITION", "CRASHES_AND_LAG"},
            mode = EnumSource.Mode.EXCLUDE)
    @Tag("long")
    void noOtherFaultChangesThat(Faults faults) {
        assertPasses(SEED, faults, Holds.ON);
    }

    /// Known faults of the product, each with exactly the violations that it causes. When one is
    /// fixed, move its seed to a test that passes.
    @ParameterizedTest(name = "{3}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    NONE      | 1 | [LATE_RESOLUTION]               | a blip shorter than `for` renews a hold
                    NONE      | 2 | [MISSED_PAGE]                   | a held alert goes on inhibiting
                    PARTITION | 2 | [MISSED_PAGE, EARLY_RESOLUTION] | also, a cut-off member resolves on partial samples
                    """)
    @Tag("long")
    void theseSeedsStillFail(Faults faults, long seed, String violations, String cause) {
        assertThat(MemberScenario.run(seed, faults, Holds.ON).kinds())
                .as(cause)
                .hasToString(violations);
    }

    /// Without holds, lag resolves alerts, so the faults that delay samples are left out.
    @ParameterizedTest
    @EnumSource(names = {"NONE", "CRASHES", "LOST_DISK", "CLOCK_SKEW"})
    @Tag("soak")
    void aRangeOfSeedsPassesWithoutHolds(Faults faults) {
        long first = Long.getLong("tocsin.seed", 0);
        for (long seed = first; seed < first + Long.getLong("tocsin.member.seeds", 20); seed++) {
            assertPasses(seed, faults, Holds.OFF);
        }
    }

    private static Verdict assertPasses(long seed, Faults faults, Holds holds) {
        Verdict verdict = MemberScenario.run(seed, faults, holds);
        assertThat(verdict.violations())
                .as("seed %d, %s, holds %s:%n%s", seed, faults, holds, verdict.trace())
                .isEmpty();
        assertThat(verdict.notifications()).as("seed %d", seed).isNotEmpty();
        return verdict;
    }
}
