package tocsin.rules.internal.state;

import tocsin.rules.AlertState;
import tocsin.rules.AlertState.Delays;
import tocsin.rules.AlertState.Firing;
import tocsin.rules.AlertState.Pending;
import tocsin.rules.AlertState.Resolved;
import tocsin.rules.internal.replicated.AlertTimeline.Episode;
import tocsin.rules.internal.replicated.AlertTimeline.Hold;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/// One alert in the fold over a rule's evaluations. Current evaluations and rewinds take the same
/// steps.
///
/// The fold has two layers. The *recorded* state is Prometheus's on the samples that are stored,
/// and goes to `ALERTS`. The `state` is what users and receivers see. It differs only through a
/// hold, which begins where [AlertState] would end an alert while samples may be missing:
///
/// | Held    | Not in the result                      | Back in the result                      |
/// |---------|----------------------------------------|-----------------------------------------|
/// | Pending | stays until the hold ends; never fires | `for` counts from the return, until a rewind shows that the condition held |
/// | Firing  | stays, then resolves as of the hold's start | continues the incident: `activeAt` starts again, and `firedAt` stays before it |
///
/// So a wrong guess about missing samples can only delay a resolution.
public record AlertFold(Optional<AlertState> state, Optional<Hold> hold) {
    static final AlertFold NONE = new AlertFold(Optional.empty(), Optional.empty());

    /// The step for an evaluation whose result contains the alert.
    AlertFold present(Instant at, Delays delays) {
        if (hold.isEmpty()) {
            return state.orElse(null) instanceof Firing firing && isContinued(firing)
                    ? of(new Firing(firing.activeAt(), firing.firedAt(), Optional.empty()))
                    : new AlertFold(AlertState.next(state, true, at, delays), hold);
        }
        if (state.orElse(null) instanceof Firing firing) {
            return of(new Firing(at, firing.firedAt(), Optional.empty()));
        }
        Hold held = hold.get();
        Instant returned = held.returnedAt().orElse(at);
        AlertState next =
                AlertState.next(Optional.of(new Pending(returned)), true, at, delays).orElseThrow();
        return next instanceof Firing
                ? of(next)
                : new AlertFold(
                        state,
                        Optional.of(new Hold(held.since(), held.began(), Optional.of(returned))));
    }

    /// The step for an evaluation whose result lacks the alert.
    ///
    /// @param previous the time of the evaluation before
    /// @param began when the tolerance begins to run, if the alert is held from now on
    /// @param continues whether a hold may begin or go on
    AlertFold absent(
            Instant at, Instant previous, Instant began, Delays delays, Predicate<Hold> continues) {
        if (!isActive()) {
            return new AlertFold(AlertState.next(state, false, at, delays), Optional.empty());
        }
        if (isRecordedAsFiring(previous, delays.holdFor())) {
            Optional<AlertState> next = AlertState.next(state, false, at, delays);
            if (next.orElse(null) instanceof Firing) {
                return new AlertFold(next, hold);
            }
        }
        Hold held =
                hold.map(before -> new Hold(before.since(), before.began(), Optional.empty()))
                        .orElse(new Hold(at, began, Optional.empty()));
        var kept = new AlertFold(state, Optional.of(held));
        return continues.test(held) ? kept : kept.released();
    }

    /// Ends the hold, and with it the alert.
    AlertFold released() {
        return state.orElse(null) instanceof Firing firing
                ? of(new Resolved(firing.activeAt(), firing.firedAt(), hold.orElseThrow().since()))
                : NONE;
    }

    /// Whether an alert has returned to an incident that was held.
    static boolean isContinued(Firing firing) {
        return firing.firedAt().isBefore(firing.activeAt());
    }

    static AlertFold of(AlertState state) {
        return new AlertFold(Optional.of(state), Optional.empty());
    }

    /// Since when it is pending or firing in Prometheus's terms.
    Optional<Instant> activeAt() {
        return hold.isPresent()
                ? hold.get().returnedAt()
                : state.filter(known -> !(known instanceof Resolved)).map(AlertState::activeAt);
    }

    /// Whether it is firing in Prometheus's terms, after the evaluation at `at`.
    boolean isRecordedAsFiring(Instant at, Duration holdFor) {
        return hold.isEmpty()
                && state.orElse(null) instanceof Firing firing
                && !(isContinued(firing) && at.isBefore(firing.activeAt().plus(holdFor)));
    }

    /// Whether it is pending or firing, held or not.
    boolean isActive() {
        return state.isPresent() && !(state.get() instanceof Resolved);
    }

    Optional<Instant> firedAt() {
        return state.orElse(null) instanceof Firing firing
                ? Optional.of(firing.firedAt())
                : Optional.empty();
    }

    /// The first evaluation that lacked the alert, or `at` if the previous one had it.
    Instant absentSince(Instant at) {
        return state.filter(Firing.class::isInstance)
                .flatMap(AlertState::delayedSince)
                .or(() -> hold.map(Hold::since))
                .orElse(at);
    }

    /// The episode that the step to `next` has ended.
    Optional<Episode> endedBy(AlertFold next, Instant at) {
        return activeAt()
                .filter(_ -> next.activeAt().isEmpty())
                .map(start -> new Episode(start, firedAt(), at));
    }

    /// Whether the step to `next` has resolved an incident.
    boolean isResolvedBy(AlertFold next) {
        return firedAt().isPresent() && next.state.orElse(null) instanceof Resolved;
    }
}
