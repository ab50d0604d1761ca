package tocsin.notify.plan;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;

/// Why no notification is sent.
public sealed interface SkipReason {
  /// Every alert is muted or is not meant for this receiver.
  record NoAlerts() implements SkipReason {}

  /// The alerts resolved before any was due for a notification.
  record NeverNotified() implements SkipReason {}

  /// The last notification is still accurate.
  record Unchanged(Instant lastSent) implements SkipReason {}

  /// The resolved notification has been sent.
  record AlreadyResolved(Instant sent) implements SkipReason {}

  /// A repeat is due, but every firing alert is acknowledged.
  record Acknowledged(Acknowledgement acknowledgement) implements SkipReason {}

  /// An operator dropped the notification from the outbox.
  record Dropped(Instant at) implements SkipReason {}

  /// A resolved notification would end a group whose muted or rerouted alerts still fire.
  record IncidentStillFiring(Set<Fingerprint> firing) implements SkipReason {}

  /// A reload removed the integration.
  record IntegrationRemoved() implements SkipReason {}

  /// The reason as history and `explain` show it.
  default String text() {
    return switch (this) {
      case NoAlerts() -> "no unmuted alert for this receiver";
      case NeverNotified() -> "resolved before a firing notification was due";
      case Unchanged(var at) ->
          "no change since the notification at " + at.truncatedTo(ChronoUnit.SECONDS);
      case AlreadyResolved(var at) ->
          "resolved notification sent at " + at.truncatedTo(ChronoUnit.SECONDS);
      case Acknowledged(var acknowledgement) -> "acknowledged " + acknowledgement.words();
      case Dropped(var at) -> "dropped from the outbox at " + at.truncatedTo(ChronoUnit.SECONDS);
      case IncidentStillFiring(var firing) ->
          "the incident stays open; muted or rerouted alerts still firing: " + firing.size();
      case IntegrationRemoved() -> "the integration was removed from the configuration";
    };
  }
}
