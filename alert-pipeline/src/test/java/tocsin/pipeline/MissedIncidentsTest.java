package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.notify.SendResult;
import tocsin.notify.plan.MuteAction;
import tocsin.pipeline.World.Member;
import tocsin.reason.Reason;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// Incidents that rules find after their end are notified in order, and muted as they would have
/// been. Times are seconds since the start of the world.
final class MissedIncidentsTest {
  private static final InhibitRule SITE_INHIBITS_HOST =
      new InhibitRule(
          "",
          List.of(Matcher.equal("alertname", "Site")),
          List.of(Matcher.equal("alertname", "Host")),
          List.of());

  private final World world = new World();
  private final List<String> received = new ArrayList<>();
  private RouteSpec route = routeWithDefaultIntervals();
  private boolean receiverIsDown;

  MissedIncidentsTest() {
    world.answer =
        notification -> {
          if (receiverIsDown) {
            return new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.OTHER, "down");
          }
          for (Alert alert : notification.alerts()) {
            String to = notification.receiver().equals("pager") ? "" : "chat ";
            received.add(
                to
                    + alert.name()
                    + " "
                    + seconds(alert.startsAt())
                    + (alert.isResolved(notification.now()) ? "-" + seconds(alert.endsAt()) : ""));
          }
          return new SendResult.Delivered(Map.of(), "ok");
        };
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void everyIncidentIsNotifiedOnceAndInOrder(int size) {
    List<Member> members = IntStream.range(0, size).mapToObj(i -> start("m" + i)).toList();
    send(members.getFirst(), firing("Disk", 0));
    advanceTo(200);
    send(members.getFirst(), firing("Disk", 0));
    advanceTo(230);
    Member owner = members.getLast();
    send(owner, ended("Disk", 0, 40));
    missed(owner, ended("Disk", 50, 90), ended("Disk", 100, 140));
    send(owner, firing("Disk", 150));
    world.advance(5);
    assertThat(received)
        .containsExactly(
            "Disk 0", "Disk 0-40", "Disk 50", "Disk 50-90", "Disk 100", "Disk 100-140", "Disk 150");
    for (int minute = 0; minute < 15; minute++) {
      world.advance(60);
      send(owner, firing("Disk", 150));
    }
    assertThat(received).hasSize(7);
    assertThat(count(owner, "notified")).isEqualTo(2);
  }

  @Test
  void resendsNeitherCancelNorRepeatAnIncident() {
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Disk", 50, 90));
    for (int i = 0; i < 20; i++) {
      send(a, ended("Disk", 50, 90));
      world.loop.advance(Duration.ofMillis(100));
    }
    missed(a, ended("Disk", 50, 90));
    world.advance(900);
    assertThat(received).containsExactly("Disk 50", "Disk 50-90");
    assertThat(verdict(a, "Disk"))
        .startsWith("Resolved notification sent to pager")
        .endsWith(
            "(found in a backlog, fired from 2026-01-01T00:00:50Z to" + " 2026-01-01T00:01:30Z)");
  }

  @Test
  void resendsOfALaterIncidentDoNotNotifyItAgain() {
    Member a = start("a");
    advanceTo(200);
    send(a, firing("Disk", 200));
    advanceTo(300);
    send(a, ended("Disk", 200, 300));
    advanceTo(600);
    missed(a, ended("Disk", 50, 90));
    for (int i = 0; i < 20; i++) {
      send(a, ended("Disk", 200, 300));
      world.loop.advance(Duration.ofMillis(100));
    }
    world.advance(900);
    assertThat(received).containsExactly("Disk 200", "Disk 200-300", "Disk 50", "Disk 50-90");
  }

  @Test
  void aResolutionIsSentBeforeAnIncidentFromTheSameBacklog() {
    Member a = start("a");
    send(a, firing("Disk", 0));
    advanceTo(200);
    send(a, ended("Disk", 0, 100));
    send(a, firing("Disk", 150));
    world.advance(2);
    assertThat(received).containsExactly("Disk 0", "Disk 0-100", "Disk 150");
  }

  @Test
  void anAlertThatReturnsInRealTimeReplacesItsResolution() {
    Member a = start("a");
    send(a, firing("Disk", 0));
    advanceTo(105);
    send(a, ended("Disk", 0, 100));
    advanceTo(120);
    send(a, firing("Disk", 115));
    world.advance(230);
    assertThat(received).containsExactly("Disk 0");
  }

  @Test
  void anAlertThatEndsWhileItWaitsIsNotifiedToo() {
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Disk", 50, 90));
    send(a, firing("Disk", 150));
    send(a, ended("Disk", 150, 300));
    world.advance(5);
    assertThat(received).containsExactly("Disk 50", "Disk 50-90", "Disk 150", "Disk 150-300");
  }

  @Test
  void aLongRunIsCoalescedSoThatTheCurrentAlertIsStored() {
    Member a = start("a");
    advanceTo(10_000);
    missed(
        a,
        IntStream.range(0, 120)
            .mapToObj(i -> ended("Disk", 60 * i, 60 * i + 40))
            .toArray(Alert[]::new));
    send(a, firing("Disk", 9_000));
    world.advance(1);
    assertThat(received).startsWith("Disk 0");
    world.advance(31);
    assertThat(a.pipeline.views().all()).extracting(Alert::startsAt).containsExactly(at(9_000));
    assertThat(received.getLast()).doesNotContain("-");
    assertThat(count(a, "coalesced")).isPositive().isEqualTo(120 - count(a, "notified"));
  }

  /// The store gives it the start of that incident, which was too short for the pager.
  @ParameterizedTest
  @CsvSource({"50, true", "60, true", "50, false", "60, false"})
  void anAlertThatOverlapsAMissedIncidentPagesAndInhibits(int start, boolean fromRule) {
    route = routeWithDefaultIntervals(child("chat", 1), child("pager", 30));
    Member a = start("a");
    advanceTo(200);
    missed(a, ended("Site", 50, 65));
    advanceTo(600);
    assertThat(received).containsExactly("chat Site 50", "chat Site 50-65");
    received.clear();

    if (fromRule) {
      send(a, firing("Site", start));
    } else {
      a.post(firing("Site", start));
    }
    send(a, firing("Host", 600));
    world.advance(60);

    assertThat(received).containsExactlyInAnyOrder("chat Site 50", "Site 50");
  }

  /// The first rewind lacks samples, and extends the notified incident into the next.
  @Test
  void aRouteThatHadTheBeginningOfAnIncidentHasNotGotTheRest() {
    route = routeWithDefaultIntervals(child("chat", 1), child("pager", 30));
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Disk", 50, 65));
    advanceTo(320);
    a.pipeline.rewound(List.of(ended("Disk", 50, 200)));
    advanceTo(400);
    received.clear();

    a.pipeline.rewound(List.of(ended("Disk", 50, 100), ended("Disk", 150, 300)));
    world.advance(60);

    assertThat(received).containsExactly("chat Disk 150", "chat Disk 150-300");
  }

  /// Until the last rewind, a lag has split it in two, and the second part was too short.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNotifiedIncidentIsNotRepeatedWhenARewindJoinsItToAnother(boolean wasMissed) {
    Member a = start("a");
    if (wasMissed) {
      advanceTo(200);
      missed(a, ended("Disk", 0, 100));
    } else {
      send(a, firing("Disk", 0));
      advanceTo(200);
      send(a, ended("Disk", 0, 100));
    }
    advanceTo(700);
    missed(a, ended("Disk", 400, 410));
    advanceTo(720);

    a.pipeline.rewound(List.of(ended("Disk", 0, 410)));
    world.advance(400);

    assertThat(received).containsExactly("Disk 0", "Disk 0-100");
  }

  @Test
  void anOlderIncidentDoesNotResolveANotifiedAlert() {
    Member a = start("a");
    advanceTo(200);
    send(a, firing("Disk", 150));
    world.advance(5);
    missed(a, ended("Disk", 50, 90));
    world.advance(5);
    send(a, ended("Disk", 50, 90));
    send(a, firing("Disk", 150));
    world.advance(200);
    assertThat(received).containsExactly("Disk 150");
    assertThat(history(a, "Disk"))
        .anyMatch(line -> line.startsWith("the alert is firing already (found in a backlog"));
  }

  @Test
  void anOlderIncidentGoesBeforeAnAlertThatWasNotNotifiedYet() {
    Member a = start("a");
    advanceTo(200);
    send(a, firing("Disk", 200));
    missed(a, ended("Disk", 50, 90));
    world.advance(60);
    assertThat(received).containsExactly("Disk 50", "Disk 50-90", "Disk 200");
  }

  @Test
  void anIncidentThatAnEarlierOwnerSawBeginIsOnlyResolved() {
    Member a = start("a");
    send(a, firing("Disk", 0));
    advanceTo(200);
    missed(a, ended("Disk", 0, 90));
    world.advance(600);
    assertThat(received).containsExactly("Disk 0", "Disk 0-90");
  }

  @Test
  void anInhibitedIncidentThatAnEarlierOwnerSawBeginEndsBeforeItsSource() {
    Member a = start("a");
    send(a, firing("Site", 0));
    send(a, firing("Host", 0));
    advanceTo(200);
    send(a, firing("Site", 0));
    send(a, firing("Host", 0));
    advanceTo(328);
    missed(a, ended("Host", 0, 300));
    send(a, ended("Site", 0, 315));
    world.advance(600);
    assertThat(received).containsExactly("Site 0", "Site 0-315");
  }

  /// The source fired for lack of samples. A rewind shows that it ended early, or never fired.
  @ParameterizedTest
  @CsvSource({"1, false", "60, false", "60, true"})
  void anIncidentThatAnExtraPageHasInhibitedIsNotifiedOnce(int realEnd, boolean held) {
    Member a = start("a");
    Member b = start("b");
    hideAnIncident(a, b);
    if (held) {
      hold(a, "Site", 0, realEnd);
      world.advance(30);
    }
    send(a, ended("Site", 0, realEnd));
    for (int minute = 0; minute < 10; minute++) {
      world.advance(60);
      send(b, ended("Host", 50, 150));
    }
    assertThat(received)
        .filteredOn(each -> each.startsWith("Host"))
        .containsExactly("Host 50", "Host 50-150");
  }

  @Test
  void oneThatTheCorrectedSourceStillCoversIsNot() {
    Member a = start("a");
    hideAnIncident(a, a);
    send(a, ended("Site", 0, 160));
    world.advance(600);
    assertThat(received).containsExactly("Site 0", "Site 0-160");
  }

  /// The backlog of another sender came first.
  @Test
  void aMissedIncidentThatAnExtraPageHasInhibitedIsNotifiedToo() {
    Member a = start("a");
    start("b");
    send(a, firing("Site", 0));
    advanceTo(160);
    missed(a, ended("Host", 50, 150));
    advanceTo(200);
    send(a, ended("Site", 0, 1));
    for (int minute = 0; minute < 10; minute++) {
      world.advance(60);
      send(a, ended("Host", 50, 150));
    }
    assertThat(received)
        .filteredOn(each -> each.startsWith("Host"))
        .as("with a start that is a millisecond earlier")
        .containsExactly("Host 49", "Host 49-150");
  }

  private void hideAnIncident(Member source, Member target) {
    send(source, firing("Site", 0));
    advanceTo(50);
    send(target, firing("Host", 50));
    advanceTo(150);
    send(target, ended("Host", 50, 150));
    advanceTo(200);
  }

  @Test
  void anIncidentDuringAHoldIsNotNotifiedAgainWhenThatEnds() {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(40);
    hold(a, "Site", 0, 40);
    send(a, firing("Host", 40));
    advanceTo(100);
    send(a, ended("Host", 40, 100));
    advanceTo(200);
    send(a, ended("Site", 0, 40));
    world.advance(600);
    assertThat(received).filteredOn("Host 40"::equals).hasSize(1);
  }

  @Test
  void aTargetThatEndsJustAfterItWasFoundIsJudgedByItsPast() {
    Member a = start("a");
    advanceTo(200);
    send(a, firing("Site", 150));
    send(a, firing("Host", 50));
    advanceTo(210);
    missed(a, ended("Host", 50, 210));
    world.advance(60);
    assertThat(received).containsExactly("Site 150", "Host 50", "Host 50-210");
  }

  /// The backlog can also show that it began earlier.
  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void anIncidentThatOneRouteGotBeforeItWasHeldGoesToTheOthers(int sentAt) {
    route = routeWithDefaultIntervals(child("chat", 1), child("pager", 30));
    Member a = start("a");
    advanceTo(sentAt);
    send(a, firing("Disk", sentAt));
    advanceTo(15);
    hold(a, "Disk", sentAt, 15);
    advanceTo(200);
    missed(a, ended("Disk", 0, 150));
    world.advance(600);
    assertThat(received)
        .containsExactlyInAnyOrder(
            "chat Disk " + sentAt, "Disk 0", "chat Disk 0-150", "Disk 0-150");
  }

  @Test
  void aSourceThatHasResolvedStillInhibits() {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(200);
    send(a, ended("Site", 0, 200));
    advanceTo(4 * 3600);
    assertThat(a.pipeline.views().all()).isEmpty();
    missed(a, ended("Host", 50, 150));
    world.advance(600);
    assertThat(received).containsExactly("Site 0", "Site 0-200");
    assertThat(verdict(a, "Host"))
        .startsWith("Not sent: at the time, it was inhibited by Site (found in a backlog");
    assertThat(count(a, "skipped")).isEqualTo(1);
  }

  /// The store has only the source's next occurrence.
  @ParameterizedTest
  @CsvSource({"100, rule", "250, rule", "250, sender", "250, expiry"})
  void soDoesOneThatHasFiredAgainBeforeARestart(int killedAt, String endedBy) {
    Member a = start("a");
    Member b = start("b");
    send(a, ended("Site", 0, 200));
    world.loop.after(Duration.ofSeconds(killedAt), b::kill);
    advanceTo(199);
    switch (endedBy) {
      case "rule" -> send(a, ended("Site", 0, 199));
      case "sender" -> a.post(ended("Site", 0, 199));
      default -> {}
    }
    advanceTo(220);
    send(a, firing("Site", 220));
    advanceTo(300);
    Member restarted = start("b");
    advanceTo(310);

    missed(restarted, ended("Host", 50, 150));
    world.advance(60);

    assertThat(pagesOf("Host")).isEmpty();
    assertThat(verdict(restarted, "Host")).contains("it was inhibited by Site");
  }

  @Test
  void aSourceMayArriveLaterOnAnotherMember() {
    Member a = start("a");
    Member b = start("b");
    advanceTo(300);
    missed(a, ended("Host", 50, 150));
    world.advance(3);
    missed(b, ended("Site", 40, 150));
    world.advance(600);
    assertThat(received).containsExactly("Site 40", "Site 40-150");
    assertThat(verdict(b, "Host")).isEqualTo(verdict(a, "Host"));
  }

  @Test
  void aSourceThatEndedFirstDoesNotInhibit() {
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Host", 50, 150), ended("Site", 40, 120));
    world.advance(10);
    assertThat(received).contains("Host 50", "Host 50-150");
  }

  @Test
  void whatCoversOnlyThePresentDoesNotMute() {
    Member a = start("a");
    advanceTo(300);
    send(a, firing("Site", 290));
    a.silence(Duration.ofHours(1), Matcher.equal("alertname", "Host"));
    missed(a, ended("Host", 50, 150));
    world.advance(10);
    assertThat(received).containsExactly("Host 50", "Host 50-150");
  }

  @Test
  void aMissedSourceDoesNotInhibitThePresent() {
    Member a = start("a");
    advanceTo(300);
    receiverIsDown = true;
    missed(a, ended("Site", 50, 150));
    world.advance(2);
    send(a, firing("Host", 200));
    assertThat(inhibitedBy(a, "Host")).isZero();
  }

  /// The peers flush the muted end of the first incident with the log entry of the second.
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void aMutedEndDoesNotRepeatTheNextIncidentIfItsLogEntryArrivesFirst(int owner) {
    route = World.groupedByName();
    Member member = Stream.of("a", "b", "c").map(this::start).toList().get(owner);
    advanceTo(100);
    missed(member, ended("Site", 0, 90), ended("Host", 10, 50));
    advanceTo(200);

    world.network.delay("alerts", Duration.ofMillis(100));
    send(member, firing("Host", 150));
    advanceTo(300);

    assertThat(pagesOf("Host")).containsExactly("Host 150");
  }

  @Test
  void aSourceThatWaitsForItsBacklogInhibits() {
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Site", 50, 150));
    send(a, firing("Site", 200));
    send(a, firing("Host", 210));
    world.advance(200);
    assertThat(received).containsExactly("Site 50", "Site 50-150", "Site 200");
  }

  @Test
  void aSilenceAndATimeIntervalMuteTogether() {
    world.timeIntervals =
        Map.of(
            "backup",
            List.of(
                new TimeInterval(
                    Optional.of(List.of(new Range(2, 5))),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    ZoneOffset.UTC)));
    route = routeWithDefaultIntervals(child("pager", 30, "backup"));
    Member a = start("a");
    advanceTo(20);
    a.silence(Duration.ofSeconds(110), Matcher.equal("instance", "1"));
    advanceTo(600);
    missed(a, ended("Disk", 0, 300), ended("Load", 0, 301));
    world.advance(10);
    assertThat(received).containsExactly("Load 0", "Load 0-301");
    assertThat(verdict(a, "Disk"))
        .contains("silenced by silence-1, then muted by the time interval backup");
  }

  @Test
  void eachRouteAppliesItsOwnGroupWait() {
    route = routeWithDefaultIntervals(child("pager", 60), child("chat", 10));
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Disk", 0, 40), ended("Load", 0, 10));
    world.advance(600);
    assertThat(received).containsExactly("chat Disk 0", "chat Disk 0-40");
    assertThat(verdict(a, "Load")).startsWith("Not sent: it ended within group_wait");
    assertNothingCountsAsMuted(a);
  }

  @Test
  void aShortIncidentIsNotifiedIfItsGroupWasFlushedMeanwhile() {
    Member a = start("a");
    Alert other = firing("Disk", 0).endingAt(at(3_600));
    send(a, other.labelled(other.labels().with("instance", "2")));
    advanceTo(400);
    missed(a, ended("Disk", 100, 110), ended("Disk", 325, 335));
    world.advance(10);
    assertThat(received).contains("Disk 325", "Disk 325-335").doesNotContain("Disk 100");
  }

  @Test
  void withoutSendResolvedEachIncidentIsSentAsFiring() {
    world.sendResolved = false;
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Disk", 50, 90), ended("Disk", 100, 140));
    world.advance(5);
    assertThat(received).containsExactly("Disk 50", "Disk 100");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 300, 600, 800, 1_100, 1_300, 1_600})
  void aRestartLosesNothing(int afterMillis) {
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Disk", 50, 90), ended("Disk", 100, 140));
    world.loop.advance(Duration.ofMillis(afterMillis));
    a.kill();
    world.advance(600);
    start("a");
    world.advance(600);
    assertThat(received).containsExactly("Disk 50", "Disk 50-90", "Disk 100", "Disk 100-140");
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 300, 600, 800, 1_100, 1_300, 1_600})
  void aPeerContinuesForALostMember(int afterMillis) {
    Member a = start("a");
    start("b");
    start("c");
    advanceTo(300);
    missed(a, ended("Disk", 50, 90), ended("Disk", 100, 140));
    send(a, firing("Disk", 150));
    world.loop.advance(Duration.ofMillis(afterMillis));
    a.kill();
    world.advance(30);
    assertThat(received)
        .containsExactly("Disk 50", "Disk 50-90", "Disk 100", "Disk 100-140", "Disk 150");
  }

  @Test
  void anIncidentOutlastsAReceiverOutage() {
    Member a = start("a");
    advanceTo(300);
    missed(a, ended("Disk", 50, 90));
    world.advance(5);
    receiverIsDown = true;
    missed(a, ended("Disk", 100, 140), ended("Load", 100, 140));
    world.advance(1_200);
    receiverIsDown = false;
    world.advance(600);
    assertThat(received)
        .containsSubsequence("Disk 50", "Disk 50-90", "Disk 100", "Disk 100-140")
        .containsSubsequence("Load 100", "Load 100-140")
        .hasSize(6);
  }

  @Test
  void aHeldAlertInhibitsNothingOnAnyMember() {
    Member a = start("a");
    Member b = start("b");
    send(a, firing("Site", 0));
    advanceTo(60);
    hold(a, "Site", 0, 60);
    send(b, firing("Host", 60));
    advanceTo(95);
    assertThat(received).containsExactly("Site 0", "Host 60");
    send(a, firing("Site", 0));
    world.advance(1);
    assertThat(inhibitedBy(b, "Host")).isOne();
  }

  /// The group flushes at 30 s and 330 s. Only in the first case would it then have ended.
  @ParameterizedTest
  @CsvSource({"200, true", "335, false"})
  void aHeldAlertDoesNotDelayTheNextOneOfItsGroup(long end, boolean isSentAsNew) {
    Member a = start("a");
    start("b");
    send(a, firing("Disk", 0));
    advanceTo(200);
    send(a, firing("Disk", 0));
    advanceTo(340);
    hold(a, "Disk", 0, end);

    Labels other = labels("Disk").with("device", "sdb");
    send(a, new Alert(other, Labels.EMPTY, at(340), at(900), at(340), "", false));
    advanceTo(369);
    assertThat(received).containsExactly("Disk 0");
    advanceTo(400);

    assertThat(received).filteredOn("Disk 340"::equals).hasSize(isSentAsNew ? 1 : 0);
  }

  /// The other side of a partition began its own page after the end that the hold has.
  @Test
  void norDoesItsVersionWithALaterStart() {
    Member a = start("a");
    advanceTo(100);
    send(a, firing("Site", 100));
    advanceTo(120);

    a.pipeline.hold(List.of(ended("Site", 0, 60)));
    send(a, firing("Host", 120));
    advanceTo(155);

    assertThat(received).containsExactly("Host 120");
  }

  @Test
  void norDoesThatVersionInhibitAMissedIncident() {
    Member a = start("a");
    advanceTo(100);
    send(a, firing("Site", 100));
    advanceTo(160);

    a.pipeline.hold(List.of(ended("Site", 0, 60)));
    missed(a, ended("Host", 105, 150));
    advanceTo(300);

    assertThat(received).contains("Host 105");
  }

  /// A wait for a slow peer can outlast a short incident in the same way.
  @Test
  void aHoldDoesNotCancelAPageThatWasAlreadyDue() {
    Member a = start("a");
    receiverIsDown = true;
    send(a, firing("Disk", 0));
    advanceTo(60);
    hold(a, "Disk", 0, 60);
    advanceTo(100);
    receiverIsDown = false;
    advanceTo(200);
    send(a, ended("Disk", 0, 60));
    advanceTo(700);

    assertThat(received).containsExactly("Disk 0", "Disk 0-60");
  }

  /// Rules cannot tell yet whether it has ended, because other samples are still missing.
  @Test
  void anIncidentThatIsHeldFromItsArrivalIsNotifiedAndInhibitsNothing() {
    Member a = start("a");
    Member b = start("b");
    advanceTo(200);
    foundLate(a, "Site", 50);
    hold(a, "Site", 50, 150);
    send(b, firing("Host", 200));
    hold(a, "Site", 50, 150);
    advanceTo(235);
    assertThat(received).containsExactly("Site 50", "Host 200");
    missed(a, ended("Site", 50, 150));
    advanceTo(400);
    assertThat(received).containsExactly("Site 50", "Host 200", "Site 50-150");
  }

  @Test
  void itGoesOnlyToTheRoutesForWhichItFiredLongEnough() {
    route = routeWithDefaultIntervals(child("chat", 1), child("pager", 30));
    Member a = start("a");
    advanceTo(200);

    foundLate(a, "Disk", 50);
    hold(a, "Disk", 50, 65);
    world.advance(60);

    assertThat(received).containsExactly("chat Disk 50");
  }

  /// It fired on old values from 100 to 200, and was inhibited meanwhile.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAlertIsNotJudgedByATimeThatARewindHasWithdrawn(boolean isHeld) {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(100);
    send(a, firing("Host", 100));
    advanceTo(200);
    if (isHeld) {
      hold(a, "Host", 100, 200);
    }
    advanceTo(210);

    Alert withdrawn = withdrawn("Host", 100);
    a.pipeline.rewound(List.of(ended("Site", 0, 90), firing("Site", 190).endingAt(Instant.MAX)));
    a.pipeline.rewound(
        List.of(
            withdrawn,
            isHeld ? ended("Host", 195, 200) : firing("Host", 195).endingAt(Instant.MAX)));
    world.advance(60);

    assertThat(pagesOf("Host")).isEmpty();
  }

  /// The other side of a partition has held the incident that this one resolved.
  @Test
  void aHeldAlertIsNotNotifiedForAnIncidentThatItsRoutesHaveGot() {
    Member a = start("a");
    send(a, firing("Disk", 0));
    advanceTo(100);
    send(a, ended("Disk", 0, 80));
    advanceTo(400);

    hold(a, "Disk", 0, 20);
    advanceTo(401);
    send(a, firing("Disk", 0));
    hold(a, "Disk", 0, 80);
    a.pipeline.rewound(List.of(ended("Disk", 0, 80)));
    world.advance(200);

    assertThat(received).containsExactly("Disk 0", "Disk 0-80");
  }

  @Test
  void aBlipAfterSuchAnIncidentIsHeldAsUsual() {
    Member a = start("a");
    advanceTo(200);
    foundLate(a, "Disk", 50);
    hold(a, "Disk", 50, 150);
    advanceTo(235);
    missed(a, ended("Disk", 50, 150));
    advanceTo(250);
    send(a, firing("Disk", 250));
    advanceTo(265);
    hold(a, "Disk", 250, 265);
    for (int minute = 0; minute < 6; minute++) {
      world.advance(60);
      hold(a, "Disk", 250, 265);
    }
    assertThat(received).containsExactly("Disk 50", "Disk 50-150");
  }

  @Test
  void aHeldAlertIsFirstNotifiedWhenItFiresAgain() {
    Member a = start("a");
    start("b");
    send(a, firing("Disk", 0));
    advanceTo(15);
    hold(a, "Disk", 0, 15);
    advanceTo(100);
    assertThat(received).isEmpty();
    send(a, firing("Disk", 0));
    advanceTo(135);
    assertThat(received).containsExactly("Disk 0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Disk", "Host"})
  void anIncidentThatWasHeldWhileItFiredIsNotifiedFromTheBacklog(String name) {
    Member a = start("a");
    send(a, firing(name, 0));
    advanceTo(15);
    hold(a, name, 0, 15);
    advanceTo(200);
    missed(a, ended(name, 0, 150));
    world.advance(60);
    assertThat(received).containsExactly(name + " 0", name + " 0-150");
  }

  /// It fires again for less than `group_wait`, so no flush includes it.
  @ParameterizedTest
  @CsvSource({"true, Disk 0;Disk 0-210", "false, ''"})
  void soIsOneWhoseHoldHadEndedBeforeTheRewind(boolean wentOn, String pages) {
    Member a = start("a");
    send(a, firing("Disk", 0));
    advanceTo(15);
    hold(a, "Disk", 0, 15);
    advanceTo(200);
    send(a, firing("Disk", 0));
    advanceTo(210);
    hold(a, "Disk", 0, 210);
    advanceTo(240);

    a.pipeline.rewound(
        wentOn
            ? List.of(ended("Disk", 0, 210))
            : List.of(ended("Disk", 0, 15), ended("Disk", 200, 210)));
    send(a, ended("Disk", 0, 210));
    world.advance(400);

    assertThat(String.join(";", received)).isEqualTo(pages);
  }

  /// A member that was cut off keeps its alerts alive with the date of their last evaluation.
  @ParameterizedTest
  @ValueSource(ints = {90, 130})
  void aRefreshFromBeforeAResolutionDoesNotReviveItsAlert(int evaluatedAt) {
    Member a = start("a");
    Member b = start("b");
    send(a, firing("Disk", 0));
    advanceTo(150);
    send(a, ended("Disk", 0, 100));
    advanceTo(151);

    send(b, firing("Disk", 0).heardAt(at(evaluatedAt)));
    advanceTo(350);

    assertThat(received).containsExactly("Disk 0", "Disk 0-100");
  }

  @Test
  void aHeldIncidentFromABacklogThatWasTooShortIsNotNotified() {
    Member a = start("a");
    advanceTo(200);

    foundLate(a, "Disk", 140);
    hold(a, "Disk", 140, 150);
    world.advance(100);

    assertThat(received).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"150, 1, Host 50", "150, 3, Host 50", "60, 3, ''"})
  void anAlertThatIsInhibitedWhenItIsFoundIsJudgedByItsPast(int source, int size, String page) {
    List<Member> members = IntStream.range(0, size).mapToObj(i -> start("m" + i)).toList();
    advanceTo(200);

    foundLate(members.getLast(), "Host", 50);
    for (int minute = 0; minute < 10; minute++) {
      send(members.getFirst(), firing("Site", source));
      send(members.getLast(), firing("Host", 50));
      world.advance(10);
      assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(page);
      world.advance(50);
    }
  }

  /// After downtime, each rule group sends the alerts that it has found when it has caught up.
  @ParameterizedTest
  @CsvSource({"1, true, ''", "3, true, ''", "3, false, Host 50"})
  void anAlertThatIsFoundLateWaitsForItsInhibitor(int size, boolean inhibited, String page) {
    List<Member> members = IntStream.range(0, size).mapToObj(i -> start("m" + i)).toList();
    advanceTo(200);

    foundLate(members.getLast(), "Host", 50);
    send(members.getLast(), firing("Host", 50));
    world.advance(2);
    if (inhibited) {
      foundLate(members.getFirst(), "Site", 40);
      send(members.getFirst(), firing("Site", 40));
    }
    world.advance(1);
    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(page);
    world.advance(60);
    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(page);
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void oneWhoseStartMovesWhileItWaitsIsJudgedOnce(boolean inhibited, boolean endsAsMissed) {
    Member a = start("a");
    advanceTo(40);
    if (inhibited) {
      send(a, firing("Site", 40));
    }
    advanceTo(200);
    foundLate(a, "Host", 60);
    send(a, firing("Host", 60));
    world.advance(1);
    if (endsAsMissed) {
      missed(a, ended("Host", 50, 190));
    } else {
      send(a, ended("Host", 50, 190));
    }
    if (inhibited) {
      send(a, ended("Site", 40, 201));
    }
    world.advance(120);

    assertThat(pagesOf("Host"))
        .isEqualTo(inhibited ? List.of() : List.of("Host 50", "Host 50-190"));
  }

  @Test
  void oneThatWaitsForItsEarlierIncidentsIsJudgedAfterThem() {
    Member a = start("a");
    advanceTo(300);

    send(a, firing("Site", 250));
    missed(a, ended("Host", 50, 90));
    foundLate(a, "Host", 150);
    send(a, firing("Host", 150));
    world.advance(15);

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-90", "Host 150");
  }

  /// The second source is real, and begins at 150.
  @ParameterizedTest
  @CsvSource({"1, false, Host 50", "1, true, Host 50", "160, false, ''"})
  void anAlertThatAnExtraPageInhibitedUntilARealOneDidIsNotified(
      int realEnd, boolean held, String page) {
    Member a = start("a");
    Member b = start("b");
    send(a, firing("Site", 0));
    advanceTo(50);
    send(b, firing("Host", 50));
    advanceTo(150);
    send(a, firing("Site", 150).labelled(labels("Site").with("instance", "2")));
    advanceTo(180);
    if (held) {
      hold(b, "Host", 50, 180);
    }
    advanceTo(200);

    send(a, ended("Site", 0, realEnd));
    world.advance(10);

    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(page);
  }

  @Test
  void anAlertIsNotJudgedByTheTimeBetweenItsIncidents() {
    Member a = holdHostWhileSitePauses();

    foundLate(a, "Host", 10);
    world.advance(1);
    send(a, firing("Host", 10));
    world.advance(30);

    assertThat(pagesOf("Host")).isEmpty();
  }

  @Test
  void anAlertThatWentOnUninhibitedWhileItWasHeldIsNotified() {
    Member a = holdHostWhileSitePauses();

    a.pipeline.rewound(List.of(firing("Host", 10)));
    send(a, firing("Host", 10));
    world.advance(30);

    assertThat(pagesOf("Host")).containsExactly("Host 10");
  }

  @Test
  void aRouteThatMutedAllOfAnIncidentStillDoes() {
    route = routeWithDefaultIntervals(child("chat", 1), child("pager", 30));
    Member a = start("a");
    advanceTo(200);

    foundLate(a, "Host", 50);
    send(a, firing("Site", 70));
    send(a, firing("Host", 50));
    world.advance(100);

    assertThat(pagesOf("Host")).containsExactly("chat Host 50");
  }

  @Test
  void theNextIncidentOfTheAlertIsMutedAsUsual() {
    route =
        World.groupedByName(Optional.empty(), Optional.of(Duration.ofSeconds(5)), Optional.empty());
    Member a = start("a");
    advanceTo(200);
    foundLate(a, "Host", 50);
    send(a, firing("Site", 150));
    send(a, firing("Host", 50));
    advanceTo(210);
    send(a, ended("Host", 50, 210));
    advanceTo(220);

    send(a, firing("Host", 220));
    world.advance(100);

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-210");
  }

  /// The source is held from 40 to 200. A rewind may show that it fired all that time.
  @ParameterizedTest
  @CsvSource({"false, 'Host 50, Host 50-150'", "true, ''"})
  void aSourceDoesNotInhibitTheTimeInWhichItWasHeld(boolean wentOn, String pages) {
    Member a = start("a");
    Member b = start("b");
    send(a, firing("Site", 0));
    advanceTo(40);
    hold(a, "Site", 0, 40);
    advanceTo(200);
    if (wentOn) {
      a.pipeline.rewound(List.of(firing("Site", 0)));
    }
    send(a, firing("Site", 0));

    missed(b, ended("Host", 50, 150));
    world.advance(30);

    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(pages);
  }

  /// It fired on an old value while its sender lagged, and fires again when the backlog arrives.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anIncidentInAGapThatARewindFindsInItsSourceIsNotifiedOnce(boolean firedBefore) {
    Member a = start("a");
    hideAnIncident(a, start("b"));

    for (int rewind = 0; rewind < 2; rewind++) {
      Alert last = firing("Site", 180);
      a.pipeline.rewound(firedBefore ? List.of(ended("Site", 0, 40), last) : List.of(last));
      send(a, firing("Site", 0));
      world.advance(60);
    }

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-150");
  }

  /// The source was resolved before the rewind, which shows that it had ended earlier.
  @ParameterizedTest
  @CsvSource({"40, 'Host 50, Host 50-150'", "200, ''"})
  void soIsOneThatASourceHasHiddenWhichIsResolvedByNow(int realEnd, String pages) {
    Member a = start("a");
    hideAnIncident(a, start("b"));
    advanceTo(200);
    send(a, ended("Site", 0, 200));
    world.advance(60);

    a.pipeline.rewound(List.of(ended("Site", 0, realEnd)));
    world.advance(60);

    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(pages);
  }

  /// Both alerts fired for too long on old values.
  @ParameterizedTest
  @CsvSource({"90, ''", "130, 'Host 50, Host 50-130'"})
  void butNotIfItHadReallyEndedBeforeThatSource(int realEnd, String pages) {
    Member a = start("a");
    Member b = start("b");
    hideAnIncident(a, b);
    send(a, ended("Site", 0, 200));
    world.advance(60);

    a.pipeline.rewound(List.of(ended("Site", 0, 100)));
    b.pipeline.rewound(List.of(ended("Host", 50, realEnd)));
    world.advance(60);

    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(pages);
  }

  @ParameterizedTest
  @CsvSource({"205, 'Host 50, Host 50-150'", "260, 'Host 50, Host 50-150, Host 200, Host 200-260'"})
  void soIsOneThatTheNextHasReplacedInTheStore(int endOfNext, String pages) {
    Member a = start("a");
    Member b = start("b");
    hideAnIncident(a, b);
    send(a, firing("Site", 0));
    send(b, firing("Host", 200));
    advanceTo(endOfNext);
    send(b, ended("Host", 200, endOfNext));
    advanceTo(300);

    send(a, ended("Site", 0, 40));
    world.advance(90);

    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(pages);
  }

  @ParameterizedTest
  @CsvSource({"a, true", "a b, false", "a b c, false", "a b c, true"})
  void aHiddenIncidentIsNotifiedOnceIfAMemberStopsJustAfterTheRewind(
      String names, boolean restarts) {
    Member a = Stream.of(names.split(" ")).map(this::start).toList().getFirst();
    hideAnIncident(a, a);

    send(a, ended("Site", 0, 40));
    world.advance(2);
    a.kill();
    if (restarts) {
      world.advance(5);
      start("a");
    }
    world.advance(400);

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-150");
  }

  /// The group's next notification removes the alert from the log, so the member that rewinds never
  /// sees it. The source may also have fired on that member's side.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSideOfAPartitionThatMutedAResolutionSendsIt(boolean firesLater) {
    world.muteAction = MuteAction.IGNORE;
    Member a = start("a");
    Member b = start("b");
    world.network.cutOff("b", true);
    send(b, firing("Host", 0));
    advanceTo(60);
    send(b, firing("Site", 60));
    advanceTo(100);
    send(b, ended("Host", 0, 100));
    advanceTo(200);
    send(b, firing("Site", 60));
    advanceTo(400);
    send(b, ended("Site", 60, 400));
    Labels other = Labels.of("alertname", "Host", "instance", "2");
    b.post(new Alert(other, Labels.EMPTY, at(400), at(2000), at(400), "", false));
    advanceTo(720);
    if (firesLater) {
      send(a, firing("Site", 720));
    }
    world.network.cutOff("b", false);
    advanceTo(750);
    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 400");

    Alert withdrawn = withdrawn("Site", 60);
    Alert real = firing("Site", 720).endingAt(Instant.MAX);
    a.pipeline.rewound(firesLater ? List.of(withdrawn, real) : List.of(withdrawn));
    world.advance(400);

    assertThat(pagesOf("Host")).containsOnlyOnce("Host 0", "Host 0-100");
  }

  /// Each side of a partition has its own start for the source, and the later one is stored.
  @Test
  void anExtraPageThatTheOtherSideHasReplacedHidesNoIncident() {
    Member a = start("a");
    Member b = start("b");
    world.network.cutOff("b", true);
    send(b, firing("Site", 0));
    advanceTo(50);
    send(b, firing("Host", 50));
    advanceTo(150);
    send(b, ended("Host", 50, 150));
    advanceTo(180);
    send(a, firing("Site", 180));
    world.network.cutOff("b", false);
    advanceTo(200);

    Alert withdrawn = withdrawn("Site", 0);
    a.pipeline.rewound(List.of(withdrawn, firing("Site", 180).endingAt(Instant.MAX)));
    send(a, firing("Site", 0));
    world.advance(90);

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-150");
  }

  @Test
  void aRestartDoesNotForgetWhichRoutesLackAnIncident() {
    Member a = start("a");
    hideAnIncident(a, a);
    send(a, firing("Site", 0));
    send(a, firing("Host", 200));
    advanceTo(205);
    send(a, ended("Host", 200, 205));
    advanceTo(210);
    a.kill();
    Member restarted = start("a");
    advanceTo(300);

    send(restarted, ended("Site", 0, 40));
    world.advance(90);

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-150");
  }

  /// A sender posts it, and resolves it or lets it expire. Its group is flushed at 80 and 380.
  @ParameterizedTest
  @CsvSource({"false, 200", "true, 200", "false, 400", "true, 400"})
  void anExtraPageHidesNoAlertOfAnotherSender(boolean expires, int rewoundAt) {
    Member a = start("a");
    Member b = start("b");
    send(a, firing("Site", 0));
    advanceTo(50);
    b.post(expires ? ended("Host", 50, 150) : firing("Host", 50));
    advanceTo(150);
    if (!expires) {
      b.post(ended("Host", 50, 150));
    }
    advanceTo(190);
    send(a, firing("Site", 0));
    advanceTo(rewoundAt);

    send(a, ended("Site", 0, 40));
    world.advance(90);

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-150");
  }

  /// It expires at 150, and its group would have been flushed at 380.
  @ParameterizedTest
  @ValueSource(ints = {140, 160})
  void anExtraPageHidesNoAlertThatExpiresAroundARestart(int killedAt) {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(50);
    a.post(ended("Host", 50, 150));
    advanceTo(killedAt);
    send(a, firing("Site", 0));
    world.advance(5);
    a.kill();
    advanceTo(200);
    Member restarted = start("a");
    advanceTo(250);

    send(restarted, ended("Site", 0, 40));
    world.advance(90);

    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-150");
  }

  @Test
  void anAlertPagesIfMissedEvaluationsShowAGapInItsInhibitor() {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(100);
    send(a, firing("Site", 0));
    send(a, firing("Host", 100));
    advanceTo(300);

    send(a, ended("Site", 0, 200).heardAt(at(200).plusMillis(2)));
    send(a, firing("Site", 260));
    send(a, firing("Host", 100));
    world.advance(60);

    assertThat(pagesOf("Host")).containsExactly("Host 100");
  }

  /// Every result takes 45 s. The group of Host is not flushed in the gap, with or without that
  /// delay.
  @Test
  void slowEvaluationsBringNoGapToLight() {
    route = routeWithDefaultIntervals();
    Member a = start("a");
    advanceTo(45);
    send(a, firing("Site", 0).heardAt(at(0)));
    advanceTo(145);
    send(a, firing("Site", 0).heardAt(at(100)));
    send(a, firing("Host", 100).heardAt(at(100)));
    advanceTo(245);

    send(a, ended("Site", 0, 200).heardAt(at(200)));
    advanceTo(305);
    send(a, ended("Host", 100, 260).heardAt(at(260)));
    world.advance(600);

    assertThat(pagesOf("Site")).isNotEmpty();
    assertThat(pagesOf("Host")).isEmpty();
  }

  /// Host is inhibited, and expires at 340 while no member runs.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAlertThatExpiresInADowntimeCountsAsFiringUntilItsRealEnd(boolean inhibits) {
    var hostInhibits =
        new InhibitRule(
            "",
            List.of(Matcher.equal("alertname", inhibits ? "Host" : "Other")),
            List.of(Matcher.equal("alertname", "Disk")),
            List.of());
    Member a = world.start("a", world.config(route, SITE_INHIBITS_HOST, hostInhibits));
    send(a, firing("Site", 0));
    advanceTo(100);
    send(a, firing("Site", 0));
    send(a, firing("Host", 100));
    advanceTo(140);
    a.kill();
    advanceTo(500);
    a = world.start("a", world.config(route, SITE_INHIBITS_HOST, hostInhibits));
    advanceTo(505);

    send(a, ended("Site", 0, 200));
    send(a, ended("Host", 100, 180));
    missed(a, ended("Disk", 220, 320));
    world.advance(400);

    assertThat(pagesOf("Host")).isEmpty();
    assertThat(pagesOf("Disk")).containsExactly("Disk 220", "Disk 220-320");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExpiredAlertThatWasNotifiedIsNotRepeatedForAnExtraPageThatHidPartOfIt(boolean restarts) {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(50);
    a.post(ended("Host", 50, 500));
    advanceTo(100);
    send(a, ended("Site", 0, 100));
    advanceTo(700);
    Labels other = Labels.of("alertname", "Host", "instance", "2");
    a.post(new Alert(other, Labels.EMPTY, at(700), at(2000), at(700), "", false));
    advanceTo(800);
    assertThat(pagesOf("Host")).containsExactly("Host 50", "Host 50-500", "Host 700");
    if (restarts) {
      a.kill();
      a = start("a");
      advanceTo(820);
    }

    a.pipeline.rewound(List.of(ended("Site", 0, 40)));
    world.advance(400);

    assertThat(pagesOf("Host")).hasSize(3);
  }

  /// As in Alertmanager, the flush at 730 resolves the first page, whose own end was muted. The
  /// second incident has not paged by then.
  @Test
  void aHiddenIncidentPagesAlthoughItsEndHasResolvedAnEarlierPage() {
    world.muteAction = MuteAction.IGNORE;
    Member a = start("a");
    advanceTo(50);
    send(a, firing("Host", 50));
    advanceTo(100);
    send(a, firing("Site", 100));
    advanceTo(120);
    send(a, ended("Host", 50, 120));
    advanceTo(300);
    send(a, firing("Site", 100));
    for (int second : List.of(400, 600)) {
      advanceTo(second);
      send(a, firing("Site", 100));
      send(a, firing("Host", 400));
    }
    advanceTo(727);

    send(a, ended("Site", 100, 500));
    send(a, ended("Host", 400, 600));
    world.advance(400);

    assertThat(pagesOf("Host"))
        .containsExactly("Host 50", "Host 400-600", "Host 400", "Host 400-600");
  }

  /// It was inhibited for as long as it was seen, and the alert has fired again since.
  @ParameterizedTest
  @CsvSource({"150, ''", "190, Host 200"})
  void anOpenAlertIsNotifiedForAnIncidentThatOutlastedItsSource(int realEnd, String pages) {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(50);
    send(a, firing("Host", 50));
    advanceTo(150);
    send(a, ended("Host", 50, 150));
    advanceTo(160);
    send(a, ended("Site", 0, 160));
    advanceTo(200);
    send(a, firing("Site", 200));
    send(a, firing("Host", 200));
    advanceTo(300);

    a.pipeline.rewound(List.of(ended("Host", 50, realEnd), firing("Host", 200)));
    advanceTo(330);
    assertThat(String.join(", ", pagesOf("Host"))).isEqualTo(pages);

    send(a, firing("Site", 200));
    send(a, ended("Host", 200, 330));
    advanceTo(500);
    send(a, firing("Site", 200));
    a.pipeline.rewound(List.of(ended("Host", 50, realEnd), ended("Host", 200, 330)));
    world.advance(100);
    assertThat(pagesOf("Host")).doesNotContain("Host 50");
  }

  /// The second instance fires and ends between two flushes of its group.
  @ParameterizedTest
  @CsvSource({"160, 0", "400, 1"})
  void anIncidentBetweenTwoFlushesIsNotifiedOnlyIfItWasLonger(int realEnd, int pages) {
    Member a = start("a");
    Labels second = labels("Disk").with("instance", "2");
    a.post(world.firingForADay("Disk", "1"));
    advanceTo(100);
    send(a, firing("Disk", 100).labelled(second));
    advanceTo(160);
    send(a, ended("Disk", 100, 160).labelled(second));
    advanceTo(500);

    a.pipeline.rewound(List.of(ended("Disk", 100, realEnd).labelled(second)));
    world.advance(400);

    assertThat(received).filteredOn("Disk 100"::equals).hasSize(pages);
  }

  @Test
  void oneThatWasNotifiedDuringAHoldIsNotRepeatedWhenARewindExtendsTheGap() {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(40);
    hold(a, "Site", 0, 40);
    send(a, firing("Host", 40));
    advanceTo(100);
    send(a, ended("Host", 40, 100));
    advanceTo(120);
    send(a, firing("Site", 0));
    advanceTo(200);

    a.pipeline.rewound(List.of(ended("Site", 0, 40), firing("Site", 180)));
    world.advance(200);

    assertThat(pagesOf("Host")).filteredOn("Host 40"::equals).hasSize(1);
  }

  /// The first member's last version is newer than that start.
  @Test
  void anIncidentThatBeganBeforeTheLastWasResolvedOnAnotherMemberKeepsItsStart() {
    Member a = start("a");
    Member b = start("b");
    advanceTo(100);
    send(a, firing("Disk", 0));
    advanceTo(130);
    send(b, ended("Disk", 0, 40));
    advanceTo(500);

    send(b, firing("Disk", 90));
    world.advance(100);

    assertThat(pagesOf("Disk")).containsExactly("Disk 0", "Disk 0-40", "Disk 90");
  }

  @Test
  void anAlertFromAClockThatIsAheadCanBeFoundLateAndRewound() {
    Member a = start("a");
    a.pipeline.rewound(List.of(firing("Site", 20)));
    foundLate(a, "Site", 20);
    send(a, firing("Site", 20));
    a.pipeline.rewound(List.of(firing("Site", 20)));
    world.advance(60);

    assertThat(received).containsExactly("Site 20");
  }

  /// The lag outlasts the tolerance. Its backlog shows when the incident really ended.
  @ParameterizedTest
  @CsvSource({
    "15, 1, ''",
    "25, 1, ''",
    "400, 1, 'Disk 0, Disk 0-400'",
    "400, 2, 'Disk 0, Disk 0-400'"
  })
  void anIncidentThatOutlastedItsHoldGoesToTheRoutesThatWereLeftOut(
      int end, int incidents, String pages) {
    route = routeWithDefaultIntervals(child("chat", 1), child("pager", 30));
    Member a = start("a");
    Member b = start("b");
    send(a, firing("Disk", 0));
    for (int second = 15; second < 315; second += 60) {
      advanceTo(second);
      hold(a, "Disk", 0, 15);
    }
    advanceTo(315);
    send(a, ended("Disk", 0, 15));
    advanceTo(1_200);

    for (int rewind = 0; rewind < 2; rewind++) {
      b.pipeline.rewound(
          List.of(ended("Disk", 0, end), ended("Disk", 600, 605)).subList(0, incidents));
      world.advance(400);
      send(b, ended("Disk", 0, 15));
    }

    assertThat(received).startsWith("chat Disk 0", "chat Disk 0-15");
    assertThat(String.join(", ", received.subList(2, received.size()))).isEqualTo(pages);
  }

  @Test
  void aRouteThatHadGotItDoesNotCountAsMuted() {
    Member a = resolveAHeldAlertThatOnlyChatGot();

    a.pipeline.rewound(List.of(ended("Disk", 0, 90)));
    world.advance(600);

    assertNothingCountsAsMuted(a);
  }

  @Test
  void aRouteThatHadGotItStillGetsItsResolution() {
    Member a = resolveAHeldAlertThatOnlyChatGot();

    a.pipeline.rewound(List.of(ended("Disk", 0, 90)));
    world.advance(600);

    assertThat(received).containsExactly("chat Disk 0", "chat Disk 0-15", "Disk 0", "Disk 0-90");
  }

  @Test
  void soDoesOneWhoseReceiverIsDown() {
    Member a = resolveAHeldAlertThatOnlyChatGot();

    receiverIsDown = true;
    a.pipeline.rewound(List.of(ended("Disk", 0, 90)));
    world.advance(120);
    receiverIsDown = false;
    world.advance(600);

    assertThat(pagesOf("chat")).containsExactly("chat Disk 0", "chat Disk 0-90");
    assertThat(received).containsSubsequence("Disk 0", "Disk 0-90");
  }

  @Test
  void anIncidentThatWasNotifiedIsNotRepeatedWhenALaterSourceIsWithdrawn() {
    Member a = start("a");
    send(a, firing("Host", 0));
    advanceTo(100);
    send(a, ended("Host", 0, 100));
    advanceTo(340);
    send(a, firing("Site", 0));
    advanceTo(400);

    send(a, ended("Site", 0, 1));
    world.advance(400);

    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 0-100");
  }

  /// The source is withdrawn, has ended before the target, or has really outlasted it.
  @ParameterizedTest
  @CsvSource({"101, Host 0;Host 0-150", "140, Host 0;Host 0-150", "160, Host 0"})
  void aResolutionThatOnlyAnExtraPageHasMutedIsSent(int realEnd, String pages) {
    world.muteAction = MuteAction.IGNORE;
    Member a = start("a");
    Member b = start("b");
    resolveHostWhileSiteFires(b, a);

    send(a, ended("Site", 100, realEnd));
    for (int minute = 0; minute < 10; minute++) {
      world.advance(60);
      send(b, ended("Host", 0, 150));
    }

    assertThat(pagesOf("Host")).containsExactly(pages.split(";"));
  }

  /// The page went out because its source was held. The rewind withdraws it, and has the source
  /// fire again.
  @Test
  void soIsThatOfAnExtraPageWhichItsSourceShouldHaveInhibited() {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(50);
    hold(a, "Site", 0, 50);
    advanceTo(100);
    send(a, firing("Host", 100));
    advanceTo(150);

    a.pipeline.rewound(List.of(firing("Site", 0).endingAt(Instant.MAX)));
    send(a, firing("Site", 0));
    send(a, withdrawn("Host", 100));
    for (int minute = 0; minute < 10; minute++) {
      world.advance(60);
      send(a, firing("Site", 0));
    }

    assertThat(pagesOf("Host")).containsExactly("Host 100", "Host 100-100");
  }

  /// The log loses the muted alert when its group is notified, and its hold keeps it from being
  /// notified again.
  @Test
  void soIsOneThatWasStillHeldWhenItsSourceWasWithdrawn() {
    Member a = start("a");
    send(a, firing("Host", 0));
    advanceTo(100);
    send(a, firing("Site", 100));
    advanceTo(150);
    Alert withdrawn = withdrawn("Host", 0);
    a.pipeline.hold(List.of(withdrawn));
    send(a, firing("Host", 0));
    Labels other = Labels.of("alertname", "Host", "instance", "2");
    missed(a, new Alert(other, Labels.EMPTY, at(40), at(90), at(150), "", false));
    advanceTo(200);
    send(a, ended("Site", 100, 101));
    advanceTo(300);
    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 40", "Host 40-90");

    send(a, withdrawn.heardAt(at(300)));
    world.advance(400);

    assertThat(pagesOf("Host")).endsWith("Host 40-90", "Host 0-0");
  }

  /// The alert fires again and ends between two flushes, so the store has only that incident.
  @Test
  void soIsOneThatHasJoinedALaterIncident() {
    Member a = start("a");
    send(a, firing("Host", 0));
    advanceTo(60);
    send(a, ended("Host", 0, 60));
    advanceTo(90);
    send(a, firing("Host", 90));
    advanceTo(150);
    send(a, ended("Host", 90, 150));
    advanceTo(200);
    send(a, firing("Site", 200));
    advanceTo(400);

    send(a, ended("Site", 200, 201));
    world.advance(400);

    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 90-150");
  }

  /// A rewind dates its messages at the last evaluation, which is still the one that fired.
  @Test
  void soIsOneWhoseSourceIsWithdrawnBeforeItsNextEvaluation() {
    Member a = start("a");
    send(a, firing("Host", 0));
    advanceTo(200);
    send(a, firing("Host", 0));
    advanceTo(320);
    send(a, firing("Site", 320));
    advanceTo(325);
    send(a, ended("Host", 0, 325));
    advanceTo(335);

    Instant fired = at(320);
    send(a, firing("Site", 320).endingAt(fired.plusMillis(1)).heardAt(fired.plusMillis(2)));
    world.advance(900);

    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 0-325");
  }

  @Test
  void soIsOneThatAnotherSourceWouldMuteNow() {
    Member a = start("a");
    resolveHostWhileSiteFires(a, a);
    send(a, secondSite(400, 3_600));
    advanceTo(420);

    send(a, ended("Site", 100, 101));
    world.advance(900);

    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 0-150");
  }

  /// The first withdrawal shows that the chat would have got it, and the second frees its end.
  @Test
  void soIsOneWhoseIncidentHasBeenSentToAnotherRouteSince() {
    world.muteAction = MuteAction.IGNORE;
    route = routeWithDefaultIntervals(child("chat", 120), child("pager", 30));
    Member a = start("a");
    resolveHostWhileSiteFires(a, a);
    send(a, secondSite(140, 3_600));
    advanceTo(420);
    send(a, ended("Site", 100, 101));
    advanceTo(500);
    assertThat(pagesOf("Host")).containsExactly("Host 0", "chat Host 0", "chat Host 0-150");

    send(a, secondSite(140, 141));
    world.advance(900);

    assertThat(pagesOf("Host"))
        .containsExactly("Host 0", "chat Host 0", "chat Host 0-150", "Host 0-150");
  }

  @Test
  void soIsOneWhoseRewindIsFollowedByACrash() {
    Member a = start("a");
    Member b = start("b");
    start("c");
    resolveHostWhileSiteFires(b, a);

    send(a, ended("Site", 100, 101));
    world.advance(2);
    a.kill();
    world.advance(900);

    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 0-150");
  }

  /// The notification of the second instance replaces the group's log entry.
  @Test
  void soIsOneWhoseGroupHasBeenNotifiedSince() {
    world.muteAction = MuteAction.IGNORE;
    Member a = start("a");
    resolveHostWhileSiteFires(a, a);
    Labels second = labels("Host").with("instance", "2");
    send(a, new Alert(second, Labels.EMPTY, at(400), at(3_600), at(400), "", false));
    for (int minute = 0; minute < 5; minute++) {
      hold(a, "Site", 100, 400);
      world.advance(60);
    }
    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 400");

    send(a, ended("Site", 100, 101));
    world.advance(900);

    assertThat(pagesOf("Host"))
        .filteredOn(page -> !page.equals("Host 400"))
        .containsExactly("Host 0", "Host 0-150");
  }

  /// The other side of a partition has sent the alert with an earlier start.
  @Test
  void anIncidentResolvesTheFiringAlertThatItOverlaps() {
    Member a = start("a");
    send(a, firing("Host", 0));
    advanceTo(200);
    send(a, firing("Host", 100));
    advanceTo(300);

    missed(a, ended("Host", 100, 250));
    advanceTo(360);

    assertThat(pagesOf("Host")).containsExactly("Host 0", "Host 100-250");
  }

  private Member resolveAHeldAlertThatOnlyChatGot() {
    route = routeWithDefaultIntervals(child("chat", 1), child("pager", 30));
    Member a = start("a");
    send(a, firing("Disk", 0));
    advanceTo(15);
    hold(a, "Disk", 0, 15);
    advanceTo(100);
    send(a, ended("Disk", 0, 15));
    return a;
  }

  private Member holdHostWhileSitePauses() {
    Member a = start("a");
    send(a, firing("Site", 0));
    advanceTo(10);
    send(a, firing("Host", 10));
    advanceTo(40);
    hold(a, "Host", 10, 40);
    advanceTo(60);
    send(a, ended("Site", 0, 60));
    advanceTo(120);
    send(a, firing("Site", 120));
    advanceTo(150);
    return a;
  }

  private void resolveHostWhileSiteFires(Member ofHost, Member ofSite) {
    send(ofHost, firing("Host", 0));
    advanceTo(100);
    send(ofSite, firing("Site", 100));
    advanceTo(150);
    send(ofHost, ended("Host", 0, 150));
    advanceTo(300);
    send(ofSite, firing("Site", 100));
    advanceTo(400);
  }

  private Alert secondSite(long start, long end) {
    Labels labels = labels("Site").with("instance", "2");
    return new Alert(labels, Labels.EMPTY, at(start), at(end), world.loop.now(), "", false);
  }

  private List<String> pagesOf(String name) {
    return received.stream().filter(each -> each.contains(name)).toList();
  }

  private void foundLate(Member member, String name, long start) {
    member.pipeline.foundLate(List.of(firing(name, start)));
  }

  private void hold(Member member, String name, long start, long end) {
    member.pipeline.hold(List.of(ended(name, start, end)));
    send(member, firing(name, start));
  }

  private static RouteSpec routeWithDefaultIntervals(RouteSpec... children) {
    return World.groupedByName(Optional.empty(), Optional.empty(), Optional.empty(), children);
  }

  private static RouteSpec child(String receiver, int groupWait, String... muteTimes) {
    return new RouteSpec(
        Optional.of(receiver),
        List.of(),
        true,
        Optional.empty(),
        Optional.of(Duration.ofSeconds(groupWait)),
        Optional.empty(),
        Optional.empty(),
        List.of(muteTimes),
        List.of(),
        Map.of(),
        List.of());
  }

  private Member start(String name) {
    return world.start(name, world.config(route, SITE_INHIBITS_HOST));
  }

  private void advanceTo(long second) {
    world.advance(second - seconds(world.loop.now()));
  }

  private Instant at(long second) {
    return world.start.plusSeconds(second);
  }

  private long seconds(Instant time) {
    return Duration.between(world.start, time).toSeconds();
  }

  private static Labels labels(String name) {
    return Labels.of("alertname", name, "instance", "1");
  }

  private Alert firing(String name, long start) {
    Instant now = world.loop.now();
    return new Alert(labels(name), Labels.EMPTY, at(start), now.plusSeconds(240), now, "", false);
  }

  private Alert ended(String name, long start, long end) {
    return firing(name, start).endingAt(at(end));
  }

  /// What a rewind leaves of a page that never fired.
  private Alert withdrawn(String name, long start) {
    return firing(name, start).endingAt(at(start).plusMillis(1));
  }

  private static void send(Member member, Alert alert) {
    var _ = member.pipeline.putFromRules(List.of(alert));
  }

  private static void missed(Member member, Alert... incidents) {
    var _ = member.pipeline.putMissed(List.of(incidents));
  }

  private static String verdict(Member member, String name) {
    return explain(member, name).verdict();
  }

  private static int inhibitedBy(Member member, String name) {
    return explain(member, name).alert().status().inhibitedBy().size();
  }

  private static Explanation explain(Member member, String name) {
    return member.pipeline.explain(labels(name).fingerprint(), List.of()).orElseThrow();
  }

  private static List<String> history(Member member, String name) {
    return member.pipeline.history().of(labels(name).fingerprint(), 100).stream()
        .map(Event::detail)
        .toList();
  }

  private void assertNothingCountsAsMuted(Member member) {
    assertThat(
            count(member, "alertmanager_notifications_suppressed", "reason", "mute_time_interval"))
        .isZero();
    assertThat(member.pipeline.history().of(labels("Disk").fingerprint(), 100))
        .extracting(Event::kind)
        .contains(Event.Kind.DELIVERED)
        .doesNotContain(Event.Kind.TIME_MUTED);
    assertThat(World.integrations(member, firing("Disk", 0)))
        .extracting(Explanation.IntegrationStatus::reason)
        .doesNotContain(Reason.TIME_MUTED);
  }

  private static double count(Member member, String outcome) {
    return count(member, "tocsin_missed_incidents", "outcome", outcome);
  }

  private static double count(Member member, String metric, String label, String value) {
    return member.metrics.scrape(metric::equals).stream()
        .flatMap(found -> found.getDataPoints().stream())
        .filter(point -> value.equals(point.getLabels().get(label)))
        .mapToDouble(point -> ((CounterDataPointSnapshot) point).getValue())
        .sum();
  }
}
