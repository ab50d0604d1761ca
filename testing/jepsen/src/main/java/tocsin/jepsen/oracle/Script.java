package tocsin.jepsen.oracle;

import java.time.Duration;
import java.time.Instant;

/// The clock of the workloads, which are functions of the step number. Before it is started, the
/// number is negative and every service is healthy.
final class Script {
  private final Duration step;
  private final long seed;
  private volatile long start = Long.MAX_VALUE;

  Script(Duration step, long seed) {
    this.step = step;
    this.seed = seed;
  }

  void startAt(Instant time) {
    start = time.toEpochMilli();
  }

  /// The step number at a time in epoch milliseconds.
  long stepAt(long time) {
    return time < start ? -1 : (time - start) / step.toMillis();
  }

  /// Whether a step lies in an event that begins at `first`, and again after each period.
  static boolean during(long step, int first, int length, int period) {
    return step >= first && (step - first) % period < length;
  }

  /// How often such an event has begun.
  static long occurrences(long step, int first, int period) {
    return step < first ? 0 : (step - first) / period + 1;
  }

  /// A number of steps, from 0 to 7, by which the seed delays a workload against the faults.
  int delay(String workload) {
    return Math.floorMod(Long.hashCode(seed * 0x9E3779B97F4A7C15L) + workload.hashCode(), 8);
  }
}
