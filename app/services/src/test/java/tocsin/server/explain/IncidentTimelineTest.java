package tocsin.server.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.history.Event;
import tocsin.labels.Labels;

final class IncidentTimelineTest {
  private static EventLine line(int second, Event.Kind kind, String name) {
    Labels alert = Labels.of("alertname", name);
    Instant at = Instant.ofEpochSecond(second);
    return new EventLine(
        Event.of(at, kind, alert, ""),
        "a",
        "a",
        Optional.of(alert.fingerprint()),
        name,
        "",
        "",
        "",
        "",
        1,
        at);
  }

  private static List<String> rows(EventLine... lines) {
    return IncidentTimeline.fold(List.of(lines)).stream()
        .map(row -> row.type() + " " + row.alerts())
        .toList();
  }

  @Test
  void noResolutionStandsBeforeItsAlertsStart() {
    assertThat(
            rows(
                line(0, Event.Kind.RECEIVED, "Old"),
                line(100, Event.Kind.RESOLVED, "Old"),
                line(110, Event.Kind.RECEIVED, "New"),
                line(120, Event.Kind.RESOLVED, "New")))
        .containsExactly("fired Old", "resolved Old", "fired New", "resolved New");
  }

  @Test
  void theInterleavedEventsOfAStormStillShareRows() {
    assertThat(
            rows(
                line(0, Event.Kind.RECEIVED, "A"),
                line(1, Event.Kind.RESOLVED, "A"),
                line(2, Event.Kind.RECEIVED, "B"),
                line(3, Event.Kind.RESOLVED, "B")))
        .containsExactly("fired A, B", "resolved A, B");
  }
}
