package tocsin.notify.delivery;

import java.time.Duration;

/// Why a notification was not delivered.
///
/// @param reason the value of the metric label `reason`
/// @param cause the provider's or the network's error, without secrets
/// @param retryAfter the wait that the provider asked for, or zero
public record SendFailure(Kind kind, String reason, String cause, Duration retryAfter) {
  /// What is known about the attempt.
  public enum Kind {
    /// The receiver did not accept it, but may later.
    RETRYABLE,
    /// The receiver may have accepted it, so a retry may be a duplicate.
    UNKNOWN_OUTCOME,
    /// The receiver rejected it.
    PERMANENT,
    /// It exceeded a limit of the outbox while it waited.
    EVICTED
  }

  static SendFailure evicted(String cause) {
    return new SendFailure(Kind.EVICTED, "contextDeadlineExceeded", cause, Duration.ZERO);
  }

  /// The error as logs and the outbox show it. A rejection has Alertmanager's wording.
  public String text(int attempts) {
    return kind == Kind.PERMANENT
        ? "notify retry canceled due to unrecoverable error after %d attempts: %s"
            .formatted(attempts, cause)
        : cause;
  }
}
