package tocsin.rules;

import tocsin.alert.Alert;

import java.util.List;

/// Receives the alerts of rules: the local pipeline or external Alertmanagers.
@FunctionalInterface
public interface AlertSink {
    /// Accepts firing and newly resolved alerts. Does not block.
    void accept(List<Alert> alerts);
}
