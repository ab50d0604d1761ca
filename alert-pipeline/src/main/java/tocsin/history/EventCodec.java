package tocsin.history;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.NewerVersionException;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Events as bytes. Kinds are written by their word, so that an older file can be read when there
/// are more of them.
final class EventCodec {
    private static final int VERSION = 1;

    private EventCodec() {}

    /// Writes an event in place of what was written before.
    static void encode(Event event, FieldWriter into) {
        into.restart(VERSION).instant(event.at()).text(event.kind().word());
        into.number(event.alerts().size());
        event.alerts().forEach(alert -> into.fixed(alert.bits()));
        into.labels(event.labels()).text(event.group()).text(event.receiver()).text(event.detail());
    }

    static Event decode(byte[] bytes) {
        var fields = new FieldReader(bytes, VERSION);
        Instant at = fields.instant();
        Event.Kind kind = kind(fields.text());
        int count = fields.count(Long.BYTES);
        List<Fingerprint> alerts = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            alerts.add(new Fingerprint(fields.fixed()));
        }
        var event =
                new Event(
                        at,
                        kind,
                        alerts,
                        Labels.of(fields.texts()),
                        fields.text(),
                        fields.text(),
                        fields.text());
        fields.end();
        return event;
    }

    /// Decodes only the version and the kind.
    ///
    /// @throws NewerVersionException if either is unknown
    static void checkFormat(byte[] bytes) {
        var fields = new FieldReader(bytes, VERSION);
        var _ = fields.instant();
        var _ = kind(fields.text());
    }

    private static Event.Kind kind(String word) {
        for (Event.Kind kind : Event.Kind.values()) {
            if (kind.word().equals(word)) {
                return kind;
            }
        }
        throw new NewerVersionException(
                "event kind \"" + word + "\" is unknown in version " + VERSION);
    }
}
