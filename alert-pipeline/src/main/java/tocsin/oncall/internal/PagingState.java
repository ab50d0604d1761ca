package tocsin.oncall.internal;

import tocsin.alert.Alert;

import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// The part of delivery that steps need between flushes. `Notifications.unwrap` returns it.
public interface PagingState {
    /// Stops the steps of the alerts that are silenced.
    void stopSilenced(Predicate<Alert> isSilenced);

    /// By receiver, the unacknowledged alerts for which every step and fallback has failed.
    Map<String, Set<Alert>> failedPages();
}
