package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;

/// A sender is behind for over half an hour, by more than its rules' window. Meanwhile one pod
/// after another starts, has an incident and ends. Each pod has a rule that selects nothing else.
final class LongLagTest {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final int PODS = 8;

  /// In steps.
  private static final int LIFETIME = 20;

  private static final int FAILS_AT = 8;
  private static final int STEPS = (PODS + 2) * LIFETIME;

  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 1s, group_interval: 5s}
      receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
      """;

  private static final String GROUP = "groups: [{name: pods, interval: 15s, rules: [%s]}]";
  private static final String RULE = "{alert: Errors%d, expr: \"%s\"}";

  enum Lag {
    /// Nothing arrives, and then everything.
    STALL,
    /// Everything is some minutes late.
    STEADY,
    /// A stall, whose backlog takes longer to arrive than the stall lasted.
    SLOW_CATCH_UP
  }

  enum Restart {
    NONE,
    ROLLING,
    ALL_DOWN
  }

  private final List<Judge.Received> received = new ArrayList<>();
  private SimCluster cluster;
  private Instant start;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "STALL, ROLLING, 0",
    "STEADY, NONE, 0",
    "STEADY, ROLLING, 0",
    "STEADY, ALL_DOWN, 0",
    "STEADY, ALL_DOWN, 52",
    "STEADY, ALL_DOWN, 79",
    "STEADY, ALL_DOWN, 76000363",
    "SLOW_CATCH_UP, NONE, 0",
    "SLOW_CATCH_UP, ROLLING, 0"
  })
  @Tag("long")
  void eachIncidentPagesOnceWithItsOwnStart(Lag lag, Restart restart, long seed) {
    var random = new SplittableRandom(seed);
    start(random, "max_over_time(errors{pod='%d'}[1m]) > 0");
    var sender = new SimSender(cluster, random.split());
    scrape(sender, Duration.ZERO);
    Instant from = start.plusMillis(random.nextLong(60_000, 100_000));
    Instant to = from.plusSeconds(random.nextInt(2_100, 2_400));
    Duration delay = Duration.ofSeconds(random.nextInt(90, 400));
    switch (lag) {
      case STALL -> sender.stall(from, to);
      case STEADY -> sender.fallBehind(from, to, delay, 1_000, 0.999);
      case SLOW_CATCH_UP -> sender.fallBehind(from, to, Duration.ofHours(1), 1_000, 0.25);
    }
    plan(restart, from.plusSeconds(random.nextInt(1_200, 1_700)), random);

    cluster.time.advance(STEP.multipliedBy(STEPS));

    IntStream.range(0, PODS).forEach(this::assertPagedOnce);
  }

  /// A fault, which rare-faults.md lists. The rewind after the restart begins in an incident. The
  /// random run `STEADY, ALL_DOWN` shows it with seed 34 too.
  @Test
  @Tag("long")
  void aDowntimeInAStallInALagCanDateAnIncidentLate() {
    var random = new SplittableRandom(34);
    start(random, "max_over_time(errors{pod='%d'}[1m]) > 0");
    var sender = new SimSender(cluster, random.split());
    scrape(sender, Duration.ZERO);
    sender.fallBehind(
        start.plusSeconds(76), start.plusSeconds(2_400), Duration.ofSeconds(200), 1_000, 0.999);
    sender.stall(start.plusSeconds(1_554), start.plusSeconds(1_640));
    stopAll(start.plusSeconds(1_610), 20);

    cluster.time.advance(STEP.multipliedBy(STEPS));

    assertThatThrownBy(() -> assertPagedOnce(4))
        .hasMessageContainingAll("00:23:06.864Z", "to be between", "00:22:20Z");
  }

  /// The downtime gives a punctual sender a backlog, which says nothing about the other's past.
  @Test
  @Tag("long")
  void aSlowClockIsNoLagThatADowntimeEnds() {
    var random = new SplittableRandom(0);
    start(random, "errors{pod='%d'} > 0");
    scrape(new SimSender(cluster, random.split()), Duration.ofMinutes(3));
    var punctual = new SimSender(cluster, random.split());
    for (int step = 0; step < STEPS; step++) {
      Instant at = start.plus(STEP.multipliedBy(step));
      punctual.send(at, List.of(sample("up", "other", at, 1)));
    }
    stopAll(start.plusSeconds(1_710), 70);

    cluster.time.advance(STEP.multipliedBy(STEPS));

    IntStream.range(0, PODS).forEach(this::assertPagedOnce);
  }

  @ParameterizedTest
  @MethodSource
  @Tag("soak")
  void manySeedsPass(long seed) {
    eachIncidentPagesOnceWithItsOwnStart(
        Lag.values()[Math.floorMod(seed, 3)], Restart.values()[Math.floorMod(seed / 3, 3)], seed);
  }

  static LongStream manySeedsPass() {
    long first = Long.getLong("tocsin.seed", 0);
    return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 200));
  }

  /// @param expression of the rule for the pod `%d`
  private void start(SplittableRandom random, String expression) {
    String rules =
        IntStream.range(0, PODS)
            .mapToObj(pod -> RULE.formatted(pod, expression.formatted(pod)))
            .collect(Collectors.joining(", "));
    cluster = new SimCluster(random.split(), 3);
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", GROUP.formatted(rules));
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    cluster.startAll();
    start = cluster.time.now().plusSeconds(20);
  }

  private void scrape(SimSender sender, Duration clockBehind) {
    for (int step = 0; step < STEPS; step++) {
      Instant at = start.plus(STEP.multipliedBy(step));
      Instant stamp = at.minus(clockBehind);
      String pod = Integer.toString(step / LIFETIME);
      sender.send(
          at.plusSeconds(1),
          List.of(
              sample("errors", "healthy", stamp, 0),
              sample("errors", pod, stamp, step % LIFETIME == FAILS_AT ? 1 : 0)));
    }
  }

  private static Sample sample(String metric, String pod, Instant at, double value) {
    return new Sample(Labels.of("__name__", metric, "pod", pod), at.toEpochMilli(), value);
  }

  private void plan(Restart restart, Instant from, SplittableRandom random) {
    switch (restart) {
      case NONE -> {}
      case ROLLING -> cluster.roll(from, random);
      case ALL_DOWN -> stopAll(from, random.nextBoolean() ? 40 : 700);
    }
  }

  private void stopAll(Instant from, int seconds) {
    cluster.at(from, () -> cluster.names().forEach(cluster::crash));
    cluster.at(from.plusSeconds(seconds), cluster::startAll);
  }

  private void assertPagedOnce(int pod) {
    List<Judge.Entry> alerts =
        received.stream()
            .flatMap(each -> each.alerts().stream())
            .filter(each -> each.labels().get("alertname").equals("Errors" + pod))
            .toList();
    Instant failed = start.plus(STEP.multipliedBy((long) pod * LIFETIME + FAILS_AT));
    assertThat(alerts)
        .as("pod %d in%n%s", pod, MemberScenario.lines(received))
        .extracting(each -> each.end().isPresent())
        .containsExactly(false, true);
    assertThat(alerts.getLast().start()).isBetween(failed, failed.plus(STEP));
  }
}
