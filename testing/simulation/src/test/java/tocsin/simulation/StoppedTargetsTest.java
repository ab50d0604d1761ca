package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.ROUTES;
import static tocsin.simulation.ProblemSite.rule;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.server.sources.SourceReport;

/// Targets stop without stale markers. They may have been removed, or their server may be dead.
/// Only their write requests and the name of their label decide what people hear.
@Tag("long")
final class StoppedTargetsTest {
  private static final String SILENT = "TocsinSourceSilent";
  private static final String RULES = rule("DiskFull", "full > 0");

  private ProblemSite site;

  @AfterEach
  void stop() {
    site.close();
  }

  /// Two hosts with the value `gone` have full disks. Two with `kept` have none.
  private void start(int members, String label, String goneJob, boolean shareRequests) {
    site = new ProblemSite(members, ROUTES, "{}", RULES);
    site.requests =
        Optional.of(series -> shareRequests ? "" : series.get("instance").substring(0, 4));
    for (int i = 0; i < 2; i++) {
      scrape(Labels.of("job", goneJob, "instance", "gone" + i, label, "gone"), 1);
      scrape(Labels.of("job", "node", "instance", "kept" + i, label, "kept"), 0);
    }
    assertThat(site.pass(7)).isEmpty();
    assertThat(disksFire()).isTrue();
  }

  private void scrape(Labels target, double full) {
    site.series.put(target.with("__name__", "up"), 1.0);
    site.series.put(target.with("__name__", "full"), full);
  }

  private void stopGoneHosts() {
    site.series.keySet().removeIf(series -> series.get("instance").startsWith("gone"));
  }

  private boolean disksFire() {
    return !site.delivered.get("DiskFull").isResolved(site.accepted.getLast().now());
  }

  private List<String> states() {
    return site.first().member().sources().report().sources().stream()
        .filter(each -> each.name().endsWith("gone"))
        .map(SourceReport.Source::state)
        .map(SourceReport.State::label)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"cluster, node", "cluster, redis", "region, node", "region, redis"})
  void targetsWithRequestsOfTheirOwnAreADeadServer(String label, String job) {
    start(1, label, job, false);
    stopGoneHosts();

    assertThat(site.pass(30)).containsExactly("chat +" + SILENT);
    assertThat(disksFire()).isTrue();
    assertThat(states()).containsExactly("silent");
  }

  @ParameterizedTest
  @CsvSource({"cluster, node", "cluster, redis", "prometheus, redis"})
  void aClusterThatSharedRequestsGetsAWarningThatNamesItsEndedAlerts(String label, String job) {
    start(3, label, job, true);
    stopGoneHosts();
    assertThat(site.pass(20)).containsExactly("chat +" + SILENT);
    assertThat(disksFire()).isFalse();
    Alert alarm = site.delivered.get(SILENT);
    assertThat(alarm.annotations().get("summary"))
        .startsWith("The targets with " + label + "=gone have stopped");
    assertThat(alarm.annotations().get("description"))
        .contains("DiskFull", "If you removed", "relay");

    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(25)).isEmpty();
    assertThat(states()).containsExactly("stopped");
    site.retire(SILENT);
    assertThat(site.pass(10)).containsExactly("chat -" + SILENT);
  }

  @Test
  void theWarningEndsWhenTheTargetsReturn() {
    start(1, "cluster", "redis", true);
    var running = Map.copyOf(site.series);
    stopGoneHosts();
    assertThat(site.pass(20)).containsExactly("chat +" + SILENT);
    site.series.putAll(running);

    assertThat(site.pass(15)).containsExactly("chat -" + SILENT);
    assertThat(disksFire()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"node, false", "redis, false", "node, true"})
  void aRackThatSharedRequestsIsOnlyListed(String job, boolean memberRestarts) {
    start(1, "rack", job, true);
    stopGoneHosts();
    if (memberRestarts) {
      site.downtime(0);
    }

    assertThat(site.pass(40)).isEmpty();
    assertThat(disksFire()).isFalse();
    assertThat(states()).containsExactly("stopped");
  }

  @Test
  void removedHostsWithoutALabelOfTheirOwnRaiseNoAlarm() {
    start(1, "pod", "node", true);
    stopGoneHosts();

    assertThat(site.pass(30)).isEmpty();
    assertThat(disksFire()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster", "rack"})
  void aServerThatReturnsWithoutSomeTargetsEndsTheirAlertsAndAllUrgentAlarms(String label) {
    start(1, label, "node", true);
    var running = Map.copyOf(site.series);
    site.series.clear();
    assertThat(site.pass(8)).contains("pager +" + SILENT);
    assertThat(disksFire()).isTrue();
    site.series.putAll(running);
    stopGoneHosts();
    site.pass(30);

    assertThat(disksFire()).isFalse();
    assertThat(site.first().pipeline().views().all())
        .filteredOn(alert -> !alert.isResolved(site.cluster.time.now()))
        .map(alert -> alert.name() + " " + alert.labels().get("severity"))
        .isEqualTo(label.equals("cluster") ? List.of(SILENT + " warning") : List.of());
  }

  /// Rook gives the targets of every site the same `cluster`.
  @Test
  void equalLabelsOfTargetsDoNotJoinTwoServers() {
    start(1, "cluster", "node", false);
    for (String server : List.of("gone", "kept")) {
      scrape(Labels.of("job", "ceph", "instance", server + "-ceph", "cluster", "rook"), 0);
    }
    site.pass(5);
    stopGoneHosts();

    assertThat(site.pass(30)).containsExactly("chat +" + SILENT);
    assertThat(disksFire()).isTrue();
  }
}
