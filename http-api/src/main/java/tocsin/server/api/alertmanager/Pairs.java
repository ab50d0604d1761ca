package tocsin.server.api.alertmanager;

import org.jspecify.annotations.Nullable;

import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.TextPool;

import java.util.Arrays;

/// Where the names and values of one JSON object of texts stand in a body.
final class Pairs {
    private static final int PLACES = 6;
    private static final int VALUE = 3;
    private static final int FORM = 2;
    private static final long FINGERPRINT = 0xcbf29ce484222325L;

    private final JsonText json;
    private int[] places = new int[16 * PLACES];
    private int count;

    /// 0 while nobody has asked for it.
    private long fingerprint;

    Pairs(JsonText json) {
        this.json = json;
    }

    void clear() {
        count = 0;
        fingerprint = 0;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /// Adds a name; its value must follow.
    void name(int from, int to) {
        if (count * PLACES == places.length) {
            places = Arrays.copyOf(places, 2 * places.length);
        }
        set(count * PLACES, from, to);
        count++;
    }

    /// Adds the value of the last name.
    void value(int from, int to) {
        set((count - 1) * PLACES + VALUE, from, to);
    }

    private void set(int at, int from, int to) {
        places[at] = from;
        places[at + 1] = to;
        places[at + FORM] = json.form();
    }

    private @Nullable String text(int at, TextPool pool) {
        return json.string(places[at], places[at + 1], places[at + FORM], pool);
    }

    /// The fingerprint of the labels that stand here.
    ///
    /// @return 0 when it cannot be told from the bytes as they stand: something is escaped, empty,
    ///   or out of order
    long fingerprint() {
        if (!isSorted()) {
            return 0;
        }
        long hash = FINGERPRINT;
        for (int at = 0; at < count * PLACES; at += PLACES) {
            hash = json.fingerprint(hash, places[at], places[at + 1]);
            hash = json.fingerprint(hash, places[at + VALUE], places[at + VALUE + 1]);
        }
        fingerprint = hash;
        return hash;
    }

    /// Whether they stand here as [Labels] has them, byte for byte.
    private boolean isSorted() {
        for (int at = 0; at < count * PLACES; at += PLACES) {
            boolean isEmpty = places[at + VALUE] == places[at + VALUE + 1];
            int forms = places[at + FORM] | places[at + VALUE + FORM];
            if (isEmpty || (forms & JsonText.ESCAPED) != 0 || (at > 0 && !isInOrder(at))) {
                return false;
            }
        }
        return true;
    }

    private boolean isInOrder(int at) {
        return json.isBefore(
                places[at - PLACES], places[at - PLACES + 1], places[at], places[at + 1]);
    }

    /// Whether these labels stand here, each once, in any order.
    boolean are(Labels labels) {
        if (labels.size() != count || count > Long.SIZE) {
            return false;
        }
        long seen = 0;
        for (int i = 0; i < count; i++) {
            int found = find(labels, i);
            if (found < 0 || ((seen >>> found) & 1) != 0) {
                return false;
            }
            seen |= 1L << found;
        }
        return true;
    }

    /// Which of the labels is the pair at `index`: most probably the one of the same index.
    private int find(Labels labels, int index) {
        int at = index * PLACES;
        for (int i = 0; i < count; i++) {
            int candidate = index + i < count ? index + i : index + i - count;
            if (json.is(labels.name(candidate), places[at], places[at + 1])) {
                boolean same =
                        json.is(
                                labels.value(candidate),
                                places[at + VALUE],
                                places[at + VALUE + 1]);
                return same ? candidate : -1;
            }
        }
        return -1;
    }

    /// The labels that stand here. Most senders write them in order, so that nothing has to be
    /// sorted.
    ///
    /// @return null when something is strange, or no label
    @Nullable Labels labels(TextPool pool) {
        String[] pairs = new String[2 * count];
        for (int i = 0; i < pairs.length; i += 2) {
            int at = i / 2 * PLACES;
            String name = text(at, pool);
            String value = text(at + VALUE, pool);
            boolean isName = places[at + FORM] == 0 || (name != null && LabelNames.isUtf8(name));
            if (name == null || value == null || name.isEmpty() || !isName) {
                return null;
            }
            pairs[i] = name;
            pairs[i + 1] = value;
        }
        return isSorted() ? Labels.ofSorted(pairs, fingerprint) : Labels.of(pairs);
    }
}
