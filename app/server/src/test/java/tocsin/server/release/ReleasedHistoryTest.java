package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.detail.Detail;
import tocsin.history.detail.KeptAlerts;
import tocsin.labels.Labels;
import tocsin.reason.Reason;
import tocsin.silence.SilenceSchema;

/// The history of a release keeps its typed details, which decide what a team may see of an event.
@ParameterizedClass
@EnumSource(Recording.class)
final class ReleasedHistoryTest {
  @Parameter private Recording recording;
  @TempDir private Path folder;
  private DataFixture fixture;
  private EventStore history;

  @Test
  void attemptsOfTwoMembersKeepTheirDetails() throws IOException {
    open("-history");
    String silence = silenceOf("Open");
    var kept =
        new KeptAlerts(1, 2, List.of(Labels.of("alertname", "Truncated", "n", "1").fingerprint()));

    assertThat(details(Event.Kind.RESOLVED)).containsOnly(new Detail.Note("by its sender"));
    assertThat(details(Event.Kind.SILENCE)).containsOnly(new Detail.Quote("ann (maintenance)"));
    assertThat(details(Event.Kind.SILENCED)).containsOnly(new Detail.Silenced(List.of(silence)));
    assertThat(details(Event.Kind.GROUPED))
        .map(each -> fixture.second(((Detail.Grouped) each).nextFlush()))
        .isEqualTo(
            recording.byRelease(
                List.of(2, 5, 9, 9, 11, 17),
                List.of(3, 4, 8, 8, 10, 16),
                List.of(2, 4, 8, 8, 11, 17),
                List.of(2, 3, 7, 7, 9, 16),
                List.of(2, 4, 8, 8, 10, 16),
                List.of(2, 4, 8, 8, 10, 17)));
    assertThat(details(Event.Kind.EXPIRED))
        .map(each -> fixture.second(((Detail.Expired) each).lastRefresh()))
        .containsExactly(recording.byRelease(3, 2, 2, 1, 2, 2));
    assertThat(details(Event.Kind.HELD))
        .contains(new Detail.LeaseHeld("peer"), new Detail.IncidentOpen(1));
    assertThat(details(Event.Kind.CLAIMED))
        .contains(
            new Detail.Attempt(
                Detail.Attempt.Trigger.NEW_ALERTS, "new alerts added", Optional.empty()));
    assertThat(details(Event.Kind.DELIVERED_BY_PEER))
        .contains(new Detail.SentByPeer("peer", 2, 0), new Detail.SentByPeer("peer", 0, 1));
    assertThat(details(Event.Kind.DELIVERED))
        .containsOnly(
            new Detail.Sent("status 200", false),
            new Detail.Sent("status 200", false, Optional.of(kept), "", "", 0),
            new Detail.Sent(
                "status 200", false, Optional.empty(), "", "silenced by " + silence, 0));
    assertThat(details(Event.Kind.FAILED))
        .contains(
            new Detail.Failed(
                "notify retry canceled due to unrecoverable error after 1 attempts:"
                    + " unexpected status code 400",
                true,
                false));
  }

  @Test
  void aShadowNotificationAndARetryKeepTheirDetails() throws IOException {
    open("");

    assertThat(details(Event.Kind.DELIVERED))
        .contains(new Detail.Sent("shadow mode: recorded, not sent", true));
    assertThat(details(Event.Kind.RETRIED))
        .containsExactly(new Detail.Failed("unexpected status code 429", false, false));
  }

  @Test
  void escalationsAndCallsKeepTheirDetails() throws IOException {
    open("-on-call");

    assertThat(details(Event.Kind.DELIVERED))
        .contains(
            new Detail.Sent(
                "status 200",
                false,
                Optional.empty(),
                "ben is on call for database by an override",
                "",
                0));
    assertThat(details(Event.Kind.HELD))
        .contains(new Detail.Held(Reason.SENT, "the alarm was cancelled"));
    // Both are polled at once.
    assertThat(details(Event.Kind.FAILED))
        .containsExactlyInAnyOrder(
            new Detail.Held(Reason.NOT_ANSWERED, "the call was not answered (busy)"),
            new Detail.Held(Reason.NOT_DELIVERED, "the SMS was not delivered (undelivered)"));
  }

  @Test
  void inhibitedAndSkippedIncidentsKeepTheirDetails() throws IOException {
    open("-lag");
    Instant start = fixture.origin().plusSeconds(recording.byRelease(21, 20, 21, 20, 20, 20));

    assertThat(details(Event.Kind.INHIBITED))
        .contains(
            new Detail.Inhibited(
                List.of(Labels.of("alertname", "FirstSource").fingerprint()), false));
    assertThat(details(Event.Kind.HELD))
        .contains(
            new Detail.IncidentSkipped(
                Reason.SILENCED,
                "at the time, it was silenced by " + silenceOf("Skipped"),
                "found in a backlog, fired from %s to %s".formatted(start, start.plusSeconds(10))));
  }

  private void open(String suffix) throws IOException {
    fixture = recording.extract(suffix, folder);
    history = EventStore.read(fixture.data().resolve("history"));
    assertThat(history.gaps(fixture.origin())).isEmpty();
    assertThat(history.oldest(EventQuery.ALL))
        .noneMatch(each -> each.event().description() instanceof Detail.Unknown);
  }

  private List<Detail> details(Event.Kind kind) {
    return history
        .oldest(EventQuery.ALL.kinds(kind::equals))
        .map(each -> Detail.of(each.event().description()))
        .toList();
  }

  private String silenceOf(String alert) throws IOException {
    return fixture.entries(SilenceSchema.of(Duration.ZERO)).values().stream()
        .filter(each -> each.matchers().getFirst().value().equals(alert))
        .findFirst()
        .orElseThrow()
        .id();
  }
}
