package tocsin.server.api.alertmanager;

import tocsin.labels.Labels;
import tocsin.server.api.alertmanager.Alerting.ReceiverView;

import java.util.function.Predicate;

/// Selects alerts. As in Alertmanager, an alert that is muted for several reasons is included only
/// if all of them are selected.
///
/// @param active includes unmuted alerts
/// @param muted includes alerts that a time interval mutes
public record AlertFilter(
        Predicate<Labels> labels,
        Predicate<ReceiverView> receivers,
        boolean active,
        boolean silenced,
        boolean inhibited,
        boolean muted) {
    /// All alerts.
    public static final AlertFilter ALL =
            new AlertFilter(_ -> true, _ -> true, true, true, true, true);
}
