package tocsin.rules;

import tocsin.labels.Labels;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The persistent state of one alert of a rule.
///
/// @param annotations expanded, without empty values
/// @param lastSentAt when it was last sent to the pipeline
/// @param evaluatedAt the evaluation that produced this state
/// @param state empty for a tombstone, which keeps peers from reviving the alert
public record RuleAlert(
        Labels labels,
        Labels annotations,
        double value,
        Optional<AlertState> state,
        Optional<Instant> lastSentAt,
        Instant evaluatedAt) {

    RuleAlert evaluated(Optional<AlertState> next, Instant at) {
        return new RuleAlert(labels, annotations, value, next, lastSentAt, at);
    }

    RuleAlert sent(Instant at) {
        return new RuleAlert(labels, annotations, value, state, Optional.of(at), evaluatedAt);
    }

    /// Returns a copy without send or resolution times after `at`, which come from clock skew.
    RuleAlert clampedTo(Instant at) {
        Optional<AlertState> effective =
                state.map(known ->
                        known instanceof AlertState.Resolved over && over.resolvedAt().isAfter(at)
                                ? new AlertState.Resolved(over.activeAt(), over.firedAt(), at)
                                : known);
        Optional<Instant> sent = lastSentAt.filter(then -> !then.isAfter(at));
        return new RuleAlert(labels, annotations, value, effective, sent, evaluatedAt);
    }

    /// Whether to send the alert: never while pending, immediately if it resolved since the last
    /// send, and otherwise after the resend delay.
    boolean needsSending(Instant at, Duration resendDelay) {
        return state.map(known ->
                        switch (known) {
                            case AlertState.Pending _ -> false;
                            case AlertState.Firing _ -> due(at, resendDelay);
                            case AlertState.Resolved resolved ->
                                    lastSentAt.filter(resolved.resolvedAt()::isAfter).isPresent()
                                            || due(at, resendDelay);
                        })
                .orElse(false);
    }

    private boolean due(Instant at, Duration resendDelay) {
        return lastSentAt.map(sent -> sent.plus(resendDelay).isBefore(at)).orElse(true);
    }
}
