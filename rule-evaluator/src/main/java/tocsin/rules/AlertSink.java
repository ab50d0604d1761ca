package tocsin.rules;

import tocsin.alert.Alert;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Receives the alerts of rules: the local pipeline or external Alertmanagers.
@FunctionalInterface
public interface AlertSink {
    /// Accepts firing and newly resolved alerts. Does not block.
    void accept(List<Alert> alerts);

    /// Accepts incidents that were found in a backlog or in missed evaluations, and that ended
    /// before they were sent as firing. Each is a resolved alert with its original start and end.
    /// For one label set, the calls of both methods come in the order of the incidents. Does not
    /// block.
    ///
    /// By default, each incident is passed to [#accept] as firing and then as resolved.
    default void acceptMissed(List<Alert> incidents) {
        for (Alert incident : incidents) {
            Instant before = incident.updatedAt().minusMillis(1);
            Instant validUntil = incident.updatedAt().plus(Duration.ofMinutes(1));
            accept(
                    List.of(
                            new Alert(
                                    incident.labels(),
                                    incident.annotations(),
                                    incident.startsAt(),
                                    validUntil,
                                    before,
                                    incident.generatorUrl(),
                                    false)));
            accept(List.of(incident));
        }
    }
}
