package tocsin.receipt.internal;

import tocsin.labels.Fingerprint;

import java.util.HashMap;
import java.util.Map;

/// How much a firing alert needs the recipient of a notification, most urgent first.
///
/// The pipeline hands it to an integration with a [FollowUp] in the receiver data, because the
/// released type of notifications has no field for it. It is not stored.
public enum Urgency {
    /// The recipient has not been sent it.
    NEW,
    /// The recipient has been sent it, and is still asked to acknowledge it.
    UNANSWERED,
    /// It needs somebody else, as after the end of the recipient's shift.
    REASSIGNED,
    /// Somebody has acknowledged it.
    ACKNOWLEDGED;

    private static final String PREFIX = "tocsin.urgency.";

    /// Whether the alert is a reason to wake the recipient.
    public boolean wakes() {
        return this == NEW || this == UNANSWERED;
    }

    /// The more urgent of two.
    public Urgency or(Urgency other) {
        return compareTo(other) <= 0 ? this : other;
    }

    /// A copy of receiver data with the urgency of some alerts.
    public static Map<String, String> addTo(
            Map<String, String> receiverData, Map<Fingerprint, Urgency> alerts) {
        var data = new HashMap<>(receiverData);
        alerts.forEach((alert, urgency) -> data.put(PREFIX + alert, urgency.name()));
        return data;
    }

    /// Reads the urgency of an alert. One that has none, as in a test of a receiver, is new.
    public static Urgency in(Map<String, String> receiverData, Fingerprint alert) {
        return valueOf(receiverData.getOrDefault(PREFIX + alert, NEW.name()));
    }
}
