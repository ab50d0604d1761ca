package tocsin.server.explain;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;

/// An event as it is shown, or a run of equal ones.
///
/// @param alert the one of its alerts that `alertName` and `instance` describe
/// @param place what sets that alert apart: its labels, and its summary if its name says nothing
/// @param status how a delivery reported its alerts, such as `firing`; otherwise empty
/// @param summary the event's detail, with names in place of identifiers
/// @param count the length of the run that `event` starts
public record EventLine(
    Event event,
    String member,
    String host,
    Optional<Fingerprint> alert,
    String alertName,
    String instance,
    String place,
    String status,
    String summary,
    int count,
    Instant lastAt) {
  private record Destination(String group, String receiver) {}

  /// The event's type for people. It is `delivered` only if a receiver was contacted.
  public String title() {
    return event.description() instanceof Detail.Sent sent && (sent.shadow() || sent.isOnlyLogged())
        ? "recorded"
        : event.kind().type();
  }

  /// Folds repeated attempts and notifications, and omits the coordination between members.
  ///
  /// @param lines the events of one alert, oldest first
  static List<EventLine> fold(List<EventLine> lines) {
    var folded = new ArrayList<EventLine>();
    Map<Destination, Integer> runs = new HashMap<>();
    for (EventLine line : withoutRoutine(lines)) {
      if (line.event.kind().isMuting()
          || (line.event.group().isEmpty() && line.event.kind() != Event.Kind.UPDATED)) {
        runs.values().removeIf(index -> !folded.get(index).isRepeatedBy(line));
      }
      Integer run = runs.get(line.destination());
      if (run != null && folded.get(run).isRepeatedBy(line)) {
        folded.set(run, folded.get(run).extendedBy(line));
      } else {
        runs.put(line.destination(), folded.size());
        folded.add(line);
      }
    }
    return folded;
  }

  /// Keeps the start of an attempt only if its result is unknown, and a skipped flush only if
  /// nothing followed it. A skipped incident from a backlog has no group, and is always kept.
  private static List<EventLine> withoutRoutine(List<EventLine> lines) {
    var kept = new ArrayList<EventLine>();
    Map<Destination, EventLine> following = new HashMap<>();
    for (EventLine line : lines.reversed()) {
      if (line.event.data() == EventData.Marker.STANDBY) {
        continue;
      }
      EventLine next = following.put(line.destination(), line);
      boolean superseded =
          next != null
              && switch (line.event.kind()) {
                case CLAIMED -> next.event.kind() != Event.Kind.CLAIMED;
                case HELD -> !line.event.group().isEmpty();
                default -> false;
              };
      if (!superseded) {
        kept.add(line);
      }
    }
    return kept.reversed();
  }

  private Destination destination() {
    return new Destination(event.group(), event.receiver());
  }

  private boolean isRepeatedBy(EventLine next) {
    return event.kind() == next.event.kind()
        && (event.kind().isFailure()
            ? DeliveryStats.Failure.of(event)
                .cause()
                .equals(DeliveryStats.Failure.of(next.event).cause())
            : summary.equals(next.summary) && event.data().equals(next.event.data()));
  }

  private EventLine extendedBy(EventLine next) {
    String hosts =
        List.of(host.split(", ", -1)).contains(next.host) ? host : host + ", " + next.host;
    return new EventLine(
        event,
        member,
        hosts,
        alert,
        alertName,
        instance,
        place,
        status,
        next.summary,
        count + 1,
        next.lastAt);
  }
}
