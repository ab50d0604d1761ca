package tocsin.server.ui.explain;

import tocsin.history.Event;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.server.ui.page.Ago;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Events as a list for people, the newest first, by days.
final class Timeline {
    /// Steps on the way have no colour of their own.
    private static final Map<Event.Kind, String> STYLES =
            Map.ofEntries(
                    Map.entry(Event.Kind.DELIVERED, "resolved"),
                    Map.entry(Event.Kind.TOLD_ELSEWHERE, "resolved"),
                    Map.entry(Event.Kind.RESOLVED, "resolved"),
                    Map.entry(Event.Kind.ACKNOWLEDGED, "resolved"),
                    Map.entry(Event.Kind.REFUSED, "firing"),
                    Map.entry(Event.Kind.RETRIED, "firing"),
                    Map.entry(Event.Kind.FAILED, "firing"),
                    Map.entry(Event.Kind.EXPIRED, "firing"),
                    Map.entry(Event.Kind.INHIBITED, "muted"),
                    Map.entry(Event.Kind.SILENCED, "muted"),
                    Map.entry(Event.Kind.TIME_MUTED, "muted"));

    private static final DateTimeFormatter DAY =
            DateTimeFormatter.ofPattern("EEEE d MMMM uuuu", Locale.ENGLISH)
                    .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter CLOCK =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    private Timeline() {}

    /// A step of the timeline.
    ///
    /// @param day the day, on the first step of it; else empty
    /// @param kind of the event, as a style
    /// @param alert the fingerprint of the first alert it is about, where that is not said already
    /// @param name of that alert
    record Step(
            String day,
            String time,
            Ago ago,
            String word,
            String kind,
            String alert,
            String name,
            String receiver,
            String detail,
            String others) {}

    /// What happened to one alert.
    static List<Step> of(List<Event> events, Instant now) {
        return steps(events, now, Map.of());
    }

    /// What happened to many. An event speaks of alerts by fingerprint, and by labels only when it
    /// is the first to speak of one; what none of the others knows is shown as it is.
    static List<Step> ofMany(List<Event> events, Instant now) {
        Map<Fingerprint, String> names = new HashMap<>();
        for (Event event : events) {
            event.alerts().forEach(alert -> names.putIfAbsent(alert, alert.toString()));
        }
        for (Event event : events) {
            if (!event.labels().isEmpty()) {
                names.put(event.labels().fingerprint(), event.labels().get(Labels.ALERT_NAME));
            }
        }
        return steps(events, now, names);
    }

    private static List<Step> steps(
            List<Event> events, Instant now, Map<Fingerprint, String> names) {
        var steps = new ArrayList<Step>();
        String day = "";
        for (Event event : events.reversed()) {
            String its = DAY.format(event.at());
            steps.add(step(event, its.equals(day) ? "" : its, now, names));
            day = its;
        }
        return steps;
    }

    private static Step step(Event event, String day, Instant now, Map<Fingerprint, String> names) {
        int others = event.alerts().size() - 1;
        String name = event.alerts().isEmpty() ? null : names.get(event.alerts().getFirst());
        return new Step(
                day,
                CLOCK.format(event.at()),
                Ago.of(event.at(), now),
                event.kind().word(),
                STYLES.getOrDefault(event.kind(), "waiting"),
                name == null ? "" : event.alerts().getFirst().toString(),
                name == null ? "" : name,
                event.receiver(),
                event.detail(),
                others > 0 ? "with " + others + " more" : "");
    }
}
