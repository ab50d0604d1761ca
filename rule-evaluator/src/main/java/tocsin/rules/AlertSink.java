package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tocsin.alert.Alert;

/// Receives the alerts of rules: the local pipeline or external Alertmanagers.
@FunctionalInterface
public interface AlertSink {
  /// Accepts firing and newly resolved alerts. Does not block.
  void accept(List<Alert> alerts);

  /// Accepts an alert that Tocsin raises about itself, and not from a rule. By default, it is
  /// passed to [#accept]. Does not block.
  default void acceptAlarm(Alert alarm) {
    accept(List.of(alarm));
  }

  /// Accepts incidents that were found in a backlog or in missed evaluations, and that ended before
  /// they were sent as firing. Each is a resolved alert with its original start and end. For one
  /// label set, the calls of both methods come in the order of the incidents. Does not block.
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

  /// Accepts missed incidents of alerts that have been sent as firing again since. They belong in
  /// the history, and must not end those alerts. By default, they are ignored. Does not block.
  default void acceptOvertaken(List<Alert> incidents) {}

  /// Announces that these alerts have ended on the samples so far, although [#accept] is about to
  /// get them as firing, with the same update time. Their resolution waits for late samples. Each
  /// has the end that it would get. By default, this is ignored. Does not block.
  default void held(List<Alert> alerts) {}

  /// Announces that these alerts, which [#accept] is about to get as firing, have fired at times
  /// when it did not get them, or they were held. By default, this is ignored. Does not block.
  default void foundLate(List<Alert> alerts) {}

  /// Announces the recent incidents of alerts after a rewind, oldest first, before the other
  /// methods get what follows from them. Several may have been sent as one, and one that was sent
  /// without having begun lasts a millisecond. By default, this is ignored. Does not block.
  default void rewound(List<Alert> incidents) {}
}
