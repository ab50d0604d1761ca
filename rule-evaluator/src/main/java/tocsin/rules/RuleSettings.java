package tocsin.rules;

import java.time.Duration;
import java.util.Optional;
import tocsin.labels.Labels;

/// Global rule settings.
///
/// @param interval the default evaluation interval
/// @param queryOffset the default query offset
/// @param resendDelay the minimum time before a firing alert is sent again
/// @param externalUrl the base of generator URLs, without a trailing slash
/// @param externalLabels available to templates as `$externalLabels`
public record RuleSettings(
    Duration interval,
    Duration queryOffset,
    Duration resendDelay,
    String externalUrl,
    Labels externalLabels,
    Operation operation) {

  /// Prometheus's defaults.
  public static RuleSettings defaults(String externalUrl) {
    return new RuleSettings(
        Duration.ofMinutes(1),
        Duration.ZERO,
        Duration.ofMinutes(1),
        externalUrl,
        Labels.EMPTY,
        Operation.DEFAULT);
  }

  /// Returns a copy with other restoration settings.
  public RuleSettings with(Restoration restoration) {
    return new RuleSettings(
        interval,
        queryOffset,
        resendDelay,
        externalUrl,
        externalLabels,
        operation.with(restoration));
  }

  /// Scheduling settings.
  ///
  /// @param downtime how missed evaluations are treated
  /// @param maxCatchUp how many evaluations of a group are caught up or rewound; older ones are
  ///   skipped
  /// @param concurrency how many rules may run in addition to one for each group
  /// @param inputWait how long a group waits for the groups that record its input
  /// @param restoration applies to `for` timers without replicated state
  /// @param lateDataTolerance how long a resolution waits while the series of its alert are
  ///   overdue; empty for the query lookback
  /// @param maxSettle the longest that an evaluation waits after its time for whole scrapes
  public record Operation(
      Downtime downtime,
      int maxCatchUp,
      int concurrency,
      Duration inputWait,
      Restoration restoration,
      Optional<Duration> lateDataTolerance,
      Duration maxSettle) {
    /// Settings with the default cap on the settle time.
    public Operation(
        Downtime downtime,
        int maxCatchUp,
        int concurrency,
        Duration inputWait,
        Restoration restoration,
        Optional<Duration> lateDataTolerance) {
      this(
          downtime,
          maxCatchUp,
          concurrency,
          inputWait,
          restoration,
          lateDataTolerance,
          Duration.ofSeconds(15));
    }

    /// Settings with the default tolerance for late data.
    public Operation(
        Downtime downtime,
        int maxCatchUp,
        int concurrency,
        Duration inputWait,
        Restoration restoration) {
      this(downtime, maxCatchUp, concurrency, inputWait, restoration, Optional.empty());
    }

    /// The defaults catch up four hours of one-minute evaluations, with Prometheus's concurrency.
    public static final Operation DEFAULT =
        new Operation(Downtime.RECHECK, 240, 4, Duration.ofSeconds(5), Restoration.DEFAULT);

    /// Returns a copy with other restoration settings.
    public Operation with(Restoration other) {
      return new Operation(
          downtime, maxCatchUp, concurrency, inputWait, other, lateDataTolerance, maxSettle);
    }
  }

  /// How a period without evaluations affects `for` timers.
  public enum Downtime {
    /// Missed evaluations run with their original timestamps. With a remote storage, periods
    /// without samples do not count.
    RECHECK,
    /// The time counts, as if the condition had held.
    COUNT,
    /// The time does not count.
    FREEZE
  }
}
