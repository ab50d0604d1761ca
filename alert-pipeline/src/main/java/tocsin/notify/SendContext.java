package tocsin.notify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.labels.Fingerprint;
import tocsin.receipt.Urgency;

/// What the pipeline knows about a notification beyond its alerts.
///
/// @param urgency of the firing alerts; one that is missing is new
/// @param isStep whether an escalation step asks for it
/// @param firingElsewhere how many notified alerts of the group still fire, but are muted or have
///   another route
/// @param withheld how many firing alerts it lacks, because the receiver has refused the whole
///   group
public record SendContext(
    Map<Fingerprint, Urgency> urgency, boolean isStep, int firingElsewhere, int withheld) {
  /// For a recipient to whom every alert is new.
  public static final SendContext FIRST = new SendContext(Map.of(), false, 0, 0);

  /// That of one request for several notifications.
  public static SendContext of(List<SendContext> parts) {
    var urgency = new HashMap<Fingerprint, Urgency>();
    for (SendContext part : parts) {
      part.urgency.forEach((alert, each) -> urgency.merge(alert, each, Urgency::or));
    }
    return new SendContext(
        urgency,
        parts.stream().anyMatch(SendContext::isStep),
        parts.stream().mapToInt(SendContext::firingElsewhere).sum(),
        parts.stream().mapToInt(SendContext::withheld).sum());
  }

  /// Whether it has a new alert or a step, and so must not wait for an edit.
  public boolean hasNews() {
    return isStep || urgency.containsValue(Urgency.NEW);
  }
}
