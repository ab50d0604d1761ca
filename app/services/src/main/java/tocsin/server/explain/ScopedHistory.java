package tocsin.server.explain;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;

/// Reduces the history to what one scope may see, for one request or replay. Not thread-safe.
///
/// The start and end of an alert have its labels. Other events list only fingerprints, whose owner
/// has to be looked up. An alert that cannot be found counts as another team's.
final class ScopedHistory {
  /// After this many searches for single alerts, one search finds all of the scope's.
  private static final int MAX_LOOKUPS = 8;

  /// Older alerts beyond this number are missing from events that have no labels.
  private static final int MAX_ALERTS = 200_000;

  private final ExplainSource all;
  private final Scope scope;
  private final boolean allWiderSilences;
  private final Set<Fingerprint> own = new HashSet<>();
  private final Set<Fingerprint> foreign = new HashSet<>();

  /// The silences that have muted one of the scope's alerts.
  private final Set<String> muting = new HashSet<>();

  private int lookups;

  /// @param allWiderSilences whether to keep each silence that could mute the scope's alerts
  ScopedHistory(ExplainSource all, Scope scope, boolean allWiderSilences) {
    this.all = all;
    this.scope = scope;
    this.allWiderSilences = allWiderSilences;
  }

  EventStore store() {
    return all.history().through(this::visible);
  }

  private Optional<Event> visible(Event event) {
    if (event.data() instanceof EventData.SilenceCopy silence) {
      return isVisible(silence) ? Optional.of(whole(event)) : Optional.empty();
    }
    if (event.kind() == Event.Kind.EVENTS_LOST) {
      return Optional.of(whole(event));
    }
    if (!event.labels().isEmpty()) {
      if (!scope.contains(event.labels())) {
        return Optional.empty();
      }
      event.alerts().forEach(this::remember);
      return Optional.of(whole(event));
    }
    lookUp(event.alerts());
    List<Fingerprint> alerts = event.alerts().stream().filter(own::contains).toList();
    return alerts.isEmpty() ? Optional.empty() : Optional.of(reduced(event, alerts));
  }

  private boolean isVisible(EventData.SilenceCopy silence) {
    List<Matcher> onLabel =
        silence.matchers().stream().filter(each -> each.name().equals(scope.label())).toList();
    boolean canMute =
        scope.values().stream()
            .anyMatch(team -> onLabel.stream().allMatch(each -> each.matches(team)));
    return canMute
        && (allWiderSilences
            || scope.confines(silence.matchers())
            || muting.contains(silence.id()));
  }

  private Event whole(Event event) {
    return reduced(event, event.alerts());
  }

  private Event reduced(Event event, List<Fingerprint> alerts) {
    if (event.description() instanceof Detail.Silenced(var ids) && muting.size() < MAX_ALERTS) {
      muting.addAll(ids);
    }
    if (event.description() instanceof Detail.Inhibited inhibited) {
      lookUp(inhibited.sources());
    }
    return new ScopedEvent(event, alerts, own::contains).reduced();
  }

  private void remember(Fingerprint alert) {
    if (own.size() < MAX_ALERTS) {
      own.add(alert);
    }
  }

  private void lookUp(List<Fingerprint> alerts) {
    if (lookups > MAX_LOOKUPS) {
      return;
    }
    Set<Fingerprint> unknown =
        alerts.stream()
            .filter(each -> !own.contains(each) && !foreign.contains(each))
            .collect(Collectors.toCollection(HashSet::new));
    if (unknown.isEmpty()) {
      return;
    }
    Consumer<Labels> found =
        labels -> {
          unknown.remove(labels.fingerprint());
          if (scope.contains(labels)) {
            remember(labels.fingerprint());
          }
        };
    if (lookups++ == MAX_LOOKUPS) {
      all.alerts().forEach(alert -> found.accept(alert.labels()));
      all.history()
          .newest(EventQuery.ALL.labels(List.of(scope.matcher())))
          .takeWhile(_ -> own.size() < MAX_ALERTS)
          .forEach(stored -> found.accept(stored.event().labels()));
      return;
    }
    foreign.addAll(unknown);
    all.labels(Set.copyOf(unknown)).forEach(found);
    if (!unknown.isEmpty()) {
      all.history().labels(Set.copyOf(unknown), Instant.MAX, found);
    }
  }
}
