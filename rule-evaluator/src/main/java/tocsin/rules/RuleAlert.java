package tocsin.rules;

import tocsin.labels.Labels;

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
        Instant evaluatedAt) {}
