package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.problem.internal.ProblemKind;
import tocsin.simulation.SickMemberRun.Sickness;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A member that lives and cannot work costs no more pages than one that was killed.
@Tag("long")
final class SickMemberTest {
    private static final int SEEDS = Integer.getInteger("tocsin.sick.seeds", 1);
    private static final int FIRST_SEED = Integer.getInteger("tocsin.sick.first", 0);
    private static final Duration ALLOWED_DELAY = Duration.ofMinutes(2);

    /// Members that all have the same wrong clock agree with each other, and no page gets past a
    /// receiver that refuses all.
    private static final List<Sickness> OF_ALL =
            List.copyOf(
                    EnumSet.complementOf(
                            EnumSet.of(
                                    Sickness.KILLED,
                                    Sickness.WRONG_CLOCK,
                                    Sickness.STALE_SECRET,
                                    Sickness.PAUSED_GATEWAY,
                                    Sickness.SENDS_NO_PACKETS)));

    static IntStream seeds() {
        return IntStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aSickMemberCostsNoMoreThanADeadOne(int seed) throws IOException {
        SickMemberRun.Result dead = SickMemberRun.ofOne(seed, Sickness.KILLED);
        assertThat(dead.pages().keySet()).as("seed %d", seed).isEqualTo(dead.incidents());
        for (Sickness sickness :
                EnumSet.complementOf(EnumSet.of(Sickness.KILLED, Sickness.SENDS_NO_PACKETS))) {
            assertNoWorse(SickMemberRun.ofOne(seed, sickness), dead, sickness + ", seed " + seed);
        }
    }

    @ParameterizedTest
    @CsvSource({"STALE_SECRET, QUERIES_REFUSED", "PAUSED_GATEWAY, FULL_DISK"})
    void twoFaultsCostNoMoreThanADeadMember(Sickness one, Sickness other) throws IOException {
        assertNoWorse(
                SickMemberRun.ofOneWithTwo(1, one, other),
                SickMemberRun.ofOne(1, Sickness.KILLED),
                one + " and " + other);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOutageThatAllHaveKeepsNoSickMemberAtWork(int seed) throws IOException {
        assertNoWorse(
                SickMemberRun.ofOneBesideAnOutage(seed, Sickness.QUERIES_REFUSED),
                SickMemberRun.ofOneBesideAnOutage(seed, Sickness.KILLED),
                "seed " + seed);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aOneWayPartitionSkipsNoEvaluation(int seed) throws IOException {
        SickMemberRun.Result result = SickMemberRun.ofOne(seed, Sickness.SENDS_NO_PACKETS);

        assertThat(result.pages().keySet()).isEqualTo(result.incidents());
        assertThat(result.problems()).doesNotContain(ProblemKind.EVALUATIONS_SKIPPED);
    }

    private static void assertNoWorse(
            SickMemberRun.Result sick, SickMemberRun.Result dead, String run) {
        dead.pages()
                .forEach((incident, times) -> {
                    List<Instant> actual = sick.pages().getOrDefault(incident, List.of());
                    assertThat(actual)
                            .as("pages of %s, %s", incident, run)
                            .hasSizeBetween(1, times.size());
                    assertThat(actual.getFirst())
                            .as("page of %s, %s", incident, run)
                            .isBefore(times.getFirst().plus(ALLOWED_DELAY));
                });
        for (Map.Entry<String, Instant> post : dead.forwarded().entrySet()) {
            assertThat(sick.forwarded().get(post.getKey()))
                    .as("post of %s to the Alertmanager, %s", post.getKey(), run)
                    .isBefore(post.getValue().plus(ALLOWED_DELAY));
        }
        assertThat(sick.victimHasGroupsAgain()).as(run).isTrue();
    }

    @Test
    void anIncidentThatEndsWhileAWriteHangsPages() throws IOException {
        assertNoWorse(
                SickMemberRun.ofOne(12, Sickness.STALLED_DISK),
                SickMemberRun.ofOne(12, Sickness.KILLED),
                "Remote9 is that incident");
    }

    /// A known limit: the results reach the storage after the rule that reads them has run.
    @Test
    void hangingWritesCanHideAShortIncidentOnARecordedSeries() throws IOException {
        SickMemberRun.Result dead =
                SickMemberRun.ofOneWithShortChainedIncidents(3, Sickness.KILLED);
        SickMemberRun.Result sick =
                SickMemberRun.ofOneWithShortChainedIncidents(3, Sickness.WRITES_HANG);

        assertThat(dead.pages().keySet())
                .filteredOn(incident -> !sick.pages().containsKey(incident))
                .containsExactly("Chained6");
    }

    /// Each kind at least once, with a seed of its own. In seed 12, waiting for writes looks like
    /// load to the balancer.
    static IntStream seedsOfAll() {
        int end = FIRST_SEED + Math.max(SEEDS, OF_ALL.size());
        return IntStream.concat(IntStream.range(FIRST_SEED, end), IntStream.of(12)).distinct();
    }

    private static boolean isEarly(Duration sinceFault) {
        return sinceFault.compareTo(ALLOWED_DELAY) < 0;
    }

    /// Rules that lack their samples or their storage page when the fault is over.
    @ParameterizedTest
    @MethodSource("seedsOfAll")
    void nobodyStepsAsideIfAllAreSick(int seed) throws IOException {
        Sickness sickness = OF_ALL.get(seed % OF_ALL.size());
        String run = sickness + ", seed " + seed;

        SickMemberRun.Result all = SickMemberRun.ofAll(seed, sickness);

        assertThat(all.problems()).as(run).doesNotContain(ProblemKind.STEPPED_ASIDE);
        // At first, a group on pushed samples follows the member that has stored most of them.
        assertThat(all.moves())
                .as(run)
                .allSatisfy((group, times) -> {
                    if (group.startsWith("central")) {
                        assertThat(times).as("moves for balance").hasSize(1);
                        return;
                    }
                    assertThat(times).hasSizeLessThan(3).last().matches(SickMemberTest::isEarly);
                });
        assertThat(all.pages()).as(run).allSatisfy((_, times) -> assertThat(times).hasSize(1));
        assertThat(all.pages().keySet())
                .as(run)
                .containsAll(
                        all.incidents().stream()
                                // The results of recording rules arrive too late for them.
                                .filter(each -> !each.startsWith("Chained"))
                                .toList());
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL_DISK", "STALLED_DISK"})
    void rulesOnARemoteStorageGoOnIfAllDisksFail(Sickness sickness) throws IOException {
        SickMemberRun.Result dead = SickMemberRun.ofOne(0, Sickness.KILLED);
        SickMemberRun.Result all = SickMemberRun.ofAll(0, sickness);

        dead.pages()
                .forEach((incident, times) -> {
                    if (incident.startsWith("Remote") || incident.startsWith("Posted")) {
                        assertThat(all.pages().get(incident).getFirst())
                                .as(incident)
                                .isBefore(times.getFirst().plus(ALLOWED_DELAY));
                    }
                });
    }

    @ParameterizedTest
    @EnumSource(names = {"FULL_DISK", "STALLED_DISK", "QUERIES_REFUSED", "WRITES_HANG"})
    void aMemberSaysWhyItHasSteppedAside(Sickness sickness) throws IOException {
        SickMemberRun.Result sick = SickMemberRun.ofOne(0, sickness);

        assertThat(sick.problems()).contains(ProblemKind.STEPPED_ASIDE);
        assertThat(sick.problems().contains(ProblemKind.DISK_FAILING))
                .isEqualTo(sickness.name().endsWith("DISK"));
    }
}
