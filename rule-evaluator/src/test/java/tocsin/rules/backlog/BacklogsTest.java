package tocsin.rules.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.rules.group.Lateness;
import tocsin.rules.time.RuleTiming;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

class BacklogsTest {
  private static final Labels SERIES = Labels.of("__name__", "load");
  private static final int HOUR = 3_600;

  /// A backlog from before a member's start is rewound from this much earlier.
  private static final int MARGIN = 45;

  private final List<Backlogs.Range> due = new ArrayList<>();
  private final SimLoop loop = new SimLoop(Instant.EPOCH);
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ZERO);
  private final Backlogs backlogs = startedAt(0);

  private Backlogs startedAt(long seconds) {
    loop.advance(Duration.between(loop.now(), Instant.ofEpochSecond(seconds)));
    network.forget();
    var lagStarts = new LagStarts(network.start("member" + seconds), loop);
    loop.settle();
    return new Backlogs(
        RuleTiming.DEFAULT.rewinding(),
        () -> Duration.ofSeconds(15),
        (_, range) -> due.add(range),
        () -> {},
        lagStarts,
        1_000 * seconds);
  }

  /// Times are seconds. Evaluations have read up to 6 s ago.
  private void arrive(long timestamp, long now) {
    backlogs.arrived(SERIES, 1_000 * timestamp, now - timestamp > 6, () -> 1_000 * now);
  }

  @ParameterizedTest
  @CsvSource({"15, 20, 1", "8, 20, 1", "60, 180, 1", "60, 180, 5", "300, 600, 5", "15, 300, 20"})
  void aSteadyAgeIsNoBacklog(int interval, int age, int batch) {
    for (long at = interval; at < 4 * HOUR; at += interval) {
      arrive(at, Math.ceilDiv(at, (long) interval * batch) * interval * batch + age);
    }
    backlogs.sweep(Long.MAX_VALUE);
    assertThat(due).isEmpty();
  }

  /// The backlog begins to arrive no faster than real time, so the series has a steady age.
  @Test
  void aRewindSeesASeriesThatEndedInASlowBacklog() {
    for (long at = 100; at <= 106; at += 2) {
      arrive(at, at + 25);
    }

    for (long at = 100; at <= 140; at += 2) {
      long now = Math.min(at + 25, 141);
      backlogs.arrived(Labels.of("__name__", "up"), 1_000 * at, true, () -> 1_000 * now);
    }

    backlogs.sweep(142_000);

    assertThat(due).contains(new Backlogs.Range(100_000, 106_000));
    assertThat(backlogs.firstUnseenAt(SERIES, 115_000)).isEqualTo(Long.MAX_VALUE);
  }

  @ParameterizedTest
  @CsvSource({"15, 180, 1", "60, 180, 5", "300, 600, 1"})
  void aBacklogOfOldTimestampsIsDueWhenTheyHaveTheirUsualAge(int interval, int age, int batch) {
    for (long at = interval; at < 4 * HOUR; at += interval) {
      long sent = Math.ceilDiv(at, (long) interval * batch) * interval * batch + age;
      arrive(at, sent > HOUR ? Math.max(sent, 2 * HOUR) : sent);
    }

    assertThat(due).hasSize(1);
    assertThat(due.getFirst().oldest() / 1_000).isBetween(HOUR - age - 300L, HOUR - (long) age);
    assertThat(backlogs.firstUnseenAt(SERIES, 1_000L * HOUR)).isEqualTo(1_000L * (HOUR - age) + 1);
  }

  /// The timestamps are 180 s old, and the previous process ended at 900.
  @ParameterizedTest
  @CsvSource({"735, 900", "600, 600", "915, 915"})
  void aStallOfOldTimestampsRewindsThePreviousProcessOnlyIfThatMissedASample(
      int firstStalled, int expected) {
    var restarted = startedAt(1_190);
    restarted.continueFrom(Instant.ofEpochSecond(900));

    for (long at = firstStalled; at < 1_200; at += 15) {
      long now = 1_000 * Math.max(at + 180, 1_200);
      restarted.arrived(SERIES, 1_000 * at, true, () -> now);
    }

    assertThat(due).extracting(Backlogs.Range::oldest).containsExactly(1_000L * expected);
  }

  @ParameterizedTest
  @CsvSource({"3, 3", "3, 14", "60, 3"})
  void aSenderThatFallsBehindOrCatchesUpSlowlyIsRewoundFromItsFirstLateSample(int rise, int fall) {
    long at = 600;
    for (int age = 7; age < 60; age += rise, at += 15) {
      arrive(at, at + age);
    }
    for (int age = 60; age > 0; age -= fall, at += 15) {
      arrive(at, at + age);
    }

    assertThat(due.getFirst().oldest()).isEqualTo(600_000);
  }

  @ParameterizedTest
  @CsvSource({"500, 500", "700, 600"})
  void aBacklogThatIsOlderThanTheProcessBeginsWhereAMemberSawIt(int seen, int expected) {
    arrive(seen, seen + 60);
    var restarted = startedAt(690);

    for (long at = 600; at <= 720; at += 15) {
      restarted.arrived(SERIES, 1_000 * at, true, () -> 725_000);
    }

    assertThat(restarted.takeDueBeforeStart()).contains(Instant.ofEpochSecond(expected - MARGIN));
  }

  /// The samples of another series arrive long after those that have nearly the same timestamps.
  @ParameterizedTest
  @CsvSource({"2, true", "12, false"})
  void aBacklogIncludesASeriesThatEndedAsItBeganButNoOldTimestamps(int samples, boolean included) {
    for (int i = 0; i < samples; i++) {
      arrive(590 + 15 * i, 630 + 15 * i);
    }

    catchUp(600, 800);

    assertThat(due).isEqualTo(included ? List.of(new Backlogs.Range(590_000, 605_000)) : List.of());
  }

  @Test
  void aBacklogIncludesASeriesThatFellBehindFirstAndHasJustEnded() {
    for (int i = 0; i < 5; i++) {
      arrive(590 + 15 * i, 610 + 45 * i);
    }

    catchUp(600, 800);

    assertThat(due).contains(new Backlogs.Range(590_000, 650_000));
  }

  @ParameterizedTest
  @CsvSource({"810, 1", "840, 0"})
  void oneLateSampleIsDueSoonAfterABacklog(int now, int reported) {
    catchUp(600, 800);

    arrive(now - 10, now);

    assertThat(due).hasSize(reported);
  }

  @Test
  void reportedSamplesAreDueAgainIfRewindsHaveHiddenThemSince() {
    for (long at = 600; at <= 690; at += 15) {
      arrive(at, at + 100);
      if (at == 630) {
        catchUp(620, 730);
        assertThat(due).contains(new Backlogs.Range(600_000, 630_000));
        due.clear();
      }
    }
    assertThat(backlogs.firstUnseenAt(SERIES, 650_000)).isEqualTo(600_000);

    for (long at = 705; at <= 795; at += 15) {
      arrive(at, 800);
    }

    assertThat(due.getFirst().oldest()).isEqualTo(600_000);
  }

  @Test
  void anAgeDoesNotApplyToTheEvaluationsOfThePreviousProcess() {
    var restarted = startedAt(690);
    restarted.continueFrom(Instant.ofEpochSecond(650));

    for (long at = 600; at <= 630; at += 15) {
      long now = 1_000 * (at + 100);
      restarted.arrived(SERIES, 1_000 * at, true, () -> now);
    }

    assertThat(restarted.firstUnseenAt(SERIES, 660_000)).isEqualTo(560_001);
    assertThat(restarted.firstUnseenAt(SERIES, 640_000)).isEqualTo(Long.MAX_VALUE);
  }

  @ParameterizedTest
  @CsvSource({"590, ", "690, 455"})
  void aBacklogFromBeforeTheStartConcernsAllSeries(long started, Long concernsAllFrom) {
    arrive(500, 560);
    var member = startedAt(started);
    for (long at = 600; at <= 795; at += 15) {
      member.arrived(SERIES, 1_000 * at, true, () -> 800_000);
    }

    assertThat(member.takeDueBeforeStart().map(Instant::getEpochSecond).orElse(null))
        .isEqualTo(concernsAllFrom);
  }

  @Test
  void aSenderThatIsCatchingUpIsStillBehind() {
    for (long at = 600; at <= 690; at += 15) {
      arrive(at, 800);
    }
    backlogs.forgetOld(800_000);

    assertThat(startForANewMember(SERIES, 810)).isEqualTo(600);
  }

  /// The second is a known limit: that member takes the earlier samples for old timestamps.
  @ParameterizedTest
  @CsvSource({"14000, 600", "16000, 15900"})
  void aSenderCountsAsBehindForFourHours(int until, int began) {
    for (long at = 600; at + 100 < until; at += 15) {
      arrive(at, at + 100);
      backlogs.forgetOld(1_000 * (at + 100));
    }

    assertThat(startForANewMember(SERIES, until)).isEqualTo(began);
  }

  @Test
  void oldTimestampsDoNotDateTheBacklogOfAnotherSeries() {
    arrive(600, 780);

    assertThat(startForANewMember(Labels.of("__name__", "up"), 900)).isEqualTo(800);
  }

  @Test
  void aLagThatIsOverDoesNotDateTheNextBacklog() {
    for (long at = 600; at < 800; at += 15) {
      arrive(at, Math.max(at, 700));
    }

    assertThat(startForANewMember(SERIES, 1_000)).isEqualTo(900);
  }

  /// Where a backlog began for a member that gets the last 100 s of a series as it starts.
  private long startForANewMember(Labels series, long now) {
    Backlogs member = startedAt(now);
    for (long at = now - 100; at <= now; at += 15) {
      member.arrived(series, 1_000 * at, true, () -> 1_000 * now);
    }
    return member.takeDueBeforeStart().orElseThrow().getEpochSecond() + MARGIN;
  }

  @Test
  void aBacklogIncludesASeriesThatEndedInItAnHourAgo() {
    arrive(600, 700);
    backlogs.forgetOld(1_000L * (700 + HOUR));

    catchUp(600, 700 + HOUR);

    assertThat(due).containsExactly(new Backlogs.Range(600_000, 600_000));
  }

  @Test
  void oneLateSampleShowsThatARecordingRuleMayHaveMissedIt() {
    arrive(100, 118);

    assertThat(backlogs.lateness(SERIES, 0, 120_000)).isEqualTo(Lateness.JITTER);
    assertThat(backlogs.lateness(SERIES, 0, 150_000)).isEqualTo(Lateness.NONE);
  }

  @Test
  void oldSamplesCountAsArrivingUntilTheyAreDue() {
    arrive(600, 700);
    assertThat(backlogs.lateness(SERIES, 0, 800_000)).isEqualTo(Lateness.BEHIND);
    assertThat(backlogs.lateness(SERIES, 120_000, 800_000))
        .as("with an offset")
        .isEqualTo(Lateness.NONE);

    catchUp(600, 800);

    assertThat(backlogs.lateness(SERIES, 0, 800_000)).isEqualTo(Lateness.NONE);
  }

  /// Another series delivers its backlog at once.
  private void catchUp(long from, long now) {
    for (long at = from; at <= now; at += 15) {
      backlogs.arrived(Labels.of("__name__", "up"), 1_000 * at, true, () -> 1_000 * now);
    }
    due.clear();
    backlogs.sweep(1_000 * now);
  }

  @Test
  void irregularBatchesOfOldTimestampsAreNoBacklog() {
    var random = new Random(1);
    long sent = 0;
    for (long at = 0; at < HOUR; at++) {
      sent = at > sent ? at + random.nextInt(6) : sent;
      arrive(at, sent + 180);
    }

    assertThat(due).isEmpty();
  }

  @Test
  void samplesBeforeASenderFellBehindWereSeenInTime() {
    for (long at = 600; at < 900; at += 15) {
      arrive(at, at + 120);
    }

    assertThat(backlogs.firstUnseenAt(SERIES, 660_000)).isEqualTo(600_000);
    assertThat(backlogs.firstUnseenAt(SERIES, 840_000)).isEqualTo(720_001);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 10})
  void aSenderThatIsCatchingUpHasNoSteadyAge(int secondsPerSample) {
    for (long i = 0; i < 20; i++) {
      arrive(15 * i, 600 + secondsPerSample * i);
      assertThat(backlogs.firstUnseenAt(SERIES, 0)).isEqualTo(Long.MAX_VALUE);
    }
  }

  @Test
  void aSteadyAgeIsNotDueAfterAFaultOfAMember() {
    for (long at = 100; at < 160; at += 2) {
      arrive(at, at + 24);
    }
    backlogs.disturbed(120_000, 210_000);
    arrive(160, 184);

    assertThat(due).isEmpty();
  }

  @Test
  void afterAFaultOfAMemberOneLateSampleIsDue() {
    arrive(100, 117);
    arrive(115, 128);
    arrive(130, 135);
    assertThat(due).isEmpty();

    backlogs.disturbed(110_000, 165_000);

    assertThat(due).contains(new Backlogs.Range(100_000, 100_000));
  }

  /// An evaluation that came before a later report would resolve alerts without a hold.
  @Test
  void soIsOneThatArrivesSoonAfterTheFault() {
    backlogs.disturbed(50_000, 140_000);

    arrive(100, 117);
    assertThat(due).containsExactly(new Backlogs.Range(100_000, 100_000));

    arrive(130, 147);
    assertThat(due).hasSize(1);
  }

  /// The first row is a known limit: an exporter's own timestamp can be as old.
  @ParameterizedTest
  @CsvSource({"25, 601, 0", "25, 600, 1", "40, 601, 1"})
  void oneLateSampleIsDueWithTheNextUnlessItMayBeJitter(int delay, long scraped, int reported) {
    arrive(600, 600 + delay);
    backlogs.arrived(
        Labels.of("__name__", "up"), 1_000 * scraped, true, () -> 1_000L * (600 + delay));

    arrive(660, 660);
    arrive(720, 720);

    assertThat(due).hasSize(reported);
  }

  @ParameterizedTest
  @ValueSource(ints = {15, 30, 60})
  void jitterIsNoBacklog(int interval) {
    var random = new Random(1);
    for (long scrape = 30; scrape < 24 * HOUR; scrape += interval) {
      arrive(scrape - random.nextInt(21), scrape + random.nextInt(6));
    }
    backlogs.sweep(Long.MAX_VALUE);
    assertThat(due).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void aBacklogIsDueWhenItsSeriesIsCurrent(int usualAge) {
    for (long at = 0; at < 600; at += 15) {
      arrive(at, at + usualAge);
    }
    for (long at = 600; at <= 750; at += 15) {
      arrive(at, 840);
    }
    assertThat(due).isEmpty();
    assertThat(backlogs.oldestArriving().toEpochMilli()).isBetween(570_000L, 600_000L);
    for (long at = 765; at <= 870; at += 15) {
      arrive(at, Math.max(841, at + usualAge));
    }
    assertThat(due.getFirst().oldest()).isBetween(570_000L, 600_000L);
  }
}
