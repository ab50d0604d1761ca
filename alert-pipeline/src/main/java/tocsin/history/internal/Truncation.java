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

    /// A reply without the list of alerts.
    public static String readable(String reply) {
        return LISTED.matcher(reply).replaceAll("");
    }
}
