package tocsin.quota;

import java.time.Duration;
import java.time.Instant;

/// A token bucket, stored as the instant when it will be full (the generic cell rate algorithm). It
/// starts full and gains one token per interval, which may change between calls. Not thread-safe.
public final class TokenBucket {
  private final int burst;
  private Instant fullAt = Instant.MIN;
  private Duration lastInterval = Duration.ZERO;

  /// Creates a bucket that holds up to `burst` tokens, at least one.
  public TokenBucket(int burst) {
    this.burst = burst;
  }

  /// How long until a token may be taken; zero if one is available.
  public Duration delay(Instant now, Duration interval) {
    if (!fullAt.isAfter(now)) {
      return Duration.ZERO;
    }
    Duration untilFull = now.until(fullAt);
    int spare = burst - 1;
    // Dividing first keeps the product below from overflowing.
    if (spare > 0 && untilFull.dividedBy(spare).compareTo(interval) < 0) {
      return Duration.ZERO;
    }
    return untilFull.minus(interval.multipliedBy(spare));
  }

  /// Takes a token, whether or not one is available.
  public void take(Instant now, Duration interval) {
    lastInterval = interval;
    fullAt = (fullAt.isAfter(now) ? fullAt : now).plus(interval);
  }

  /// Returns the last token unused.
  public void giveBack() {
    fullAt = fullAt.minus(lastInterval);
    lastInterval = Duration.ZERO;
  }
}
