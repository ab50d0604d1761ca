package tocsin.server.explain;

import tocsin.history.DeliveryStats;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.StoredEvent;
import tocsin.history.internal.Truncation;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.DeliveryStatus;
import tocsin.replica.Replication;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Replaces the fingerprints, silence IDs and member names in some events with names that people
/// know.
final class EventNames {
    private static final Pattern MEMBER = Pattern.compile("(?<=member )[^\\s:;,]+");
    private static final Pattern SOURCE = Pattern.compile("by ([0-9a-f]{16})");
    private static final Pattern ID = Pattern.compile("[0-9a-f-]{36}");

    private final EventStore history;
    private final Map<Fingerprint, Labels> labels = new HashMap<>();
    private final Map<String, String> silences = new HashMap<>();

    /// @param subject the alert to name for each event
    EventNames(
            ExplainSource source,
            List<Event> events,
            Function<Event, Optional<Fingerprint>> subject) {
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
            remember(event.labels());
            if (event.kind() == Event.Kind.REFUSED && !event.alerts().isEmpty()) {
                labels.put(event.alerts().getFirst(), event.labels()); // they may be shortened
            }
            if (event.kind() == Event.Kind.SILENCED) {
                ID.matcher(event.detail()).results().forEach(id -> silenceIds.add(id.group()));
            }
        }
        source.labels(alerts).forEach(this::remember);
        alerts.removeAll(labels.keySet());
        history.labels(alerts, before, this::remember);
        findSilences(silenceIds, before);
    }

    private void remember(Labels alert) {
        labels.put(alert.fingerprint(), alert);
    }

    private void findSilences(Set<String> missing, Instant before) {
        Iterator<StoredEvent> copies =
                history.newest(EventQuery.ALL.before(before).kinds(Event.Kind.SILENCE::equals))
                        .iterator();
        while (!missing.isEmpty() && copies.hasNext()) {
            Event event = copies.next().event();
            if (event.data() instanceof EventData.SilenceCopy copy && missing.remove(copy.id())) {
                silences.put(copy.id(), event.detail());
            }
        }
    }

    private static Optional<Fingerprint> inhibitor(Event event) {
        return event.kind() == Event.Kind.INHIBITED
                ? SOURCE.matcher(event.detail())
                        .results()
                        .findFirst()
                        .map(found -> Fingerprint.parse(found.group(1)))
                : Optional.empty();
    }

    Labels labels(Fingerprint alert) {
        return labels.getOrDefault(alert, Labels.EMPTY);
    }

    String name(Fingerprint alert) {
        return labels(alert).isEmpty() ? alert.toString() : DeliveryStatus.name(labels(alert));
    }

    String describe(Event event) {
        return switch (event.kind()) {
            case INHIBITED ->
                    inhibitor(event).map(source -> "by " + name(source)).orElse(event.detail());
            case SILENCED -> replace(ID, event.detail(), id -> silences.getOrDefault(id, id));
            case HELD, CLAIMED, TOLD_ELSEWHERE -> withHosts(event.detail());
            case DELIVERED -> Truncation.readable(event.detail());
            case FAILED -> DeliveryStats.Failure.of(event).cause();
            case GROUPED, EXPIRED -> event.detail().replaceFirst("\\.\\d+Z", "Z");
            default -> event.detail();
        };
    }

    private String withHosts(String text) {
        return replace(MEMBER, text, history::host);
    }

    private static String replace(Pattern pattern, String text, UnaryOperator<String> names) {
        return pattern.matcher(text)
                .replaceAll(found ->
                        java.util.regex.Matcher.quoteReplacement(names.apply(found.group())));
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
                describe(event),
                1,
                event.at());
    }
}
