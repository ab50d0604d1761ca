package tocsin.history.internal;

import tocsin.history.Event;
import tocsin.labels.Fingerprint;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Notes in the reply of a delivery which alerts its payload had, if `max_alerts` left some out.
public final class Truncation {
    private static final int MAX_LISTED = 200;
    private static final Pattern LISTED = Pattern.compile(" \\[kept ([0-9a-f ]+)]");

    private Truncation() {}

    /// The text to add to a reply.
    public static String note(List<Fingerprint> kept, int all) {
        String note = "; max_alerts kept %d of %d alerts".formatted(kept.size(), all);
        return kept.size() > MAX_LISTED
                ? note
                : kept.stream()
                        .map(Fingerprint::toString)
                        .collect(Collectors.joining(" ", note + " [kept ", "]"));
    }

    /// Whether the payload of a delivery is known to lack an alert.
    public static boolean leftOut(Event delivery, Fingerprint alert) {
        return LISTED.matcher(delivery.detail())
                .results()
                .anyMatch(found -> !found.group(1).contains(alert.toString()));
    }

    /// The note of a delivery, reduced to some of its alerts; empty if none of them was left out.
    public static String noteFor(Event delivery, List<Fingerprint> alerts) {
        List<Fingerprint> kept =
                alerts.stream().filter(alert -> !leftOut(delivery, alert)).toList();
        if (kept.size() == alerts.size()) {
            return "";
        }
        // An empty list would not be recognized.
        return note(kept, alerts.size()).replace("[kept ]", "[kept 0]");
    }

    /// A reply without the list of alerts.
    public static String readable(String reply) {
        return LISTED.matcher(reply).replaceAll("");
    }
}
