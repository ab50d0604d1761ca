package tocsin.oncall;

import java.time.Duration;
import tocsin.labels.Labels;

/// A tool that reports an incident once, and its end once.
///
/// @param labels added to its alerts, in place of those that it sends
/// @param timeout for how long an alert lasts after its last event
public record EventSender(String name, Token key, Labels labels, Duration timeout) {
  /// The label with its name.
  public static final String LABEL = "event_sender";

  /// The label with the key that names an alert in PagerDuty's format.
  public static final String DEDUP_KEY = "dedup_key";

  public EventSender {
    labels = labels.with(LABEL, name);
  }
}
