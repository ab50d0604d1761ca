package tocsin.rules;

import java.time.Duration;

/// Restores `for` timers from `ALERTS_FOR_STATE`, as Prometheus does at start-up. This applies only
/// when the replicated state is missing: after all data directories were lost, or when migrating
/// from Prometheus.
///
/// @param outageTolerance how far back to look for `ALERTS_FOR_STATE`
/// @param gracePeriod the minimum time from restoration to firing; a shorter `for` is not restored
public record Restoration(Duration outageTolerance, Duration gracePeriod) {
  /// Prometheus's defaults.
  public static final Restoration DEFAULT =
      new Restoration(Duration.ofHours(1), Duration.ofMinutes(10));

  /// Disables restoration.
  public static final Restoration NONE = new Restoration(Duration.ZERO, Duration.ZERO);
}
