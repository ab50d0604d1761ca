package tocsin.server.explain;

import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.internal.Truncation;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.shadow.internal.ShadowReplies;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reduces the history to what one scope may see, for one request or replay. Not thread-safe.
///
/// The start and end of an alert have its labels. Other events list only fingerprints, whose owner
/// has to be looked up. An alert that cannot be found counts as another team's.
final class ScopedHistory {
    /// Stands for the name of an inhibiting alert that the reader may not see.
    static final String FOREIGN_ALERT = "an alert outside your scope";

    /// After this many searches for single alerts, one search finds all of the scope's.
    private static final int MAX_LOOKUPS = 8;

    /// Older alerts beyond this number are missing from events that have no labels.
    private static final int MAX_ALERTS = 200_000;

    private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{16}");

    /// Ends the text of an event that also concerns other teams.
    static final String SHARED = "in a group with alerts outside your scope";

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
            return Optional.of(event).filter(_ -> isVisible(silence));
        }
        if (event.kind() == Event.Kind.EVENTS_LOST) {
            return Optional.of(event);
        }
        if (!event.labels().isEmpty()) {
            if (!scope.contains(event.labels())) {
                return Optional.empty();
            }
            event.alerts().forEach(this::remember);
            return Optional.of(event);
        }
        lookUp(event.alerts());
        List<Fingerprint> alerts = event.alerts().stream().filter(own::contains).toList();
        return alerts.isEmpty() ? Optional.empty() : Optional.of(reduced(event, alerts));
    }

    private boolean isVisible(EventData.SilenceCopy silence) {
        List<Matcher> onLabel =
                silence.matchers().stream()
                        .filter(each -> each.name().equals(scope.label()))
                        .toList();
        boolean canMute =
                scope.values().stream()
                        .anyMatch(team -> onLabel.stream().allMatch(each -> each.matches(team)));
        return canMute
                && (allWiderSilences
                        || scope.confines(silence.matchers())
                        || muting.contains(silence.id()));
    }

    private Event reduced(Event event, List<Fingerprint> alerts) {
        boolean shared = alerts.size() < event.alerts().size();
        if (event.kind() == Event.Kind.SILENCED && muting.size() < MAX_ALERTS) {
            muting.addAll(List.of(event.detail().replaceFirst("^by ", "").split(", ", -1)));
        }
        EventData data =
                switch (event.data()) {
                    case EventData.Sent _ ->
                            new EventData.Sent(
                                    (int) event.firing().stream().filter(own::contains).count());
                    case EventData.Failure failure when shared ->
                            new EventData.Failure(failure.reason(), failureOf(failure));
                    default -> event.data();
                };
        String detail =
                event.kind() == Event.Kind.INHIBITED
                        ? inhibitors(event)
                        : shared ? sharedDetail(event, alerts) : event.detail();
        return new Event(
                event.at(),
                event.kind(),
                alerts,
                event.labels(),
                event.group(),
                event.receiver(),
                detail,
                data);
    }

    /// What a provider replies to a shared notification can quote any of its alerts.
    private static String sharedDetail(Event event, List<Fingerprint> alerts) {
        if (event.data() instanceof EventData.Failure failure) {
            return failureOf(failure);
        }
        if (event.kind().isDelivery()) {
            return (ShadowReplies.isShadow(event.detail())
                            ? "shadow mode: recorded " + SHARED
                            : SHARED)
                    + Truncation.noteFor(event, alerts);
        }
        if (event.kind().isFailure() || event.detail().contains("acknowledged")) {
            return SHARED;
        }
        return FINGERPRINT.matcher(event.detail()).find() ? SHARED : event.detail();
    }

    private static String failureOf(EventData.Failure failure) {
        return failure.reason() + ", " + SHARED;
    }

    private String inhibitors(Event event) {
        List<Fingerprint> sources =
                FINGERPRINT
                        .matcher(event.detail())
                        .results()
                        .map(found -> Fingerprint.parse(found.group()))
                        .toList();
        lookUp(sources);
        return sources.stream()
                .map(source -> own.contains(source) ? source.toString() : FOREIGN_ALERT)
                .distinct()
                .collect(Collectors.joining(", ", "by ", ""));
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
