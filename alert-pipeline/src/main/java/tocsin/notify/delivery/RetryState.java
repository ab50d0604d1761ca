package tocsin.notify.delivery;

import java.time.Duration;
import java.time.Instant;

/// The attempts at one notification.
///
/// @param since when it became due; rank delay, fallback and deadline count from here
/// @param attempts how many attempts have failed
public record RetryState(Instant since, int attempts) {
  private static final double FIRST_BACKOFF_MILLIS = 500;
  private static final double BACKOFF_FACTOR = 1.5;
  private static final double MAX_BACKOFF_MILLIS = 60_000;

  RetryState failed() {
    return new RetryState(since, attempts + 1);
  }

  /// The backoff after the last failure, multiplied by `scale`.
  Duration backoff(double scale) {
    double millis = FIRST_BACKOFF_MILLIS * Math.pow(BACKOFF_FACTOR, attempts - 1);
    return Duration.ofMillis((long) (scale * Math.min(MAX_BACKOFF_MILLIS, millis)));
  }
}
