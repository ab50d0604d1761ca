package tocsin.mesh;

import java.time.Duration;
import java.time.Instant;

/// The minute up to which entries have expired. It follows the wall clock, except for forward
/// jumps, which must not expire live entries. It then advances on the monotonic clock, and trusts
/// the wall clock again after an hour.
///
/// A backward jump is followed immediately, or new writes would expire on arrival.
final class ExpiryWatermark {
  private static final long MAX_STEP_MINUTES = 5;
  private static final Duration TRUST_AFTER = Duration.ofHours(1);

  private long minute;
  private long sinceNanos;
  private long aheadSinceNanos;
  private boolean ahead;

  ExpiryWatermark(long minute, long nowNanos) {
    this.minute = minute;
    this.sinceNanos = nowNanos;
  }

  static long minuteOf(Instant wall) {
    return Math.floorDiv(wall.getEpochSecond(), 60L);
  }

  /// Rounds an expiry time up to an epoch minute.
  static long expiryMinute(Instant end) {
    if (end.equals(Instant.MAX)) {
      return Long.MAX_VALUE;
    }
    long seconds = end.getEpochSecond() + (end.getNano() > 0 ? 1 : 0);
    return Math.ceilDiv(seconds, 60L);
  }

  long minute() {
    return minute;
  }

  /// Whether the wall clock is far ahead and not yet trusted.
  boolean isHeldBack() {
    return ahead;
  }

  /// Advances the watermark, and returns whether it changed.
  boolean advance(Instant wall, long nowNanos) {
    long before = minute;
    long target = minuteOf(wall);
    long passed = Duration.ofNanos(nowNanos - sinceNanos).toMinutes();
    if (target <= minute + MAX_STEP_MINUTES + passed) {
      move(target, nowNanos);
      ahead = false;
    } else if (!ahead) {
      ahead = true;
      aheadSinceNanos = nowNanos;
    } else if (nowNanos - aheadSinceNanos >= TRUST_AFTER.toNanos()) {
      move(target, nowNanos);
      ahead = false;
    } else if (passed > 0) {
      minute += passed;
      sinceNanos += Duration.ofMinutes(passed).toNanos();
    }
    return minute != before;
  }

  /// Skips to a minute that two clocks have reached, and returns whether that was a jump.
  boolean confirm(long reached, long nowNanos) {
    boolean jumps = reached > minute + MAX_STEP_MINUTES;
    if (jumps) {
      move(reached, nowNanos);
    }
    return jumps;
  }

  private void move(long to, long nowNanos) {
    if (to != minute) {
      minute = to;
      sinceNanos = nowNanos;
    }
  }
}
