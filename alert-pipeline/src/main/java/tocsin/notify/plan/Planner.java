package tocsin.notify.plan;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;

/// Decides whether one integration should be notified of a group, and of which alerts. Planning
/// changes no state, so it is repeated before every attempt, and a retry has the newest alerts.
public final class Planner {
  private Planner() {}

  /// Selects the alerts that are not muted, and compares them with the last notification. The
  /// result is a skip if nothing has changed and no repeat is due, or if an operator has stopped
  /// it.
  ///
  /// @param muteAction what the integration gets for a notified alert that has been muted since
  /// @param droppedAt gives the time at which an operator dropped a notification with these
  ///   contents from the outbox
  public static Plan plan(
      PlanInput input, MuteAction muteAction, Function<Selection, Optional<Instant>> droppedAt) {
    Selection selection = AlertSelector.select(input, muteAction);
    if (selection.alerts().isEmpty()) {
      return new Plan.Skip(selection, new SkipReason.NoAlerts());
    }
    Optional<Instant> dropped = droppedAt.apply(selection);
    if (dropped.isPresent()) {
      return new Plan.Skip(selection, new SkipReason.Dropped(dropped.get()));
    }
    // A message without firing alerts says that the group is resolved, which is untrue while a
    // muted one fires. It waits, unless Alertmanager sends it too and it closes no incident.
    Set<Fingerprint> keepOpen = selection.omitted().keepOpen();
    if (selection.firing().isEmpty()
        && !keepOpen.isEmpty()
        && (input.closesIncidents() || !hasUnmutedAlert(input))) {
      return new Plan.Skip(selection, new SkipReason.IncidentStillFiring(keepOpen));
    }
    Deduplication log = input.log();
    Optional<SendReason> reason = log.sendReason(selection.firing(), selection.resolved());
    if (reason.isEmpty()) {
      return new Plan.Skip(selection, log.skipReason(selection.firing()));
    }
    // An acknowledgement stops repeats, but not news.
    if (reason.get() == SendReason.REPEAT) {
      Optional<Acknowledgement> acknowledged =
          log.acknowledgement().apply(selection.firingAlerts());
      if (acknowledged.isPresent()) {
        return new Plan.Skip(selection, new SkipReason.Acknowledged(acknowledged.get()));
      }
    }
    return new Plan.Send(selection, reason.get());
  }

  private static boolean hasUnmutedAlert(PlanInput input) {
    return input.flushed().stream()
        .anyMatch(alert -> input.eligibility().apply(alert) instanceof Eligibility.Flushed);
  }
}
