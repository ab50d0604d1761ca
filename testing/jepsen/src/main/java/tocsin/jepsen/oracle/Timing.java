package tocsin.jepsen.oracle;

import java.time.Duration;

/// The time scale of a run. Workloads, rules and faults are measured in steps, so that a short run
/// has the same events as one at the usual 15 s.
///
/// @param step the interval of scrapes, exports and evaluations
/// @param lookback the lookback delta, which is also the tolerance for late data
/// @param slack how long a notification may take once its evaluation has started
record Timing(Duration step, Duration lookback, Duration slack) {
  /// The default of `evaluation.max_settle`. A sender whose samples are older on arrival lags.
  static final Duration MAX_SETTLE = Duration.ofSeconds(15);

  /// A resolved notification waits for its group's next flush.
  static final Duration GROUP_INTERVAL = Duration.ofSeconds(1);

  /// With a step of 15 s, the lookback is the default of five minutes.
  static Timing of(Duration step, Duration slack) {
    return new Timing(step, step.multipliedBy(20), slack);
  }

  Duration steps(int count) {
    return step.multipliedBy(count);
  }

  /// How long a cluster may take after a fault to settle, rewind and notify.
  Duration recovery() {
    return MAX_SETTLE.plus(steps(2)).plusSeconds(15);
  }
}
