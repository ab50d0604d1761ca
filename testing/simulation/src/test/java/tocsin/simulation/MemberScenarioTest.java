package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import tocsin.simulation.MemberScenario.Faults;
import tocsin.simulation.MemberScenario.Verdict;

/// Judges what receivers get from three whole members. Each run takes a few seconds.
final class MemberScenarioTest {
    /// Passes under every kind of fault.
    private static final long SEED = 0;

    @ParameterizedTest
    @EnumSource(names = {"NONE", "PARTITION"})
    void receiversGetWhatThePlainFoldGives(Faults faults) {
        assertPasses(SEED, faults);
    }

    @Test
    void aSeedRepeatsItsRunThroughCrashesAndLag() {
        Verdict first = assertPasses(SEED, Faults.CRASHES_AND_LAG);

        assertThat(MemberScenario.run(SEED, Faults.CRASHES_AND_LAG)).isEqualTo(first);
    }

    @ParameterizedTest
    @EnumSource(
            names = {"NONE", "PARTITION", "CRASHES_AND_LAG"},
            mode = EnumSource.Mode.EXCLUDE)
    @Tag("long")
    void noOtherFaultChangesThat(Faults faults) {
        assertPasses(SEED, faults);
    }

    /// In these cases, a blip follows an incident, an inhibiting alert is held, and an incident
    /// lies wholly in a backlog.
    @ParameterizedTest
    @CsvSource({"NONE, 1", "NONE, 2", "PARTITION, 2", "LAG, 5"})
    @Tag("long")
    void regressionSeedsPass(Faults faults, long seed) {
        assertPasses(seed, faults);
    }

    /// These seeds show faults that are not fixed, so [#aRangeOfSeedsPasses] fails at them.
    @ParameterizedTest(name = "{3}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    LAG             |  6 | MISSED_PAGE     | an incident from a backlog pages 148 s after the lag
                    CRASHES_AND_LAG |  6 | MISSED_PAGE     | the same incident, with crashes
                    LAG             |  7 | WRONG_RECORD    | recorded samples from a lag stay missing
                    LAG             | 10 | LATE_RESOLUTION | an extra page on absence is held after the lag
                    PARTITION       |  3 | LATE_RESOLUTION | a hold runs from the heal, into the next incident
                    PARTITION       |  9 | LATE_RESOLUTION | likewise, after a shorter partition
                    LOST_DISK       |  9 | WRONG_RECORD    | ALERTS lacks the last evaluation before the loss
                    STARVATION      |  1 | WRONG_RECORD    | a short stall splits a scrape, and is no backlog
                    JITTER          |  8 | NEEDLESS_REWIND | jitter causes a rewind
                    SLOW_CLOCK      |  8 | NEEDLESS_REWIND | a slow clock causes a rewind
                    """)
    @Tag("soak")
    void knownFailuresAreAsListed(Faults faults, long seed, Judge.Kind kind, String what) {
        assertThat(MemberScenario.run(seed, faults).kinds()).as(what).containsExactly(kind);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void aRangeOfSeedsPasses(Faults faults) {
        long first = Long.getLong("tocsin.seed", 0);
        for (long seed = first; seed < first + Long.getLong("tocsin.member.seeds", 20); seed++) {
            assertPasses(seed, faults);
        }
    }

    private static Verdict assertPasses(long seed, Faults faults) {
        Verdict verdict = MemberScenario.run(seed, faults);
        assertThat(verdict.violations())
                .as("seed %d, %s:%n%s", seed, faults, verdict.trace())
                .isEmpty();
        assertThat(verdict.notifications()).as("seed %d", seed).isNotEmpty();
        return verdict;
    }
}
