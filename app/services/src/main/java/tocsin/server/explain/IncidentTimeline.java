package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.labels.Fingerprint;
import tocsin.pipeline.DeliveryStatus;
import tocsin.text.MarkdownText;

/// What happened to some alerts, for a post-mortem: oldest first, with equal events folded and
/// without bookkeeping.
///
/// @param warnings the reasons that events may be missing
public record IncidentTimeline(List<Row> rows, List<String> warnings) {
  private static final Set<Event.Kind> BOOKKEEPING =
      Set.of(
          Event.Kind.UPDATED,
          Event.Kind.GROUPED,
          Event.Kind.HELD,
          Event.Kind.CLAIMED,
          Event.Kind.SILENCE,
          Event.Kind.DELIVERED_BY_PEER);
  private static final int MAX_EVENTS = 100_000;
  private static final int PAGE = 10_000;
  private static final int MAX_NAMED = 3;

  /// Equal events with others between them share a row only if they are this close, and if each
  /// alert's events stay in their order.
  private static final Duration SAME_MOMENT = Duration.ofMinutes(1);

  /// A run of equal events.
  ///
  /// @param type such as `fired`, `notified` or `notified of the resolution`
  /// @param alerts the first names, and the number of the others
  /// @param count the number of events
  public record Row(
      Instant at,
      Instant lastAt,
      String type,
      String alerts,
      String receiver,
      String summary,
      int count) {}

  private record Kind(String type, String receiver, String summary) {}

  private static final class Run {
    private final int index;
    private final Kind kind;
    private final Instant at;
    private final Set<Fingerprint> alerts = new HashSet<>();
    private final Map<Fingerprint, String> named = new LinkedHashMap<>();
    private Instant lastAt;
    private int count;

    Run(int index, Kind kind, Instant at) {
      this.index = index;
      this.kind = kind;
      this.at = at;
      this.lastAt = at;
    }

    void add(EventLine line) {
      alerts.addAll(line.event().alerts());
      if (named.size() < MAX_NAMED) {
        line.alert()
            .ifPresent(alert -> named.put(alert, (line.alertName() + " " + line.place()).strip()));
      }
      lastAt = line.event().at();
      count++;
    }

    Row row() {
      int others = alerts.size() - named.size();
      return new Row(
          at,
          lastAt,
          kind.type,
          String.join(", ", named.values()) + (others > 0 ? " and " + others + " more" : ""),
          kind.receiver,
          kind.summary,
          count);
    }
  }

  /// Takes the parameters of a [HistorySearch]. Without `since`, it has the last incident: the time
  /// since one of the alerts began to fire while none did.
  public static IncidentTimeline of(ExplainSource source, Parameters parameters)
      throws InterruptedException {
    parameters.requireOrderedRange();
    var values = new HashMap<>(parameters.values());
    values.put(
        "event",
        Stream.of(Event.Kind.values())
            .filter(kind -> !BOOKKEEPING.contains(kind))
            .map(Event.Kind::type)
            .toList());
    var search =
        new HistorySearch(
            source,
            new Parameters(values, parameters.parser(), parameters.now(), parameters.titles()));
    var lines = new ArrayList<EventLine>();
    String cursor = "";
    do {
      HistorySearch.Page page = search.page(cursor, PAGE);
      lines.addAll(page.lines());
      cursor = page.next();
    } while (!cursor.isEmpty() && lines.size() < MAX_EVENTS);
    var warnings = new ArrayList<>(search.warnings());
    if (!cursor.isEmpty()) {
      warnings.add("Only the latest " + lines.size() + " events were read");
    }
    return new IncidentTimeline(
        fold(
            parameters.text("since").isEmpty() ? lastIncident(lines.reversed()) : lines.reversed()),
        warnings);
  }

  static List<EventLine> lastIncident(List<EventLine> lines) {
    var firing = new HashSet<Fingerprint>();
    int start = 0;
    for (int i = 0; i < lines.size(); i++) {
      Event event = lines.get(i).event();
      switch (event.kind()) {
        case RECEIVED -> {
          start = firing.isEmpty() ? i : start;
          firing.addAll(event.alerts());
        }
        case RESOLVED, EXPIRED -> event.alerts().forEach(firing::remove);
        default -> {}
      }
    }
    return lines.subList(start, lines.size());
  }

  static List<Row> fold(List<EventLine> lines) {
    var runs = new ArrayList<Run>();
    var latest = new HashMap<Kind, Run>();
    var lastRows = new HashMap<Fingerprint, Integer>();
    for (EventLine line : lines) {
      Kind kind = kind(line);
      Instant at = line.event().at();
      Run run = latest.get(kind);
      List<Fingerprint> alerts = line.event().alerts();
      int lastRow = alerts.stream().mapToInt(id -> lastRows.getOrDefault(id, 0)).max().orElse(0);
      if (run == null
          || run.index < lastRow
          || !(run.equals(runs.getLast()) || at.isBefore(run.at.plus(SAME_MOMENT)))) {
        run = new Run(runs.size(), kind, at);
        runs.add(run);
        latest.put(kind, run);
      }
      run.add(line);
      for (Fingerprint alert : alerts) {
        lastRows.put(alert, run.index);
      }
    }
    return runs.stream().map(Run::row).toList();
  }

  private static Kind kind(EventLine line) {
    Event event = line.event();
    return switch (event.kind()) {
      case RECEIVED -> new Kind("fired", "", "");
      case RESOLVED, EXPIRED -> new Kind(line.title(), "", "");
      case DELIVERED ->
          new Kind(
              (line.title().equals("delivered") ? "notified" : line.title())
                  + (event.firing().isEmpty() ? " of the resolution" : ""),
              event.receiver(),
              line.summary());
      default -> new Kind(line.title(), event.receiver(), line.summary());
    };
  }

  /// A table, in which the text of alerts and notes stays text.
  public String markdown() {
    var text =
        new StringBuilder(
            "| Time (UTC) | Event | Alerts | Receiver | Detail |\n|---|---|---|---|---|\n");
    for (Row row : rows) {
      String repeats =
          row.count > 1
              ? " (%d times, last at %s)".formatted(row.count, DeliveryStatus.time(row.lastAt))
              : "";
      text.append(
          Stream.of(row.type, row.alerts, row.receiver, (row.summary + repeats).strip())
              .map(MarkdownText::escape)
              .collect(
                  Collectors.joining(" | ", "| " + DeliveryStatus.time(row.at) + " | ", " |\n")));
    }
    warnings.forEach(
        warning -> text.append("\nIncomplete: ").append(MarkdownText.escape(warning)).append('\n'));
    return text.toString();
  }
}
