package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupView;
import tocsin.rules.SampleCoverage;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.time.RuleTiming;
import tocsin.storage.replication.ReplicationSettings;

/// A member stops answering some or all of its peers. Every scrape begins an incident, which shows
/// how long the rules pause, and a rule on absence shows whether they run without samples.
@Tag("long")
final class SilentPeerTest {
  private static final Duration STEP = Duration.ofSeconds(1);
  private static final int STEPS = 60;
  private static final int FAULT = 10;

  /// An interval, the settle time, and a lease that a silent peer does not confirm.
  private static final Duration USUAL = Duration.ofSeconds(4);

  private static final Duration STALE = ReplicationSettings.withCopyRate(0).peerTimeout();
  private static final Duration SYNC = RuleTiming.DEFAULT.ownership().syncTimeout();

  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 0s}
      receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
      """;
  private static final String RULES =
      """
      groups:
        - name: sites
          interval: 1s
          rules:
            - {alert: Down, expr: down == 1}
            - {alert: Absent, expr: 'absent_over_time(beat[12s]) and on() down'}
      """;

  private final List<Judge.Received> received = new ArrayList<>();
  private SplittableRandom random;
  private SimCluster cluster;
  private Instant start;
  private String owner;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"1, 13", "2, 13", "3, 40", "4, 40"})
  void aSilentMemberPausesNoGroupOfAnother(long seed, int seconds) {
    start(seed, 3);
    silence(others().get(random.nextInt(2)), seconds);

    assertThat(run()).isLessThan(USUAL);
  }

  /// One write waits for the peer, and holds up the sender's next ones.
  @ParameterizedTest
  @CsvSource({"1, 14", "2, 40"})
  void oneOfTwoMembersDoesNotWaitUntilTheOtherIsDropped(long seed, int seconds) {
    start(seed, 2);
    silence(others().getFirst(), seconds);

    assertThat(run()).isLessThan(USUAL.plus(STALE).plus(SYNC));
  }

  /// The third member still gets the samples of the silent one.
  @Test
  void aMemberThatLacksWhatAPeerHasHeardIsIncomplete() {
    start(1, 3);
    String writer = others().getFirst();
    cluster.outOfService.addAll(List.of(owner, others().getLast()));
    cluster.at(at(FAULT), () -> cluster.network.cut(writer, owner));
    cluster.time.advance(Duration.between(cluster.time.now(), at(FAULT + 7)));

    assertThat(coverageOf(owner)).isEqualTo(SampleCoverage.NONE);
    assertThat(coverageOf(others().getLast())).isEqualTo(SampleCoverage.ALL);
  }

  @Test
  void aMemberThatHearsNoPeerIsIncomplete() {
    start(1, 3);
    silence(owner, 40);
    cluster.time.advance(Duration.between(cluster.time.now(), at(FAULT + 7)));

    assertThat(coverageOf(owner)).isEqualTo(SampleCoverage.NONE);
    assertThat(others()).map(this::coverageOf).containsOnly(SampleCoverage.ALL);
  }

  /// Its peers see it as live, so they must not go on without its samples for ever.
  @Test
  void theSilenceOfAMemberThatIsNotDroppedMakesItsPeersIncompleteInTheEnd() {
    start(1, 3);
    String silent = others().getFirst();
    cluster.at(
        at(FAULT),
        () -> {
          cluster.network.stall(silent, owner, Duration.ofSeconds(40));
          cluster.network.stall(silent, others().getLast(), Duration.ofSeconds(40));
        });
    cluster.time.advance(Duration.between(cluster.time.now(), at(FAULT + 15)));
    assertThat(coverageOf(owner)).isEqualTo(SampleCoverage.ALL);

    cluster.time.advance(Duration.ofSeconds(7));
    assertThat(coverageOf(owner)).isEqualTo(SampleCoverage.NONE);
  }

  /// One direction of one link is cut, while senders reach all members or only one. Once its two
  /// members have dropped each other, they are partitioned, and pages can be late or extra.
  @ParameterizedTest
  @MethodSource
  void aOneWayCutMissesNoPage(long seed) {
    start(seed, 3);
    List<String> names = cluster.names();
    int from = (int) (seed % 3);
    String to = names.get((from + 1 + (int) (seed / 3 % 2)) % 3);
    if (seed / 6 % 2 == 1) {
      cluster.outOfService.addAll(names);
      cluster.outOfService.remove(names.get(random.nextInt(3)));
    }
    Instant cut = at(FAULT).plusMillis(random.nextLong(1_000));
    cluster.at(cut, () -> cluster.network.cut(names.get(from), to));
    cluster.at(cut.plusMillis(random.nextLong(4_000, 30_000)), cluster::heal);

    assertThat(runJudgingUntil(cut.plus(SimNetwork.SILENCE_TIMEOUT)))
        .isLessThan(USUAL.plus(STALE).plus(SYNC));
  }

  /// In seed 26, the owner misses only the two writes that follow the cut.
  static LongStream aOneWayCutMissesNoPage() {
    long first = Long.getLong("tocsin.seed", 15);
    return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 12));
  }

  private void start(long seed, int members) {
    random = new SplittableRandom(seed);
    cluster = new SimCluster(random.split(), members);
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", RULES);
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    // A page then waits for no silent member, so its delay is that of the rules.
    cluster.setup.peerTimeout = Duration.ofMillis(100);
    cluster.startAll();
    start = cluster.time.now().plusSeconds(40);
    var sender = new SimSender(cluster, random.split());
    for (int step = -20; step < STEPS + 30; step++) {
      long millis = at(step).toEpochMilli();
      var samples = new ArrayList<>(List.of(new Sample(Labels.of("__name__", "beat"), millis, 1)));
      if (step >= 0 && step < STEPS) {
        samples.add(new Sample(Labels.of("__name__", "down", "step", "" + step), millis, 1));
      }
      sender.send(at(step).plusMillis(100), samples);
    }
    cluster.time.advance(Duration.ofSeconds(39));
    RuleGroupView group = cluster.ask("a", member -> member.rules().groups()).getFirst();
    owner = group.owner().orElseThrow().member();
  }

  private Instant at(int step) {
    return start.plus(STEP.multipliedBy(step));
  }

  private List<String> others() {
    return cluster.names().stream().filter(name -> !name.equals(owner)).toList();
  }

  private long coverageOf(String member) {
    return cluster.live().get(member).member().ingestion().completeSince();
  }

  private void silence(String member, int seconds) {
    cluster.at(at(FAULT - 1), () -> cluster.outOfService.add(member));
    cluster.at(at(FAULT).plusMillis(random.nextLong(1_000)), () -> cluster.isolate(member));
    cluster.at(at(FAULT + seconds), cluster::heal);
  }

  private Duration run() {
    return runJudgingUntil(Instant.MAX);
  }

  /// Checks that each incident has paged. Up to a time, nothing else may have, and the longest
  /// delay is returned.
  private Duration runJudgingUntil(Instant limit) {
    cluster.time.advance(Duration.between(cluster.time.now(), at(STEPS + 25)));
    assertThat(received)
        .filteredOn(each -> each.at().isBefore(limit))
        .map(each -> each.alerts().getFirst().labels().get("alertname"))
        .containsOnly("Down");
    var delays = new ArrayList<Duration>();
    for (int step = 0; step < STEPS; step++) {
      String label = "" + step;
      Instant first =
          received.stream()
              .filter(each -> each.alerts().getFirst().labels().get("step").equals(label))
              .map(Judge.Received::at)
              .min(Comparator.naturalOrder())
              .orElseThrow(() -> new AssertionError("no page for step " + label));
      delays.add(Duration.between(at(step), Instants.earlier(first, limit)));
    }
    return delays.stream().max(Comparator.naturalOrder()).orElseThrow();
  }
}
