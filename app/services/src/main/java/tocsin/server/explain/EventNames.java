package tocsin.server.explain;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.alert.EventLabels;
import tocsin.alert.Places;
import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.StoredEvent;
import tocsin.history.detail.Detail;
import tocsin.history.detail.KeptAlerts;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;
import tocsin.reason.Description;
import tocsin.replica.Replication;

/// Replaces the fingerprints, silence IDs and member names in some events with names that people
/// know.
final class EventNames {
  private static final int MAX_NAMED = 3;

  private final EventStore history;
  private final Map<Fingerprint, Labels> labels = new HashMap<>();
  private final Map<Fingerprint, NavigableMap<Instant, String>> titles = new HashMap<>();
  private final Map<String, String> silences = new HashMap<>();
  private final Map<Fingerprint, String> places = new HashMap<>();

  /// @param subject the alert to name for each event
  EventNames(
      ExplainSource source, List<Event> events, Function<Event, Optional<Fingerprint>> subject) {
    this.history = source.history();
    Instant before =
        events.stream()
            .map(Event::at)
            .max(Comparator.naturalOrder())
            .orElse(Instant.EPOCH)
            .plus(Replication.CLOCKS_APART);
    Set<Fingerprint> alerts = new HashSet<>();
    Set<String> silenceIds = new HashSet<>();
    for (Event event : events) {
      subject.apply(event).ifPresent(alerts::add);
      inhibitor(event).ifPresent(alerts::add);
      event.resolved().stream().limit(MAX_NAMED).forEach(alerts::add);
      remember(event.labels());
      if (event.kind() == Event.Kind.REFUSED && !event.alerts().isEmpty()) {
        labels.put(event.alerts().getFirst(), event.labels()); // they may be shortened
      }
      if (event.description() instanceof Detail.Silenced(var ids)) {
        silenceIds.addAll(ids);
      }
    }
    source.labels(alerts).forEach(this::remember);
    alerts.removeAll(labels.keySet());
    history.labels(alerts, before, this::remember);
    findSilences(silenceIds, before);
    findTitles(events, before);
  }

  /// The start of an alert whose name says nothing has its title. Each incident has its own.
  private void findTitles(List<Event> events, Instant before) {
    Set<Fingerprint> missing = new HashSet<>(labels.keySet());
    missing.removeIf(alert -> !EventLabels.hasGenericName(labels(alert)));
    if (missing.isEmpty()) {
      return;
    }
    Instant first = events.stream().map(Event::at).min(Comparator.naturalOrder()).orElse(before);
    Iterator<StoredEvent> starts =
        history
            .newest(
                EventQuery.ALL.before(before).alerts(missing).kinds(Event.Kind.RECEIVED::equals))
            .iterator();
    while (!missing.isEmpty() && starts.hasNext()) {
      Event start = starts.next().event();
      Fingerprint alert = start.labels().fingerprint();
      if (start.description() instanceof Detail.Quote(String title)) {
        titles.computeIfAbsent(alert, _ -> new TreeMap<>()).put(start.at(), title);
      }
      if (!start.at().isAfter(first)) {
        missing.remove(alert);
      }
    }
  }

  /// What sets an alert apart from others of its name.
  private String place(Fingerprint alert, Instant at) {
    Map.Entry<Instant, String> title =
        titles.getOrDefault(alert, Collections.emptyNavigableMap()).floorEntry(at);
    String what = title == null ? labels(alert).get(EventLabels.DEDUP_KEY) : title.getValue();
    String where = places.computeIfAbsent(alert, _ -> Places.of(labels(alert)));
    return what.isEmpty() || where.isEmpty() ? where + what : where + ": " + what;
  }

  private void remember(Labels alert) {
    labels.put(alert.fingerprint(), alert);
  }

  private void findSilences(Set<String> missing, Instant before) {
    Iterator<StoredEvent> copies =
        history.newest(EventQuery.ALL.before(before).kinds(Event.Kind.SILENCE::equals)).iterator();
    while (!missing.isEmpty() && copies.hasNext()) {
      Event event = copies.next().event();
      if (event.data() instanceof EventData.SilenceCopy copy && missing.remove(copy.id())) {
        silences.put(copy.id(), event.detail());
      }
    }
  }

  private static Optional<Fingerprint> inhibitor(Event event) {
    return event.description() instanceof Detail.Inhibited inhibited
        ? inhibited.sources().stream().findFirst()
        : Optional.empty();
  }

  Labels labels(Fingerprint alert) {
    return labels.getOrDefault(alert, Labels.EMPTY);
  }

  String name(Fingerprint alert) {
    return labels(alert).isEmpty() ? alert.toString() : DeliveryStatus.name(labels(alert));
  }

  String describe(Event event) {
    if (event.kind() == Event.Kind.FAILED) {
      return DeliveryStats.Failure.of(event).cause();
    }
    if (event.kind() == Event.Kind.RECEIVED && event.description() instanceof Detail.Quote) {
      return ""; // the line's place has that title
    }
    // The event's text may go on with a count of the alerts that it does not list.
    return inhibitor(event)
        .map(source -> "by " + name(source))
        .orElseGet(() ->
            event.detail().replace(event.description().text(), named(event.description()).text()));
  }

  private Description named(Description description) {
    return switch (description) {
      case Detail.Silenced(var ids) ->
          new Detail.Silenced(ids.stream().map(id -> silences.getOrDefault(id, id)).toList());
      case Detail.LeaseHeld(String member) -> new Detail.LeaseHeld(history.host(member));
      case Detail.Attempt(var trigger, String why, var holder) ->
          new Detail.Attempt(trigger, why, holder.map(history::host));
      case Detail.SentByPeer(String member, int firing, int resolved) ->
          new Detail.SentByPeer(history.host(member), firing, resolved);
      case Detail.Sent sent -> sent.with(sent.kept().map(KeptAlerts::unlisted));
      case Detail.Grouped(Instant at) -> new Detail.Grouped(at.truncatedTo(ChronoUnit.SECONDS));
      case Detail.Expired(Instant at) -> new Detail.Expired(at.truncatedTo(ChronoUnit.SECONDS));
      default -> description;
    };
  }

  private String status(Event event) {
    if (!(event.data() instanceof EventData.Sent)) {
      return "";
    }
    List<Fingerprint> resolved = event.resolved();
    if (resolved.isEmpty() || event.firing().isEmpty()) {
      return resolved.isEmpty() ? "firing" : "resolved";
    }
    return resolved.stream()
        .limit(MAX_NAMED)
        .map(alert -> (name(alert) + " " + place(alert, event.at())).strip())
        .collect(
            Collectors.joining(
                ", ",
                event.firing().size() + " firing; resolved: ",
                resolved.size() > MAX_NAMED
                    ? " and " + (resolved.size() - MAX_NAMED) + " more"
                    : ""));
  }

  EventLine line(StoredEvent stored, Optional<Fingerprint> subject) {
    Event event = stored.event();
    return new EventLine(
        event,
        stored.member(),
        history.host(stored.member()),
        subject,
        subject.map(this::name).orElse(""),
        subject.map(this::labels).orElse(Labels.EMPTY).get("instance"),
        subject.map(alert -> place(alert, event.at())).orElse(""),
        status(event),
        describe(event),
        1,
        event.at());
  }
}
