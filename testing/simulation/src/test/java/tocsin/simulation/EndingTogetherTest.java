package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;

/// A site inhibits its hosts, and each host its service. One group has all rules, and flushes are
/// so frequent that one falls into any gap between their results.
@Tag("long")
final class EndingTogetherTest {
  private static final Duration STEP = Duration.ofSeconds(2);
  private static final int RECOVERY = 6;

  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: [alertname, layer], group_wait: 0s, group_interval: 20ms}
      inhibit_rules:
        - {source_matchers: [layer=site], target_matchers: [layer=host]}
        - {source_matchers: [layer=host], target_matchers: [layer=service], equal: [id]}
      receivers: [{name: pager, webhook_configs: [{url: 'http://receiver'}]}]
      """;

  /// The site's window lets its alert end at the recovery, also for lack of samples.
  private static final String RULES =
      """
      groups:
        - name: sites
          interval: 2s
          rules:
            - {alert: %s, expr: 'max_over_time(down{layer="site"}[2s]) == 1'}
            - {alert: %s, expr: 'down{layer="host"} == 1'}
            - {alert: %s, expr: 'down{layer="service"} == 1'}
      """;

  private final List<Judge.Received> received = new ArrayList<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private SimCluster cluster;
  private Instant start;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({
    "1,   2, SiteDown, HostDown, ServiceDown",
    "3,   2, SiteDown, HostDown, ServiceDown",
    "1, 300, SiteDown, HostDown, ServiceDown",
    "1, 300, Down,     Down,     Down"
  })
  void alertsThatEndWithTheirInhibitorsPageNobody(
      int members, int hosts, String site, String host, String service) {
    start(members, RULES.formatted(site, host, service));
    scrape("site", 1, 0, RECOVERY, 10);
    scrape("host", hosts, 2, RECOVERY, 10);
    scrape("service", hosts, 4, RECOVERY, 10);
    passSteps(10);

    assertThat(notified()).containsExactly("site firing", "site resolved");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 300})
  void thatIsAlsoTrueIfTheInhibitorIsHeld(int hosts) {
    start(1, RULES.formatted("SiteDown", "HostDown", "ServiceDown"));
    scrape("site", 1, 0, RECOVERY, RECOVERY);
    scrape("host", hosts, 2, RECOVERY, 10);
    passSteps(10);

    assertThat(notified()).containsExactly("site firing");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 300})
  void anAlertThatOutlastsItsInhibitorPages(int hosts) {
    start(1, RULES.formatted("SiteDown", "HostDown", "ServiceDown"));
    scrape("site", 1, 0, RECOVERY, 10);
    scrape("host", hosts, 2, RECOVERY, 10);
    scrape("service", 1, 4, 10, 10);
    passSteps(RECOVERY + 2);

    assertThat(notified())
        .containsExactlyInAnyOrder("site firing", "site resolved", "service firing");
  }

  private void start(int members, String rules) {
    cluster = new SimCluster(random.split(), members);
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", rules);
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    cluster.setup.evaluationTime = choice -> Duration.ofMillis(choice.nextLong(400));
    cluster.startAll();
    start = cluster.time.now().plusSeconds(20);
  }

  /// Sends series that are down in some steps, and have no samples from the last step on.
  private void scrape(String layer, int count, int downFrom, int upFrom, int stopsAt) {
    var sender = new SimSender(cluster, random.split());
    for (int step = -1; step < stopsAt; step++) {
      Instant at = start.plus(STEP.multipliedBy(step));
      var samples = new ArrayList<Sample>();
      for (int id = 0; id < count; id++) {
        Labels series = Labels.of("__name__", "down", "layer", layer, "id", "i" + id);
        samples.add(
            new Sample(series, at.toEpochMilli(), step >= downFrom && step < upFrom ? 1 : 0));
      }
      sender.send(at.plusMillis(100), samples);
    }
  }

  private void passSteps(int steps) {
    cluster.time.advance(
        Duration.between(cluster.time.now(), start.plus(STEP.multipliedBy(steps))));
  }

  private List<String> notified() {
    return received.stream()
        .flatMap(each -> each.alerts().stream())
        .map(alert ->
            alert.labels().get("layer") + (alert.end().isEmpty() ? " firing" : " resolved"))
        .distinct()
        .toList();
  }
}
