package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.incident.IncidentSchema;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.oncall.AnnouncedSchema;
import tocsin.oncall.CalendarEvent;
import tocsin.oncall.CalendarSchema;
import tocsin.oncall.FetchSchema;
import tocsin.oncall.HeartbeatSchema;
import tocsin.oncall.OverrideSchema;
import tocsin.oncall.Rosters;
import tocsin.oncall.Shift;
import tocsin.oncall.ShiftOverride;
import tocsin.outbox.IntegrationId;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.ReceiptSchema;
import tocsin.receipt.Replies;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.HistorySchema;
import tocsin.server.configs.Tenant;

/// The schedules, heartbeats, receipts and escalations that a release left are read and continued.
/// [OnCallFixtureGenerator] has their story. Times are seconds from the fixture's origin.
@ParameterizedClass
@EnumSource(Recording.class)
final class ReleasedOnCallTest {
  private static final Duration DOWNTIME = Duration.ofMinutes(1);
  private static final Fingerprint NETWORK = Labels.of("alertname", "Network").fingerprint();

  /// Shared by the tests, which change none of its maps.
  private static DataFixture fixture;

  private final Recording recording;
  private final int configured;
  private final int firstFlush;
  private final int pinged;

  ReleasedOnCallTest(Recording recording) {
    this.recording = recording;
    this.configured = recording.byRelease(2, 1, 2, 1, 2, 2);
    this.firstFlush = recording.byRelease(4, 2, 4, 2, 3, 4);
    this.pinged = recording.byRelease(11, 8, 11, 8, 9, 9);
  }

  @BeforeParameterizedClassInvocation
  static void extract(Recording recording, @TempDir Path folder) throws IOException {
    fixture = recording.extract("-on-call", folder);
  }

  @Test
  void oneOverrideAppliesAndAnotherIsDeleted() throws IOException {
    int overridden = recording.byRelease(2, 1, 2, 1, 1, 2);
    assertThat(fixture.entries(OverrideSchema.MAP))
        .hasSize(2)
        .allSatisfy((id, each) -> {
          assertThat(List.of(each.id(), each.schedule(), each.createdBy(), each.comment()))
              .containsExactly(id, "database", "ana", "in Zürich");
          assertThat(List.of(each.createdAt(), each.startsAt(), each.endsAt()))
              .map(fixture::second)
              .containsExactly(overridden, overridden, 480);
        })
        .extractingByKeys(
            recording.byRelease(
                "33ef45fa-ff59-4b05-846d-765b36fb25f0",
                "5e861e57-7644-4a6f-b8e5-aa04a632ad52",
                "18bedcfd-7f55-41b8-ac0a-6f5fdde79fdb",
                "1ff7cf0d-325b-4777-b92f-da835ea48a7f",
                "ccc3c892-705f-4a0b-9bad-bf0fe527adca",
                "0fdeee1b-e693-4ece-a43b-227a64f96781"),
            recording.byRelease(
                "a4bf56b9-8276-4311-9ade-6eabbf9da68c",
                "3b1a1db7-1875-4dda-bbbc-92059f6efedd",
                "cc6e5eac-e8e6-4eb8-ad22-7e9ad71f50f5",
                "74a68805-0733-40cb-8004-d7bb3356a75a",
                "c1385b39-9ae8-4879-bbf1-80adf1121a7b",
                "32135aa7-19b8-4151-8d18-36cf29eedfa3"))
        .extracting(
            ShiftOverride::add,
            ShiftOverride::remove,
            each -> each.deletedAt().map(fixture::second))
        .containsExactly(
            tuple(Optional.of("ben"), Optional.of("ana"), Optional.empty()),
            tuple(Optional.of("dee"), Optional.empty(), Optional.of(overridden)));
  }

  @Test
  void calendarsHaveTheirEventsAndWarnings() throws IOException {
    String skipped =
        recording.byRelease(
            "20270101T063833Z",
            "20270102T025237Z",
            "20270104T073415Z",
            "20270105T203627Z",
            "20270108T232331Z",
            "20270110T054235Z");
    String unsupported =
        recording.compareTo(Recording.DIRECTORY_0_9_0) < 0 ? "RANGE" : "RANGE=THISANDPRIOR";
    var content =
        new CalendarSchema.Content(
            Instant.parse(
                recording.byRelease(
                    "2028-01-03T00:00:00Z",
                    "2028-01-04T00:00:00Z",
                    "2028-01-06T00:00:00Z",
                    "2028-01-07T00:00:00Z",
                    "2028-01-10T00:00:00Z",
                    "2028-01-12T00:00:00Z")),
            List.of(
                new CalendarEvent(at(-3600), at(600), "cy", List.of()),
                new CalendarEvent(at(600), at(7200), "Zürich", List.of("dee@example.org"))),
            List.of(
                "\"ana\" at %s was skipped: EXRULE and %s are not supported"
                    .formatted(skipped, unsupported)));
    assertThat(fixture.entries(CalendarSchema.MAP))
        .containsOnly(entry("network", content), entry("storage", content));
  }

  @Test
  void oneCalendarWasFetchedAndAnotherIsFailing() throws IOException {
    Map<String, FetchSchema.Fetch> fetches = fixture.entries(FetchSchema.MAP);
    assertThat(fetches).containsOnlyKeys("network", "storage");
    assertThat(fetches.get("storage"))
        .extracting(
            each -> fixture.second(each.at()),
            FetchSchema.Fetch::settings,
            FetchSchema.Fetch::failure)
        .containsExactly(
            recording.byRelease(3, 2, 3, 2, 2, 3),
            recording.byRelease(
                -799149250, 1330546419, -149212548, 207024796, 781141384, -1640357859),
            Optional.empty());
    assertThat(fetches.get("network").failure().orElseThrow())
        .extracting(each -> fixture.second(each.since()), FetchSchema.Failure::error)
        .containsExactly(
            recording.byRelease(13, 12, 13, 12, 13, 13), "the server responded with status 503");
  }

  @Test
  void everyScheduleWasAnnounced() throws IOException {
    int checked = recording.byRelease(16, 15, 16, 15, 16, 16);
    assertThat(fixture.entries(AnnouncedSchema.MAP))
        .hasSize(4)
        .extractingByKeys("database", "network", "storage", "bank/vault")
        .extracting(AnnouncedSchema.Entry::people, each -> fixture.second(each.at()))
        .containsExactly(
            tuple(Set.of("ben"), checked),
            tuple(Set.of("cy"), checked),
            tuple(Set.of("cy"), checked),
            tuple(Set.of("eve"), recording.byRelease(16, 15, 16, 15, 3, 4)));
  }

  @Test
  void heartbeatsHaveTheirStartsAndPings() throws IOException {
    assertThat(fixture.entries(HeartbeatSchema.MAP))
        .hasSize(3)
        .extractingByKeys("pinged", "waiting", "missing")
        .extracting(
            each -> fixture.second(each.since()),
            each -> each.lastPing().map(fixture::second),
            each -> fixture.second(each.confirmedAt()))
        .containsExactly(
            tuple(configured, Optional.of(pinged), pinged),
            tuple(configured, Optional.empty(), configured),
            tuple(configured, Optional.empty(), configured));
  }

  /// A state is stored as its position in the enum.
  @Test
  void receiptsHaveEveryState() throws IOException {
    Map<String, Receipt> receipts = fixture.entries(ReceiptSchema.MAP);
    assertThat(receipts).allSatisfy((key, each) -> assertThat(each.key()).isEqualTo(key));
    assertThat(receipts.values())
        .extracting(Receipt::key, Receipt::state)
        .containsExactlyInAnyOrder(
            tuple("cy-call/twilio[0] ringing", Receipt.State.OPEN),
            tuple("phones/pushover[0] refused", Receipt.State.UNKNOWN),
            tuple("alarm/pushover[0] cancelled", Receipt.State.CANCELLED),
            tuple("phones/twilio[0] completed", Receipt.State.REACHED),
            tuple("phones/twilio[2] undelivered", Receipt.State.NOT_DELIVERED),
            tuple("phones/twilio[1] busy", Receipt.State.NOT_ANSWERED),
            tuple("phones/pushover[1] answered", Receipt.State.ACKNOWLEDGED));
    assertThat(receipts.get("phones/twilio[1] busy").text())
        .isEqualTo("the call was not answered (busy)");
    Receipt open = receipts.get("cy-call/twilio[0] ringing");
    assertThat(open.sender()).isEqualTo("fixture");
    assertThat(List.of(open.newestStart(), open.at()))
        .map(fixture::second)
        .containsExactly(firstFlush, recording.byRelease(5, 2, 4, 2, 3, 4));
    assertThat(open.groups())
        .containsOnly(entry("{}/{alertname=\"Network\"}:{alertname=\"Network\"}", Set.of(NETWORK)));
  }

  @Test
  void twoEscalationsAreUnderWay() throws IOException {
    assertThat(fixture.entries(IncidentSchema.of(Duration.ofDays(5))).values())
        .flatExtracting(each -> each.since().entrySet())
        .extracting(Map.Entry::getKey, each -> fixture.second(each.getValue()))
        .containsExactlyInAnyOrder(
            tuple(NETWORK, firstFlush),
            tuple(Labels.of("alertname", "Database").fingerprint(), firstFlush));
  }

  @Test
  void aTenantHasItsOnCallConfiguration() throws IOException {
    var documents = fixture.entries(HistorySchema.MAP);
    assertThat(documents.get(DocumentKey.onCall(new Tenant("bank"))).content().map(Content::text))
        .contains(OnCallFixtureGenerator.TENANT_ON_CALL);
  }

  @Test
  void theOverrideAndTheStoredCalendarDecideWhoIsOnCall() throws Exception {
    try (ResumedMember member = resume("fixture", DOWNTIME)) {
      member.run(Map.of(), 120);

      Rosters rosters = member.pipeline().onCallHost().rosters();
      assertThat(rosters.get("database").orElseThrow().shifts(at(120), at(900)))
          .containsExactly(
              new Shift("ben", at(120), at(480), Shift.Source.OVERRIDE),
              new Shift("ana", at(480), at(900), Shift.Source.ROTATION));
      assertThat(rosters.get("network").orElseThrow().shifts(at(120), at(900)))
          .containsExactly(
              new Shift("cy", at(120), at(600), Shift.Source.CALENDAR),
              new Shift("dee", at(600), at(900), Shift.Source.CALENDAR));
    }
  }

  /// A copied or restored directory gets a new name. Heartbeats are checked every second and wait
  /// one more for peers, and schedules are checked every 15 s.
  @ParameterizedTest
  @ValueSource(strings = {"fixture", "restored"})
  void stepsHandoffsAndHeartbeatsComeOnTimeAndNothingIsRepeated(String name) throws Exception {
    try (ResumedMember member = resume(name, DOWNTIME)) {
      member.run(Map.of(), 660);

      assertThat(afterMissedCall(member))
          .extracting(ReleasedOnCallTest::describe, each -> fixture.second(each.now()))
          .containsExactly(
              tuple("lead: Database", firstFlush + 300),
              tuple("pager: TocsinHeartbeatMissing pinged", pinged + 420 + 2),
              tuple("ana: Database", 480),
              tuple("pager: TocsinHeartbeatMissing waiting", configured + 540 + 2),
              tuple("dee: Network", 600),
              tuple(
                  "pager: TocsinOnCallChanged", recording.byRelease(604, 603, 604, 604, 604, 605)));
    }
  }

  @Test
  void aHandoffDuringTheDowntimeIsAnnounced() throws Exception {
    try (ResumedMember member = resume("fixture", Duration.ofMinutes(10))) {
      member.run(Map.of(), 700);

      assertThat(member.notifications())
          .flatExtracting(Notification::alerts)
          .filteredOn(alert -> alert.name().equals("TocsinOnCallChanged"))
          .extracting(alert -> alert.annotations().get("summary"))
          .containsExactly("On call for network: dee, after cy");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"fixture", "restored"})
  void theOpenCallIsPolledAndItsFailureBringsTheNextStepForward(String name) throws Exception {
    try (ResumedMember member = resume(name, DOWNTIME)) {
      member.report("ringing", new FollowUp.Ended(Receipt.State.NOT_ANSWERED, "no answer"));
      member.run(Map.of(), 150);

      assertThat(afterMissedCall(member))
          .map(ReleasedOnCallTest::describe)
          .containsExactly("cy: Network");
    }
  }

  @Test
  void aKeyPressInTheOpenCallStopsItsEscalation() throws Exception {
    try (ResumedMember member = resume("fixture", DOWNTIME)) {
      var reply =
          member
              .pipeline()
              .replies()
              .acknowledge(Set.of(new IntegrationId("cy-call", "twilio", 0)), "ringing", "");
      member.run(Map.of(), 660);

      assertThat(reply).isCompletedWithValue(Replies.Result.ACKNOWLEDGED);
      assertThat(member.pages("Network")).isEmpty();
    }
  }

  /// From 0.8.0 on, a missed call to a route's receiver is stored as undelivered, so the first
  /// flush repeats it. Returns the notifications after that one.
  private List<Notification> afterMissedCall(ResumedMember member) {
    List<Notification> all = member.notifications();
    if (recording.compareTo(Recording.DIRECTORY_0_8_0) < 0) {
      return all;
    }
    assertThat(describe(all.getFirst())).isEqualTo("phones: Phones");
    return all.subList(1, all.size());
  }

  private static ResumedMember resume(String name, Duration downtime) throws IOException {
    return new ResumedMember(
        name,
        fixture,
        downtime,
        OnCallFixtureGenerator.ALERTMANAGER,
        OnCallFixtureGenerator.TOCSIN,
        "groups: []");
  }

  private static String describe(Notification notification) {
    Labels group = notification.groupLabels();
    return "%s: %s %s"
            .formatted(notification.receiver(), group.get("alertname"), group.get("heartbeat"))
            .strip()
        + (notification.isFiring() ? "" : ", resolved");
  }

  private static Instant at(int second) {
    return fixture.origin().plusSeconds(second);
  }
}
