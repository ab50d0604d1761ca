package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.labels.Labels;
import tocsin.rules.Oracle.Incident;
import tocsin.rules.Pager.Page;
import tocsin.rules.SampleSink.Sample;
import tocsin.testkit.Draw;
import tocsin.testkit.Seeded;
import tocsin.yaml.Problems;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/// Compares random rules over random samples with the plain fold over the complete samples: first
/// with punctual senders, then with lagging ones, then with member faults.
class InvariantsTest {
    private static final int SEEDS = Integer.getInteger("seeds", 12);
    private static final Duration TOLERANCE = Duration.ofMinutes(5);

    /// The longest interval of a group, the largest settle time and the time to evaluate.
    private static final Duration SLACK = Duration.ofSeconds(40);

    @Test
    void punctualSendersGiveThePagesAndValuesOfThePlainFold() {
        Seeded.forAll(SEEDS, Trial::new, InvariantsTest::checkPunctual);
    }

    @Test
    void aRewindReopensNoIncidentThatWasResolved() {
        Seeded.forSeed(232, Trial::new, InvariantsTest::checkPunctual);
    }

    /// In these cases, an irregular series has another usual interval over a longer time.
    @ParameterizedTest
    @ValueSource(ints = {385, 1602, 1778})
    void aRewindSplitsNoIncidentOfAnIrregularSeries(int seed) {
        Seeded.forSeed(seed, Trial::new, InvariantsTest::checkPunctual);
    }

    private static void checkPunctual(Trial trial) {
        trial.start("a");
        trial.run();
        trial.assertRecordIsComplete();
        trial.assertNothingEndsEarly();
        trial.assertPagesAreThoseOfTheOracle();
        assertThat(trial.members.get("a").metric("tocsin_rule_settle_seconds")).isBetween(5.0, 6.0);
    }

    @Test
    void laggingSendersLoseNoIncidentAndResolveNothing() {
        Seeded.forAll(SEEDS, Trial::new, InvariantsTest::checkLagging);
    }

    /// In these cases, a rewind starts within `keep_firing_for`, within an incident that was
    /// withdrawn, within a pending period that only an earlier rewind saw, and just after an alert
    /// began to be kept firing.
    @ParameterizedTest
    @ValueSource(ints = {75, 163, 295, 422})
    void aRewindStartsFromTheRightState(int seed) {
        Seeded.forSeed(seed, Trial::new, InvariantsTest::checkLagging);
    }

    private static void checkLagging(Trial trial) {
        trial.lag();
        trial.start("a");
        trial.run();
        trial.assertLateButRight();
    }

    @Test
    void crashesAndReloadsDuringALagChangeNothing() {
        Seeded.forAll(SEEDS, Trial::new, InvariantsTest::checkCrashes);
    }

    @Test
    void aRuleThatRunsWhileItsInputIsRewoundIsCorrectedToo() {
        Seeded.forSeed(214, Trial::new, InvariantsTest::checkCrashes);
    }

    /// In these cases, a backlog shows that an alert returned just before its hold ended.
    @ParameterizedTest
    @ValueSource(ints = {176, 459})
    void aReturnContinuesNoIncidentThatWasResolved(int seed) {
        Seeded.forSeed(seed, Trial::new, InvariantsTest::checkCrashes);
    }

    private static void checkCrashes(Trial trial) {
        trial.lag();
        List.of("a", "b", "c").subList(0, trial.random.nextBoolean() ? 1 : 3).forEach(trial::start);
        trial.run(trial::crashOrReload);
        trial.assertLateButRight();
    }

    @Test
    void aMemberThatIsCutOffResolvesNothingAndAgreesAfterwards() {
        Seeded.forAll(SEEDS, Trial::new, InvariantsTest::checkCutOff);
    }

    private static void checkCutOff(Trial trial) {
        List.of("a", "b", "c").forEach(trial::start);
        trial.cutOffOneMember();
        trial.run();
        trial.assertRecordIsComplete();
        trial.assertNothingEndsEarly();
        trial.assertEveryIncidentIsPaged();
        trial.assertNothingStaysOpen();
    }

    /// The modes of this test.
    private enum Mode {
        PUNCTUAL(InvariantsTest::checkPunctual, Set.of()),
        LAGGING(InvariantsTest::checkLagging, Set.of()),
        CRASHES(InvariantsTest::checkCrashes, Set.of(136, 281)),
        CUT_OFF(InvariantsTest::checkCutOff, Set.of(113));

        @SuppressWarnings("ImmutableEnumChecker") // A method reference.
        private final Seeded.Check<Trial> check;

        /// Known faults of the product. A new owner guesses from the rule state what receivers were
        /// sent, so it leaves a page to expire, or sends a resolved incident again.
        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
        private final Set<Integer> failing;

        Mode(Seeded.Check<Trial> check, Set<Integer> failing) {
            this.check = check;
            this.failing = failing;
        }

        boolean fails(int seed) {
            try {
                Seeded.forSeed(seed, Trial::new, check);
                return false;
            } catch (AssertionError _) {
                return true;
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CRASHES", "CUT_OFF"})
    void theListedSeedsStillFail(Mode mode) {
        assertThat(mode.failing).allMatch(mode::fails);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("soak")
    void noOtherOfManySeedsFails(Mode mode) {
        assertThat(IntStream.range(0, 500).filter(mode::fails))
                .containsExactlyInAnyOrderElementsOf(mode.failing);
    }

    /// One run of a cluster beside the oracle.
    private static final class Trial {
        /// Senders run for this long before the rules are loaded.
        private static final Duration WARM_UP = Duration.ofMinutes(1);

        private final TestCluster cluster = new TestCluster();
        private final Instant start = cluster.loop.now();
        private final Map<String, TestCluster.Member> members = new TreeMap<>();
        private final Map<Integer, List<Incident>> stalls = new HashMap<>();
        private final RandomGenerator random;
        private final Workload workload;
        private final Instant end = start.plus(Workload.LENGTH);
        private Oracle oracle;

        Trial(Draw draw) {
            random = draw.random();
            workload = Workload.random(random, start);
            cluster.pace = () -> Duration.ofMillis(random.nextLong(10));
        }

        void start(String name) {
            members.put(name, cluster.start(name));
            members.get(name).load("rules.yml", "groups: []");
        }

        /// Makes each sender stall twice, for less than the tolerance.
        void lag() {
            for (int sender = 0; sender < workload.scrapes().size(); sender++) {
                var periods = new ArrayList<Incident>();
                for (int minute : List.of(3, 13)) {
                    Instant from = start.plusSeconds(60L * minute + random.nextInt(300));
                    periods.add(
                            new Incident(
                                    Labels.EMPTY, from, from.plusSeconds(random.nextInt(20, 240))));
                }
                stalls.put(sender, periods);
            }
        }

        void cutOffOneMember() {
            String name = List.copyOf(members.keySet()).get(random.nextInt(members.size()));
            Duration from = Duration.ofSeconds(random.nextInt(200, 500));
            cluster.loop.after(from, () -> cluster.cutOff(name));
            cluster.loop.after(from.plusSeconds(random.nextInt(30, 800)), () -> cluster.heal(name));
        }

        void crashOrReload() {
            String name = List.copyOf(members.keySet()).get(random.nextInt(members.size()));
            if (random.nextBoolean()) {
                members.get(name).kill();
                cluster.pass(random.nextInt(1, 100));
                members.put(name, cluster.start(name).load("rules.yml", workload.rules()));
            } else {
                // A limit that is never reached makes every group count as changed.
                String edited = workload.rules().replace("  rules:", "  limit: 1000\n  rules:");
                members.get(name).load("rules.yml", edited).load("rules.yml", workload.rules());
            }
        }

        void run() {
            run(() -> {});
        }

        void run(Runnable fault) {
            for (int sender = 0; sender < workload.scrapes().size(); sender++) {
                for (Workload.Scrape scrape : workload.scrapes().get(sender)) {
                    // As from Prometheus, the rest of a scrape follows five seconds later.
                    send(sender, scrape.at(), scrape.samples().subList(0, 2));
                    send(sender, scrape.at().plusSeconds(5), scrape.samples().subList(2, 5));
                }
            }
            cluster.loop.advance(WARM_UP);
            List<RuleGroupSpec> groups =
                    RuleFile.read("rules.yml", workload.rules(), _ -> {}, new Problems());
            oracle =
                    new Oracle(groups, workload.samples(), cluster.loop.now(), end.plus(TOLERANCE));
            members.values().forEach(member -> member.load("rules.yml", workload.rules()));
            while (cluster.loop.now().isBefore(end.minus(TOLERANCE))) {
                cluster.loop.advance(Duration.ofMillis(random.nextLong(40_000, 200_000)));
                fault.run();
            }
            cluster.loop.advance(Duration.between(cluster.loop.now(), end.plus(SLACK)));
        }

        /// A stalled sender's backlog arrives in random order within two seconds.
        private void send(int sender, Instant due, List<Sample> samples) {
            Instant arrival = due;
            for (Incident stall : stalls.getOrDefault(sender, List.of())) {
                if (due.isAfter(stall.start()) && due.isBefore(stall.end())) {
                    arrival = stall.end().plusMillis(random.nextLong(2_000));
                }
            }
            cluster.loop.after(
                    Duration.between(cluster.loop.now(), arrival), () -> cluster.push(samples));
        }

        void assertLateButRight() {
            assertRecordIsComplete();
            assertNothingEndsEarly();
            assertEveryIncidentIsPaged();
            assertNothingStaysOpen();
            for (Incident incident : incidents()) {
                assertThat(pages())
                        .as("the pages of %s", incident)
                        .filteredOn(page -> page.asStated().overlaps(incident))
                        .hasSizeLessThanOrEqualTo(1);
            }
        }

        private List<Incident> incidents() {
            return oracle.incidents.stream()
                    .filter(incident -> incident.start().isBefore(end))
                    .toList();
        }

        private List<Page> pages() {
            return cluster.pager.pages();
        }

        void assertRecordIsComplete() {
            for (String name : members.keySet()) {
                assertThat(oracle.differences(cluster.store(name).contents(), end))
                        .as("on %s", name)
                        .isEmpty();
            }
        }

        /// No resolution is sent while the incident that was paged goes on.
        void assertNothingEndsEarly() {
            for (Incident incident : incidents()) {
                assertThat(pages())
                        .as("early resolutions of %s", incident)
                        .filteredOn(page -> page.asStated().overlaps(incident))
                        .noneMatch(page -> page.resolved.isBefore(incident.end()));
            }
        }

        void assertEveryIncidentIsPaged() {
            for (Incident incident : incidents()) {
                assertThat(pagesOf(incident))
                        .as("%s", incident)
                        .anyMatch(page -> page.asSeen().overlaps(incident));
            }
        }

        private List<Page> pagesOf(Incident incident) {
            return pages().stream().filter(page -> page.labels.equals(incident.labels())).toList();
        }

        void assertNothingStaysOpen() {
            Instant recent = end.minus(TOLERANCE).minus(SLACK);
            for (Page page : pages()) {
                if (page.resolved.equals(Instant.MAX) && page.start.isBefore(recent)) {
                    assertThat(isActiveAfter(page.labels, recent)).as("%s", page).isTrue();
                }
            }
        }

        private boolean isActiveAfter(Labels alert, Instant time) {
            Labels series = alert.toBuilder().set(Labels.METRIC_NAME, "ALERTS_FOR_STATE").build();
            NavigableMap<Long, Double> values = oracle.store.contents().get(series);
            return values != null && values.lastKey() >= time.toEpochMilli();
        }

        /// Each page is on time. The only difference is a later resolution, which may join an alert
        /// that returns to the earlier incident.
        void assertPagesAreThoseOfTheOracle() {
            assertEveryIncidentIsPaged();
            for (Page page : pages()) {
                assertThat(oracle.incidents)
                        .as("the cause of %s", page)
                        .anyMatch(incident ->
                                incident.labels().equals(page.labels)
                                        && incident.start().equals(page.start));
                assertThat(page.paged).as("%s", page).isBefore(page.start.plusSeconds(7));
                Instant lastSeen = Collections.min(List.of(page.resolved, end));
                assertThat(isActiveAfter(page.labels, lastSeen.minus(TOLERANCE).minus(SLACK)))
                        .as("%s", page)
                        .isTrue();
            }
        }

        @Override
        public String toString() {
            return workload.toString();
        }
    }
}
