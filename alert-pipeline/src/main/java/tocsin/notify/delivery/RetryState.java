package tocsin.notify.delivery;

import java.time.Duration;
import java.time.Instant;

/// The attempts at one notification.
///
/// @param since when it became due; rank delay, fallback and deadline count from here
/// @param attempts how many attempts have failed
/// @param retries how many backoffs there were since the receiver last refused or accepted a
///   request
public record RetryState(Instant since, int attempts, int retries) {
  private static final double FIRST_BACKOFF_MILLIS = 500;
  private static final double BACKOFF_FACTOR = 1.5;
  private static final double MAX_BACKOFF_MILLIS = 60_000;

  /// A state that continues attempts of which nothing more is known.
  public RetryState(Instant since, int attempts) {
    this(since, attempts, attempts);
  }

  RetryState failed() {
    return new RetryState(since, attempts + 1, retries);
  }

  RetryState backedOff() {
    return new RetryState(since, attempts, retries + 1);
  }

  /// The state after a response that shows that the receiver is up.
  RetryState responded() {
    return new RetryState(since, attempts, 0);
  }

  /// The backoff after the last failure, multiplied by `scale`.
  Duration backoff(double scale) {
    double millis = FIRST_BACKOFF_MILLIS * Math.pow(BACKOFF_FACTOR, retries - 1);
    return Duration.ofMillis((long) (scale * Math.min(MAX_BACKOFF_MILLIS, millis)));
  }
}
