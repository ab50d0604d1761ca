package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Acknowledgements;
import tocsin.incident.Note;
import tocsin.incident.Notes;
import tocsin.incident.Taking;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.notify.Notification;
import tocsin.oncall.BuiltInAlerts;
import tocsin.oncall.ScheduleNotices;

/// Taken groups, notes, pages by hand and handoffs. Ana is paged at once, Ben after 15 minutes and
/// the boss after 30. Groups are flushed after 30 seconds, and then every five minutes.
class RespondersTest {
  private static final long WINDOW = Taking.WINDOW.toSeconds();

  private final OnCallWorld on = new OnCallWorld();

  /// Alerts of every name share a group.
  private static void start(OnCallWorld on, int members) {
    on.groupBy = "service";
    on.start(members);
  }

  private static Alert fire(OnCallWorld on, String name, String pod, String... more) {
    Labels labels =
        Labels.of("alertname", name, "pod", pod, "service", "shop", "severity", "warning");
    for (int i = 0; i < more.length; i += 2) {
      labels = labels.with(more[i], more[i + 1]);
    }
    Instant now = on.world.loop.now();
    var alert = new Alert(labels, Labels.EMPTY, now, now.plus(Duration.ofDays(1)), now, "", false);
    on.first().post(alert);
    return alert;
  }

  private static Responders responders(OnCallWorld on) {
    return on.members.getLast().pipeline.responders();
  }

  private static void take(OnCallWorld on, String by, List<Alert> alerts) {
    var _ =
        responders(on)
            .takenGroups()
            .take(alerts, by, "On it", Acknowledgements.STANDARD, Optional.empty());
  }

  /// Ana takes the group after a minute.
  private Alert taken() {
    start(on, 3);
    Alert first = fire(on, "Errors", "0");
    on.until(60);
    take(on, "ana", List.of(first));
    on.until(100);
    return first;
  }

  private static long firstSent(OnCallWorld on, String receiver, Alert alert) {
    return on.delivered.stream()
        .filter(each -> each.receiver().equals(receiver))
        .filter(
            each -> each.firing().stream().anyMatch(sent -> sent.labels().equals(alert.labels())))
        .mapToLong(OnCallWorld.Sent::second)
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  @Test
  void aLikeAlertIsSentAsNewAndEscalatesOnceTheWindowIsOver() {
    taken();
    Alert joining = fire(on, "Errors", "1");
    on.until(60 + WINDOW + 1_000);
    assertThat(on.sent()).containsExactly("30s ana", "330s ana", "1860s ana", "2760s ben");
    assertThat(firstSent(on, "ana", joining)).isEqualTo(330);
  }

  @Test
  void aJoiningAlertThatIsRefusedEscalatesLikeAnyOther() {
    taken();
    on.failing.put("ana", OnCallWorld.REFUSED);
    Alert joining = fire(on, "Errors", "1");
    on.until(1_300);
    assertThat(firstSent(on, "lead", joining)).isBetween(330L, 400L);
    assertThat(firstSent(on, "ben", joining)).isEqualTo(330 + 900);
    assertThat(on.first().pipeline.acks().of(joining)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aJoiningAlertIsCoveredOnlyOnceABackupWhoTookTheGroupHasIt(boolean isReached) {
    start(on, 3);
    Alert first = fire(on, "Errors", "0");
    on.until(1_000);
    take(on, "ben", List.of(first));
    if (!isReached) {
      on.failing.put("ben", OnCallWorld.REFUSED);
    }
    Alert joining = fire(on, "Errors", "1");
    on.until(1_400);
    assertThat(firstSent(on, "ben", joining))
        .isEqualTo(isReached ? firstSent(on, "ana", joining) : Long.MAX_VALUE);
    assertThat(firstSent(on, "ana", joining)).isLessThan(1_400);
    assertThat(on.first().pipeline.acks().of(joining).isPresent()).isEqualTo(isReached);
  }

  @Test
  void aReplacedPodThatInheritsItsTimerWakesNoBackup() {
    taken();
    Alert replaced = fire(on, "Errors", "1");
    on.until(1_400);
    on.resolve(replaced);
    Alert next = fire(on, "Errors", "2");
    on.until(1_800);
    assertThat(firstSent(on, "ana", next)).isEqualTo(1_530);
    assertThat(firstSent(on, "ben", next)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void notesOnLargeGroupsAreRefusedBeyondABudgetAndSmallOnesAreNot() {
    Alert first = taken();
    Notes notes = on.first().pipeline.responders().notes();
    on.members.stream().skip(1).forEach(World.Member::kill);
    List<Alert> group = Collections.nCopies(10_000, first);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 500; i++) {
                var _ = notes.add("large" + i, group, "bot", "Restarted");
                on.world.advance(1);
              }
            })
        .hasMessageContaining("already list 4000000 alerts");
    var _ = notes.add("small", List.of(first), "ana", "Failing over");
    on.world.advance(1);
    assertThat(notes.of(List.of(first))).hasSize(401).last().returns("ana", Note::by);
  }

  @ParameterizedTest
  @CsvSource({
    "alertname,DiskFull",
    "severity,critical",
    "severity,unheard-of",
    "team,database",
    "alertname,TocsinHeartbeatMissing"
  })
  void anotherKindEscalatesAndSaysWhoHasTheOthers(String label, String value) {
    Alert first = taken();
    var _ = responders(on).note(List.of(first), "ana", "Failing over");
    Alert other = fire(on, "Errors", "1", label, value);
    on.until(1_300);
    assertThat(firstSent(on, "ben", other)).isEqualTo(330 + 900);
    assertThat(on.delivered.getLast().firing().getFirst().annotations().toMap())
        .containsEntry(
            Notification.RESPONDERS, "ana has acknowledged 1 of the group's 2 alerts: On it")
        .containsEntry(Notification.NOTE, "ana: Failing over");
  }

  @ParameterizedTest
  @CsvSource({
    "uptime,event_sender,uptime,true",
    "Uptime,dedup_key,key,true",
    "DatasourceNoData,event_sender,grafana,true",
    "DatasourceError,event_sender,,true",
    "DiskFull,event_sender,grafana,false"
  })
  void anAlertWhoseNameSaysNothingEscalates(String name, String label, String value, boolean does) {
    start(on, 1);
    String[] labels = {"event_sender", "other", label, value == null ? "" : value};
    Alert first = fire(on, name, "0", labels);
    on.until(60);
    take(on, "ana", List.of(first));
    Alert other = fire(on, name, "1", labels);
    on.until(1_300);
    assertThat(firstSent(on, "ben", other)).isEqualTo(does ? 330 + 900 : Long.MAX_VALUE);
  }

  @Test
  void anAlertThatEscalatesOnAnotherRouteIsNotCovered() {
    on.steps.put("sms", List.of(OnCallWorld.to("boss", 60)));
    on.routes =
        List.of(
            OnCallWorld.route("sms", Matcher.equal("pod", "1"), "never"),
            OnCallWorld.route("pager", Matcher.equal("service", "shop")));
    on.world.timeIntervals = Map.of("never", List.of());
    taken();
    Alert joining = fire(on, "Errors", "1");
    on.until(1_300);
    assertThat(firstSent(on, "ben", joining)).isEqualTo(330 + 900);
  }

  @Test
  void aWithdrawalEndsTheAcknowledgementsOfThoseThatJoined() {
    Alert first = taken();
    Alert joining = fire(on, "Errors", "1");
    on.until(400);
    var _ = responders(on).takenGroups().withdraw(first, "ana");
    on.until(1_400);
    assertThat(firstSent(on, "ben", joining)).isEqualTo(400 + 900);
  }

  @Test
  void theNextIncidentOfTheGroupIsNotCovered() {
    on.resolve(taken());
    on.until(110);
    Alert next = fire(on, "Errors", "1");
    on.until(1_300);
    assertThat(firstSent(on, "ben", next)).isEqualTo(330 + 900);
  }

  @Test
  void anOverrideEndsTheCoverAndPagesTheNewPerson() {
    taken();
    Alert joining = fire(on, "Errors", "1");
    on.until(400);
    on.override("cy", "ana", 500, 5_000);
    on.until(600);
    assertThat(firstSent(on, "cy", joining)).isEqualTo(500);
  }

  @Test
  void aNoteKeepsTheGroupOpenForLaterAlerts() {
    Alert first = taken();
    on.until(1_500);
    var _ = responders(on).note(List.of(first), "ana", "Still here");
    on.until(2_000);
    Alert late = fire(on, "Errors", "1");
    on.until(5_000);
    assertThat(firstSent(on, "ben", late)).isEqualTo(1_500 + WINDOW + 900);
  }

  @Test
  void aColleagueGetsOnlyWhatNobodyHas() {
    Alert first = taken();
    Alert other = fire(on, "DiskFull", "1");
    on.until(110);
    take(on, "ben", List.of(first, other));
    Alert joining = fire(on, "Errors", "2");
    on.until(400);
    assertThat(Stream.of(first, other, joining))
        .map(alert -> on.first().pipeline.acks().of(alert).orElseThrow().by())
        .containsExactly("ana", "ben", "ana");
  }

  /// The same joins, acknowledgements, notes and handoffs, with and without taking the group.
  @ParameterizedTest
  @MethodSource("seeds")
  void aTakingDelaysALikeAlertByAtMostItsWindowAndNoOtherAlert(int seed) {
    Map<Labels, Long> plain = escalations(seed, false);
    Map<Labels, Long> taken = escalations(seed, true);
    assertThat(plain).isNotEmpty().doesNotContainValue(Long.MAX_VALUE);
    plain.forEach((alert, second) ->
        assertThat(taken.get(alert))
            .as("%s", alert)
            .isLessThanOrEqualTo(
                second
                    + (alert.get("alertname").equals("Errors")
                            && alert.get("severity").equals("warning")
                        ? WINDOW
                        : 0)));
  }

  static IntStream seeds() {
    return IntStream.range(0, 60);
  }

  /// When the boss is paged for each alert that nobody has acknowledged by name.
  private static Map<Labels, Long> escalations(int seed, boolean takes) {
    var random = new Random(seed);
    var on = new OnCallWorld();
    on.shift = Duration.ofSeconds(1_000 + random.nextInt(8_000));
    start(on, 1 + seed % 3);
    var named = new ArrayList<Alert>();
    var unnamed = new ArrayList<Alert>();
    for (int step = 0; step < 25; step++) {
      on.world.advance(1 + random.nextInt(400));
      String pod = "pod" + step;
      switch (step == 0 ? 0 : step == 24 ? 2 : random.nextInt(10)) {
        case 0 -> {
          Alert alert = fire(on, "Errors", pod);
          named.add(alert);
          on.world.advance(1);
          if (takes) {
            take(on, "ana", List.of(alert));
          } else {
            on.acknowledge(alert, Acknowledgements.STANDARD.toSeconds());
          }
        }
        case 1 -> responders(on).note(List.copyOf(named), "ana", "Still here");
        case 2 -> unnamed.add(fire(on, "DiskFull", pod));
        case 3 -> unnamed.add(fire(on, "Errors", pod, "severity", "critical"));
        case 4 -> on.override("cy", null, on.second() + 10, on.second() + 20 + random.nextInt(900));
        case 5, 6 -> {
          // A pod is replaced. How far the old one got is no longer compared.
          if (!unnamed.isEmpty()) {
            on.resolve(unnamed.remove(random.nextInt(unnamed.size())));
          }
          unnamed.add(fire(on, "Errors", pod));
          // Whether a later alert inherits the timer too depends on when the group is flushed.
          on.world.advance(301);
        }
        default -> unnamed.add(fire(on, "Errors", pod));
      }
    }
    on.world.advance(3 * WINDOW);
    return unnamed.stream()
        .collect(Collectors.toMap(Alert::labels, alert -> firstSent(on, "boss", alert)));
  }

  @Test
  void aPageByHandEscalatesThroughASilenceAndAReloadUntilItIsAnswered() {
    Alert first = taken();
    on.first().silence(Duration.ofDays(1), Matcher.equal("severity", "critical"));
    PagesByHand pages = on.first().pipeline.pages();
    var _ =
        pages.send(
            new PagesByHand.Request(
                "pager", "dev", "Is it up?", Optional.of(first), "", Optional.empty()));
    on.until(500);
    on.reload();
    on.until(1_100);
    on.acknowledge(on.delivered.getLast().firing().getFirst(), 3_600);
    on.until(9_000);
    assertThat(on.sent())
        .containsExactly(
            "30s ana", "101s ana", "1001s ben", "1121s ana resolved", "1121s ben resolved");
    assertThat(responders(on).notes().of(List.of(first)))
        .map(Note::words)
        .containsExactly("ana: Answered the page to pager.");
  }

  @Test
  void aSenderCannotChooseItsReceiver() {
    start(on, 1);
    fire(on, DirectAlerts.PAGE, "0", DirectAlerts.RECEIVER, "boss");
    on.until(100);
    assertThat(on.sent()).containsExactly("30s ana");
  }

  @Test
  void aHandoffSendsOneMessageIfSomethingAcknowledgedIsOpen() {
    on.shift = Duration.ofHours(1);
    on.steps.put("ben", List.of(OnCallWorld.to("boss", 60)));
    Alert first = taken();
    for (World.Member member : on.members) {
      BuiltInAlerts notices = member.pipeline.onCallHost().notices("");
      var schedules =
          new ScheduleNotices(
              member.replication,
              member.own,
              member.pipeline.onCallHost().rosters(),
              _ -> List.of(),
              notices);
      schedules.onHandoff((schedule, person) ->
          new Handoffs(member.pipeline, member.own::now).tell(schedule, person, notices));
      schedules.start();
    }
    var _ = responders(on).note(List.of(first), "ana", "Failing over");
    on.until(7_000);
    assertThat(on.delivered).map(OnCallWorld.Sent::receiver).containsExactly("ana", "ben");
    assertThat(on.delivered.getLast().firing().getFirst().annotations().get("description"))
        .isEqualTo(
            "Errors in shop (1 firing). ana has acknowledged this alert: On it. Note by ana:"
                + " Failing over");
    on.resolve(first);
    on.until(8_000);
    assertThat(on.delivered).map(OnCallWorld.Sent::receiver).doesNotContain("cy");
  }

  @Test
  void aHandoffBeforeTheFirstCheckOfAScheduleIsSeen() {
    on.shift = Duration.ofHours(1);
    start(on, 1);
    on.until(3_595);
    World.Member member = on.first();
    var schedules =
        new ScheduleNotices(
            member.replication,
            member.own,
            member.pipeline.onCallHost().rosters(),
            _ -> List.of(),
            member.pipeline.onCallHost().notices(""));
    var newcomers = new ArrayList<String>();
    schedules.onHandoff((_, person) -> newcomers.add(person.name()));
    schedules.start();
    on.until(3_700);
    assertThat(newcomers).containsExactly("ben");
  }

  @Test
  void aTakingAndItsNoteSurviveTheLossOfEveryProcess() {
    Alert first = taken();
    var _ = responders(on).note(List.of(first), "ana", "Failing over");
    on.until(110);
    on.members.forEach(World.Member::kill);
    on.members.clear();
    on.start(3);
    on.until(120);
    Alert joining = fire(on, "Errors", "1");
    on.until(400);
    assertThat(on.first().pipeline.acks().of(joining))
        .get()
        .returns(true, Acknowledgement::isJoined);
    assertThat(responders(on).notes().of(List.of(first))).hasSize(1);
  }
}
