package tocsin.pipeline;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.reason.Reason;

/// Whether one integration was notified of an alert, in words. Times are RFC 3339, which pages and
/// the CLI convert to local time.
///
/// @param headline the part that a verdict quotes
/// @param outlook what happens next, or empty
public record DeliveryStatus(Rank rank, String headline, String outlook, Reason reason) {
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
    return new DeliveryStatus(
        Rank.SENT, "Sent to " + receiver + " at " + time(at), "", Reason.SENT);
  }

  /// A notification that shadow mode recorded in place of sending it.
  public static DeliveryStatus recorded(String receiver, Instant at) {
    return notSent(
        Reason.SHADOW_RECORDED,
        "shadow mode only recorded the notification for " + receiver + " at " + time(at));
  }

  /// A delivered notification whose payload lacked the alert.
  public static DeliveryStatus leftOut(String receiver, Instant at) {
    return notSent(
        Reason.TRUNCATED,
        "max_alerts left it out of the notification to " + receiver + " at " + time(at));
  }

  /// A call or message that its provider accepted, and that then reached nobody.
  public static DeliveryStatus unreached(String receiver, Reason reason, String outcome) {
    return new DeliveryStatus(Rank.FAILING, "Sent to " + receiver + ", but " + outcome, "", reason);
  }

  /// A delivered resolved notification.
  public static DeliveryStatus resolutionSent(String receiver, Instant at) {
    return new DeliveryStatus(
        Rank.SENT,
        "Resolved notification sent to " + receiver + " at " + time(at),
        "",
        Reason.RESOLUTION_SENT);
  }

  /// Failed attempts, with the last error.
  ///
  /// @param shadow whether shadow mode put them off, so that no receiver was contacted
  public static DeliveryStatus failing(
      String receiver, int attempts, String cause, boolean shadow) {
    if (shadow) {
      return waiting(Reason.SHADOW_WAITING, asClause(cause));
    }
    return new DeliveryStatus(
        Rank.FAILING,
        "Delivery to %s failed %s (%s)"
            .formatted(receiver, attempts == 1 ? "once" : attempts + " times", cause),
        "",
        Reason.DELIVERY_RETRYING);
  }

  /// A withheld notification.
  public static DeliveryStatus notSent(Reason reason, String text) {
    return new DeliveryStatus(Rank.NOT_SENT, "Not sent: " + text, "", reason);
  }

  /// A notification that is still to come.
  public static DeliveryStatus waiting(Reason reason, String text) {
    return new DeliveryStatus(Rank.NOT_SENT, "Not sent yet: " + text, "", reason);
  }

  /// Returns a copy of failed attempts that will not be retried.
  ///
  /// @param permanent whether the receiver rejected the notification
  public DeliveryStatus givenUp(boolean permanent) {
    if (rank != Rank.FAILING) {
      return this;
    }
    return permanent
        ? because(Reason.DELIVERY_REJECTED).and("this error will not pass by itself")
        : because(Reason.DELIVERY_EXPIRED).and("its time in the outbox ran out");
  }

  DeliveryStatus because(Reason other) {
    return new DeliveryStatus(rank, headline, outlook, other);
  }

  /// A receiver that discards its alerts.
  public static DeliveryStatus noIntegrations(String receiver) {
    return notSent(Reason.NO_INTEGRATIONS, "receiver " + receiver + " has no integrations");
  }

  /// Returns a copy with a clause added to its headline.
  public DeliveryStatus and(String clause) {
    return new DeliveryStatus(rank, headline + "; " + clause, outlook, reason);
  }

  DeliveryStatus withOutlook(String next) {
    return new DeliveryStatus(rank, headline, next, reason);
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

  /// The reason of the status that a verdict starts with.
  public static Reason reason(Collection<DeliveryStatus> statuses) {
    return statuses.stream()
        .min(Comparator.comparing(DeliveryStatus::rank))
        .map(DeliveryStatus::reason)
        .orElse(Reason.UNKNOWN);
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
