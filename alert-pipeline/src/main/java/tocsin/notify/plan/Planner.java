package tocsin.notify.plan;

import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.labels.Fingerprint;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Decides whether to notify, and about which alerts. It changes nothing, so it runs again before
/// every attempt.
public final class Planner {
    private Planner() {}

    /// Selects alerts, then applies deduplication and operators' decisions.
    ///
    /// @param droppedAt when an operator dropped a notification with these contents
    /// @param acknowledgement an acknowledgement, if each of these alerts has one
    public static Plan plan(
            PlanInput input,
            Function<Selection, Optional<Instant>> droppedAt,
            Function<List<Alert>, Optional<Acknowledgement>> acknowledgement) {
        return plan(input, false, droppedAt, acknowledgement);
    }

    /// The same for an integration that may want the resolutions of muted alerts without closing
    /// incidents.
    public static Plan plan(
            PlanInput input,
            boolean resolvesWhenMuted,
            Function<Selection, Optional<Instant>> droppedAt,
            Function<List<Alert>, Optional<Acknowledgement>> acknowledgement) {
        Selection selection =
                AlertSelector.select(input, resolvesWhenMuted || input.closesIncidents());
        if (selection.alerts().isEmpty()) {
            return new Plan.Skip(selection, new SkipReason.NoAlerts());
        }
        Optional<Instant> dropped = droppedAt.apply(selection);
        if (dropped.isPresent()) {
            return new Plan.Skip(selection, new SkipReason.Dropped(dropped.get()));
        }
        Set<Fingerprint> keepOpen = selection.omitted().keepOpen();
        if (input.closesIncidents() && selection.firing().isEmpty() && !keepOpen.isEmpty()) {
            return new Plan.Skip(selection, new SkipReason.IncidentStillFiring(keepOpen));
        }
        var log =
                new Deduplication(
                        input.last(), input.open(), input.sendResolved(), input.repeatBefore());
        Optional<SendReason> reason = log.sendReason(selection.firing(), selection.resolved());
        if (reason.isEmpty()) {
            return new Plan.Skip(selection, log.skipReason(selection.firing()));
        }
        Optional<Acknowledgement> acknowledged =
                reason.get() == SendReason.REPEAT
                        ? acknowledgement.apply(selection.firingAlerts())
                        : Optional.empty();
        return acknowledged.isPresent()
                ? new Plan.Skip(selection, new SkipReason.Acknowledged(acknowledged.get()))
                : new Plan.Send(selection, reason.get());
    }
}
