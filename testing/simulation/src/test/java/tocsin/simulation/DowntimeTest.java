package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// All members are down for minutes, in which inhibiting and inhibited incidents begin and end.
@Tag("long")
final class DowntimeTest {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final int STEPS = 56;

  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: ['...'], group_wait: %ds, group_interval: 15s}
      inhibit_rules:
        - {source_matchers: [alertname=SiteDown], target_matchers: [alertname=HostDown], equal: [site]}
      receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
      """;

  private static final String RULES =
      """
      groups:
        - name: sites
          interval: 15s
          rules:
            - %s
            - %s
      """;
  private static final String SOURCE = "{alert: SiteDown, expr: site_down == 1}";
  private static final String TARGET = "{alert: HostDown, expr: host_down == 1, for: 15s}";

  @ParameterizedTest
  @CsvSource({"1, 5", "1, 14", "0, 1002"})
  void noInhibitedIncidentPagesAfterwards(int groupWait, long seed) {
    assertThat(pagedAfterwards(RULES.formatted(SOURCE, TARGET), groupWait, seed))
        .containsOnly("SiteDown");
  }

  /// A known limit: a target that begins in the first current evaluation is not found late, so it
  /// waits for its inhibitor only if `group_wait` outlasts the settle time.
  @Test
  void anInhibitorCanComeTooLateUnlessItsRuleIsFirst() {
    assertThat(pagedAfterwards(RULES.formatted(TARGET, SOURCE), 1, 480)).contains("HostDown");

    noInhibitedIncidentPagesAfterwards(1, 480);
  }

  /// A known limit: a backlog arrives between the queries of one missed evaluation, so the
  /// inhibitor ends one evaluation before its target.
  @Test
  void aBacklogThatArrivesBetweenTwoRulesCanCauseAnExtraPage() {
    assertThat(pagedAfterwards(RULES.formatted(SOURCE, TARGET), 1, 336)).contains("HostDown");
  }

  /// The names of the alerts that are notified as firing once the members have gone down.
  private static List<String> pagedAfterwards(String rules, int groupWait, long seed) {
    var random = new SplittableRandom(seed);
    try (var cluster = new SimCluster(random.split(), 3)) {
      cluster.setup.configuration =
          SimSetup.configuration(ROUTES.formatted(groupWait), "{}", rules);
      return pagedAfterwards(cluster, random);
    }
  }

  private static List<String> pagedAfterwards(SimCluster cluster, SplittableRandom random) {
    var received = new ArrayList<Judge.Received>();
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    cluster.startAll();
    Instant start = cluster.time.now().plusSeconds(20);
    Instant down = start.plusMillis(random.nextLong(200_000, 260_000));
    Instant back = down.plusSeconds(random.nextInt(150, 280));
    Instant resumed = back.plusMillis(random.nextLong(3_500, 12_000));
    for (int site = 0; site < SiteOutages.SITES; site++) {
      var sender = new SimSender(cluster, random.split());
      scrape(sender, site, start);
      sender.stall(down.minusSeconds(1), resumed.plusMillis(random.nextLong(3_000)));
    }
    if (random.nextBoolean()) {
      String victim = cluster.names().get(random.nextInt(3));
      cluster.at(down.minusSeconds(165), () -> cluster.isolate(victim));
      cluster.at(down.minusSeconds(30), cluster::heal);
    }
    cluster.at(down, () -> cluster.names().forEach(cluster::crash));
    cluster.at(back, cluster::startAll);
    cluster.time.advance(STEP.multipliedBy(STEPS));

    return received.stream()
        .filter(each -> each.at().isAfter(down))
        .map(each -> each.alerts().getFirst())
        .filter(each -> each.end().isEmpty())
        .map(each -> each.labels().get("alertname"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource
  @Tag("soak")
  void manySeedsPass(long seed) {
    noInhibitedIncidentPagesAfterwards(Math.floorMod(seed, 2), seed);
  }

  static LongStream manySeedsPass() {
    long first = Long.getLong("tocsin.seed", 0);
    return LongStream.range(first, first + Long.getLong("tocsin.member.seeds", 200));
  }

  private static void scrape(SimSender sender, int site, Instant start) {
    for (int step = 0; step < STEPS; step++) {
      Instant at = start.plus(STEP.multipliedBy(step));
      sender.send(at.plusSeconds(5), SiteOutages.scrape(site, step, at));
    }
  }
}
