package tocsin.server.api.alertmanager;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.jspecify.annotations.Nullable;

import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.alert.AlertPool.Description;
import tocsin.labels.Labels;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the body of `POST /alerts` as well-behaved senders write it, several times faster than
/// [AlertPosts], which reads everything else: of a body with anything unusual in it, this one says
/// that it does not understand it, and has taken nothing.
///
/// Nearly all that comes in was sent before, a minute ago. So an alert's texts are not decoded but
/// compared with those of the alert that had the same fingerprint last; when they are equal, no
/// label, map or string is made.
final class QuickPosts {
    private static final byte[] LABELS = "labels".getBytes(US_ASCII);
    private static final byte[] ANNOTATIONS = "annotations".getBytes(US_ASCII);
    private static final byte[] STARTS_AT = "startsAt".getBytes(US_ASCII);
    private static final byte[] ENDS_AT = "endsAt".getBytes(US_ASCII);
    private static final byte[] GENERATOR_URL = "generatorURL".getBytes(US_ASCII);

    private final JsonText json;
    private final AlertPool pool;
    private final Instant now;
    private final Instant believedUntil;
    private final byte[] bytes;
    private final int end;
    private final Pairs labels;
    private final Pairs annotations;
    private final List<Alert> alerts = new ArrayList<>();
    private int at;

    private final Moment startsAt = new Moment();
    private final Moment endsAt = new Moment();
    private final Url url = new Url();

    /// A time, and where the text stands that it was read from last: alerts that are sent together
    /// share theirs.
    private static final class Moment {
        private int from;
        private int to;
        private @Nullable Instant last;
        private @Nullable Instant given;
    }

    /// A URL, and the text that it was read from last: alerts of one rule share theirs.
    private static final class Url {
        private int from;
        private int to;
        private int form;
        private String last = "";
        private int lastFrom;
        private int lastTo;
    }

    private QuickPosts(byte[] bytes, int end, AlertPool pool, Instant now, Duration timeout) {
        this.bytes = bytes;
        this.end = end;
        this.json = new JsonText(bytes, end);
        this.pool = pool;
        this.now = now;
        this.believedUntil = now.plus(timeout);
        this.labels = new Pairs(json);
        this.annotations = new Pairs(json);
    }

    /// The alerts of a body; empty when it holds anything unusual.
    ///
    /// @param bytes that hold the body between `from` and `to`
    static Optional<List<Alert>> read(
            byte[] bytes, int from, int to, AlertPool pool, Instant now, Duration resolveTimeout) {
        var posts = new QuickPosts(bytes, to, pool, now, resolveTimeout);
        posts.at = from;
        return posts.list() ? Optional.of(posts.alerts) : Optional.empty();
    }

    private boolean list() {
        if (!take('[')) {
            return false;
        }
        if (take(']')) {
            return isAtEnd();
        }
        do {
            if (!alert()) {
                return false;
            }
        } while (take(','));
        return take(']') && isAtEnd();
    }

    private boolean isAtEnd() {
        skipBlanks();
        return at == end;
    }

    private void skipBlanks() {
        while (at < end
                && (bytes[at] == ' '
                        || bytes[at] == '\n'
                        || bytes[at] == '\r'
                        || bytes[at] == '\t')) {
            at++;
        }
    }

    private boolean take(char wanted) {
        skipBlanks();
        if (at < end && bytes[at] == wanted) {
            at++;
            return true;
        }
        return false;
    }

    /// Takes a text and gives where it ends, or [JsonText#STRANGE]; it began at the place behind
    /// the quote, which is then `at`.
    private int text() {
        if (!take('"')) {
            return JsonText.STRANGE;
        }
        return json.end(at);
    }

    private boolean alert() {
        labels.clear();
        annotations.clear();
        startsAt.given = null;
        endsAt.given = null;
        url.from = 0;
        url.to = 0;
        url.form = 0;
        if (!take('{')) {
            return false;
        }
        int seen = 0;
        do {
            int field = field();
            if (field == 0 || (seen & field) != 0) {
                return false;
            }
            seen |= field;
        } while (take(','));
        return take('}') && !labels.isEmpty() && finish();
    }

    /// Reads one field; gives a bit that stands for it, or 0 when it is unusual.
    private int field() {
        int to = text();
        if (to < 0) {
            return 0;
        }
        int from = at;
        at = to + 1;
        if (!take(':')) {
            return 0;
        }
        return switch (to - from) {
            case 6 ->
                    json.is(LABELS, from, to) && pairs(labels)
                            ? 1
                            : json.is(ENDS_AT, from, to) && moment(endsAt) ? 2 : 0;
            case 8 -> json.is(STARTS_AT, from, to) && moment(startsAt) ? 4 : 0;
            case 11 -> json.is(ANNOTATIONS, from, to) && pairs(annotations) ? 8 : 0;
            case 12 -> json.is(GENERATOR_URL, from, to) && url() ? 16 : 0;
            default -> 0;
        };
    }

    private boolean pairs(Pairs into) {
        if (!take('{')) {
            return false;
        }
        if (take('}')) {
            return true;
        }
        do {
            int nameTo = text();
            if (nameTo < 0) {
                return false;
            }
            into.name(at, nameTo);
            at = nameTo + 1;
            if (!take(':')) {
                return false;
            }
            int valueTo = text();
            if (valueTo < 0) {
                return false;
            }
            into.value(at, valueTo);
            at = valueTo + 1;
        } while (take(','));
        return take('}');
    }

    private boolean moment(Moment into) {
        int to = text();
        if (to < 0) {
            return false;
        }
        if (to == at || !json.areAlike(into.from, into.to, at, to)) {
            String text = json.string(at, to, json.form(), pool.texts());
            if (text == null) {
                return false;
            }
            try {
                into.last = Timestamps.parse(text).orElse(null);
                into.from = at;
                into.to = to;
            } catch (DateTimeException _) {
                return false;
            }
        }
        into.given = into.last;
        at = to + 1;
        return true;
    }

    private boolean url() {
        url.to = text();
        url.from = at;
        url.form = json.form();
        at = url.to + 1;
        return url.to >= 0;
    }

    /// The URL's string, or null when it is none.
    private @Nullable String urlText() {
        if (!json.areAlike(url.from, url.to, url.lastFrom, url.lastTo)) {
            String text = json.string(url.from, url.to, url.form, pool.texts());
            if (text == null || !AlertPosts.isUri(text)) {
                return null;
            }
            url.last = text;
            url.lastFrom = url.from;
            url.lastTo = url.to;
        }
        return url.last;
    }

    private boolean finish() {
        Description description = description();
        Instant given = endsAt.given;
        Instant start = startsAt.given == null ? (given == null ? now : given) : startsAt.given;
        Instant end = given == null ? believedUntil : given;
        if (description == null || end.isBefore(start)) {
            return false;
        }
        alerts.add(new Alert(description, start, end, now, given == null));
        return true;
    }

    private @Nullable Description description() {
        Description last = last();
        if (last != null
                && annotations.are(last.annotations())
                && json.is(last.generatorUrl(), url.from, url.to)) {
            return last;
        }
        Labels read = last == null ? labels.labels(pool.texts()) : last.labels();
        Labels described = annotations.labels(pool.texts());
        String text = urlText();
        if (read == null || read.isEmpty() || described == null || text == null) {
            return null;
        }
        return pool.keep(read, described, text);
    }

    /// What was said last of the alert of these labels, if that is known.
    private @Nullable Description last() {
        long fingerprint = labels.fingerprint();
        Description last = fingerprint == 0 ? null : pool.last(fingerprint);
        return last != null && labels.are(last.labels()) ? last : null;
    }
}
