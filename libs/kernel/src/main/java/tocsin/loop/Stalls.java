package tocsin.loop;

import java.time.Duration;

/// Remembers the longest recent task of a loop. One thread at a time reports tasks, and any may
/// read.
final class Stalls {
  private static final long THRESHOLD_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long REMEMBERED_NANOS = Duration.ofMinutes(5).toNanos();

  private volatile long beganNanos;
  private volatile boolean running;
  private volatile Stall longest = new Stall(0, 0);
  private volatile Stall last = longest;

  private record Stall(long nanos, long endNanos) {
    long ifRecent(long now) {
      return now - endNanos < REMEMBERED_NANOS ? nanos : 0;
    }
  }

  void began(long now) {
    beganNanos = now;
    running = true;
  }

  void ended(long now) {
    long took = now - beganNanos;
    if (took >= THRESHOLD_NANOS) {
      last = new Stall(took, now);
      if (took >= longest.ifRecent(now)) {
        longest = last;
      }
    }
    running = false;
  }

  Duration current(long now) {
    long nanos = running ? now - beganNanos : 0;
    return Duration.ofNanos(nanos < THRESHOLD_NANOS ? 0 : nanos);
  }

  Duration recent(long now) {
    return Duration.ofNanos(
        Math.max(current(now).toNanos(), Math.max(longest.ifRecent(now), last.ifRecent(now))));
  }
}
