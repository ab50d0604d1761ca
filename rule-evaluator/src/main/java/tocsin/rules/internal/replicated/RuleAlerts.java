package tocsin.rules.internal.replicated;

import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Operations on the stored state of one alert.
public final class RuleAlerts {
    private RuleAlerts() {}

    public static RuleAlert evaluated(RuleAlert alert, Optional<AlertState> next, Instant at) {
        return new RuleAlert(
                alert.labels(), alert.annotations(), alert.value(), next, alert.lastSentAt(), at);
    }

    public static RuleAlert withLastSent(RuleAlert alert, Optional<Instant> at) {
        return new RuleAlert(
                alert.labels(),
                alert.annotations(),
                alert.value(),
                alert.state(),
                at,
                alert.evaluatedAt());
    }

    public static RuleAlert sent(RuleAlert alert, Instant at) {
        return withLastSent(alert, Optional.of(at));
    }

    /// Whether it is pending or firing.
    public static boolean isActive(RuleAlert alert) {
        return alert.state().filter(state -> !(state instanceof AlertState.Resolved)).isPresent();
    }

    public static boolean isFiring(RuleAlert alert) {
        return alert.state().orElse(null) instanceof AlertState.Firing;
    }

    /// Returns a copy without send or resolution times after `at`, which come from clock skew.
    public static RuleAlert clampedTo(RuleAlert alert, Instant at) {
        Optional<AlertState> effective =
                alert.state()
                        .map(known ->
                                known instanceof AlertState.Resolved over
                                                && over.resolvedAt().isAfter(at)
                                        ? new AlertState.Resolved(
                                                over.activeAt(), over.firedAt(), at)
                                        : known);
        return withLastSent(
                evaluated(alert, effective, alert.evaluatedAt()),
                alert.lastSentAt().filter(then -> !then.isAfter(at)));
    }

    /// Whether to send the alert: never while pending, immediately if it resolved since the last
    /// send, and otherwise after the resend delay.
    public static boolean needsSending(RuleAlert alert, Instant at, Duration resendDelay) {
        boolean due =
                alert.lastSentAt().map(sent -> sent.plus(resendDelay).isBefore(at)).orElse(true);
        return switch (alert.state().orElse(null)) {
            case null -> false;
            case AlertState.Pending _ -> false;
            case AlertState.Firing _ -> due;
            case AlertState.Resolved resolved ->
                    due || alert.lastSentAt().filter(resolved.resolvedAt()::isAfter).isPresent();
        };
    }
}
