package tocsin.server.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.history.DiskHistory;
import tocsin.history.Event;
import tocsin.history.Event.Kind;
import tocsin.history.EventData;
import tocsin.history.EventStore;
import tocsin.history.HistorySettings;
import tocsin.history.Rejection;
import tocsin.history.detail.Detail;
import tocsin.history.detail.KeptAlerts;
import tocsin.labels.Labels;
import tocsin.reason.Description;
import tocsin.reason.Reason;
import tocsin.server.explain.path.PathTracer;

/// The history alone gives the reason for an alert that has ended, or for a past time.
final class PastReasonsTest {
  private static final Labels ALERT = Labels.of("alertname", "Down");
  private static final String PAGER = "pager/webhook[0]";
  private static final Event RECEIVED = Event.of(at(0), Kind.RECEIVED, ALERT, "");
  private static final Event GROUPED =
      inGroup(0, Kind.GROUPED, "pager", new Detail.Grouped(at(30)));
  private static final Event RECORDED =
      inGroup(30, Kind.DELIVERED, PAGER, new Detail.Sent("recorded", true))
          .with(new EventData.Sent(1));
  private static final Event SENT =
      inGroup(30, Kind.DELIVERED, PAGER, new Detail.Sent("status 200", false))
          .with(new EventData.Sent(1));

  private @TempDir Path folder;

  private static Instant at(int seconds) {
    return TestSamples.NOW.plusSeconds(seconds);
  }

  private static Event inGroup(int seconds, Kind kind, String receiver, Description detail) {
    return Event.of(at(seconds), kind, List.of(ALERT.fingerprint()), "{}:{}", receiver, detail);
  }

  private static Event resolved(int seconds) {
    return Event.of(at(seconds), Kind.RESOLVED, ALERT, "");
  }

  private static Event rejected(int seconds) {
    return new Rejection(at(seconds), Reason.ALERT_TOO_LARGE, ALERT, true, "too large").event();
  }

  private Cause cause(int seconds, Event... events) throws IOException {
    var names =
        new EventNames(
            new HistoryOnly(EventStore.read(folder)), List.of(events), _ -> Optional.empty());
    return new PastState(
            ALERT.fingerprint(),
            List.of(events),
            names,
            new PastState.Routing(List.of(), _ -> false, true),
            at(seconds))
        .cause();
  }

  private Reason reason(Event... events) throws IOException {
    return cause(60, events).reason();
  }

  @Test
  void anAlertWithoutAnAttemptHasItsOwnReason() throws IOException {
    assertThat(cause(10, RECEIVED, GROUPED).reason()).isEqualTo(Reason.GROUP_WAIT);
    assertThat(reason(RECEIVED, GROUPED)).isEqualTo(Reason.QUEUED);
    assertThat(reason(RECEIVED)).isEqualTo(Reason.GROUP_LIMIT);
    assertThat(reason(RECEIVED, GROUPED, resolved(10))).isEqualTo(Reason.ENDED_BEFORE_FLUSH);
    assertThat(reason(resolved(0), GROUPED)).isEqualTo(Reason.POSTED_ENDED);
    assertThat(reason(RECEIVED, GROUPED, resolved(50))).isEqualTo(Reason.UNKNOWN);
  }

  @Test
  void aResolvedNotificationDoesNotHideWhyNoFiringOneWasSent() throws IOException {
    assertThat(cause(60, RECEIVED, GROUPED, resolved(10), SENT.with(new EventData.Sent(0))).text())
        .startsWith("Not sent: it ended before its group's flush")
        .contains("resolved notification sent to pager");
  }

  @Test
  void aLaterOccurrenceThatWasPostedEndedDoesNotInheritANotification() throws IOException {
    Event again = resolved(50).with(new EventData.Lifetime(at(45), Optional.empty(), false));
    Event repeated = resolved(50).with(new EventData.Lifetime(at(0), Optional.empty(), false));
    assertThat(reason(RECEIVED, GROUPED, SENT, resolved(40), again)).isEqualTo(Reason.POSTED_ENDED);
    assertThat(reason(RECEIVED, GROUPED, SENT, resolved(40), repeated)).isEqualTo(Reason.SENT);
  }

  @Test
  void anAlertThatMaxAlertsLeftOutWasNotSentUnlessEarlier() throws IOException {
    Event without =
        inGroup(
                35,
                Kind.DELIVERED,
                PAGER,
                new Detail.Sent("", false)
                    .with(Optional.of(KeptAlerts.of(List.of(Labels.EMPTY.fingerprint()), 2))))
            .with(SENT.data());
    assertThat(reason(RECEIVED, GROUPED, without)).isEqualTo(Reason.TRUNCATED);
    assertThat(reason(RECEIVED, GROUPED, SENT, without)).isEqualTo(Reason.SENT);
  }

  @Test
  void severalAlertsAreCountedByOutcome() {
    Cause early = new Cause(Reason.SENT, "Sent at " + at(0));
    Cause late = new Cause(Reason.SENT, "Sent at " + at(1));
    assertThat(summary(early, late, late)).isEqualTo(early.text() + " (all 3 alerts)");
    assertThat(summary(early, new Cause(Reason.SENT, "Sent elsewhere")))
        .startsWith("All 2 alerts sent; Down: sent at");
    assertThat(summary(early, late, new Cause(Reason.INHIBITED, "Not sent: inhibited by X")))
        .isEqualTo("3 alerts: 2 sent and 1 inhibited (not sent: inhibited by X)");
  }

  private static String summary(Cause... causes) {
    List<AlertReport> alerts =
        Stream.of(causes)
            .map(each ->
                new AlertReport(
                    ALERT.fingerprint(),
                    ALERT,
                    "firing",
                    each.reason(),
                    each.text(),
                    Optional.empty(),
                    List.of(),
                    false,
                    PathTracer.Trace.NONE))
            .toList();
    return new ExplainReport(
            at(0),
            List.of(),
            alerts,
            0,
            Optional.empty(),
            Optional.empty(),
            false,
            List.of(),
            List.of(),
            List.of())
        .verdict();
  }

  @Test
  void mutingAndHoldsAreTyped() throws IOException {
    Map<Event, Reason> expected =
        Map.of(
            inGroup(30, Kind.SILENCED, "pager", new Detail.Silenced(List.of("x"))), Reason.SILENCED,
            inGroup(30, Kind.INHIBITED, "pager", new Detail.Inhibited(List.of(), true)),
                Reason.INHIBITED,
            inGroup(30, Kind.TIME_MUTED, "pager", new Detail.Note("by x")), Reason.TIME_MUTED,
            inGroup(
                    30,
                    Kind.CLAIMED,
                    PAGER,
                    new Detail.Attempt(Detail.Attempt.Trigger.FIRST, "", Optional.empty())),
                Reason.SENDING,
            inGroup(30, Kind.HELD, PAGER, new Detail.Held(Reason.INTEGRATION_REMOVED, "x")),
                Reason.INTEGRATION_REMOVED,
            inGroup(30, Kind.HELD, PAGER, new Detail.Held(Reason.OUTBOX_DROPPED, "x")),
                Reason.OUTBOX_DROPPED,
            inGroup(30, Kind.HELD, PAGER, new Detail.Held(Reason.MINORITY_HOLD, "x")),
                Reason.MINORITY_HOLD);
    for (var each : expected.entrySet()) {
      assertThat(reason(RECEIVED, GROUPED, each.getKey())).isEqualTo(each.getValue());
    }
  }

  @Test
  void wordingDecidesNothing() throws IOException {
    Event reply =
        inGroup(30, Kind.DELIVERED, PAGER, new Detail.Sent("shadow mode [kept 0]", false));
    assertThat(reason(RECEIVED, GROUPED, reply)).isEqualTo(Reason.SENT);
    Event rejected = inGroup(30, Kind.FAILED, PAGER, new Detail.Failed("no", true, false));
    assertThat(reason(RECEIVED, GROUPED, rejected)).isEqualTo(Reason.DELIVERY_REJECTED);
    Event skipped =
        Event.of(
            at(10),
            Kind.HELD,
            ALERT,
            new Detail.IncidentSkipped(Reason.ENDED_BEFORE_FLUSH, "too short", "a backlog"));
    assertThat(reason(resolved(10), skipped)).isEqualTo(Reason.ENDED_BEFORE_FLUSH);
  }

  @Test
  void aRejectionDecidesUnlessTheAlertFires() throws IOException {
    assertThat(reason(rejected(0))).isEqualTo(Reason.ALERT_TOO_LARGE);
    assertThat(reason(rejected(0), RECEIVED, GROUPED, SENT)).isEqualTo(Reason.SENT);
    assertThat(reason(RECEIVED, GROUPED, SENT, resolved(40), rejected(50)))
        .isEqualTo(Reason.ALERT_TOO_LARGE);
    assertThat(cause(60, RECEIVED, GROUPED, SENT, rejected(50)).text())
        .startsWith("Sent to pager")
        .contains("an update was rejected");
  }

  @Test
  void whatShadowModeRecordedCountsNowhereAsSent() throws Exception {
    assertThat(reason(RECEIVED, GROUPED, RECORDED, resolved(40))).isEqualTo(Reason.SHADOW_RECORDED);
    try (var history =
        new DiskHistory(folder, HistorySettings.standalone(1 << 20), new PrometheusRegistry())) {
      Event copy =
          inGroup(30, Kind.DELIVERED, "pager/webhook[1]", RECORDED.description())
              .with(RECORDED.data());
      List.of(RECEIVED, RECORDED, copy).forEach(history::add);
    }
    EventStore store = EventStore.read(folder);
    assertThat(store.deliveries().of(PAGER)).isEmpty();
    NoiseReport noise =
        NoiseAnalysis.report(
            new HistoryOnly(store), new Parameters(Map.of(), _ -> List.of(), at(60)));
    assertThat(noise.receivers()).isEmpty();
    assertThat(noise.warnings())
        .contains("Notifications that shadow mode only recorded are not counted: 1");
  }

  @ParameterizedTest
  @CsvSource({"true,0", "false,1"})
  void theNoiseReportCountsWhatNobodyAcknowledged(boolean acknowledges, int expected)
      throws Exception {
    try (var history =
        new DiskHistory(folder, HistorySettings.standalone(1 << 20), new PrometheusRegistry())) {
      history.add(RECEIVED);
      history.add(
          inGroup(30, Kind.DELIVERED, "pager/webhook[0]", new Detail.Note("ok"))
              .with(new EventData.Sent(1)));
      if (acknowledges) {
        history.add(inGroup(40, Kind.ACKNOWLEDGED, "", new Detail.Quote("by ana")));
      }
    }
    var source = new HistoryOnly(EventStore.read(folder));
    assertThat(
            NoiseAnalysis.report(source, new Parameters(Map.of(), _ -> List.of(), at(60)))
                .unacknowledged())
        .isEqualTo(expected);
  }
}
