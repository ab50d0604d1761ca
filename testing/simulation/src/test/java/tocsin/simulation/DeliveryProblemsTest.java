package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.NO_RULES;
import static tocsin.simulation.ProblemSite.ROUTES;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.notify.SendResult;

/// Who hears of it when receivers, routes or silences lose pages.
@Tag("long")
final class DeliveryProblemsTest {

  private static final SendResult REFUSED =
      new SendResult.Refused(SendResult.FailureReason.AUTH_ERROR, "401 for +1 (555) 010-2345");
  private static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503");
  private static final Labels CRITICAL = Labels.of("alertname", "Down", "severity", "critical");
  private static final Labels WARNING = Labels.of("alertname", "Slow", "severity", "warning");
  private static final String LAST_RESORT = "problems: {last_resort: boss}";
  private static final String FAILING = "TocsinReceiverFailing";

  private ProblemSite site;

  @AfterEach
  void stop() {
    site.close();
  }

  private void start(int members, String routes, String own, Labels alert, String... refusing) {
    site = new ProblemSite(members, routes, own, NO_RULES);
    site.posted.add(alert);
    Stream.of(refusing).forEach(name -> site.broken.put(name, REFUSED));
  }

  private void silence(Matcher matcher, int days) {
    site.first().silence(matcher, Duration.ofDays(days), () -> {});
  }

  @Test
  void aBrokenPagerIsReportedOnceToTheChatAcrossRestartsUntilItWorks() {
    start(3, ROUTES, "{}", CRITICAL, "pager");
    assertThat(site.pass(3)).containsExactly("chat +" + FAILING);
    assertThat(site.delivered.get(FAILING).annotations().toString())
        .contains("pager/webhook[0]", "401", "Down")
        .doesNotContain("555");
    site.cluster.roll(site.cluster.time.now(), new SplittableRandom(1));
    assertThat(site.pass(15)).isEmpty();
    site.broken.clear();
    assertThat(site.pass(11)).containsExactly("chat -" + FAILING);
  }

  @Test
  void aLostWarningWakesNobodyAndIsListed() {
    start(3, ROUTES, LAST_RESORT, WARNING, "chat");
    assertThat(site.pass(20)).isEmpty();
    assertThat(site.problems()).containsExactly("receiver_failing firing");
  }

  @ParameterizedTest
  @CsvSource({"reminder,false", "'',false", "error,true"})
  void theRoutesSayWhetherAnUnknownSeverityIsUrgent(String severity, boolean wakes) {
    Labels alert = Labels.of("alertname", "Licence", "team", "shop").with("severity", severity);
    start(1, ROUTES, LAST_RESORT, alert, "shop", "chat");
    assertThat(site.pass(20))
        .containsExactlyInAnyOrderElementsOf(
            wakes ? List.of("pager +" + FAILING, "boss +" + FAILING) : List.of());
    assertThat(site.problems()).contains("receiver_failing firing");
  }

  @Test
  void anUnknownSeverityThatOnlyFellToTheRootIsUrgent() {
    start(
        1,
        ROUTES.replace("receiver: nobody", "receiver: chat"),
        "{}",
        Labels.of("alertname", "Down"),
        "chat");
    assertThat(site.pass(20)).containsExactly("pager +" + FAILING);
  }

  @Test
  void eachUsualAnnotationOfAnAlarmSaysWhatWasLost() {
    start(1, ROUTES, "{}", CRITICAL, "pager");
    site.pass(3);
    assertThat(site.delivered.get(FAILING).annotations().toMap())
        .containsOnlyKeys("summary", "description", "message")
        .allSatisfy((_, text) -> assertThat(text).contains("Undelivered: Down"));
  }

  @Test
  void theLastResortHearsOfALostPageEvenIfAWebhookTookTheAlarm() {
    start(3, ROUTES, LAST_RESORT, CRITICAL, "pager");
    assertThat(site.pass(20)).containsExactlyInAnyOrder("chat +" + FAILING, "boss +" + FAILING);
  }

  @Test
  void aBrokenChatThatLosesAnUrgentAlertIsReportedToThePager() {
    start(1, ROUTES, "{}", CRITICAL.with("team", "shop"), "shop", "chat");
    assertThat(site.pass(10)).containsExactly("pager +" + FAILING);
    assertThat(site.delivered.get(FAILING).labels().toMap())
        .containsEntry("severity", "critical")
        .containsEntry("tocsin_copy", "severity");
  }

  @Test
  void theConfiguredLabelsLeadAnAlarmPastAnEmptyRoot() {
    String routes =
        ROUTES.replace(
            "[severity=warning], receiver: chat", "[namespace=monitoring], receiver: chat");
    start(1, routes, "problems: {labels: {namespace: monitoring}}", CRITICAL, "pager");
    assertThat(site.pass(5)).containsExactly("chat +" + FAILING);
  }

  @Test
  void aTeamsAlarmNamesOnlyItsOwnAlerts() {
    String routes = ROUTES.replace("[team=shop]", "[team=shop, severity=warning]");
    start(1, routes, "scopes: {label: team}", CRITICAL.with("team", "shop"), "pager");
    site.posted.add(Labels.of("alertname", "Fraud", "severity", "critical", "team", "trust"));
    assertThat(site.pass(5)).containsExactly("shop +" + FAILING);
    assertThat(site.delivered.get(FAILING).annotations().get("summary"))
        .contains("Down")
        .doesNotContain("Fraud");
  }

  @Test
  void aRouteThatNamesTheAlarmComesFirst() {
    String routes =
        ROUTES.replace(
            "routes:", "routes:\n    - {matchers: ['alertname=~Tocsin.*'], receiver: pager}");
    start(1, routes, "{}", WARNING, "chat");
    assertThat(site.pass(5)).containsExactly("pager +" + FAILING);
  }

  @Test
  void aRouteThatDropsTheAlarmByNameEndsTheMatter() {
    String routes =
        ROUTES.replace(
            "routes:", "routes:\n    - {matchers: [alertname=" + FAILING + "], receiver: nobody}");
    start(1, routes, LAST_RESORT, CRITICAL, "pager");
    assertThat(site.pass(15)).isEmpty();
  }

  @Test
  void aPagerThatLeavesOutTheLostAlertIsNotWoken() {
    String routes =
        ROUTES.replace(
            "[severity=critical], receiver: pager",
            "[severity=critical, team!=shop], receiver: pager");
    start(1, routes, "{}", CRITICAL.with("team", "shop"), "shop", "chat");
    assertThat(site.pass(15)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOutageCountsAfterTenMinutes(boolean hangs) {
    start(1, ROUTES, LAST_RESORT, CRITICAL);
    Stream.of("pager", "chat")
        .forEach(name ->
            site.broken.put(
                name,
                new SendResult.Retryable(
                    Duration.ZERO, SendResult.FailureReason.OTHER, "timeout", hangs)));
    assertThat(site.pass(10)).isEmpty();
    assertThat(site.problems()).containsExactly("receiver_failing pending");
    assertThat(site.pass(3)).containsExactly("boss +" + FAILING);
  }

  @Test
  void aShortOutageARateLimitAndAnUnusedReceiverStayQuiet() {
    start(1, ROUTES, LAST_RESORT, CRITICAL, "switch");
    site.posted.add(WARNING.with("team", "shop"));
    site.broken.put("pager", DOWN);
    site.broken.put(
        "shop",
        new SendResult.Retryable(
            Duration.ofMinutes(1), SendResult.FailureReason.RATE_LIMITED, "429"));
    assertThat(site.pass(8)).isEmpty();
    site.broken.remove("pager");
    assertThat(site.pass(20)).isEmpty();
    assertThat(site.problems()).containsExactly("receiver_failing quiet");
  }

  @Test
  void aQuotaThatIsUsedUpIsNoMereRateLimit() {
    start(1, ROUTES, "{}", CRITICAL);
    site.broken.put("pager", new SendResult.Refused(SendResult.FailureReason.RATE_LIMITED, "429"));
    assertThat(site.pass(3)).containsExactly("chat +" + FAILING);
  }

  @Test
  void downtimeOfTocsinIsNoOutageOfAReceiver() {
    start(1, ROUTES, "{}", CRITICAL);
    site.broken.put("pager", DOWN);
    site.pass(5);
    site.downtime(20);
    site.broken.clear();
    assertThat(site.pass(10)).isEmpty();
  }

  @Test
  void aMailThatOnlySomeRecipientsDeferStaysQuiet() {
    start(1, ROUTES, "{}", CRITICAL);
    site.greylisting.add("pager");
    assertThat(site.pass(13)).isEmpty();
    assertThat(site.first().pipeline().notifications().outboxEntries().open()).hasSize(1);
    assertThat(site.pass(15)).isEmpty();
  }

  @Test
  void aRefusedResolutionStaysQuiet() {
    start(1, ROUTES, "{}", CRITICAL);
    site.pass(2);
    site.posted.clear();
    site.broken.put("pager", REFUSED);
    assertThat(site.pass(25)).isEmpty();
  }

  @Test
  void aFailedAlarmRaisesNoOtherAndDoesNotKeepItselfFiring() {
    start(1, ROUTES, "{}", CRITICAL, "pager", "chat");
    assertThat(site.pass(10)).isEmpty();
    assertThat(site.problems())
        .containsExactly("receiver_failing quiet", "receiver_failing firing");
    site.posted.clear();
    assertThat(site.pass(55)).isEmpty();
    assertThat(site.first().pipeline().views().firing()).isEmpty();
  }

  @Test
  void failedPagingReachesTheChatOnceAlthoughCriticalInhibitsWarning() {
    start(
        3,
        ROUTES,
        "outbox: {receivers: {pager: {escalations: [{receiver: shop, after: 0s}]}}}",
        CRITICAL,
        "pager",
        "shop");
    assertThat(site.pass(15)).containsExactly("chat +TocsinPagingFailed");
    site.posted.clear();
    assertThat(site.pass(20)).containsExactly("chat -TocsinPagingFailed");
  }

  @Test
  void anAlarmInhibitsNoRealAlertAndIsNotInhibitedByTheLostPage() {
    String routes = ROUTES.replace("equal: [alertname]", "equal: [cluster]");
    start(1, routes, "{}", CRITICAL.with("cluster", "eu").with("team", "shop"), "shop", "chat");
    assertThat(site.pass(10)).containsExactly("pager +" + FAILING);
    site.broken.remove("chat");
    site.posted.add(WARNING);
    site.pass(2);
    assertThat(site.delivered).containsKey("Slow");

    site.close();
    start(1, routes, "{}", CRITICAL, "pager");
    assertThat(site.pass(5)).containsExactly("chat +" + FAILING);
  }

  @Test
  void theLastResortBypassesMutesThatDoNotSingleItOut() {
    String inhibition =
        "  - {source_matchers: [alertname=Down], target_matchers: ['alertname!=Down']}";
    start(1, ROUTES + inhibition, LAST_RESORT, CRITICAL, "pager");
    silence(Matcher.equal("severity", "warning"), 1);
    assertThat(site.pass(5)).containsExactly("boss +" + FAILING);
  }

  @Test
  void aSilenceOfTheSubjectMutesTheLastResortToo() {
    start(1, ROUTES, LAST_RESORT, CRITICAL, "pager");
    silence(Matcher.equal("receiver", "pager"), 1);
    assertThat(site.pass(15)).isEmpty();
  }

  @Test
  void aSilenceThatNamesTheAlertEndsTheMatter() {
    start(1, ROUTES, LAST_RESORT, CRITICAL, "pager");
    silence(Matcher.of(MatchType.MATCHES, "alertname", "Tocsin.*"), 1);
    assertThat(site.pass(15)).isEmpty();
    assertThat(site.problems()).containsExactly("receiver_failing firing");
  }

  @Test
  void aChatThatIsMutedByTheClockSendsNoAlarmToThePager() {
    start(
        1,
        ROUTES.replace("receiver: chat}", "receiver: chat, mute_time_intervals: [always]}")
            + "time_intervals: [{name: always, time_intervals: [{years:"
            + " ['1970:2999']}]}]",
        "{}",
        CRITICAL.with("team", "shop"),
        "shop");
    assertThat(site.pass(15)).isEmpty();
  }

  @Test
  void watchdogStopsWhileTheLastResortIsNeeded() {
    start(
        1,
        ROUTES,
        "problems: {last_resort: nobody, stop_watchdog: true}",
        CRITICAL,
        "pager",
        "chat");
    site.posted.add(Labels.of("alertname", "Watchdog"));
    site.pass(5);
    site.delivered.clear();
    site.pass(5);
    assertThat(site.delivered).isEmpty();
    site.broken.clear();
    site.pass(10);
    assertThat(site.delivered).containsKey("Watchdog");
  }

  @Test
  void aTeamCannotStopWatchdogOrPostToTheLastResort() {
    Labels forged = Labels.of("alertname", FAILING, "tocsin_copy", "last_resort", "team", "shop");
    start(
        1,
        ROUTES,
        "{scopes: {label: team}, problems: {last_resort: boss, stop_watchdog: true}}",
        forged,
        "shop");
    Labels ofTeam = Labels.of("alertname", "Watchdog", "team", "shop");
    site.posted.addAll(List.of(ofTeam, Labels.of("alertname", "Watchdog")));
    assertThat(site.pass(5)).isEmpty();
    site.posted.remove(ofTeam);
    assertThat(site.pass(15)).containsExactly("boss +TocsinWatchdogExpired");
    site.delivered.clear();
    site.pass(3);
    assertThat(site.delivered).containsKey("Watchdog");
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts: false", "disable: [TocsinReceiverFailing]"})
  void anAlertThatIsTurnedOffIsStillListed(String setting) {
    start(1, ROUTES, "problems: {" + setting + "}", CRITICAL, "pager");
    assertThat(site.pass(15)).isEmpty();
    assertThat(site.problems()).containsExactly("receiver_failing quiet");
  }

  @Test
  void aCriticalAlertThatFallsToAnEmptyRootIsReportedUntilItHasARoute() {
    start(
        1,
        ROUTES.replace("[severity=critical], receiver", "[severity=critcal], receiver"),
        "{}",
        CRITICAL);
    assertThat(site.pass(5)).containsExactly("chat +TocsinAlertsUnrouted");
    site.reload(ROUTES, "{}", NO_RULES);
    assertThat(site.pass(6)).containsExactly("chat -TocsinAlertsUnrouted");
  }

  @Test
  void aCatchAllRouteThatSwallowsEverythingIsReportedToTheLastResort() {
    start(1, ROUTES.replace("routes:", "routes:\n    - {receiver: nobody}"), LAST_RESORT, CRITICAL);
    assertThat(site.pass(5)).containsExactly("boss +TocsinAlertsUnrouted");
  }

  @Test
  void alertsThatAreDiscardedOrMutedOnPurposeAreNoProblem() {
    start(
        1,
        ROUTES.replace(
            "[severity=critical], receiver: pager", "[alertname=Down], receiver: nobody"),
        "{}",
        CRITICAL);
    silence(Matcher.equal("alertname", "Muted"), 1);
    site.posted.addAll(
        List.of(CRITICAL.with("alertname", "Muted"), WARNING.with("severity", "info")));
    assertThat(site.pass(5)).isEmpty();
    site.reload("{route: {receiver: nobody}, receivers: [{name: nobody}]}", "{}", NO_RULES);
    site.pass(5);
    assertThat(site.problems()).isEmpty();
  }

  @Test
  void anAlertThatANegativeMatcherLeavesOutIsNoProblem() {
    String routes =
        ROUTES.replace(
            "[severity=critical], receiver: pager",
            "[severity=critical, env!=dev], receiver: pager");
    start(1, routes, LAST_RESORT, CRITICAL.with("env", "dev"));
    assertThat(site.pass(15)).isEmpty();
    assertThat(site.problems()).isEmpty();
  }

  @Test
  void anAlertOfUnknownSeverityWithoutARouteIsOnlyAWarning() {
    start(1, ROUTES, LAST_RESORT, Labels.of("alertname", "Down"));
    assertThat(site.pass(15)).containsExactly("chat +TocsinAlertsUnrouted");
  }

  @Test
  void onlyTheLastResortHearsOfALongAndBroadSilence() {
    start(1, ROUTES, LAST_RESORT, CRITICAL.with("instance", "db"));
    silence(Matcher.equal("alertname", "Down"), 365);
    silence(Matcher.equal("instance", "db"), 365);
    silence(Matcher.equal("severity", "critical"), 7);
    assertThat(site.pass(5)).isEmpty();
    silence(Matcher.of(MatchType.MATCHES, "alertname", ".+"), 365);
    assertThat(site.pass(24 * 60)).containsExactly("boss +TocsinLongSilence");
    assertThat(site.pass(15)).containsExactly("boss +TocsinLongSilence");
    var _ =
        site.first()
            .pipeline()
            .silences()
            .expire(site.delivered.get("TocsinLongSilence").labels().get("silence_id"));
    assertThat(site.pass(7)).containsExactly("boss -TocsinLongSilence");
  }
}
