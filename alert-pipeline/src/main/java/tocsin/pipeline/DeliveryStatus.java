package tocsin.pipeline;

import tocsin.labels.Labels;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/// Whether one integration was notified of an alert, in words. Times are RFC 3339, which pages and
/// the CLI convert to local time.
///
/// @param headline the part that a verdict quotes
/// @param outlook what happens next, or empty
public record DeliveryStatus(Rank rank, String headline, String outlook) {
    private static final int MAX_CLAUSES = 3;

    /// The order of statuses in a verdict.
    public enum Rank {
        /// Attempts have failed.
        FAILING,
        /// The notification was delivered.
        SENT,
        /// It was withheld, or is not due yet.
        NOT_SENT,
        /// A fallback or escalation that has not been needed. Verdicts omit it.
        UNUSED
    }

    /// A delivered firing notification.
    public static DeliveryStatus sent(String receiver, Instant at) {
        return new DeliveryStatus(Rank.SENT, "Sent to " + receiver + " at " + time(at), "");
    }

    /// A delivered resolved notification.
    public static DeliveryStatus resolutionSent(String receiver, Instant at) {
        return new DeliveryStatus(
                Rank.SENT, "Resolved notification sent to " + receiver + " at " + time(at), "");
    }

    /// Failed attempts, with the last error.
    public static DeliveryStatus failing(String receiver, int attempts, String cause) {
        return new DeliveryStatus(
                Rank.FAILING,
                "Delivery to %s failed %s (%s)"
                        .formatted(receiver, attempts == 1 ? "once" : attempts + " times", cause),
                "");
    }

    /// A withheld notification.
    public static DeliveryStatus notSent(String reason) {
        return new DeliveryStatus(Rank.NOT_SENT, "Not sent: " + reason, "");
    }

    /// A notification that is still to come.
    public static DeliveryStatus waiting(String reason) {
        return new DeliveryStatus(Rank.NOT_SENT, "Not sent yet: " + reason, "");
    }

    /// A receiver that discards its alerts.
    public static DeliveryStatus noIntegrations(String receiver) {
        return notSent("receiver " + receiver + " has no integrations");
    }

    /// Returns a copy with a clause added to its headline.
    public DeliveryStatus and(String clause) {
        return new DeliveryStatus(rank, headline + "; " + clause, outlook);
    }

    DeliveryStatus withOutlook(String next) {
        return new DeliveryStatus(rank, headline, next);
    }

    String text() {
        return outlook.isEmpty() ? headline : headline + "; " + outlook;
    }

    /// Joins the most important statuses into one sentence.
    public static String verdict(Collection<DeliveryStatus> statuses) {
        List<String> clauses =
                statuses.stream()
                        .filter(status -> status.rank != Rank.UNUSED)
                        .sorted(Comparator.comparing(DeliveryStatus::rank))
                        .map(DeliveryStatus::headline)
                        .distinct()
                        .toList();
        String sentence =
                clauses.stream()
                        .limit(MAX_CLAUSES)
                        .reduce((first, next) -> first + "; " + asClause(next))
                        .orElse("");
        return clauses.size() > MAX_CLAUSES
                ? sentence + "; and " + (clauses.size() - MAX_CLAUSES) + " more"
                : sentence;
    }

    /// Lowers the first letter of a sentence.
    public static String asClause(String sentence) {
        return sentence.isEmpty()
                ? ""
                : Character.toLowerCase(sentence.charAt(0)) + sentence.substring(1);
    }

    /// Formats a time for a sentence.
    public static String time(Instant at) {
        return at.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /// The name of an alert, or its labels if it has none.
    public static String name(Labels alert) {
        return alert.find(Labels.ALERT_NAME).orElseGet(alert::toString);
    }
}
