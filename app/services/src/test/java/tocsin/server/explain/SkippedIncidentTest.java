package tocsin.server.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.history.Event;
import tocsin.history.EventStore;
import tocsin.labels.Labels;

/// The history explains an incident from a backlog that was not notified.
final class SkippedIncidentTest {
  private static final Labels ALERT = Labels.of("alertname", "HostDown");
  private static final Event RECEIVED = Event.of(Instant.EPOCH, Event.Kind.RECEIVED, ALERT, "");
  private static final Event RESOLVED = Event.of(Instant.EPOCH, Event.Kind.RESOLVED, ALERT, "");
  private static final Event SKIPPED =
      Event.of(Instant.EPOCH, Event.Kind.HELD, ALERT, "it ended within group_wait");

  private @TempDir Path folder;

  @Test
  void itsReasonIsTheVerdict() throws IOException {
    assertThat(verdict(RESOLVED, SKIPPED)).startsWith("Not sent: it ended within group_wait");
  }

  @Test
  void itDoesNotChangeTheVerdictOfAFiringAlert() throws IOException {
    assertThat(verdict(RECEIVED, SKIPPED)).isEqualTo(verdict(RECEIVED));
  }

  @Test
  void theTimelineKeepsItWhenTheAlertFiresAgain() {
    List<EventLine> lines =
        Stream.of(SKIPPED, RECEIVED)
            .map(event ->
                new EventLine(event, "a", "a", Optional.empty(), "", "", "", "", "", 1, event.at()))
            .toList();
    assertThat(EventLine.fold(lines)).isEqualTo(lines);
  }

  private String verdict(Event... events) throws IOException {
    var source = new HistoryOnly(EventStore.read(folder));
    var names = new EventNames(source, List.of(events), _ -> Optional.empty());
    return new PastState(
            ALERT.fingerprint(),
            List.of(events),
            names,
            new PastState.Routing(List.of(), _ -> false, false),
            Instant.EPOCH)
        .cause()
        .text();
  }
}
