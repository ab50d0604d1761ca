package tocsin.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import tocsin.history.Event.Kind;
import tocsin.history.detail.Detail;
import tocsin.history.detail.KeptAlerts;
import tocsin.incident.continuity.Continuity;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.reason.Reason;
import tocsin.replica.FieldWriter;

/// Events keep their typed details, and members of 0.1.0 to 0.3.0 can share a history with this
/// one.
final class EventCodecTest {
  private static final Instant AT = Instant.parse("2026-01-05T10:00:00.500Z");
  private static final Fingerprint ALERT = new Fingerprint(0xabc);
  private static final String ORIGIN =
      "found in a backlog, fired from 2026-01-05T09:00:00Z to 2026-01-05T09:01:00Z";

  /// @param released the text as those releases stored it, which must never be edited
  private record Case(Kind kind, String released, Detail detail) {
    Case(Kind kind, Detail detail) {
      this(kind, detail.text(), detail);
    }

    Event event() {
      return Event.of(AT, kind, List.of(ALERT), "g", "r", detail);
    }
  }

  private static final List<Case> CASES =
      List.of(
          new Case(Kind.RESOLVED, new Detail.Note("by its sender")),
          new Case(Kind.ACKNOWLEDGED, new Detail.Quote("by ada until 2026-01-05T11:00:00Z: mine")),
          new Case(Kind.GROUPED, "next flush 2026-01-05T10:00:00.500Z", new Detail.Grouped(AT)),
          new Case(
              Kind.EXPIRED, "not refreshed since 2026-01-05T10:00:00.500Z", new Detail.Expired(AT)),
          new Case(
              Kind.INHIBITED, "by 0000000000000abc", new Detail.Inhibited(List.of(ALERT), false)),
          new Case(Kind.SILENCED, "by a-1, b-2", new Detail.Silenced(List.of("a-1", "b-2"))),
          new Case(Kind.HELD, new Detail.Note("waiting for a preceding member to send it")),
          new Case(Kind.HELD, new Detail.Quote("acknowledged by ada until 2026-01-05T11:00:00Z")),
          new Case(Kind.HELD, new Detail.Unknown("something else about DatabaseDown")),
          new Case(
              Kind.HELD,
              new Detail.Held(
                  Reason.OUTBOX_DROPPED, "dropped from the outbox at 2026-01-05T10:00:00Z")),
          new Case(
              Kind.HELD,
              new Detail.Held(
                  Reason.INTEGRATION_REMOVED,
                  "the integration was removed from the configuration")),
          new Case(
              Kind.HELD,
              new Detail.Held(
                  Reason.MINORITY_HOLD,
                  "no majority of members is reachable; will send by"
                      + " 2026-01-05T10:00:00Z (minority_hold)")),
          new Case(Kind.HELD, "member b is sending it", new Detail.LeaseHeld("b")),
          new Case(
              Kind.HELD,
              "the incident stays open; muted or rerouted alerts still firing: 2",
              new Detail.IncidentOpen(2)),
          new Case(Kind.HELD, new Detail.Note("the alert is firing already (" + ORIGIN + ")")),
          new Case(
              Kind.HELD,
              "at the time, it was inhibited by X (" + ORIGIN + ")",
              new Detail.IncidentSkipped(
                  Reason.INHIBITED, "at the time, it was inhibited by X", ORIGIN)),
          new Case(
              Kind.HELD,
              "it ended within group_wait (" + ORIGIN + ")",
              new Detail.IncidentSkipped(
                  Reason.ENDED_BEFORE_FLUSH, "it ended within group_wait", ORIGIN)),
          new Case(
              Kind.CLAIMED,
              "first notification; lease held by member b",
              new Detail.Attempt(
                  Detail.Attempt.Trigger.FIRST, "first notification", Optional.of("b"))),
          new Case(
              Kind.DELIVERED,
              "shadow mode: recorded, not sent",
              new Detail.Sent("shadow mode: recorded, not sent", true)),
          new Case(
              Kind.DELIVERED,
              "status 200; max_alerts kept 1 of 3 alerts [kept 0000000000000abc];"
                  + " escalated: not acknowledged within 5m of notifying pager; sent"
                  + " to close the incident, although silenced by a-1; alerts that"
                  + " resolved before delivery: 2",
              new Detail.Sent(
                  "status 200",
                  false,
                  Optional.of(KeptAlerts.of(List.of(ALERT), 3)),
                  "not acknowledged within 5m of notifying pager",
                  "silenced by a-1",
                  2)),
          new Case(
              Kind.DELIVERED_BY_PEER,
              "by member b: 2 firing, 1 resolved",
              new Detail.SentByPeer("b", 2, 1)),
          new Case(
              Kind.RETRIED,
              new Detail.Failed("Shadow mode cannot follow Alertmanager: refused", false, true)),
          new Case(
              Kind.FAILED,
              new Detail.Failed(
                  "notify retry canceled due to unrecoverable error after 2" + " attempts: 401",
                  true,
                  false)));

  private static byte[] encoded(Event event) {
    var record = new FieldWriter(0);
    EventCodec.encode(event, record);
    return record.bytes();
  }

  /// The fields that 0.1.0 wrote, or in version 2 those of 0.2.0 and 0.3.0.
  private static FieldWriter released(int version, Kind kind, String text) {
    FieldWriter record = new FieldWriter(version).instant(AT).text(kind.word());
    record.number(1).fixed(ALERT.bits()).labels(Labels.EMPTY).text("g").text("r").text(text);
    return version == 1 ? record : record.number(0);
  }

  @Test
  void everyTypeOfDetailIsStored() {
    var all = new ArrayList<>(CASES);
    // No release wrote these without their type.
    for (Continuity.Evidence reason : Continuity.Evidence.values()) {
      all.add(new Case(Kind.UPDATED, new Detail.Refired(reason)));
    }
    assertThat(all)
        .<Class<?>>extracting(each -> each.detail().getClass())
        .contains(Detail.class.getPermittedSubclasses());
    for (Case each : all) {
      assertThat(EventCodec.decode(encoded(each.event()), each.kind())).isEqualTo(each.event());
    }
  }

  @Test
  void aRecordStartsWithWhatAReleasedMemberReads() {
    for (Case each : CASES) {
      assertThat(encoded(each.event()))
          .startsWith(released(2, each.kind(), each.released()).bytes());
    }
  }

  @Test
  void aReleasedRecordKeepsItsTextAndGetsItsDetail() {
    for (int version = 1; version <= 2; version++) {
      for (Case each : CASES) {
        Event event =
            EventCodec.decode(released(version, each.kind(), each.released()).bytes(), each.kind());
        assertThat(event.detail()).isEqualTo(each.released());
        assertThat(event.description()).isEqualTo(each.detail());
      }
    }
  }

  @Test
  void theTextOfALaterTypeIsNotInterpreted() {
    String text = "by 0000000000000abc";
    byte[] record =
        released(2, Kind.INHIBITED, text).number(text.length()).number(99).text("more").bytes();
    assertThat(EventCodec.decode(record, Kind.INHIBITED).description())
        .isEqualTo(new Detail.Unknown(text));
  }

  @Test
  void theCountOfUnlistedAlertsIsNoPartOfTheDetail() {
    List<Fingerprint> many =
        LongStream.rangeClosed(0, Event.MAX_ALERTS).mapToObj(Fingerprint::new).toList();
    Event event = Event.of(AT, Kind.HELD, many, "g", "r", new Detail.Note("waiting"));
    assertThat(EventCodec.decode(encoded(event), Kind.HELD).description())
        .isEqualTo(new Detail.Note("waiting"));
    byte[] old = released(2, Kind.GROUPED, "next flush " + AT + " (and 1 more alerts)").bytes();
    assertThat(EventCodec.decode(old, Kind.GROUPED).description())
        .isEqualTo(new Detail.Grouped(AT));
  }
}
