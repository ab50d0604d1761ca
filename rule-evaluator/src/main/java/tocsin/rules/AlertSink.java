package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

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

  /// Accepts what rules send at one time. By default, the parts that an Alertmanager understands
  /// are passed to the other methods, in as few calls as their order allows. Does not block.
  default void acceptChanges(AlertChanges changes) {
    var pending = new ArrayList<>(changes.ended());
    Set<Labels> ended = pending.stream().map(Alert::labels).collect(Collectors.toSet());
    boolean reopens = changes.current().stream().map(Alert::labels).anyMatch(ended::contains);
    if (!pending.isEmpty() && (reopens || !changes.missed().isEmpty())) {
      accept(changes.ended());
      pending.clear();
    }
    if (!changes.missed().isEmpty()) {
      acceptMissed(changes.missed());
    }
    pending.addAll(changes.current());
    if (!pending.isEmpty()) {
      accept(pending);
    }
  }

  /// Accepts [missed incidents][AlertChanges#missed]. By default, each is passed to [#accept] as
  /// firing and then as resolved. Does not block.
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
