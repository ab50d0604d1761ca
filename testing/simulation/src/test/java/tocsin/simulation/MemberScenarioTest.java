package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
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

  @Test
  void receiversGetWhatThePlainFoldGives() {
    assertPasses(SEED, Faults.NONE);
  }

  @Test
  @Tag("long")
  void aSeedRepeatsItsRunThroughCrashesAndLag() {
    Verdict first = assertPasses(SEED, Faults.CRASHES_AND_LAG);

    assertThat(MemberScenario.run(SEED, Faults.CRASHES_AND_LAG)).isEqualTo(first);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"NONE", "CRASHES_AND_LAG"},
      mode = EnumSource.Mode.EXCLUDE)
  @Tag("long")
  void noOtherFaultChangesThat(Faults faults) {
    assertPasses(SEED, faults);
  }

  @ParameterizedTest(name = "{0} {1}: {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NONE            |      1 | a blip follows an incident
          NONE            |      2 | an inhibiting alert is held
          NONE            |     14 | a resolution is inhibited while its group fires
          JITTER          |      8 | a group moves before its last results do
          JITTER          |   8014 | all members claim a group that has changed
          SPARSE          |   8012 | a changed group moves before its last results do
          LAG             |      5 | an incident lies wholly in a backlog
          LAG             |      6 | an incident from a backlog is held
          LAG             |     14 | an alert is inhibited when its backlog arrives
          LAG             |     36 | an alert is inhibited when its backlog arrives
          LAG             |     47 | an extra page inhibits an incident
          LAG             |    120 | an extra page mutes a resolution
          LAG             |    123 | an extra page mutes a resolution
          LAG             |  29050 | a log entry arrives before its alert
          LAG             | 265008 | an extra page mutes one incident's end and the next
          LAG             | 520188 | a second extra page mutes that resolution again
          LAG             | 641125 | a resolution is under way as its incident is judged
          LAG             | 650065 | a muted resolution has joined a later incident
          SLOW_LAG        |10000003| a sender falls behind slowly
          SLOW_LAG        |10000049| a series ends as its sender falls behind
          SLOW_LAG        |10100399| a sample arrives between a recording and its alert
          SLOW_LAG        |20900000| a series ends as its sender catches up
          SLOW_LAG        |26000032| a series begins as its sender becomes current
          LONG_LAG        |60000110| a partial rewind extends an incident into the next
          CRASHES         | 129313 | an inhibitor fires again before a restart
          CRASHES         | 734601 | an alert is not inhibited in the gap of its hold
          CRASHES_AND_LAG |    138 | an extra page mutes a resolution
          CRASHES_AND_LAG |   2001 | a series with one sample stalls
          CRASHES_AND_LAG |   2008 | a member stops after it finds a held incident
          CRASHES_AND_LAG |   7144 | a former owner's version gives a start
          CRASHES_AND_LAG | 220156 | a hidden incident's end closes an earlier page
          CRASHES_AND_LAG | 225002 | a member crashes just after it withdraws an inhibitor
          CRASHES_AND_LAG | 228196 | a hold joins two incidents of an inhibitor
          CRASHES_AND_SLOW_LAG | 10000028 | an owner restarts while a sender is behind
          CRASHES_AND_SLOW_LAG | 10000131 | a sender's first late sample arrives in a downtime
          CRASHES_AND_SLOW_LAG | 10000376 | a repeated evaluation finds part of an incident
          CRASHES_AND_SLOW_LAG | 10100411 | a rewind finds part of one before an extra page
          CRASHES_AND_SLOW_LAG | 10100420 | a stale marker arrives long before the rewind
          CRASHES_AND_SLOW_LAG | 10100441 | a rewind goes back to before a sender fell behind
          CRASHES_AND_SLOW_LAG | 41000037 | a rewind in the middle of a lag shortens a hold
          CRASHES_AND_SLOW_LAG | 45000024 | a member starts while a sender is catching up
          CRASHES_AND_SLOW_LAG | 63000296 | a rewind hides samples from before a restart
          CRASHES_AND_LONG_LAG | 63000286 | the first series to fall behind ends in the lag
          CRASHES_AND_LONG_LAG | 72000456 | a rewind joins a notified part to a muted one
          PARTITION       |      2 | an incident lies wholly in a backlog
          PARTITION       |     77 | both sides resolve an incident
          PARTITION       |     83 | a group moves during a rewind
          PARTITION       |    103 | both sides hold an inhibiting alert
          PARTITION       |    152 | an extra page ends a hold
          PARTITION       |    230 | the sides disagree on an alert's start
          PARTITION       |    233 | both sides hold an alert before its flush
          PARTITION       |   2016 | a minority fires a held alert again
          PARTITION       |   4013 | a minority gets few samples during a hold
          PARTITION       |   5017 | one side resolves an alert as the other sends it
          PARTITION       |   6013 | a minority gets few samples of a new series
          PARTITION       |   7003 | one side holds an alert that the other resolved
          PARTITION       |   7107 | a minority gets every second sample of a new series
          PARTITION       |   7114 | a held alert is pending, and would be kept firing
          PARTITION       |   7127 | a gap ends an alert that reads its own state
          PARTITION       |   7161 | a resolved extra page has muted a resolution
          PARTITION       |   7193 | one side gets no sample of a new series
          PARTITION       |   7366 | an extra page hides two incidents of an alert
          PARTITION       |   7380 | an extra page is inhibited when it is withdrawn
          PARTITION       |   7407 | one side pages for two incidents as one
          PARTITION       |   7419 | an extra page is held after the heal
          PARTITION       |   7549 | a rewind moves back the end of an extended hold
          PARTITION       |   7625 | holds keep both parts of an incident from a route
          PARTITION       |   7678 | the log has forgotten that one side resolved
          PARTITION       |   9107 | an incident outlasts its hold and its inhibitor
          PARTITION       |   9215 | a member that is cut off passes a time first
          PARTITION       |   9324 | a rewind finds an incident before an extra page
          PARTITION       |   9524 | a minority gets no two scrapes in a row
          PARTITION       |  11105 | a member that is cut off skips the end of an alert
          PARTITION       |  13168 | an extra page reopens a notified incident
          PARTITION       |  13179 | an alert's state reaches a member before its ledger
          PARTITION       |  72355 | a minority's state claims that an incident was sent
          PARTITION       | 162073 | a minority's incident arrives before any rewind is due
          PARTITION       | 174035 | the first of two joined incidents began earlier
          PARTITION       | 174230 | a minority has a resolution from before the partition
          PARTITION       | 262176 | an inhibited incident has the start of the last
          PARTITION       | 262183 | a minority's later timer replaces the majority's
          PARTITION       | 328191 | a wrong hold ends before the rewind
          PARTITION       | 329137 | a minority gets every second sample of a subquery
          PARTITION       | 329245 | a minority gets every third sample
          PARTITION       | 331036 | the sides' extra pages inhibit from different starts
          PARTITION       | 360156 | a stored alert begins after the end of its hold
          PARTITION       | 363027 | a minority holds an incident that the routes have got
          PARTITION       | 936061 | a minority continues an incident that was resolved
          PARTITION       | 937039 | a returning member's results precede the evaluation
          PARTITION       | 943076 | a merge loses when an extra page muted a resolution
          PARTITION       | 951000 | a withdrawn page of a held alert meets a flush
          PARTITION       | 952025 | a minority's state replaces that of a firing alert
          PARTITION       | 952181 | a held alert leaves the log while it is muted
          PARTITION       | 953069 | one side resolves what the other joins to the next
          PARTITION       | 953152 | the majority gets a hold that is past its tolerance
          LOST_DISK       |      9 | a disk is lost just after an evaluation
          LOST_DISK       |   9406 | a sender reaches a new member before its peers do
          STARVATION      |      7 | a short stall splits a scrape
          STARVATION      |     21 | a starved member misses corrections
          STARVATION      |44500007| a rival repeats the evaluation of a returning owner
          STARVATION      |   2009 | a member is paused before it logs a delivery
          STARVATION      |  11010 | a starved member delays one sample of a scrape
          STARVATION      | 320206 | an extra page is withdrawn before an evaluation
          STARVATION      | 595013 | two owners' corrections arrive in reverse order
          STARVATION      |1134554 | two members run the last evaluation before a takeover
          STARVATION      |1139261 | a recorded series misses a sample before a rewind
          CLOCK_SKEW      |     26 | a step of a clock splits a scrape
          CLOCK_SKEW      |   9110 | a step of a clock exceeds the age of batches
          CRASHES         | 396040 | a late end of one inhibitor has an earlier gap judged
          ALL_DOWN        |61000044| an ended alert is in the outbox as it is judged
          ALL_DOWN        | 172466 | a member starts before it has its peers' new statuses
          """)
  @Tag("soak")
  void regressionSeedsPass(Faults faults, long seed) {
    assertPasses(seed, faults);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void aRangeOfSeedsPasses(Faults faults) {
    seeds().forEach(seed -> assertPasses(seed, faults));
  }

  @ParameterizedTest(name = "{0} {1} at {2} s: {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CRASHES         | 100005 | 45 | the settle time makes a start look late
          CRASHES         | 100007 | 45 | a group returns in the pause after a restart
          CRASHES         |    310 | 45 | a member starts while evaluations are settling
          CRASHES_AND_LAG | 297048 | 15 | an extra page is muted only at its start
          CRASHES_AND_SLOW_LAG | 10200471 | 15 | a restarted member hides punctual samples
          CRASHES_AND_SLOW_LAG | 10100503 | 15 | a repeated evaluation ends an incident
          CRASHES_AND_SLOW_LAG | 10200487 | 45 | an alert fires as its resolution's sender dies
          CRASHES_AND_SLOW_LAG | 26300048 | 45 | an alert ends just before it is judged again
          CRASHES_AND_SLOW_LAG | 48200055 | 45 | a series ends in the downtime of its next owner
          CRASHES_AND_SLOW_LAG | 53050008 | 15 | an alert ends and returns while its flush waits
          SLOW_LAG | 76000334 | 45 | an extra page passes a held inhibitor
          CRASHES_AND_SLOW_LAG | 76000211 | 45 | a pending sample at the start of a lag
          CRASHES_AND_LONG_LAG | 60000181 | 45 | a series is rewound before it catches up
          ALL_DOWN        | 300007 | 15 | a missed evaluation begins a hold
          ALL_DOWN        | 187013 | 45 | a member loses a group before it has caught up
          ALL_DOWN        | 192013 | 45 | an alert ends while it is being notified
          """)
  @Tag("soak")
  void regressionSeedsPassAtTheSettleCap(Faults faults, long seed, int cap) {
    assertPassesAtCap(seed, faults, cap);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"OLD_TIMESTAMPS", "JITTER", "SLOW_CLOCK", "SPARSE", "NEW_PODS"},
      mode = EnumSource.Mode.EXCLUDE)
  @Tag("soak")
  void aRangeOfSeedsPassesAtTheSettleCap(Faults faults) {
    seeds().forEach(seed -> assertPassesAtCap(seed, faults, seed % 2 == 0 ? 15 : 45));
  }

  private static LongStream seeds() {
    long first = Long.getLong("tocsin.seed", 0);
    return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 20));
  }

  private static void assertPassesAtCap(long seed, Faults faults, int cap) {
    assertPassed(MemberScenario.runAtCap(seed, faults, Duration.ofSeconds(cap)), seed, faults);
  }

  private static Verdict assertPasses(long seed, Faults faults) {
    Verdict verdict = MemberScenario.run(seed, faults);
    assertPassed(verdict, seed, faults);
    return verdict;
  }

  private static void assertPassed(Verdict verdict, long seed, Faults faults) {
    assertThat(verdict.violations())
        .as("seed %d, %s:%n%s", seed, faults, verdict.trace())
        .isEmpty();
    assertThat(verdict.notifications()).as("seed %d", seed).isNotEmpty();
  }
}
