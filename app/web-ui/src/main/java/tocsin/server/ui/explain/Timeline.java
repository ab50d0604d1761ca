package tocsin.server.ui.explain;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tocsin.history.Event;
import tocsin.labels.Fingerprint;
import tocsin.pipeline.DeliveryStatus;
import tocsin.server.explain.EventLine;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Phrases;

/// Turns events into the rows of a timeline.
final class Timeline {
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("EEEE d MMMM uuuu", Locale.ENGLISH).withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Timeline() {}

  /// @param day set on the first row of each day
  /// @param alert the fingerprint to link to; empty on an alert's own timeline
  /// @param aside further alerts, or repetitions
  record Step(
      String day,
      String time,
      Ago ago,
      String type,
      String style,
      String alert,
      EventLine line,
      String aside) {}

  /// @param lines newest first
  static List<Step> of(List<EventLine> lines, boolean namesAlerts, Instant now) {
    var steps = new ArrayList<Step>();
    String previousDay = "";
    for (EventLine line : lines) {
      Event event = line.event();
      String day = DAY.format(event.at());
      steps.add(
          new Step(
              day.equals(previousDay) ? "" : day,
              CLOCK.format(event.at()),
              Ago.of(event.at(), now),
              line.title(),
              style(event.kind()),
              namesAlerts ? line.alert().map(Fingerprint::toString).orElse("") : "",
              line,
              aside(line, namesAlerts)));
      previousDay = day;
    }
    return steps;
  }

  private static String aside(EventLine line, boolean namesAlerts) {
    if (line.count() > 1) {
      return line.count() + " times, last at " + DeliveryStatus.time(line.lastAt());
    }
    int others = line.event().alerts().size() - 1;
    return namesAlerts && others > 0 ? "with " + Phrases.count(others, "other alert") : "";
  }

  private static String style(Event.Kind kind) {
    return switch (kind) {
      case DELIVERED, DELIVERED_BY_PEER, RESOLVED, ACKNOWLEDGED -> "resolved";
      case REFUSED, RETRIED, FAILED, EXPIRED, EVENTS_LOST -> "firing";
      case INHIBITED, SILENCED, TIME_MUTED, SILENCE -> "muted";
      default -> "waiting";
    };
  }
}
