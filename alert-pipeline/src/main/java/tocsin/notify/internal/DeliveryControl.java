package tocsin.notify.internal;

import tocsin.alert.Alert;
import tocsin.incident.internal.NewIncident;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.oncall.internal.StepPages;
import tocsin.receipt.internal.Replies;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// What the rest of the pipeline needs of delivery, beyond the methods of `Notifications`. Confined
/// to the pipeline's loop.
public interface DeliveryControl {
    /// The pages of escalations.
    StepPages steps();

    /// Stores the receipts of requests from now on, and follows them up.
    void follow(Replies replies, Predicate<Alert> isSilenced);

    /// Stops the steps of the alerts that are silenced.
    void stopSilenced(Predicate<Alert> isSilenced);

    /// By receiver, the unacknowledged alerts for which every step and fallback has failed.
    Map<String, Set<Alert>> failedPages();

    /// Whether some recipients lack the last notification, which others have.
    boolean hasDeferredRecipients(LogKey key);

    /// Has these alerts notified again at their next flush, from the first step.
    void begin(List<NewIncident> incidents);

    /// The log entries of a group, with those of its fallback and its steps.
    List<LogEntry> lastNotifications(String group, String receiver);
}
