package tocsin.events;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool.Description;
import tocsin.duration.Instants;
import tocsin.labels.Labels;

/// Builds the versions of an event's alert. The last line of the description says how the alert
/// will end, or has ended.
final class EventText {
  static final String BY_SENDER = "Resolved by its sender.";
  static final String REPLACED = "Replaced by a later event with other labels.";

  private static final String DESCRIPTION = "description";
  private static final String EXPIRY = "Without a further event, this expires at ";
  private static final Pattern EXPIRY_LINE = Pattern.compile(Pattern.quote(EXPIRY) + ".*\\z");

  private EventText() {}

  /// @param remark follows the time of expiry
  static Alert firing(Description event, Instant start, Instant at, Instant expiry, String remark) {
    String line = EXPIRY + expiry.truncatedTo(ChronoUnit.SECONDS) + remark + ".";
    return new Alert(
        event.labels(),
        noted(event.annotations(), line),
        start,
        expiry,
        at,
        event.generatorUrl(),
        true);
  }

  /// A new incident with the text of an alert that fires, has expired or was resolved.
  static Alert reopened(Alert alert, Instant start, Instant expiry) {
    Labels annotations = alert.annotations();
    String text = annotations.get(DESCRIPTION);
    String sent = text.substring(0, Math.max(0, text.lastIndexOf('\n')));
    return firing(
        new Description(alert.labels(), annotations.with(DESCRIPTION, sent), alert.generatorUrl()),
        start,
        start,
        expiry,
        "");
  }

  /// The same incident, after a webhook's group was resolved without it.
  static Alert unlisted(Alert alert, Instant at, Instant expiry) {
    var event = new Description(alert.labels(), alert.annotations(), alert.generatorUrl());
    return firing(event, alert.startsAt(), at, expiry, ", because its sender no longer lists it");
  }

  /// @param at the time of the event, which another member's clock may have put after `now`
  static Alert ended(Alert alert, String reason, Instant at, Instant now) {
    Instant end = Instants.earlier(at, now);
    return new Alert(
        alert.labels(),
        noted(alert.annotations(), reason),
        Instants.earlier(alert.startsAt(), end),
        end,
        at,
        alert.generatorUrl(),
        false);
  }

  private static Labels noted(Labels annotations, String line) {
    String text = EXPIRY_LINE.matcher(annotations.get(DESCRIPTION)).replaceFirst("").strip();
    return annotations.with(DESCRIPTION, (text + "\n" + line).strip());
  }
}
