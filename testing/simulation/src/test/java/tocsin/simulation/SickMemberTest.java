package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.problem.ProblemKind;
import tocsin.simulation.SickMemberRun.Sickness;

/// A member that lives and cannot work costs no more pages than one that was killed.
@Tag("long")
final class SickMemberTest {
  private static final int SEEDS = Integer.getInteger("tocsin.sick.seeds", 1);
  private static final int FIRST_SEED = Integer.getInteger("tocsin.sick.first", 0);
  private static final Duration ALLOWED_DELAY = Duration.ofMinutes(2);

  /// Members that all have the same wrong clock agree with each other, and no page reaches a
  /// receiver to which no member has a way or a route.
  private static final List<Sickness> OF_ALL =
      List.copyOf(
          EnumSet.complementOf(
              EnumSet.of(
                  Sickness.KILLED,
                  Sickness.WRONG_CLOCK,
                  Sickness.STALE_SECRET,
                  Sickness.PAUSED_GATEWAY,
                  Sickness.HUNG_PROXY,
                  Sickness.UNSET_VARIABLE,
                  Sickness.SENDS_NO_PACKETS)));

  /// The kinds to compare with a dead member. A pattern in the property `tocsin.sick.kinds` selects
  /// some.
  private static final Set<Sickness> OF_ONE =
      EnumSet.complementOf(EnumSet.of(Sickness.KILLED, Sickness.SENDS_NO_PACKETS));

  /// A run takes seconds, so the tests share its result.
  private static final Map<Run, SickMemberRun.Result> RESULTS = new HashMap<>();

  private record Run(int seed, List<Sickness> faults) {}

  private static SickMemberRun.Result ofOne(int seed, Sickness... faults) throws IOException {
    var run = new Run(seed, List.of(faults));
    if (!RESULTS.containsKey(run)) {
      RESULTS.put(run, SickMemberRun.ofOne(seed, run.faults()));
    }
    return RESULTS.get(run);
  }

  private static IntStream seeds() {
    return IntStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
  }

  static Stream<Arguments> seedsAndKinds() {
    String wanted = System.getProperty("tocsin.sick.kinds", ".*");
    List<Sickness> kinds = OF_ONE.stream().filter(kind -> kind.name().matches(wanted)).toList();
    return seeds().boxed().flatMap(seed -> kinds.stream().map(kind -> Arguments.of(seed, kind)));
  }

  @ParameterizedTest
  @MethodSource("seedsAndKinds")
  void aSickMemberCostsNoMoreThanADeadOne(int seed, Sickness sickness) throws IOException {
    SickMemberRun.Result dead = ofOne(seed, Sickness.KILLED);

    assertThat(dead.pages().keySet()).as("seed %d", seed).isEqualTo(dead.incidents());
    assertNoWorse(ofOne(seed, sickness), dead, sickness + ", seed " + seed);
  }

  /// Each fault of one member's way to a receiver or of its environment, beside another.
  @ParameterizedTest
  @CsvSource({
    "STALE_SECRET, QUERIES_REFUSED",
    "PAUSED_GATEWAY, FULL_DISK",
    "HUNG_PROXY, WRITES_REFUSED",
    "UNSET_VARIABLE, HUNG_PROXY"
  })
  void twoFaultsCostNoMoreThanADeadMember(Sickness one, Sickness other) throws IOException {
    for (int seed : seeds().toArray()) {
      assertNoWorse(
          ofOne(seed, one, other),
          ofOne(seed, Sickness.KILLED),
          one + " and " + other + ", seed " + seed);
    }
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
    SickMemberRun.Result result = ofOne(seed, Sickness.SENDS_NO_PACKETS);

    assertThat(result.pages().keySet()).isEqualTo(result.incidents());
    assertThat(result.problems()).doesNotContain(ProblemKind.EVALUATIONS_SKIPPED);
  }

  private static void assertNoWorse(
      SickMemberRun.Result sick, SickMemberRun.Result dead, String run) {
    assertThat(sick.misrouted()).as("sent to another receiver, %s", run).isEmpty();
    dead.pages()
        .forEach((incident, times) -> {
          List<Instant> actual = sick.pages().getOrDefault(incident, List.of());
          assertThat(actual).as("pages of %s, %s", incident, run).hasSizeBetween(1, times.size());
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

  /// In this seed, incidents begin just after the member's start.
  @Test
  void aMemberThatStartsWithoutAVariableMisroutesNoPage() throws IOException {
    assertThat(ofOne(1, Sickness.UNSET_VARIABLE).misrouted()).isEmpty();
  }

  @Test
  void anIncidentThatEndsWhileAWriteHangsPages() throws IOException {
    assertNoWorse(
        ofOne(12, Sickness.STALLED_DISK), ofOne(12, Sickness.KILLED), "Remote9 is that incident");
  }

  /// A known limit: the results reach the storage after the rule that reads them has run.
  @Test
  void hangingWritesCanHideAShortIncidentOnARecordedSeries() throws IOException {
    SickMemberRun.Result dead = SickMemberRun.ofOneWithShortChainedIncidents(3, Sickness.KILLED);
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
    SickMemberRun.Result dead = ofOne(0, Sickness.KILLED);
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
  @EnumSource(
      names = {"FULL_DISK", "STALLED_DISK", "QUERIES_REFUSED", "WRITES_HANG", "UNSET_VARIABLE"})
  void aMemberSaysWhyItHasSteppedAside(Sickness sickness) throws IOException {
    SickMemberRun.Result sick = ofOne(0, sickness);

    assertThat(sick.problems()).contains(ProblemKind.STEPPED_ASIDE);
    assertThat(sick.problems().contains(ProblemKind.DISK_FAILING))
        .isEqualTo(sickness.name().endsWith("DISK"));
  }
}
