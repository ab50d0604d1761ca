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

    /// In these cases, a blip follows an incident, an inhibiting alert is held, an incident lies
    /// wholly in a backlog, one from a backlog is held, an extra page inhibits one, a disk is lost
    /// just after an evaluation, and a group moves before its last results do. In the next six, an
    /// alert is inhibited when its backlog arrives, both sides of a partition resolve an incident,
    /// hold its source or hold it before its flush, and a starved member misses corrections. In the
    /// next three, an extra page mutes a resolution. After the next three partitions, a group moves
    /// during a rewind, an extra page has ended a hold, and the sides disagree on an alert's start.
    /// In the next four cases, a series with one sample stalls, a member stops just after it has
    /// found a held incident, one is paused between a delivery and its log entry, and a minority
    /// that senders reach fires a held alert again. In the last two, the gaps of a minority look
    /// regular, and one side resolves an alert just as the other sends it as firing.
    @ParameterizedTest
    @CsvSource({
        "NONE, 1",
        "NONE, 2",
        "PARTITION, 2",
        "LAG, 5",
        "LAG, 6",
        "LAG, 47",
        "LOST_DISK, 9",
        "JITTER, 8",
        "LAG, 14",
        "LAG, 36",
        "PARTITION, 77",
        "PARTITION, 103",
        "PARTITION, 233",
        "STARVATION, 21",
        "LAG, 120",
        "CRASHES_AND_LAG, 138",
        "LAG, 123",
        "PARTITION, 83",
        "PARTITION, 152",
        "PARTITION, 230",
        "CRASHES_AND_LAG, 2001",
        "CRASHES_AND_LAG, 2008",
        "STARVATION, 2009",
        "PARTITION, 2016",
        "PARTITION, 4013",
        "PARTITION, 5017"
    })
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
                    STARVATION |    7 | WRONG_RECORD     | a short stall splits a scrape
                    CLOCK_SKEW |   26 | WRONG_RECORD     | a step of a clock splits a scrape
                    PARTITION  | 6013 | EARLY_RESOLUTION | the gaps of a minority look regular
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
