package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.NO_RULES;
import static tocsin.simulation.ProblemSite.ROUTES;
import static tocsin.simulation.ProblemSite.rule;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.notify.SendResult;
import tocsin.promql.value.StaleMarker;

/// Who hears of it when a Prometheus dies.
@Tag("long")
final class SenderProblemsTest {

  private static final Labels WATCHDOG = Labels.of("alertname", "Watchdog", "cluster", "eu");
  private static final String EXPIRED = "TocsinWatchdogExpired";
  private static final String REFUSED = "TocsinAlertsRefused";
  private static final String STOPPED = "TocsinSamplesStopped";

  private static final Labels SHARD =
      Labels.of("__name__", "up", "cluster", "eu", "job", "node", "instance", "other");

  private ProblemSite site;

  @AfterEach
  void stop() {
    site.close();
  }

  private void post(int members, String own, Labels... alerts) {
    site = new ProblemSite(members, ROUTES, own, NO_RULES);
    site.posted.addAll(List.of(alerts));
    site.pass(6);
  }

  private void twoSites(int members, String own) {
    site = new ProblemSite(members, ROUTES, own, rule("DiskFull", "full > 0"));
    site.scrape("us", "up");
    if (own.equals("{}")) {
      // Another shard has the same labels, so the source goes on.
      site.series.put(SHARD, 1.0);
    }
    scrapeEu();
    site.pass(4);
  }

  private String reportedAs() {
    return site.delivered.containsKey(EXPIRED) ? EXPIRED : STOPPED;
  }

  private void stopEu() {
    site.series.keySet().removeIf(labels -> labels.get("instance").startsWith("eu"));
  }

  private void scrapeEu() {
    site.scrape("eu", "up");
    site.scrape("eu", "full");
  }

  @Test
  void anExpiredWatchdogIsReportedOnceUntilItIsBack() {
    post(3, "{}", WATCHDOG.with("replica", "a"), WATCHDOG.with("replica", "b"));
    site.posted.remove(WATCHDOG.with("replica", "a"));
    assertThat(site.pass(15)).isEmpty();
    site.posted.clear();
    assertThat(site.pass(11)).containsExactly("chat +" + EXPIRED);
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(12)).isEmpty();
    site.posted.add(WATCHDOG.with("replica", "a"));
    assertThat(site.pass(6)).containsExactly("chat -" + EXPIRED);
  }

  @Test
  void oneDeadPrometheusOfTwoIsReportedAcrossDowntimeUntilItIsRetired() {
    post(3, "{}", WATCHDOG, WATCHDOG.with("cluster", "us"));
    site.posted.remove(WATCHDOG);
    assertThat(site.pass(5 * 60)).containsOnly("chat +" + EXPIRED);
    site.downtime(30);
    site.pass(12);
    assertThat(site.problems()).containsExactly("watchdog_expired firing");

    site.retire(EXPIRED);
    assertThat(site.pass(6)).containsExactly("chat -" + EXPIRED);
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(20)).isEmpty();
    assertThat(site.problems()).isEmpty();
  }

  @Test
  void aRetiredPrometheusThatReturnsIsWatchedAgain() {
    post(1, "{}", WATCHDOG);
    site.posted.clear();
    assertThat(site.pass(11)).containsExactly("chat +" + EXPIRED);
    site.retire(EXPIRED);
    assertThat(site.pass(60)).containsExactly("chat -" + EXPIRED);
    site.posted.add(WATCHDOG);
    site.pass(6);
    site.posted.clear();
    assertThat(site.pass(11)).containsExactly("chat +" + EXPIRED);
  }

  @Test
  void whatDiedWhileItsAlarmWasOffPagesNobodyWhenThatIsTurnedOn() {
    post(1, "problems: {alerts: false}", WATCHDOG, WATCHDOG.with("cluster", "us"));
    site.posted.remove(WATCHDOG);
    site.pass(60);
    site.reload(ROUTES, "{}", NO_RULES);
    assertThat(site.pass(20)).isEmpty();
  }

  @Test
  void theOnlyPrometheusIsReportedUntilItIsBack() {
    post(1, "{}", WATCHDOG);
    site.posted.clear();
    assertThat(site.pass(8 * 60)).containsOnly("chat +" + EXPIRED);
    site.posted.add(WATCHDOG);
    assertThat(site.pass(6)).containsExactly("chat -" + EXPIRED);
  }

  @Test
  void anotherSenderDoesNotEndTheReportOfTheOnlyOne() {
    post(1, "{}", WATCHDOG);
    site.posted.clear();
    assertThat(site.pass(120)).containsExactly("chat +" + EXPIRED);
    site.posted.add(WATCHDOG.with("cluster", "us"));
    assertThat(site.pass(60)).isEmpty();
  }

  @Test
  void newExternalLabelsAreNoDeathButASecondServerHidesNone() {
    post(1, "{}");
    site.sender = "http://localhost:9090/graph?g0.expr=vector%281%29";
    site.posted.addAll(List.of(WATCHDOG, WATCHDOG.with("cluster", "us")));
    site.pass(6);
    site.posted.remove(WATCHDOG);
    site.posted.add(WATCHDOG.with("region", "west"));
    assertThat(site.pass(20)).isEmpty();
    site.posted.remove(WATCHDOG.with("cluster", "us"));
    assertThat(site.pass(12)).containsExactly("chat +" + EXPIRED);
  }

  @ParameterizedTest
  @CsvSource({"cluster,eu", "alertname,Watchdog", "severity,warning"})
  void aSilenceOfTheWatchdogOrOfItsAlarmWakesNobody(String label, String value) {
    post(1, "problems: {last_resort: boss}", WATCHDOG);
    site.first().silence(Matcher.equal(label, value), Duration.ofHours(2), () -> {});
    site.posted.clear();
    assertThat(site.pass(60)).isEmpty();
  }

  @Test
  void anAlarmDoesNotKeepADeadMansSwitchAlive() {
    site =
        new ProblemSite(
            1, ROUTES.replace("[alertname=Watchdog]", "[kind=heartbeat]"), "{}", NO_RULES);
    site.posted.add(WATCHDOG.with("kind", "heartbeat"));
    site.pass(6);
    site.posted.clear();
    assertThat(site.pass(20)).containsExactly("chat +" + EXPIRED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Slow", "Watchdog"})
  void aRefusedSenderIsReportedOnceUntilItIsAccepted(String name) {
    post(1, "problems: {last_resort: boss}", Labels.of("alertname", name, "severity", "warning"));
    site.refusesPosts = true;
    assertThat(site.pass(90)).containsExactly("chat +" + REFUSED);
    assertThat(site.delivered.get(REFUSED).annotations().get("summary"))
        .contains("10.0.0.7", "401");
    site.refusesPosts = false;
    assertThat(site.pass(12)).containsExactly("chat -" + REFUSED);
  }

  @Test
  void aStrayClientBesideAWorkingSenderIsOnlyListed() {
    Labels once = Labels.of("alertname", "BackupFailed", "severity", "warning");
    post(1, "{}", WATCHDOG);
    for (int minute = 0; minute < 30; minute++) {
      site.first().member().postRefused("10.0.0.9", "401 (Unauthorized)");
      site.posted.remove(once);
      if (minute == 10) {
        site.posted.add(once);
      }
      assertThat(site.pass(1)).isEmpty();
    }
    assertThat(site.problems()).containsExactly("alerts_refused quiet");
  }

  @Test
  void restartsAResolutionAndAScriptStayQuiet() {
    post(1, "{}", WATCHDOG);
    site.posted.clear();
    assertThat(site.pass(7)).isEmpty();
    site.posted.add(WATCHDOG);
    assertThat(site.pass(6)).isEmpty();
    site.posted.clear();
    site.downtime(20);
    assertThat(site.pass(2)).isEmpty();
    site.posted.add(WATCHDOG);
    assertThat(site.pass(6)).isEmpty();
    site.posted.clear();
    var _ =
        site.first()
            .post(now ->
                new Alert(WATCHDOG, Labels.EMPTY, now.minusSeconds(300), now, now, "", false));
    var _ =
        site.first()
            .post(now ->
                new Alert(
                    WATCHDOG.with("cluster", "script"),
                    Labels.EMPTY,
                    now.minusSeconds(3600),
                    now.plusSeconds(300),
                    now,
                    "",
                    true));
    assertThat(site.pass(20)).isEmpty();
  }

  @Test
  void aHeartbeatReplacesIt() {
    post(
        1,
        "on_call: {heartbeats: {eu: {timeout: 5m, matchers: [alertname=Watchdog], labels:"
            + " {severity: critical}}}}",
        WATCHDOG);
    site.posted.clear();
    assertThat(site.pass(20)).containsExactly("pager +TocsinHeartbeatMissing");
    assertThat(site.problems()).containsExactly("heartbeat_missing firing");
  }

  @Test
  void oneDeadSenderOfTwoIsReportedUntilItIsBack() {
    twoSites(3, "{}");
    stopEu();
    assertThat(site.pass(15)).containsExactly("chat +" + STOPPED);
    assertThat(site.delivered.get(STOPPED).labels().get("cluster")).isEqualTo("eu");
    assertThat(site.pass(90)).isEmpty();
    scrapeEu();
    assertThat(site.pass(8)).containsExactly("chat -" + STOPPED);
  }

  @Test
  void aDeadShardIsReportedAcrossARestartUntilItIsRetired() {
    twoSites(1, "evaluation: {per_source: [{file: rules.yml, labels: [cluster]}]}");
    site.stopScraping("eu");
    site.series.put(SHARD, 1.0);
    assertThat(site.pass(90)).containsExactly("chat +" + STOPPED);
    site.downtime(0);
    assertThat(site.pass(20)).isEmpty();
    site.retire(STOPPED);
    assertThat(site.pass(20)).containsExactly("chat -" + STOPPED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stale markers", "one target", "new labels", "no alert", "recovered"})
  void harmlessEndsOfSamplesStayQuiet(String how) {
    twoSites(1, "{}");
    switch (how) {
      case "stale markers", "recovered" -> {
        double last = how.equals("recovered") ? 0 : StaleMarker.VALUE;
        site.series.replaceAll(
            (labels, value) -> labels.get("instance").startsWith("eu") ? last : value);
        site.pass(1);
        stopEu();
      }
      case "one target" ->
          site.series.keySet().removeIf(labels -> labels.get("instance").equals("eu1"));
      case "new labels" ->
          List.copyOf(site.series.keySet())
              .forEach(labels ->
                  site.series.put(labels.with("cluster", "new"), site.series.remove(labels)));
      default -> site.stopScraping("us");
    }
    assertThat(site.pass(20)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "evaluation: {per_source: [{file: rules.yml, labels: [cluster]}]}"})
  void aPrometheusThatSentSamplesAndAlertsIsReportedAndRetiredOnce(String own) {
    twoSites(1, own);
    site.posted.add(WATCHDOG);
    site.pass(4);
    site.posted.clear();
    stopEu();
    assertThat(site.pass(70)).filteredOn(each -> each.contains("+")).hasSize(1);

    site.retire(own.equals("{}") ? reportedAs() : "TocsinSourceSilent");
    assertThat(site.pass(4 * 60)).singleElement().asString().contains("-");
    assertThat(site.problems()).isEmpty();
  }

  @Test
  void aSilentSourceIsReportedAcrossDowntimeUntilItIsRetiredWithItsRules() {
    String silent = "TocsinSourceSilent";
    String inhibiting =
        ROUTES
            + "  - {source_matchers: [alertname=%s], target_matchers: [alertname=Absent], equal: [cluster]}\n"
                .formatted(silent);
    site =
        new ProblemSite(
            3,
            inhibiting,
            "evaluation: {per_source: [{file: rules.yml, labels: [cluster]}]}",
            rule("Absent", "absent(up)"));
    site.scrape("us", "up");
    site.scrape("eu", "up");
    site.pass(4);
    site.stopScraping("eu");
    assertThat(site.pass(90)).containsExactly("pager +" + silent);
    site.retire(silent);
    assertThat(site.pass(10)).containsExactly("pager -" + silent);
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(20)).isEmpty();
    assertThat(site.delivered).doesNotContainKey("Absent");

    site.scrape("eu", "up");
    site.pass(4);
    site.stopScraping("eu");
    assertThat(site.pass(10)).containsExactly("pager +" + silent);
    site.downtime(30);
    site.pass(10);
    assertThat(site.problems()).containsExactly("source_silent firing");
  }

  @Test
  void aSilentSourceAvoidsTheBrokenPagerAndCanBeTurnedOff() {
    twoSites(1, "external_labels: {region: west}");
    site.broken.put("pager", new SendResult.Refused(SendResult.FailureReason.AUTH_ERROR, "401"));
    site.series.clear();
    assertThat(site.pass(20)).containsExactly("chat +TocsinSourceSilent");
    site.reload(
        ROUTES,
        "{external_labels: {region: west}, problems: {disable: [TocsinSourceSilent]}}",
        rule("DiskFull", "full > 0"));
    assertThat(site.pass(21)).containsExactly("chat -TocsinSourceSilent");
  }
}
