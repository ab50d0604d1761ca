package tocsin.events;

import java.time.Duration;
import java.util.HashMap;
import tocsin.alert.DirectAlerts;
import tocsin.alert.EventLabels;
import tocsin.labels.Labels;
import tocsin.oncall.Token;

/// A tool that reports an incident once, and its end once.
///
/// @param labels added to its alerts, in place of those that it sends
/// @param timeout for how long an alert lasts after its last event
public record EventSender(String name, Token key, Labels labels, Duration timeout) {
  public EventSender {
    labels = labels.with(EventLabels.SENDER, name);
  }

  /// The labels of a new alert for which it has sent these.
  public Labels labelsOf(Labels sent) {
    var all = new HashMap<>(sent.toMap());
    all.putIfAbsent(Labels.ALERT_NAME, name);
    all.putAll(labels.toMap());
    return DirectAlerts.routed(Labels.of(all));
  }
}
