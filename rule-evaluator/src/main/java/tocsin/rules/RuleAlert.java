package tocsin.rules;

import java.time.Instant;
import java.util.Optional;
import tocsin.labels.Labels;

/// The persistent state of one alert of a rule.
///
/// @param labels those that it was first sent with
/// @param result those of the result that last continued it, without added constant labels
/// @param annotations expanded, without empty values
/// @param lastSentAt when it was last sent to the pipeline
/// @param evaluatedAt the evaluation that produced this state
/// @param state empty for a tombstone, which keeps peers from reviving the alert
public record RuleAlert(
    Labels labels,
    Labels result,
    Labels annotations,
    double value,
    Optional<AlertState> state,
    Optional<Instant> lastSentAt,
    Instant evaluatedAt) {}
