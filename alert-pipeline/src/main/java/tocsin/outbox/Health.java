package tocsin.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The results of this member's attempts at a destination.
///
/// @param failures the number since the last success of any member
/// @param latency the duration of the last attempt
public record Health(
    Optional<Instant> lastSuccess,
    Optional<Failure> lastFailure,
    long attempts,
    long failures,
    Duration latency) {
  /// Before the first attempt.
  public static final Health UNKNOWN =
      new Health(Optional.empty(), Optional.empty(), 0, 0, Duration.ZERO);

  /// A failed attempt.
  ///
  /// @param reason the value of the metric label `reason`
  /// @param cause the provider's error, without secrets
  public record Failure(Instant at, String reason, String cause) {}

  /// The state after a success.
  public Health succeeded(Instant at, Duration took) {
    return new Health(Optional.of(at), lastFailure, attempts + 1, 0, took);
  }

  /// The state after a success of a peer or of a test, which makes earlier failures outdated.
  public Health workedAt(Instant at) {
    return lastFailure.filter(failure -> failure.at().isBefore(at)).isPresent()
        ? new Health(lastSuccess, lastFailure, attempts, 0, latency)
        : this;
  }

  /// The state after a failure.
  public Health failed(Failure failure, Duration took) {
    return new Health(lastSuccess, Optional.of(failure), attempts + 1, failures + 1, took);
  }
}
