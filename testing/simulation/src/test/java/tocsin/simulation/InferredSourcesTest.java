package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.ROUTES;
import static tocsin.simulation.ProblemSite.rule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;

/// What people hear of servers that only their labels tell apart, with no setting.
@Tag("long")
final class InferredSourcesTest {
  private static final String SILENT = "TocsinSourceSilent";
  private static final String MERGED = "TocsinSourcesMerged";
  private static final String RULES =
      """
      groups:
      - name: site
        rules:
        - {alert: Watchdog, expr: vector(1)}
        - {alert: DiskFull, expr: 'full > 0', for: 3m, labels: {severity: critical}}
      """;

  private ProblemSite site;

  @AfterEach
  void stop() {
    site.close();
  }

  /// Each site has a full disk.
  private void start(int members, String routes, String rules, String... sites) {
    site = new ProblemSite(members, routes, "{}", rules);
    for (String name : sites) {
      scrape(name);
    }
    site.pass(7);
  }

  private void scrape(String name) {
    site.scrape(name, "up");
    site.scrape(name, "full");
  }

  private void relabel(String from, UnaryOperator<Labels> change) {
    for (Labels series : List.copyOf(site.series.keySet())) {
      if (series.get("cluster").equals(from)) {
        site.series.put(change.apply(series), site.series.remove(series));
      }
    }
  }

  private List<String> resolvedDisks() {
    return site.accepted.stream()
        .flatMap(sent -> sent.alerts().stream().filter(alert -> alert.isResolved(sent.now())))
        .filter(alert -> alert.name().equals("DiskFull"))
        .map(alert -> alert.labels().get("instance"))
        .distinct()
        .toList();
  }

  private boolean pingsSwitch() {
    int before = site.accepted.size();
    site.pass(3);
    return site.accepted.stream().skip(before).anyMatch(sent -> sent.receiver().equals("switch"));
  }

  @Test
  void oneDeadServerOfTwoIsAWarningAndItsAlertsStayOpenUntilItIsBack() {
    start(3, ROUTES, RULES, "eu", "us");
    site.stopScraping("eu");
    assertThat(site.pass(20)).containsExactly("chat +" + SILENT);
    assertThat(site.delivered.get(SILENT).labels().get("cluster")).isEqualTo("eu");
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(25)).isEmpty();
    assertThat(pingsSwitch()).isTrue();
    assertThat(resolvedDisks()).isEmpty();

    scrape("eu");
    site.series
        .keySet()
        .removeIf(
            each -> each.get("__name__").equals("full") && each.get("instance").equals("eu2"));
    assertThat(site.pass(15)).containsExactly("chat -" + SILENT);
    assertThat(resolvedDisks()).containsExactly("eu2");
  }

  @Test
  void theAlertsOfADeadServerOutlastTheirStateAndARestartUntilItIsRetired() {
    start(1, ROUTES, RULES, "eu", "us");
    site.stopScraping("eu");
    assertThat(site.pass(7 * 60)).containsOnly("chat +" + SILENT);
    site.downtime(1);
    site.pass(20);
    assertThat(resolvedDisks()).isEmpty();

    site.retire(SILENT);
    assertThat(site.pass(10)).containsExactly("chat -" + SILENT);
    assertThat(resolvedDisks()).containsExactlyInAnyOrder("eu1", "eu2");
  }

  @Test
  void aServerIsReadThroughAnExporterThatReplacesItsLabel() {
    site = new ProblemSite(1, ROUTES, "{}", RULES);
    site.scrape("eu", "up");
    site.series.put(
        Labels.of("__name__", "full", "cluster", "search", "job", "node", "instance", "eu1"), 1.0);
    site.pass(7);
    site.series.clear();
    assertThat(site.pass(12)).containsExactly("pager +" + SILENT);
    assertThat(pingsSwitch()).isFalse();
    assertThat(resolvedDisks()).isEmpty();
  }

  @Test
  void theLastServerPagesAndEndsTheWatchdogAlthoughATrialGoesOn() {
    start(1, ROUTES, RULES, "eu", "us");
    site.stopScraping("eu");
    site.stopScraping("us");
    assertThat(site.pass(12)).containsExactly("pager +" + SILENT, "pager +" + SILENT);
    assertThat(pingsSwitch()).isFalse();
    site.scrape("trial", "up");
    site.pass(3);
    assertThat(pingsSwitch()).isFalse();
    scrape("us");
    site.pass(3);
    assertThat(pingsSwitch()).isTrue();
    assertThat(resolvedDisks()).isEmpty();
  }

  /// Returns whether an alert that reads `up` is still repeated 12 minutes after its server died.
  private boolean isRepeatedAfterDeath(String labels, String route, String own) {
    String routes =
        """
        route:
          receiver: nobody
          group_interval: 1m
          routes: [%s]
        receivers:
          - {name: nobody}
          - {name: hook, webhook_configs: [{url: 'http://hook.invalid'}]}
          - {name: snitch, webhook_configs: [{url: 'http://snitch.invalid'}]}
          - {name: incidents, pagerduty_configs: [{routing_key: key, url: 'http://pd.invalid'}]}
        """
            .formatted(route);
    String rules =
        "groups: [{name: site, rules: [{alert: Some, expr: 'count(up) > 0', labels: {%s}}]}]";
    site = new ProblemSite(1, routes, own, rules.formatted(labels));
    scrape("eu");
    site.pass(7);
    assertThat(site.delivered).containsKey("Some");
    site.stopScraping("eu");
    site.pass(12);
    site.delivered.clear();
    site.pass(6);
    return site.delivered.containsKey("Some");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          severity: none     | {receiver: hook, repeat_interval: 1m}
          team: a            | {matchers: [alertname=Some], receiver: hook, repeat_interval: 1m}
          severity: critical | {matchers: [alertname=Some], receiver: snitch, repeat_interval: 1m}
          kind: heartbeat    | {matchers: [kind=heartbeat], receiver: hook, repeat_interval: 1m}
          """)
  void anAlertThatSaysThatAllIsWellEndsWithItsSamples(String labels, String route) {
    assertThat(isRepeatedAfterDeath(labels, route, "{}")).isFalse();
  }

  @Test
  void anAlertThatPingsAHeartbeatEndsWithItsSamples() {
    String own = "on_call: {heartbeats: {eu: {timeout: 5m, matchers: [alertname=Some]}}}";
    assertThat(isRepeatedAfterDeath("", "{receiver: hook, repeat_interval: 1m}", own)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          severity: critical | {matchers: [severity=critical], receiver: hook, repeat_interval: 5m}
          severity: critical | {matchers: [alertname=Some], receiver: hook, repeat_interval: 5m}
          team: a            | {matchers: [team=a], receiver: hook, repeat_interval: 5m}
          team: a            | {matchers: [alertname=Some], receiver: incidents, repeat_interval: 5m}
          """)
  void aPagerThatRepeatsOftenIsNoDeadMansSwitch(String labels, String route) {
    assertThat(isRepeatedAfterDeath(labels, route, "{}")).isTrue();
  }

  @Test
  void aMarkerOfMaintenanceGoesOnMutingTheAlertsThatStayOpen() {
    String routes =
        ROUTES
            + "  - {source_matchers: [alertname=Maintenance], target_matchers:"
            + " [alertname=DiskFull]}\n";
    String marker = "  - {alert: Maintenance, expr: 'up > 0', labels: {severity: none}}\n";
    start(1, routes, RULES + marker, "eu");
    site.stopScraping("eu");
    site.pass(25);
    assertThat(site.delivered).doesNotContainKey("DiskFull");
  }

  @Test
  void underPerSourceAWatchdogInAnotherFileGoesOn() {
    start(1, ROUTES, RULES);
    site.reload(
        ROUTES,
        "evaluation: {per_source: [{file: other.yml, labels: [cluster], expect: [{cluster:"
            + " eu}]}]}",
        RULES);
    assertThat(site.pass(10)).containsExactly("pager +" + SILENT);
    assertThat(pingsSwitch()).isTrue();
  }

  @Test
  void alertsResolveIfTheAlarmIsOff() {
    start(1, ROUTES, RULES, "eu");
    site.reload(ROUTES, "problems: {disable: [TocsinSourceSilent]}", RULES);
    site.stopScraping("eu");
    assertThat(site.pass(20)).isEmpty();
    assertThat(resolvedDisks()).containsExactlyInAnyOrder("eu1", "eu2");
  }

  @Test
  void newLabelsAndRemovedTargetsAreNoDeath() {
    start(1, ROUTES, RULES, "eu", "us", "ap");
    relabel("eu", series -> series.with("cluster", "europe"));
    site.series.replaceAll(
        (labels, value) -> labels.get("cluster").equals("ap") ? StaleMarker.VALUE : value);
    site.pass(1);
    site.stopScraping("ap");
    assertThat(site.pass(20)).isEmpty();
    for (String name : List.of("europe", "us")) {
      relabel(name, series -> series.with("prometheus", "main"));
    }
    assertThat(site.pass(20)).isEmpty();
    site.downtime(1);
    assertThat(site.pass(10)).isEmpty();
    assertThat(pingsSwitch()).isTrue();
  }

  private static final Labels LAPTOP = Labels.of("__name__", "up", "job", "node", "instance", "pc");

  private void nameServersBy(String label, String... names) {
    for (String name : names) {
      relabel(name, series -> series.without(List.of("cluster")).with(label, name));
    }
  }

  @Test
  void aDeadServerIsAWarningWhateverItsLabel() {
    site = new ProblemSite(3, ROUTES, "{}", RULES + "  - {alert: Sum, expr: 'sum(up) < 0'}\n");
    scrape("eu");
    scrape("us");
    nameServersBy("site", "eu", "us");
    site.series.put(LAPTOP, 1.0);
    assertThat(site.pass(25)).isEmpty();
    var running = Map.copyOf(site.series);
    site.series.keySet().removeIf(series -> series.get("site").equals("us"));
    assertThat(site.pass(45)).containsExactly("chat +" + SILENT);
    assertThat(site.delivered.get(SILENT).labels().get("site")).isEqualTo("us");
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(15)).isEmpty();
    assertThat(pingsSwitch()).isTrue();
    site.series.putAll(running);
    assertThat(site.pass(15)).containsExactly("chat -" + SILENT);
    assertThat(resolvedDisks()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"host", "replica", "namespace", "team", "zone"})
  void aLabelOfTargetsIsNoServer(String label) {
    site = new ProblemSite(1, ROUTES, "{}", RULES.replace("full > 0", "up == 0"));
    if (label.equals("team")) {
      site.requests = Optional.of(_ -> "one server");
    }
    for (int i = 0; i < 4; i++) {
      // A team's jobs share their requests with others, and a zone's targets end with stale
      // markers.
      String value = "v" + (label.equals("host") ? i : i / 2);
      String job = label.equals("team") ? value : "node";
      site.series.put(LAPTOP.with("job", job).with("instance", "i" + i).with(label, value), 1.0);
    }
    site.pass(7);
    if (label.equals("zone")) {
      site.series.replaceAll(
          (series, up) -> series.get(label).equals("v0") ? StaleMarker.VALUE : up);
      site.pass(1);
    }
    site.series.keySet().removeIf(series -> series.get(label).equals("v0"));
    assertThat(site.pass(20)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"cluster,pager", "region,chat"})
  void aLaptopHidesNoDeathAndKeepsNoWatchdogAlive(String label, String receiver) {
    site = new ProblemSite(1, ROUTES, "{}", RULES);
    scrape("eu");
    nameServersBy(label, "eu");
    site.pass(7);
    site.series.put(LAPTOP, 1.0);
    assertThat(site.pass(7)).isEmpty();
    site.series.keySet().retainAll(List.of(LAPTOP));
    assertThat(site.pass(12)).containsExactly(receiver + " +" + SILENT);
    assertThat(pingsSwitch()).isFalse();
    assertThat(resolvedDisks()).isEmpty();
  }

  @Test
  void aServerWithoutLabelsKeepsTheWatchdogAlive() {
    start(1, ROUTES, RULES, "eu");
    site.series.put(LAPTOP, 1.0);
    site.series.put(LAPTOP.with("__name__", "full"), 0.0);
    site.pass(3);
    site.stopScraping("eu");
    assertThat(site.pass(12)).containsExactly("chat +" + SILENT);
    assertThat(pingsSwitch()).isTrue();
  }

  @Test
  void alertsKeepTheirServersLabelsBesideALaptopAndAcrossARestart() {
    start(1, ROUTES, RULES, "eu");
    site.series.put(LAPTOP, 1.0);
    site.pass(70);
    site.downtime(1);
    site.reload(
        ROUTES,
        "{}",
        RULES
            + """
              - {alert: Sum, expr: 'sum(full) > 0', labels: {severity: critical}}
              - {alert: Absent, expr: absent(other), labels: {severity: critical}}
              - {alert: All, expr: 'sum(up) > 0', labels: {severity: critical}}
            """);
    site.pass(5);
    assertThat(
            Stream.of("Sum", "Absent", "All")
                .map(name -> site.delivered.get(name).labels().get("cluster")))
        .containsExactly("eu", "eu", "");
  }

  @Test
  void aLabelOfOneJobIsNotGivenToItsAlerts() {
    site = new ProblemSite(1, ROUTES, "{}", rule("Sum", "sum(full) > 0"));
    scrape("eu");
    relabel("eu", series -> series.with("team", "shop"));
    site.series.put(LAPTOP.with("cluster", "eu"), 1.0);
    site.pass(7);
    assertThat(site.delivered.get("Sum").labels())
        .isEqualTo(Labels.of("alertname", "Sum", "cluster", "eu", "severity", "critical"));
  }

  @Test
  void aServerWithEquallyNamedTargetsHidesNoDeath() {
    start(1, ROUTES, RULES, "eu");
    relabel("eu", series -> series.with("cluster", "us"));
    scrape("eu");
    site.pass(5);
    site.stopScraping("eu");
    assertThat(site.pass(5)).containsExactly("chat +" + SILENT);
  }

  @Test
  void anAlarmGoesOnWhenOtherLabelsTellSourcesApart() {
    start(1, ROUTES, RULES, "eu", "us");
    site.stopScraping("eu");
    assertThat(site.pass(5)).containsExactly("chat +" + SILENT);
    site.series.put(Labels.of("__name__", "up", "job", "stray", "instance", "a"), 1.0);
    assertThat(site.pass(20)).isEmpty();
    assertThat(resolvedDisks()).isEmpty();
  }

  @Test
  void aWarningThatNobodyGetsDoesNotReplaceTheAlarmAboutAWatchdog() {
    String onlyCritical =
        ROUTES.replace("    - {matchers: [severity=warning], receiver: chat}\n", "");
    start(1, onlyCritical, rule("DiskFull", "full > 0"), "eu", "us");
    site.posted.add(Labels.of("alertname", "Watchdog", "cluster", "eu"));
    site.pass(4);
    site.posted.clear();
    site.stopScraping("eu");
    assertThat(site.pass(15)).containsExactly("pager +TocsinWatchdogExpired");
  }

  @Test
  void rulesThatMergeServersAreReportedUntilTheirFileHasAnEntry() {
    String rules =
        """
        groups:
        - name: site
          rules:
          - {alert: Sum, expr: 'sum(up) < 0'}
          - {alert: Join, expr: 'full < on (instance) up'}
          - {alert: Absent, expr: 'absent(up)'}
          - {alert: Plain, expr: 'full < up'}
          - {alert: Kept, expr: 'sum by (cluster) (full) < sum without (job, instance) (up)'}
          - {alert: Pinned, expr: 'sum(up{cluster="eu"}) < 0 or absent(up{cluster="eu"})'}
          - {alert: Unsent, expr: 'sum(other) < 0'}
        """;
    start(1, ROUTES, rules, "eu");
    assertThat(site.pass(25)).isEmpty();
    scrape("us");
    assertThat(site.pass(25)).containsExactly("chat +" + MERGED);
    assertThat(site.delivered.get(MERGED).annotations().get("summary"))
        .contains("differ in cluster", "3 in ", "rules.yml (Absent, Join, Sum)");
    site.reload(ROUTES, "evaluation: {per_source: [{file: rules.yml, labels: []}]}", rules);
    assertThat(site.pass(10)).containsExactly("chat -" + MERGED);
    site.stopScraping("us");
    assertThat(site.pass(5)).containsExactly("chat +" + SILENT);
  }

  @Test
  void aJoinIsReportedOnceItsLabelIsNoLongerConstant() {
    String rules =
        """
        groups:
        - name: site
          rules:
          - {alert: Share, expr: 'full / ignoring (instance) group_left sum by (job, cluster) (full) > 1'}
          - {alert: Plain, expr: 'full < up'}
          - {alert: ByJob, expr: 'full / on (job) group_left sum by (job) (full) > 1'}
        """;
    start(1, ROUTES, rules, "eu");
    relabel("eu", series -> series.with("region", "west"));
    assertThat(site.pass(25)).isEmpty();
    Labels east = Labels.of("cluster", "eu", "region", "east", "job", "db", "instance", "a");
    site.series.put(east.with("__name__", "up"), 1.0);
    assertThat(site.pass(25)).as("while no join reads the new target").isEmpty();
    site.series.put(east.with("__name__", "full"), 1.0);
    assertThat(site.pass(25)).containsExactly("chat +" + MERGED);
    assertThat(site.delivered.get(MERGED).annotations().get("summary"))
        .contains("the same region", "(Share)");
    site.downtime(0);
    assertThat(site.pass(25)).isEmpty();
    site.series.keySet().removeIf(series -> series.get("job").equals("db"));
    assertThat(site.pass(20)).containsExactly("chat -" + MERGED);
  }
}
