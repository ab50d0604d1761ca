package tocsin.server.shadow.rules;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import tocsin.labels.Labels;

/// The result of comparing one alert, one series or one property of a rule.
///
/// @param labels of the alert or series; empty for a rule
/// @param until empty while it lasts
public record ComparisonResult(
    Subject subject,
    Labels labels,
    Result result,
    Cause cause,
    Instant since,
    Optional<Instant> until) {
  /// What was compared. The names are stored.
  public enum Subject {
    RULE,
    ALERT,
    SERIES;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// How Tocsin compares with the server. The names are stored.
  public enum Result {
    MATCHING,
    /// Only the server has it.
    MISSING,
    /// Only Tocsin has it.
    EXTRA,
    /// Tocsin has it later than the server.
    LATE,
    /// Both have it, with other labels, another value or another definition.
    DIFFERENT,
    /// The other side still has time to follow.
    UNDECIDED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    public boolean isDifference() {
      return this != MATCHING && this != UNDECIDED;
    }
  }

  static ComparisonResult open(
      Subject subject, Labels labels, Result result, Cause cause, Instant since) {
    return new ComparisonResult(subject, labels, result, cause, since, Optional.empty());
  }

  ComparisonResult endedAt(Instant end) {
    return new ComparisonResult(subject, labels, result, cause, since, Optional.of(end));
  }

  ComparisonResult as(Result other, Cause because) {
    return new ComparisonResult(subject, labels, other, because, since, until);
  }
}
