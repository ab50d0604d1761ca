package tocsin.server.ui.alerts;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.server.api.alertmanager.Alerting.AlertView;
import tocsin.server.ui.alerts.Snapshots.Snapshot;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// One alert as a line of a card, of a table or of a preview.
///
/// @param chips the labels to show
/// @param summary its summary or what comes closest
/// @param notes its other annotations
/// @param source where it comes from; empty when that is no web address
public record AlertRow(
        String fingerprint,
        String name,
        String state,
        String severity,
        Ago since,
        List<Chip> chips,
        String summary,
        List<Note> notes,
        boolean hasNotes,
        String source,
        String silence,
        List<Mute> mutes) {
    private static final List<String> SUMMARIES = List.of("summary", "description", "message");

    /// A label, with the view that it narrows to.
    public record Chip(String label, String content, String href) {}

    /// An annotation.
    ///
    /// @param href what it holds, when that is a web address
    public record Note(String key, String text, String href) {}

    /// What mutes an alert, or who looks after it.
    record Mute(String why, String what, String href) {}

    /// The row of an alert, without the `hidden` labels, which the page shows elsewhere.
    public static AlertRow of(
            AlertView view, Snapshot seen, AlertQuery query, Set<String> hidden, Set<String> said) {
        Alert alert = view.alert();
        String best = summaryKey(alert.annotations(), said);
        List<Note> notes = notes(alert.annotations().filter(key -> !key.equals(best)), said);
        return new AlertRow(
                alert.fingerprint().toString(),
                alert.name().isEmpty() ? "(no name)" : alert.name(),
                Standing.of(view.status()).word(),
                Severity.of(alert.labels()).style(),
                Ago.of(alert.startsAt(), seen.at()),
                chips(alert.labels().without(hidden), query),
                best.isEmpty() ? "" : alert.annotations().get(best),
                notes,
                !notes.isEmpty(),
                Link.safe(alert.generatorUrl()),
                Link.to("silences/new").with("filter", AlertQuery.text(alert.labels())).toString(),
                mutes(view, seen));
    }

    public static List<Chip> chips(Labels labels, AlertQuery query) {
        var chips = new ArrayList<Chip>();
        labels.forEachLabel((name, value) ->
                chips.add(new Chip(name, value, query.narrowed(name, value).toString())));
        return chips;
    }

    public static List<Note> notes(Labels annotations, Set<String> said) {
        var notes = new ArrayList<Note>();
        annotations.forEachLabel((key, text) -> {
            if (!said.contains(key)) {
                notes.add(new Note(key, text, Link.safe(text)));
            }
        });
        return notes;
    }

    private static String summaryKey(Labels annotations, Set<String> said) {
        return SUMMARIES.stream()
                .filter(key -> annotations.has(key) && !said.contains(key))
                .findFirst()
                .orElse("");
    }

    private static List<Mute> mutes(AlertView view, Snapshot seen) {
        var mutes = new ArrayList<Mute>();
        seen.ack(view.alert())
                .ifPresent(ack ->
                        mutes.add(
                                new Mute(
                                        "acknowledged by",
                                        ack.comment().isEmpty()
                                                ? ack.by()
                                                : ack.by() + ": " + ack.comment(),
                                        "")));
        for (String id : view.status().silencedBy()) {
            mutes.add(new Mute("silence", id, "silences/" + id));
        }
        for (String fingerprint : view.status().inhibitedBy()) {
            mutes.add(new Mute("inhibited by", fingerprint, "alerts/" + fingerprint));
        }
        for (String interval : view.status().mutedBy()) {
            mutes.add(new Mute("muted by", interval, ""));
        }
        return mutes;
    }
}
