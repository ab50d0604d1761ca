package tocsin.rules.backlog;

import java.util.OptionalLong;

/// The age with which the late samples of a series arrive, unless its sender is catching up.
/// Samples that arrive within half an interval are one delivery, whose age is that of the newest.
/// Times are in milliseconds. Not thread-safe.
final class SteadyAge {
  private static final long UNKNOWN = Long.MAX_VALUE / 2;

  private long deliveredAt;
  private long current = UNKNOWN;
  private long previous = UNKNOWN;

  /// The least age of all deliveries before the current one.
  private long least = UNKNOWN;

  /// The time between the last two deliveries.
  private long pause = UNKNOWN;

  /// The last sample that had about the least age, the pause before it, and the highest age since.
  /// The first delivery may be a backlog, so its first sample stands for it until the third.
  private long usualTimestamp = Long.MAX_VALUE;

  private long usualPause = UNKNOWN;
  private long peak;

  SteadyAge(long now) {
    deliveredAt = now;
  }

  /// Notes the arrival of a sample.
  ///
  /// @param jitter by how much a sender's delay varies without a fault
  /// @return where a backlog began, if this sample has the usual age again. A sample that has only
  ///   waited for the next delivery is part of none
  OptionalLong add(long timestamp, long now, long interval, long jitter) {
    long age = now - timestamp;
    if (now - deliveredAt > interval / 2) {
      usualPause = usualPause == UNKNOWN ? pause : usualPause;
      pause = now - deliveredAt;
      deliveredAt = now;
      previous = current;
      least = Math.min(least, current);
      current = age;
    }
    current = Math.min(current, age);
    peak = Math.max(peak, age);
    usualTimestamp = Math.min(usualTimestamp, timestamp);
    if (usualPause == UNKNOWN || !isKnown(interval) || age > least + interval) {
      return OptionalLong.empty();
    }
    OptionalLong backlog =
        peak - Math.min(least, age) > usualPause + Math.max(interval, jitter)
            ? OptionalLong.of(usualTimestamp)
            : OptionalLong.empty();
    usualTimestamp = timestamp;
    usualPause = pause;
    peak = age;
    return backlog;
  }

  /// Whether there has been an earlier delivery, and the age has not fallen below all of them.
  boolean isKnown(long interval) {
    return least != UNKNOWN && current >= least - interval / 4;
  }

  /// Whether the deliveries go on, with about the least age.
  boolean goesOn(long now, long interval) {
    return (now - deliveredAt) / 2 < pause && current <= least + interval;
  }

  long get() {
    return Math.min(previous, current);
  }
}
