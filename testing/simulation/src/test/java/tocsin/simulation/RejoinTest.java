package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.duration.Instants;
import tocsin.rules.time.RuleTiming;

/// A member is cut off for longer than the lookback, and returns with old state and without recent
/// samples. Rules and routes are so fast that something happens in every second of its return.
@Tag("long")
final class RejoinTest {
  private static final Duration STEP = Duration.ofSeconds(2);
  private static final int STEPS = 56;

  /// The groups of a member that is cut off wait until it is dropped, which each peer notices
  /// within a second, and then for their state. That is longer than an outage.
  private static final Duration FAILOVER =
      SimNetwork.SILENCE_TIMEOUT
          .plusSeconds(1)
          .plus(RuleTiming.DEFAULT.ownership().syncTimeout())
          .plus(STEP);

  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: 0s, group_interval: 1s}
      inhibit_rules:
        - {source_matchers: [alertname=SiteDown], target_matchers: [alertname=HostDown], equal: [site]}
      receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
      """;
  private static final String RULES =
      """
      groups:
        - name: sites
          interval: 2s
          rules:
            - {alert: SiteDown, expr: site_down == 1}
            - {alert: HostDown, expr: host_down == 1, for: 2s}
      """;

  private final List<Judge.Received> received = new ArrayList<>();
  private SimCluster cluster;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(longs = {7, 14, 23, 28, 31, 33, 40, 48, 68, 95})
  void itNeitherEndsNorUninhibitsAnIncident(long seed) {
    var random = new SplittableRandom(seed);
    startCluster(random);
    Instant start = cluster.time.now().plusSeconds(20);
    scrape(start, random);

    String victim = cluster.names().get(random.nextInt(3));
    Instant cut = start.plusMillis(random.nextLong(6_000, 20_000));
    Instant healed = cut.plusSeconds(random.nextInt(50, 64));
    cluster.at(cut, () -> cutOff(victim));
    cluster.at(healed, cluster::heal);
    // A load balancer may notice before or after the members do.
    cluster.at(healed.plusMillis(random.nextLong(4_000)), cluster.outOfService::clear);
    cluster.time.advance(STEP.multipliedBy(STEPS).plusSeconds(20));

    assertThat(received)
        .as("healed at %s", healed)
        .filteredOn(each -> alertOf(each).labels().get("alertname").equals("HostDown"))
        .isEmpty();
    for (int site = 0; site < SiteOutages.SITES; site++) {
      for (int first = 4 * site; first + SiteOutages.OUTAGE < STEPS; first += SiteOutages.PERIOD) {
        Instant from = start.plus(STEP.multipliedBy(first));
        Instant end = from.plus(STEP.multipliedBy(SiteOutages.OUTAGE));
        Instant deadline = end.isAfter(cut) ? Instants.later(end, cut.plus(FAILOVER)) : end;
        assertThat(
                between(from, deadline, site).stream()
                    .dropWhile(each -> alertOf(each).start().isBefore(from)))
            .as("the outage of site %d from %s; %s healed at %s", site, from, victim, healed)
            .anyMatch(each -> alertOf(each).end().isEmpty(), "firing")
            .noneMatch(each -> alertOf(each).end().isPresent() && each.at().isBefore(end));
      }
    }
  }

  @ParameterizedTest
  @MethodSource
  @Tag("soak")
  void manySeedsPass(long seed) {
    itNeitherEndsNorUninhibitsAnIncident(seed);
  }

  static LongStream manySeedsPass() {
    long first = Long.getLong("tocsin.seed", 0);
    return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 200));
  }

  /// The group's owner is cut off while a backlog arrives, and pages on an old value. Its peers
  /// then notify and resolve the real incident. The next one begins around the owner's return.
  @ParameterizedTest
  @ValueSource(ints = {38, 40, 42})
  void anExtraPageThatTheOtherSideHasEndedIsNotTheStartOfTheNextIncident(int nextStep) {
    var random = new SplittableRandom(nextStep);
    startCluster(random);
    Instant start = cluster.time.now().plusSeconds(20);
    var sender = new SimSender(cluster, random.split());
    for (int step = -5; step < STEPS; step++) {
      Instant at = start.plus(STEP.multipliedBy(step));
      boolean down = (step >= 6 && step < 10) || (step >= nextStep && step < nextStep + 6);
      sender.send(at.plusMillis(500), List.of(SiteOutages.sample("host_down", 0, at, down)));
    }
    sender.stall(start.plusSeconds(8), start.plusSeconds(33));
    new SimSender(cluster, random.split())
        .send(
            start.plusSeconds(30),
            List.of(SiteOutages.sample("host_down", 0, start.plusSeconds(18), true)));
    cluster.at(start.plusMillis(32_400), () -> cutOff("c"));
    cluster.at(start.plusSeconds(80), cluster::heal);
    cluster.at(start.plusSeconds(82), cluster.outOfService::clear);
    cluster.time.advance(Duration.ofSeconds(150));

    long next = STEP.multipliedBy(nextStep + 1L).toSeconds();
    assertThat(received)
        .map(RejoinTest::alertOf)
        .filteredOn(alert -> alert.labels().get("alertname").equals("HostDown"))
        .map(alert ->
            (alert.end().isEmpty() ? "firing " : "resolved ")
                + Duration.between(start, alert.start()).toSeconds())
        .containsExactly(
            "firing 32", "firing 14", "resolved 14", "firing " + next, "resolved " + next);
  }

  private void cutOff(String member) {
    cluster.isolate(member);
    cluster.outOfService.add(member);
  }

  private void startCluster(SplittableRandom random) {
    cluster = new SimCluster(random.split(), 3);
    cluster.network.noticeUnevenly(Duration.ofSeconds(1));
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", RULES);
    cluster.setup.lookback = Duration.ofSeconds(30);
    cluster.setup.peerTimeout = Duration.ofSeconds(1);
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    cluster.startAll();
  }

  private void scrape(Instant start, SplittableRandom random) {
    for (int site = 0; site < SiteOutages.SITES; site++) {
      var sender = new SimSender(cluster, random.split());
      for (int step = -5; step < STEPS; step++) {
        Instant at = start.plus(STEP.multipliedBy(step));
        sender.send(at.plusMillis(random.nextLong(100, 2_000)), SiteOutages.scrape(site, step, at));
      }
    }
  }

  private List<Judge.Received> between(Instant from, Instant to, int site) {
    return received.stream()
        .filter(each -> alertOf(each).labels().get("site").equals("s" + site))
        .filter(each -> each.at().isAfter(from) && each.at().isBefore(to))
        .toList();
  }

  private static Judge.Entry alertOf(Judge.Received notification) {
    return notification.alerts().getFirst();
  }
}
