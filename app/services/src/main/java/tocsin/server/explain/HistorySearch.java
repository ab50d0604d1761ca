package tocsin.server.explain;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventPage;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.StoredEvent;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Patterns;
import tocsin.pipeline.DeliveryStatus;
import tocsin.server.explain.path.RoutingChanges;

/// A search of the cluster's history, read page by page.
public final class HistorySearch {
  private static final int MAX_MATCHING_ALERTS = 50_000;

  private static final int MAX_BATCH = 10_000;

  /// Events, newest first.
  ///
  /// @param next the cursor of the next older page, or empty
  public record Page(List<EventLine> lines, String next) {}

  private final ExplainSource source;
  private final List<String> warnings = new ArrayList<>();
  private final Optional<Set<Fingerprint>> alerts;
  private final EventQuery query;

  /// Prepares a search by `filter`, `fingerprint`, `receiver`, `event`, `since` and `until`.
  ///
  /// @throws IllegalArgumentException if a parameter is invalid
  public HistorySearch(ExplainSource source, Parameters parameters) throws InterruptedException {
    this.source = source;
    Optional<Instant> since = parameters.time("since");
    Optional<Instant> until = parameters.time("until");
    List<Event.Kind> kinds = parameters.each("event", HistorySearch::kind);
    List<Matcher> matchers = parameters.matchers();
    Optional<Set<Fingerprint>> one = parameters.fingerprint().map(Set::of);
    EventQuery range =
        parameters
            .parsed("receiver", HistorySearch::byReceiver)
            .orElse(EventQuery.ALL)
            .where(event -> !RoutingChanges.isChange(event))
            .since(since.orElse(Instant.MIN))
            .before(until.orElse(Instant.MAX))
            .kinds(kind -> kinds.isEmpty() ? kind != Event.Kind.SILENCE : kinds.contains(kind));

    warnings.addAll(source.synchronize());
    warnings.addAll(source.history().gaps(since.orElse(Instant.MIN)));
    since.flatMap(time -> startsAfter(source.history(), time)).ifPresent(warnings::add);
    this.alerts = matchers.isEmpty() ? one : Optional.of(matching(source, matchers));
    if (alerts.filter(found -> found.size() >= MAX_MATCHING_ALERTS).isPresent()) {
      warnings.add(
          "The filter was applied only to the latest "
              + MAX_MATCHING_ALERTS
              + " alerts that match it");
    }
    EventQuery narrowed = one.map(range::alerts).orElse(range);
    this.query = alerts.map(narrowed::alerts).orElse(narrowed);
  }

  private static Event.Kind kind(String name) {
    return Stream.of(Event.Kind.values())
        .filter(kind -> kind.type().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "expected one of %s, got \"%s\""
                    .formatted(
                        Stream.of(Event.Kind.values()).map(Event.Kind::type).toList(), name)));
  }

  /// Accepts a name, an integration such as `pager/webhook[0]`, or a regular expression.
  private static EventQuery byReceiver(String text) {
    if (text.matches("[\\w /-]+(/\\w+\\[\\d+])?")) {
      return EventQuery.ALL.receiver(text);
    }
    var pattern = Patterns.compile("^(?:" + text + ")(?:/.*)?$");
    Map<String, Boolean> known = new HashMap<>();
    return EventQuery.ALL.where(event ->
        known.computeIfAbsent(
            event.receiver(), name -> event.receiverName().equals(text) || pattern.matches(name)));
  }

  /// The matching alerts in the store and then those in the history, each newest first.
  public static Set<Fingerprint> matching(ExplainSource source, List<Matcher> matchers) {
    Stream<Labels> stored =
        source.alerts().stream()
            .filter(alert -> Matcher.all(matchers, alert.labels()))
            .sorted(Comparator.comparing(Alert::startsAt).reversed())
            .map(Alert::labels);
    Stream<Labels> past =
        source.history().newest(EventQuery.ALL.labels(matchers)).map(each -> each.event().labels());
    Stream<Fingerprint> rejected =
        RejectionSearch.alerts(source.history(), EventQuery.ALL, matchers)
            .map(event -> event.alerts().getFirst());
    return Stream.concat(Stream.concat(stored, past).map(Labels::fingerprint), rejected)
        .distinct()
        .limit(MAX_MATCHING_ALERTS)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  static Optional<String> startsAfter(EventStore history, Instant time) {
    return history
        .start()
        .filter(time::isBefore)
        .map(start -> "The history has no events before " + DeliveryStatus.time(start));
  }

  /// The reasons that events may be missing.
  public List<String> warnings() {
    return warnings;
  }

  /// Reads the page at a cursor, or the newest page if it is empty.
  public Page page(String cursor, int limit) {
    EventPage page = EventPage.read(source.history(), query, cursor, limit);
    var names =
        new EventNames(
            source, page.events().stream().map(StoredEvent::event).toList(), this::subject);
    return new Page(
        page.events().stream().map(each -> names.line(each, subject(each.event()))).toList(),
        page.next());
  }

  /// Receives an event that has been reduced to one of its alerts, with that alert's labels.
  interface AlertVisitor {
    void visit(EventLine line, Labels labels) throws IOException;
  }

  /// Visits each matching alert of each event of a page, and returns the next cursor.
  String visitByAlert(String cursor, int limit, AlertVisitor visitor) throws IOException {
    EventPage page = EventPage.read(source.history(), query, cursor, limit);
    var batch = new ArrayList<StoredEvent>();
    for (StoredEvent stored : page.events()) {
      Event event = stored.event();
      var firing = new HashSet<>(event.firing());
      for (Fingerprint alert : event.alerts()) {
        if (alerts.isEmpty() || alerts.get().contains(alert)) {
          batch.add(
              new StoredEvent(
                  event.only(alert, firing.contains(alert)), stored.member(), stored.position()));
        }
      }
      if (event.alerts().isEmpty()) {
        batch.add(stored);
      }
      if (batch.size() >= MAX_BATCH) {
        visit(batch, visitor);
      }
    }
    visit(batch, visitor);
    return page.next();
  }

  private void visit(List<StoredEvent> batch, AlertVisitor visitor) throws IOException {
    var names =
        new EventNames(source, batch.stream().map(StoredEvent::event).toList(), this::subject);
    for (StoredEvent each : batch) {
      Optional<Fingerprint> alert = subject(each.event());
      visitor.visit(names.line(each, alert), alert.map(names::labels).orElse(Labels.EMPTY));
    }
    batch.clear();
  }

  private Optional<Fingerprint> subject(Event event) {
    return event.alerts().stream()
        .filter(alert -> alerts.isEmpty() || alerts.get().contains(alert))
        .findFirst();
  }
}
