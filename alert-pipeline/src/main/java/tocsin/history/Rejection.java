package tocsin.history;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.history.detail.Detail;
import tocsin.labels.Labels;
import tocsin.reason.Reason;

/// Something that a member did not accept. It is stored as a `refused` event with the data of a
/// failure, which every release can read.
///
/// @param labels those of the alert or series; only the name, or none, if it is not `exact`
/// @param exact whether it is about one alert or series
public record Rejection(Instant at, Reason reason, Labels labels, boolean exact, String message) {
  private static final int MAX_LABELS = 32;
  private static final int MAX_LABEL_CHARS = 256;
  private static final int MAX_MESSAGE_CHARS = 1_000;
  private static final String EXACT = "exact";

  /// Whether it concerns samples, as opposed to an alert or a file.
  public boolean isOfSamples() {
    return reason.compareTo(Reason.WRITE_FAILED) <= 0;
  }

  /// Whether it concerns alerts.
  public boolean isOfAlerts() {
    return !isOfSamples()
        && reason != Reason.FORWARDING_FAILED
        && reason != Reason.RELOAD_FAILED
        && reason != Reason.FILE_QUARANTINED
        && reason != Reason.UPLOAD_REJECTED
        && reason != Reason.RULE_REMOVED
        && reason != Reason.RULE_PAUSED
        && reason != Reason.CONFIG_CHANGED;
  }

  /// The event to store. What was rejected may be of any size, so its text is shortened.
  public Event event() {
    var pairs = new String[2 * Math.min(labels.size(), MAX_LABELS)];
    for (int i = 0; i < pairs.length; i += 2) {
      pairs[i] = cut(labels.name(i / 2), MAX_LABEL_CHARS);
      pairs[i + 1] = cut(labels.value(i / 2), MAX_LABEL_CHARS);
    }
    Labels name = labels.retain(Set.of(Labels.ALERT_NAME, Labels.METRIC_NAME));
    Labels kept = Labels.of(pairs);
    for (int i = 0; i < name.size(); i++) {
      kept = kept.with(name.name(i), cut(name.value(i), MAX_LABEL_CHARS));
    }
    return new Event(
        at,
        Event.Kind.REFUSED,
        exact && isOfAlerts() ? List.of(labels.fingerprint()) : List.of(),
        kept,
        "",
        "",
        new Detail.Quote(cut(message, MAX_MESSAGE_CHARS)),
        new EventData.Failure(reason.code(), exact ? EXACT : ""));
  }

  /// Reads an event; empty if it is of another kind, or has a reason of a later release.
  public static Optional<Rejection> of(Event event) {
    return event.kind() == Event.Kind.REFUSED
            && event.data() instanceof EventData.Failure(String code, String scope)
        ? Reason.of(code)
            .map(reason ->
                new Rejection(
                    event.at(), reason, event.labels(), scope.equals(EXACT), event.detail()))
        : Optional.empty();
  }

  private static String cut(String text, int chars) {
    if (text.length() <= chars) {
      return text;
    }
    return text.substring(0, Character.isHighSurrogate(text.charAt(chars - 1)) ? chars - 1 : chars)
        + "…";
  }
}
