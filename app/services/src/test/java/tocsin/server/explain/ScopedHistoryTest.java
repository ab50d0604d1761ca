package tocsin.server.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.history.DiskHistory;
import tocsin.history.Event;
import tocsin.history.Event.Kind;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.HistorySettings;
import tocsin.history.StoredEvent;
import tocsin.history.detail.Detail;
import tocsin.history.detail.KeptAlerts;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.reason.Reason;

/// A team sees of an event's detail only what its type shows to be safe, whatever its wording.
final class ScopedHistoryTest {
  private static final Labels OWN = Labels.of("alertname", "Down", "team", "shop");
  private static final Labels FOREIGN = Labels.of("alertname", "Secret", "team", "bank");
  private static final List<Fingerprint> ALONE = List.of(OWN.fingerprint());
  private static final List<Fingerprint> SHARED = List.of(FOREIGN.fingerprint(), OWN.fingerprint());
  private static final Instant AT = Instant.parse("2026-01-05T10:00:00Z");

  private @TempDir Path folder;

  private static Event event(Kind kind, List<Fingerprint> alerts, Detail detail) {
    return Event.of(AT, kind, alerts, "{}:{}", "pager/webhook[0]", detail);
  }

  /// What the shop sees of these events, which must say nothing about the bank's alert.
  private List<Event> visible(Event... events) throws IOException {
    try (var history =
        new DiskHistory(folder, HistorySettings.standalone(1 << 20), new PrometheusRegistry())) {
      Stream.of(OWN, FOREIGN)
          .forEach(alert -> history.add(Event.of(AT.minusSeconds(1), Kind.RECEIVED, alert, "")));
      Stream.of(events).forEach(history::add);
    }
    List<Event> visible =
        ScopedExplainSource.of(
                new HistoryOnly(EventStore.read(folder)), Optional.of(Scope.of("team", "shop")))
            .history()
            .oldest(EventQuery.ALL.since(AT))
            .map(StoredEvent::event)
            .toList();
    assertThat(visible).hasSameSizeAs(events);
    assertThat(visible.toString()).doesNotContain("Secret", FOREIGN.fingerprint().toString());
    return visible;
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void aDetailOfUnknownTypeIsNotShown(Kind kind) throws IOException {
    var detail = new Detail.Unknown("because of Secret");
    if (kind == Kind.EVENTS_LOST) {
      assertThat(visible(event(kind, List.of(), detail)))
          .extracting(Event::kind)
          .containsOnly(kind);
      return;
    }
    assertThat(
            visible(
                event(kind, ALONE, detail),
                event(kind, SHARED, detail),
                Event.of(AT, kind, OWN, "because of Secret")))
        .extracting(Event::alerts)
        .containsOnly(ALONE);
  }

  @Test
  void theCauseOfAFailureOfUnknownTypeIsNotShown() throws IOException {
    Event failure =
        event(Kind.FAILED, ALONE, new Detail.Unknown("Secret"))
            .with(new EventData.Failure("clientError", "Secret"));
    assertThat(visible(failure).getFirst().data().toString()).contains("clientError");
  }

  @Test
  void aRewordedAcknowledgementOfASharedGroupIsNotShown() throws IOException {
    var detail = new Detail.Quote("ada has taken over Secret");
    assertThat(visible(event(Kind.HELD, SHARED, detail)).getFirst().detail())
        .isEqualTo("in a group with alerts outside your scope");
  }

  @Test
  void anotherTeamsInhibitorIsNotNamed() throws IOException {
    assertThat(
            visible(
                event(
                    Kind.INHIBITED,
                    ALONE,
                    new Detail.Inhibited(List.of(FOREIGN.fingerprint()), false)),
                Event.of(
                    AT,
                    Kind.HELD,
                    OWN,
                    new Detail.IncidentSkipped(Reason.INHIBITED, "inhibited by Secret", "backlog")),
                event(
                    Kind.DELIVERED,
                    ALONE,
                    new Detail.Sent(
                        "ok",
                        false,
                        Optional.empty(),
                        "",
                        "inhibited by " + FOREIGN.fingerprint(),
                        0))))
        .extracting(Event::detail)
        .containsExactly(
            "by an alert outside your scope",
            "at the time, it was inhibited (backlog)",
            "ok; sent to close the incident, although muted");
  }

  @Test
  void aSharedNotificationKeepsItsOutcomeButNotItsReply() throws IOException {
    var truncated =
        new Detail.Sent("got Secret", false)
            .with(Optional.of(KeptAlerts.of(List.of(FOREIGN.fingerprint()), 2)));
    List<Event> visible =
        visible(
            event(Kind.DELIVERED, SHARED, truncated),
            event(Kind.FAILED, SHARED, new Detail.Failed("bad Secret", true, false))
                .with(new EventData.Failure("clientError", "bad Secret")));
    assertThat(Detail.Sent.leftOut(visible.getFirst().description(), OWN.fingerprint())).isTrue();
    assertThat(visible.getLast().description())
        .isEqualTo(
            new Detail.Failed(
                "clientError, in a group with alerts outside your scope", true, false));
  }

  @Test
  void whatIsSafeIsShownUnchanged() throws IOException {
    Event[] events = {
      event(Kind.DELIVERED, ALONE, new Detail.Sent("status 200", false)),
      event(Kind.RETRIED, ALONE, new Detail.Failed("status 503", false, false))
          .with(new EventData.Failure("serverError", "status 503")),
      event(Kind.HELD, ALONE, new Detail.Quote("acknowledged by ada")),
      event(Kind.INHIBITED, ALONE, new Detail.Inhibited(ALONE, false)),
      event(Kind.GROUPED, ALONE, new Detail.Grouped(AT))
    };
    assertThat(visible(events)).containsExactly(events);
  }
}
