package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;

/// What a receiver gets from whole members, at default settings, when sources come and go.
@Tag("long")
final class SilentSourcesTest {
  private static final String SILENT = "TocsinSourceSilent";
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: [alertname, cluster], group_wait: 5s, group_interval: 5s, repeat_interval: 4d}
      receivers: [{name: pager}]
      inhibit_rules:
      - source_matchers: [alertname=TocsinSourceSilent]
        target_matchers: ['alertname!~"Tocsin.*|Watchdog"']
        equal: [cluster]
      """;
  private static final String RULES =
      """
      groups:
      - name: site
        rules:
        - {alert: Watchdog, expr: vector(1)}
        - {alert: Missing, expr: 'absent({job="node"})'}
        - {record: 'cluster:red', expr: 'sum by (cluster) (red)'}
        - {alert: Red, expr: 'cluster:red{cluster!=""} > 0'}
      """;

  private final List<Judge.Received> received = new ArrayList<>();
  private final Map<Labels, Integer> intervals = new TreeMap<>();
  private final List<Sample> backlog = new ArrayList<>();
  private final Map<String, String> summaries = new HashMap<>();
  private SimCluster cluster;
  private Predicate<Labels> isCutOff = _ -> false;
  private Duration clockBehind = Duration.ZERO;
  private int second;

  private static String perSource(String keys) {
    return "evaluation: {per_source: [{file: rules.yml, labels: [cluster], " + keys + "}]}";
  }

  private static Labels up(String site) {
    return Labels.of("__name__", "up", "cluster", site, "job", "node", "instance", site);
  }

  private void start(int members, String settings, String... sites) {
    cluster = new SimCluster(new SplittableRandom(1), members);
    cluster.setup.configuration = SimSetup.configuration(ROUTES, settings, RULES);
    cluster.setup.alertmanagers =
        alerts ->
            alerts.forEach(each -> summaries.put(each.name(), each.annotations().get("summary")));
    cluster.setup.notifiers = Judge.Received.into(received, cluster);
    cluster.startAll();
    Stream.of(sites).forEach(site -> intervals.put(up(site), 15));
    pass(240);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void pass(int seconds) {
    for (int end = second + seconds; second < end; second += 15) {
      cluster.time.advance(Duration.ofSeconds(15));
      long now = cluster.time.now().minus(clockBehind).toEpochMilli();
      intervals.forEach((series, interval) -> {
        if (second % interval == 0) {
          backlog.add(new Sample(series, now, 1));
        }
      });
      List<Sample> due = backlog.stream().filter(each -> !isCutOff.test(each.labels())).toList();
      cluster.live().values().stream()
          .filter(SimMember::isListening)
          .findFirst()
          .ifPresent(member -> {
            var _ = member.write(due);
            backlog.removeAll(due);
          });
    }
  }

  private void reloadInTurn(String settings) {
    cluster.setup.configuration = SimSetup.configuration(ROUTES, settings, RULES);
    for (SimMember member : cluster.live().values()) {
      member.reload();
      pass(30);
    }
  }

  /// The notifications since the last call.
  private List<String> news() {
    List<String> all =
        received.stream()
            .flatMap(each -> each.alerts().stream())
            .map(each ->
                ((each.end().isPresent() ? "-" : "+")
                        + each.labels().get("alertname")
                        + " "
                        + each.labels().get("cluster"))
                    .strip())
            .toList();
    received.clear();
    return all;
  }

  @Test
  void aDeadSourcePagesOnceAndEndsItsWatchdogUntilItIsBack() {
    start(3, perSource(""), "eu", "us");
    assertThat(news()).containsExactlyInAnyOrder("+Watchdog eu", "+Watchdog us");
    Instant died = cluster.time.now().truncatedTo(ChronoUnit.SECONDS);
    intervals.remove(up("eu"));
    pass(120);
    assertThat(summaries.get(SILENT)).contains("cluster=eu", died.toString());
    assertThat(news()).containsExactly("+" + SILENT + " eu");
    pass(150);
    assertThat(news()).containsExactly("-Watchdog eu");

    cluster.roll(cluster.time.now(), new SplittableRandom(1));
    pass(1_080);
    assertThat(news()).isEmpty();

    intervals.put(up("eu"), 15);
    pass(240);
    assertThat(news()).containsExactly("+Watchdog eu", "-" + SILENT + " eu");
  }

  @Test
  void aRollingReloadRetiresSourcesAndResolvesTheirAlerts() {
    start(3, perSource(""), "eu", "dead", "live");
    intervals.remove(up("dead"));
    pass(420);
    assertThat(news()).contains("+" + SILENT + " dead");
    reloadInTurn(perSource("only: [{cluster: eu}]"));
    assertThat(news()).containsExactlyInAnyOrder("-" + SILENT + " dead", "-Watchdog live");
    intervals.remove(up("live"));
    pass(300);
    assertThat(news()).isEmpty();
  }

  @Test
  void restartsSlowScrapesAndAMemberThatIsCutOffRaiseNothing() {
    intervals.put(up("slow"), 120);
    start(3, perSource(""), "eu");
    intervals.remove(up("eu"));
    pass(60);
    intervals.put(up("eu"), 15);
    cluster.roll(cluster.time.now(), new SplittableRandom(2));
    pass(420);
    cluster.isolate(cluster.names().getLast());
    pass(300);
    cluster.heal();
    pass(120);
    assertThat(news()).noneMatch(each -> each.contains(SILENT) || each.startsWith("-Watchdog"));
  }

  @Test
  void downtimeOfTocsinIsNoSilence() {
    start(1, perSource(""), "eu");
    cluster.names().forEach(cluster::crash);
    isCutOff = _ -> true;
    pass(180);
    cluster.startAll();
    pass(60);
    isCutOff = _ -> false;
    pass(180);
    assertThat(news()).containsExactly("+Watchdog eu");
  }

  @Test
  void aSlowClockIsNoSilence() {
    clockBehind = Duration.ofMinutes(4);
    start(1, perSource(""), "eu");
    pass(300);
    assertThat(news()).containsExactly("+Watchdog eu");
  }

  @Test
  void withTwoMinuteScrapesItStillComesBeforeAbsence() {
    intervals.put(up("slow"), 120);
    start(1, perSource(""));
    intervals.clear();
    pass(600);
    assertThat(news()).containsExactly("+Watchdog slow", "+" + SILENT + " slow", "-Watchdog slow");
  }

  @Test
  void aSourceWithoutUpIsWatchedOnlyIfItIsExpected() {
    Stream.of("a", "b").forEach(site -> intervals.put(up(site).with("__name__", "pushed"), 15));
    start(1, perSource("expect: [{cluster: a}]"));
    assertThat(news())
        .contains("+Watchdog a", "+Watchdog b")
        .noneMatch(each -> each.contains(SILENT));
    intervals.clear();
    pass(270);
    assertThat(news()).containsExactly("+" + SILENT + " a", "-Watchdog a");
  }

  @Test
  void aSourceThatOnlyStopsSendingUpIsNotSilent() {
    intervals.put(up("eu").with("__name__", "load"), 15);
    start(1, perSource(""), "eu");
    intervals.remove(up("eu"));
    pass(400);
    assertThat(news()).containsExactly("+Watchdog eu");
  }

  @Test
  void aSingleServerGetsTheAlertAndEndsItsWatchdog() {
    intervals.put(Labels.of("__name__", "up", "job", "tocsin", "instance", "self"), 15);
    start(1, "{}");
    assertThat(news()).doesNotContain("+" + SILENT);
    intervals.put(up("eu"), 15);
    pass(120);
    received.clear();
    intervals.remove(up("eu"));
    pass(240);
    assertThat(news()).containsExactly("+" + SILENT + " eu", "-Watchdog");
    reloadInTurn("evaluation: {source_timeout: 0s}");
    assertThat(news()).containsExactlyInAnyOrder("-" + SILENT + " eu", "+Watchdog eu");
  }

  @Test
  void theAlertOutlastsTheDayForWhichASourceIsKnown() {
    clockBehind = Duration.ofDays(1).minusMinutes(5);
    start(1, perSource(""), "eu");
    intervals.clear();
    pass(600);
    cluster.names().forEach(cluster::crash);
    cluster.startAll();
    pass(1_200);
    assertThat(news()).containsOnlyOnce("+" + SILENT + " eu").doesNotContain("-" + SILENT + " eu");
  }

  @Test
  void alertsAndRecordedSeriesKeepAnExportersOwnLabelAndOutlastALag() {
    Labels red = up("eu").with("__name__", "red");
    intervals.put(red.with("cluster", "logs"), 15);
    intervals.put(red.with("cluster", "shop"), 15);
    start(1, perSource(""), "eu", "us");
    assertThat(news())
        .containsExactlyInAnyOrder("+Watchdog eu", "+Watchdog us", "+Red logs", "+Red shop");
    isCutOff = series -> series.get("instance").equals("eu");
    pass(420);
    isCutOff = _ -> false;
    pass(240);
    assertThat(news())
        .containsExactly(
            "+" + SILENT + " eu", "-Watchdog eu", "+Watchdog eu", "-" + SILENT + " eu");
  }

  @Test
  void aRestartThatRetiresADeadSourceReleasesNoInhibitedAlert() {
    start(1, perSource(""), "eu", "dead");
    intervals.remove(up("dead"));
    pass(420);
    received.clear();
    cluster.names().forEach(cluster::crash);
    cluster.setup.configuration =
        SimSetup.configuration(ROUTES, perSource("only: [{cluster: eu}]"), RULES);
    cluster.startAll();
    pass(420);
    assertThat(news()).containsExactly("-" + SILENT + " dead");
  }

  @Test
  void aRestartThatCostsTwoScrapesOfThirtySecondsIsNoSilence() {
    intervals.put(up("eu"), 30);
    start(1, perSource(""));
    intervals.clear();
    pass(75);
    intervals.put(up("eu"), 15);
    pass(60);
    assertThat(news()).containsExactly("+Watchdog eu");
  }
}
