package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.StoredEvent;
import tocsin.labels.Fingerprint;
import tocsin.rules.AlertState;
import tocsin.rules.RuleGroupView;
import tocsin.server.explain.path.Episode;

/// Collects the alerts that may have affected another one.
final class Episodes {
  private static final int MAX_READ = 5_000;

  /// How long an alert that has ended is still of interest.
  private static final Duration RECENT = Duration.ofHours(1);

  private Episodes() {}

  /// The latest episode of each alert that fired at a time or shortly before it, by fingerprint.
  static List<Episode> of(
      ExplainSource source, RuleSource rules, List<RuleGroupView> groups, Optional<Instant> past) {
    Instant at = past.orElseGet(source::now);
    var found = new TreeMap<Fingerprint, Episode>();
    // The history has when an alert arrived, which can be long after its startsAt.
    source
        .history()
        .newest(EventQuery.ALL.labels(List.of()).before(at.plusNanos(1)))
        .limit(MAX_READ)
        .map(StoredEvent::event)
        .toList()
        .reversed()
        .forEach(event ->
            found.merge(
                event.labels().fingerprint(),
                of(event),
                (known, next) ->
                    known.end().isPresent()
                        ? next
                        : new Episode(known.labels(), known.start(), next.end(), false)));
    for (Alert alert : source.alerts()) {
      if (!alert.startsAt().isAfter(at)) {
        var stored =
            new Episode(
                alert.labels(),
                alert.startsAt(),
                alert.isResolved(at) ? Optional.of(alert.endsAt()) : Optional.empty(),
                false);
        found.merge(
            alert.fingerprint(),
            stored,
            (known, _) -> new Episode(known.labels(), known.start(), stored.end(), false));
      }
    }
    found.values().removeIf(each -> each.end().filter(at.minus(RECENT)::isAfter).isPresent());
    if (past.isEmpty()) {
      groups.stream()
          .flatMap(group -> group.rules().stream())
          .flatMap(rule -> rule.alerts().stream())
          .filter(alert -> alert.state().orElse(null) instanceof AlertState.Pending)
          .limit(MAX_READ)
          .forEach(alert ->
              rules
                  .relabel(alert.labels())
                  .ifPresent(labels ->
                      found.putIfAbsent(
                          labels.fingerprint(),
                          new Episode(
                              labels,
                              alert.state().orElseThrow().activeAt(),
                              Optional.empty(),
                              true))));
    }
    return List.copyOf(found.values());
  }

  private static Episode of(Event event) {
    return event.kind() == Event.Kind.RECEIVED
        ? new Episode(event.labels(), event.at(), Optional.empty(), false)
        : new Episode(
            event.labels(),
            event.data() instanceof EventData.Lifetime times ? times.startsAt() : event.at(),
            Optional.of(event.at()),
            false);
  }
}
