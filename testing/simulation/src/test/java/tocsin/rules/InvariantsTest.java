package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.labels.Labels;
import tocsin.rules.Oracle.Incident;
import tocsin.rules.Pager.Page;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.UntidySamples.Kind;
import tocsin.testkit.Draw;
import tocsin.testkit.Seeded;
import tocsin.yaml.Problems;

/// Compares random rules over random samples with the plain fold. Without a fault, that is the fold
/// over the samples that had arrived, and with one, over the complete samples.
///
/// It uses the test fixtures of `rule-evaluator`, and runs here so that no module waits for it.
@Tag("long")
class InvariantsTest {
  private static final int SEEDS = Integer.getInteger("seeds", 12);
  private static final Duration TOLERANCE = Duration.ofMinutes(5);

  /// The longest interval of a group, the largest settle time and the time to evaluate.
  private static final Duration SLACK = Duration.ofSeconds(40);

  private enum Mode {
    PUNCTUAL,
    OLD_TIMESTAMPS,
    JITTER,
    SLOW_CLOCK,
    SPARSE,
    NEW_PODS,
    LAGGING,
    CRASHES,
    CUT_OFF
  }

  @ParameterizedTest
  @EnumSource
  void pagesAndValuesAreThoseOfThePlainFold(Mode mode) {
    Seeded.forAll(SEEDS, Trial::new, trial -> check(mode, trial));
  }

  /// Each of these has found a fault.
  @ParameterizedTest
  @CsvSource({
    "PUNCTUAL, 232",
    "PUNCTUAL, 385",
    "PUNCTUAL, 1602",
    "PUNCTUAL, 1778",
    "LAGGING, 75",
    "LAGGING, 163",
    "LAGGING, 295",
    "LAGGING, 422",
    "LAGGING, 17",
    "CRASHES, 7",
    "LAGGING, 146",
    "LAGGING, 153",
    "CRASHES, 122",
    "CRASHES, 152",
    "CUT_OFF, 157",
    "CRASHES, 136",
    "CRASHES, 176",
    "CRASHES, 214",
    "CRASHES, 281",
    "CRASHES, 459",
    "CUT_OFF, 113",
    "LAGGING, 10161",
    "LAGGING, 10609",
    "LAGGING, 10866",
    "LAGGING, 11624",
    "LAGGING, 11803",
    "LAGGING, 20113",
    "LAGGING, 20128",
    "LAGGING, 20198",
    "LAGGING, 20484",
    "LAGGING, 23589",
    "LAGGING, 23716",
    "CRASHES, 10494",
    "CRASHES, 11332",
    "CRASHES, 20438",
    "CRASHES, 20627",
    "CRASHES, 30491",
    "CRASHES, 1123",
    "CRASHES, 1611",
    "PUNCTUAL, 31687"
  })
  void regressionSeedsPass(Mode mode, int seed) {
    Seeded.forSeed(seed, Trial::new, trial -> check(mode, trial));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void manySeedsPass(Mode mode) {
    IntStream.range(0, 2_000).forEach(seed -> regressionSeedsPass(mode, seed));
  }

  private static void check(Mode mode, Trial trial) {
    switch (mode) {
      case PUNCTUAL -> checkPunctual(trial);
      case OLD_TIMESTAMPS -> checkPunctual(trial.with(Kind.OLD));
      case JITTER -> checkPunctual(trial.with(Kind.JITTER));
      case SLOW_CLOCK -> checkPunctual(trial.with(Kind.SLOW_CLOCK));
      case SPARSE -> checkPunctual(trial.with(Kind.SPARSE));
      case NEW_PODS -> checkPunctual(trial.with(Kind.NEW_PODS));
      case LAGGING -> checkLagging(trial);
      case CRASHES -> checkCrashes(trial);
      case CUT_OFF -> checkCutOff(trial);
    }
    assertThat(trial.pages()).as("expired pages").noneMatch(page -> page.expired);
  }

  private static void checkPunctual(Trial trial) {
    trial.start("a");
    trial.run();
    trial.assertRecordIsComplete();
    trial.assertNothingEndsEarly();
    trial.assertPagesAreThoseOfTheOracle();
    assertThat(trial.members.get("a").metric("tocsin_rule_rewinds")).isZero();
    assertThat(trial.cluster.foundLate).isEmpty();
    double settle = trial.hasGoneQuiet() ? 0 : trial.settle.toSeconds();
    assertThat(trial.members.get("a").metric("tocsin_rule_settle_seconds"))
        .isBetween(settle, settle + 1);
  }

  private static void checkLagging(Trial trial) {
    trial.lag();
    trial.start("a");
    trial.run();
    trial.assertLateButRight();
  }

  private static void checkCrashes(Trial trial) {
    trial.lag();
    List.of("a", "b", "c").subList(0, trial.random.nextBoolean() ? 1 : 3).forEach(trial::start);
    trial.run(trial::crashOrReload);
    trial.assertLateButRight();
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

  /// One run of a cluster beside the oracle.
  private static final class Trial {
    /// Senders run for this long before the rules are loaded.
    private static final Duration WARM_UP = Duration.ofMinutes(1);

    private final TestCluster cluster = new TestCluster();
    private final Instant start = cluster.loop.now();
    private final Map<String, TestCluster.Member> members = new TreeMap<>();
    private final Map<Integer, List<Incident>> stalls = new HashMap<>();
    private final List<Incident> downtimes = new ArrayList<>();

    /// The samples of stalled senders, by their arrival.
    private final NavigableMap<Instant, List<Sample>> withheld = new TreeMap<>();

    private final RandomGenerator random;
    private final Workload workload;
    private final Instant end = start.plus(Workload.LENGTH);
    private Oracle oracle;
    private UntidySamples untidy;
    private Duration settle = Duration.ofSeconds(5);

    Trial(Draw draw) {
      random = draw.random();
      workload = Workload.random(random, start);
      cluster.pace = () -> Duration.ofMillis(random.nextLong(10));
    }

    void start(String name) {
      members.put(name, cluster.start(name));
      members.get(name).load("rules.yml", "groups: []");
    }

    Trial with(Kind kind) {
      settle = kind.settle;
      untidy = new UntidySamples(kind, workload, random, start);
      return this;
    }

    /// Makes each sender stall twice, for less than the tolerance. A stall of up to two intervals
    /// of a series is jitter, so these are longer.
    void lag() {
      for (int sender = 0; sender < workload.scrapes().size(); sender++) {
        var periods = new ArrayList<Incident>();
        for (int minute : List.of(3, 13)) {
          Instant from = start.plusSeconds(60L * minute + random.nextInt(300));
          periods.add(new Incident(Labels.EMPTY, from, from.plusSeconds(random.nextInt(65, 240))));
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
        Instant killed = cluster.loop.now();
        members.get(name).kill();
        cluster.pass(random.nextInt(1, 100));
        downtimes.add(new Incident(Labels.EMPTY, killed, cluster.loop.now()));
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

    private void scheduleScrapes() {
      for (int sender = 0; sender < workload.scrapes().size(); sender++) {
        sendUp(sender);
        for (Workload.Scrape scrape : workload.scrapes().get(sender)) {
          // As from Prometheus, the rest of a scrape follows five seconds later.
          send(sender, scrape.at(), scrape.samples().subList(0, 2));
          send(sender, scrape.at().plusSeconds(5), scrape.samples().subList(2, 5));
        }
      }
    }

    void run(Runnable fault) {
      if (untidy == null) {
        scheduleScrapes();
      } else {
        untidy.requests.forEach((at, samples) ->
            cluster.loop.after(
                Duration.between(cluster.loop.now(), at), () -> cluster.push(samples)));
      }
      cluster.loop.advance(WARM_UP);
      List<RuleGroupSpec> groups =
          RuleFile.read("rules.yml", workload.rules(), _ -> {}, new Problems());
      oracle =
          new Oracle(
              groups,
              untidy == null
                  ? new TreeMap<>(Map.of(Instant.MIN, workload.samples()))
                  : untidy.visible,
              cluster.loop.now(),
              end.plus(TOLERANCE));
      members.values().forEach(member -> member.load("rules.yml", workload.rules()));
      while (cluster.loop.now().isBefore(end.minus(TOLERANCE))) {
        cluster.loop.advance(Duration.ofMillis(random.nextLong(40_000, 200_000)));
        fault.run();
      }
      cluster.loop.advance(Duration.between(cluster.loop.now(), end.plus(SLACK)));
    }

    /// A sender has caught up when this series has, even if its others have ended meanwhile.
    private void sendUp(int sender) {
      Labels up = Labels.of(Labels.METRIC_NAME, "up", "site", "s" + sender);
      for (Instant at = start; at.isBefore(end); at = at.plusSeconds(15)) {
        Instant arrival = at;
        for (Incident stall : stalls.getOrDefault(sender, List.of())) {
          if (at.isAfter(stall.start()) && at.isBefore(stall.end().plusSeconds(2))) {
            arrival = stall.end().plusSeconds(2);
          }
        }
        var sample = new Sample(up, at.toEpochMilli(), 1);
        cluster.loop.after(
            Duration.between(cluster.loop.now(), arrival), () -> cluster.push(List.of(sample)));
      }
    }

    /// A stalled sender's backlog arrives in random order within two seconds.
    private void send(int sender, Instant due, List<Sample> samples) {
      Instant arrival = due;
      for (Incident stall : stalls.getOrDefault(sender, List.of())) {
        if (due.isAfter(stall.start()) && due.isBefore(stall.end())) {
          arrival = stall.end().plusMillis(random.nextLong(2_000));
          withheld.computeIfAbsent(arrival, _ -> new ArrayList<>()).addAll(samples);
        }
      }
      cluster.loop.after(
          Duration.between(cluster.loop.now(), arrival), () -> cluster.push(samples));
    }

    /// Whether only `up` has arrived in the ten minutes that decide the settle time.
    boolean hasGoneQuiet() {
      Instant since = cluster.loop.now().minus(Duration.ofMinutes(10)).minus(settle);
      return untidy == null
          && workload.scrapes().stream()
              .flatMap(List::stream)
              .allMatch(scrape -> scrape.at().isBefore(since));
    }

    void assertLateButRight() {
      assertRecordIsComplete();
      assertNothingEndsEarly();
      assertEveryIncidentIsPaged();
      assertNothingStaysOpen();
      for (Incident incident : incidents()) {
        assertThat(pages())
            .as("the pages of %s", incident)
            .filteredOn(page -> page.asStated().overlaps(incident) && !endedUnwarned(page))
            .hasSizeLessThanOrEqualTo(1);
      }
    }

    private List<Incident> incidents() {
      return oracle.incidents.stream().filter(incident -> incident.start().isBefore(end)).toList();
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
            .noneMatch(page -> page.resolved.isBefore(incident.end()) && !endedUnwarned(page));
      }
    }

    private boolean endedUnwarned(Page page) {
      return page.end.isBefore(Instant.MAX)
          && workload.lacksWithoutEvidence(
              page.labels,
              page.end,
              withheld.tailMap(page.resolved).values().stream().flatMap(List::stream));
    }

    void assertEveryIncidentIsPaged() {
      for (Incident incident : incidents()) {
        if (isOvertaken(incident)) {
          continue;
        }
        assertThat(pagesOf(incident))
            .as("%s", incident)
            .anyMatch(page -> page.asSeen().overlaps(incident));
      }
    }

    /// Whether it went to the history only, because a later incident of its alert had paged.
    private boolean isOvertaken(Incident incident) {
      return cluster.overtaken.stream()
          .anyMatch(alert ->
              new Incident(alert.labels(), alert.startsAt(), alert.endsAt()).overlaps(incident)
                  && pagesOf(incident).stream()
                      .anyMatch(page ->
                          page.paged.isAfter(alert.endsAt())
                              && page.paged.isBefore(alert.updatedAt().plus(SLACK))));
    }

    private List<Page> pagesOf(Incident incident) {
      return pages().stream().filter(page -> page.labels.equals(incident.labels())).toList();
    }

    /// Senders cannot deliver to a member that is down, so the tolerance of an alert that ends
    /// meanwhile runs from the restart.
    void assertNothingStaysOpen() {
      Instant latest = end.minus(TOLERANCE).minus(SLACK);
      Instant recent =
          downtimes.stream()
              .filter(down -> down.end().isAfter(latest))
              .map(down -> down.start().minus(SLACK))
              .filter(latest::isAfter)
              .findFirst()
              .orElse(latest);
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
                incident.labels().equals(page.labels) && incident.start().equals(page.start));
        assertThat(page.paged).as("%s", page).isBefore(page.start.plus(settle).plusSeconds(2));
        Instant lastSeen = Collections.min(List.of(page.resolved, end));
        assertThat(isActiveAfter(page.labels, lastSeen.minus(TOLERANCE).minus(SLACK)))
            .as("%s", page)
            .isTrue();
      }
    }

    @Override
    public String toString() {
      return workload + "stalls by sender: " + stalls;
    }
  }
}
