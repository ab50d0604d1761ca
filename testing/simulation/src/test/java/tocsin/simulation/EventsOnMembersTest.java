package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool.Description;
import tocsin.alerts.AlertLimits;
import tocsin.events.WebhookMessage.Cause;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Labels;
import tocsin.simulation.EventSite.Sent;

/// What the pager hears of single events and webhooks, on whole members.
@Tag("long")
final class EventsOnMembersTest {
  private EventSite site;

  private void create(int members) {
    site = new EventSite(new SplittableRandom(1), members);
  }

  private void start(int members) {
    create(members);
    site.start();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private void report(Sent... alerts) {
    site.await(site.report("a", "group", Cause.UNKNOWN, alerts));
  }

  private Sent sent(String key) {
    return new Sent(key, site.now());
  }

  private String lastLine(String key) {
    return site.stored("a", key).getFirst().annotations().get("description");
  }

  @ParameterizedTest
  @ValueSource(ints = {-4, 0, 4})
  void aTriggerThatMissedTheResolutionBeforeItPagesAsANewIncident(int skew) {
    create(2);
    site.cluster.setup.skews = Map.of("a", Duration.ofSeconds(skew));
    site.start().await(site.trigger("b", "shop"));
    site.pass(30);
    site.await(site.acknowledge("b", "shop"));
    site.cluster.isolate("a");
    site.pass(30);
    site.await(site.resolve("a", "shop"));
    site.await(site.trigger("b", "shop", "critical", "down again"));
    site.pass(60);
    site.cluster.heal();
    site.pass(60);

    assertThat(site.firesOn("shop")).containsExactly("a", "b");
    assertThat(site.pages).containsExactly("+shop", "-shop", "+shop");
    assertThat(site.member("a").pipeline().acks().all()).isEmpty();
    if (skew <= 0) {
      assertThat(site.firing("a", "shop").getFirst().title()).isEqualTo("down again");
    }
  }

  @Test
  void aResolutionEndsATriggerThatItsMemberGetsLater() {
    start(3);
    site.cluster.isolate("c");
    site.pass(30);
    site.await(site.trigger("a", "shop"));
    site.pass(10);
    site.await(site.resolve("c", "shop"));
    site.cluster.crash("c");
    site.pass(60);
    site.cluster.heal();
    site.start().pass(60);

    assertThat(site.firesOn("shop")).isEmpty();
    assertThat(site.pages).containsExactly("+shop", "-shop");
    assertThat(lastLine("shop")).isEqualTo("Resolved by its sender.");
  }

  @Test
  void aPausedMemberLosesNoResolution() {
    start(3);
    site.cluster.pause("c", Duration.ofSeconds(2));
    site.await(site.trigger("a", "job"));
    site.await(site.resolve("c", "job"));
    site.pass(60);

    assertThat(site.firesOn("job")).isEmpty();
    assertThat(site.pages).isEmpty();
  }

  @Test
  void anEventThatOnlyOneMemberHasOutlastsItsLongAbsence() {
    start(2);
    site.cluster.crash("b");
    site.pass(30);
    site.await(site.trigger("a", "shop"));
    site.cluster.crash("a");
    site.cluster.start("b");
    site.pass(4_000);
    site.start().pass(60);

    assertThat(site.firesOn("shop")).containsExactly("a", "b");
    assertThat(site.pages).endsWith("+shop");
  }

  @Test
  void aClientOfTheAlertsApiResolvesAndTriggersWithoutARecord() {
    start(2);
    site.await(site.trigger("a", "shop"));
    site.pass(30);
    Alert open = site.firing("b", "shop").getFirst();
    site.await(
        site.member("b")
            .post(now ->
                new Alert(open.labels(), Labels.EMPTY, open.startsAt(), now, now, "", false)));
    site.pass(60);
    assertThat(site.firesOn("shop")).isEmpty();

    site.await(
        site.member("b")
            .post(now ->
                new Alert(
                    open.labels(), Labels.EMPTY, now, now.plusSeconds(86_400), now, "", true)));
    site.pass(60);
    site.await(site.resolve("a", "shop"));
    site.pass(60);
    assertThat(site.pages).containsExactly("+shop", "-shop", "+shop", "-shop");
  }

  @Test
  void afterARestoreOnlyTheSendersOwnStartContinuesAnIncident() throws IOException {
    start(1);
    Sent lasting = sent("db1");
    site.await(site.trigger("a", "cron"));
    report(lasting);
    site.pass(60);
    SimBackup backup = SimBackup.of(site.cluster, "a");
    site.pass(60);
    site.cluster.crash("a");
    backup.restore(site.cluster);
    site.start().pages.clear();
    for (int i = 0; i < 2; i++) {
      site.await(site.trigger("a", "cron"));
      report(lasting);
      site.pass(60);
    }

    assertThat(site.pages).containsExactly("+cron");
  }

  @Test
  void aWebhooksAlertKeepsItsLabelsThroughAnEditAndIsResolved() {
    start(1);
    Sent alert = sent("db1");
    report(alert);
    site.labels("team: shop");
    site.member("a").reload();
    site.pass(30);
    report(alert);
    site.pass(30);
    report(alert.endingAt(site.now()));
    site.pass(30);

    assertThat(site.pages).containsExactly("+db1", "-db1");
  }

  @Test
  void anAlertThatTwoKeysShareFiresWhileEitherDoes() {
    create(1);
    site.labels("instance: any");
    site.start();
    Sent one = sent("db1");
    Sent other = sent("db2");
    site.await(site.report("a", "one", Cause.UNKNOWN, one));
    site.await(site.report("a", "other", Cause.UNKNOWN, other));
    site.pass(30);
    site.await(site.report("a", "one", Cause.UNKNOWN, one.endingAt(site.now())));
    site.pass(30);
    assertThat(site.pages).containsExactly("+any");

    site.await(site.report("a", "other", Cause.UNKNOWN, other.endingAt(site.now())));
    site.pass(30);
    assertThat(site.pages).containsExactly("+any", "-any");
  }

  @Test
  void lateCopiesOfAnOlderIncidentDoNotEndTheOpenOne() {
    start(1);
    Sent first = sent("db1");
    report(first);
    site.pass(30);
    Sent firstEnd = first.endingAt(site.now());
    report(firstEnd);
    site.pass(30);
    Sent second = sent("db1");
    report(second);
    site.pass(30);
    report(first);
    report(firstEnd);
    site.pass(30);
    assertThat(site.firesOn("db1")).isNotEmpty();

    report(second.endingAt(site.now()));
    site.pass(600);
    assertThat(site.pages).containsExactly("+db1", "-db1", "+db1", "-db1");
  }

  /// The other replica of a Prometheus pair may give an earlier start.
  @ParameterizedTest
  @CsvSource({"true, 0", "false, 0", "true, 20", "false, 20"})
  void anAlertThatReturnsWithAnOldStartPagesAtOnce(boolean isLateCopy, int earlier) {
    start(1);
    Sent alert = sent("db1");
    report(alert);
    site.pass(30);
    Sent end = alert.endingAt(site.now());
    report(end);
    site.pass(30);
    report(new Sent("db1", alert.start().minusSeconds(earlier)));
    site.pass(10);
    assertThat(site.pages).containsExactly("+db1", "-db1", "+db1");

    if (isLateCopy) {
      report(end);
    }
    site.pass(900);
    assertThat(site.pages).hasSize(isLateCopy ? 4 : 3);
  }

  @Test
  void aResolvedGroupEndsWhatWasSentWithItAfterTenMinutesAndNothingOfAnotherSite() {
    start(1);
    Sent loud = sent("db1");
    report(loud, sent("muted"));
    report(sent("other-site"));
    site.pass(30);
    report(loud);
    report(loud.endingAt(site.now()));
    site.pass(120);
    site.cluster.crash("a");
    site.start().pass(440);
    assertThat(site.firesOn("muted")).isNotEmpty();

    site.pass(60);
    assertThat(site.pages).endsWith("-db1", "-muted");
    assertThat(lastLine("muted")).contains("because its sender no longer lists it");
    assertThat(site.firesOn("other-site")).isNotEmpty();
  }

  @Test
  void anAlertThatARestartedSenderListsAgainStaysOneAcknowledgedIncident() {
    start(3);
    Sent ended = sent("db1");
    Sent lasting = sent("db2");
    report(ended, lasting);
    site.pass(30);
    var acks = site.member("a").pipeline().acks();
    Alert alert = site.firing("a", "db2").getFirst();
    site.await(
        site.send(
            "a",
            (_, _) -> acks.put(alert, "ana", "", Acknowledgements.STANDARD).toCompletableFuture()));
    site.await(site.report("b", "group", Cause.ALL_RESOLVED, ended.endingAt(site.now())));
    site.pass(570);
    site.await(site.report("c", "group", Cause.CHANGE, lasting));
    site.pass(1_800);

    assertThat(site.pages).containsExactlyInAnyOrder("+db1", "+db2", "-db1");
    assertThat(acks.of(site.firing("a", "db2").getFirst())).isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aResolvedGroupUndoesNoWordThatItsMemberHasMissed(boolean firesStill) {
    start(2);
    Sent ended = sent("db1");
    Sent other = sent("db2");
    report(ended, other);
    site.pass(30);
    site.cluster.isolate("a");
    site.pass(30);
    site.await(
        site.report("b", "group", Cause.CHANGE, firesStill ? other : other.endingAt(site.now())));
    site.pass(10);
    report(ended.endingAt(site.now()));
    site.cluster.heal();
    site.pass(60);
    assertThat(site.firesOn("db2")).hasSize(firesStill ? 2 : 0);

    site.pass(900);
    assertThat(site.firesOn("db2")).hasSize(firesStill ? 2 : 0);
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN, true", "CHANGE, true", "ALL_RESOLVED, false"})
  void aCutMessageEndsOnlyWhatItListsUnlessItSaysThatAllIsResolved(Cause cause, boolean fires) {
    start(1);
    Sent listed = sent("db1");
    report(listed, sent("db2"));
    site.pass(30);
    site.await(site.report("a", "group", cause, 1, 0, listed.endingAt(site.now())));
    site.pass(900);

    assertThat(site.firesOn("db1")).isEmpty();
    assertThat(site.firesOn("db2")).hasSize(fires ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"UNKNOWN, true", "REPEAT, true", "UNKNOWN, false", "REPEAT, false"})
  void theCopiesOfARefusedMessageAreNoRepeats(Cause cause, boolean byLimit) {
    create(1);
    site.cluster.setup.alertLimits = new AlertLimits.Bounds(0, 1, false, () -> false);
    site.start();
    Sent valid = sent("db1");
    Sent refused = sent("db2");
    for (int i = 0; i < 4; i++) {
      site.await(
          byLimit
              ? site.report("a", "group", cause, valid, refused)
              : site.report("a", "group", cause, 0, 1, valid));
      site.pass(60);
    }
    site.await(site.report("a", "group", cause, valid));
    site.pass(900);

    assertThat(site.pages).contains("+db1").doesNotContain("-db1", "+db2");
  }

  @Test
  void anAlertEndsAfterThreeMissedRepeatsOnWhicheverMembersTheyArrived() {
    start(2);
    Sent alert = sent("db1");
    for (String member : List.of("a", "b", "a")) {
      site.await(site.report(member, "group", Cause.UNKNOWN, alert));
      site.pass(15);
      report(alert);
      site.pass(105);
    }
    site.pass(240);
    assertThat(site.pages).containsExactly("+db1");

    site.pass(60);
    assertThat(site.pages).containsExactly("+db1", "-db1");
    assertThat(lastLine("db1")).contains("after three of its sender's repeat");
  }

  @Test
  void messagesThatAreNoRepeatsSetNoInterval() {
    start(1);
    Sent restarted = sent("restarted");
    Sent changed = sent("changed");
    Sent steady = sent("steady");
    for (int i = 0; i < 4; i++) {
      if (i < 2) {
        site.await(site.report("a", "one", Cause.UNKNOWN, restarted));
      }
      site.await(site.report("a", "two", Cause.CHANGE, changed));
      report(steady, sent("flapping").endingAt(site.now()));
      site.pass(60);
    }
    site.pass(600);

    assertThat(site.pages).containsExactlyInAnyOrder("+restarted", "+changed", "+steady");
  }

  @Test
  void aLongerIntervalIsLearnedFromTheRepeatThatCameTooLate() {
    start(1);
    Sent alert = sent("db1");
    for (int gap : List.of(60, 60, 400, 400, 400)) {
      site.await(site.report("a", "group", Cause.REPEAT, alert));
      site.pass(gap);
    }

    assertThat(site.pages).containsExactly("+db1", "-db1", "+db1");
  }

  @Test
  void aForwardedWatchdogThatStopsRaisesTheAlarm() {
    start(1);
    Sent watchdog = sent("Watchdog");
    for (int i = 0; i < 6; i++) {
      report(watchdog);
      site.pass(60);
    }
    site.pass(600);

    assertThat(site.pages).containsExactly("+Watchdog", "-Watchdog", "+TocsinWatchdogExpired");
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "true, true"})
  void removingASenderEndsItsAlerts(boolean byRestart, boolean isKeyless) {
    start(1);
    Labels labels = Labels.of("dedup_key", "made-up", "instance", "shop");
    site.await(
        site.send(
            "a",
            (events, sender) ->
                events.trigger(
                    sender,
                    new Description(sender.labelsOf(labels), Labels.EMPTY, ""),
                    isKeyless)));
    site.pass(30);
    site.settings("{}");
    if (byRestart) {
      site.cluster.crash("a");
      site.start();
    } else {
      site.member("a").reload();
    }
    site.pass(60);

    assertThat(site.pages).containsExactly("+shop", "-shop");
    assertThat(lastLine("shop")).contains("its sender was removed");
  }

  @Test
  void aMemberThatHasYetToGetANewSenderEndsNothing() {
    create(2);
    site.settings("{}");
    site.cluster.setup.ownConfigurations.put("b", site.cluster.setup.configuration);
    site.labels("");
    site.start().await(site.trigger("a", "shop"));
    site.pass(30);
    site.cluster.crash("b");
    site.start().pass(60);

    assertThat(site.firesOn("shop")).containsExactly("a", "b");
  }

  @Test
  void aRefusedTriggerRaisesAnAlarmThatNamesItsSender() {
    start(1);
    SimMember member = site.member("a");
    member
        .pipeline()
        .events()
        .refusals()
        .add(
            member.member().config().settings().eventSenders().getFirst(),
            Labels.of("instance", "shop"),
            "'payload.severity' must be one of critical, error, warning, info");
    site.pass(120);

    assertThat(site.pages).containsExactly("+TocsinEventRefused");
    assertThat(site.lastHeard.keySet()).allMatch(alarm -> alarm.get("sender").equals("probe"));
  }
}
