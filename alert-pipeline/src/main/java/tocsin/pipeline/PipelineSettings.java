package tocsin.pipeline;

import java.time.Duration;
import tocsin.alerts.AlertLimits;
import tocsin.cluster.ClusterTiming;

/// The pipeline's flags, fixed for the life of the process. A limit of zero means none.
///
/// @param retention for expired silences and notification log entries
/// @param keepResolved how long resolved alerts stay in memory, so that they can be notified after
///   a full outage
/// @param startDelay the time before the first flush
/// @param peerStep the peer timeout
/// @param maxGroups alerts that need a further group are counted and not grouped
/// @param maxSilences includes expired silences within their retention
public record PipelineSettings(
    Duration retention,
    Duration keepResolved,
    Duration startDelay,
    Duration peerStep,
    AlertLimits.Bounds alerts,
    int maxGroups,
    int maxSilences,
    int maxSilenceBytes,
    MetricLabels metricLabels) {

  /// Optional labels, which can create many series.
  ///
  /// @param receiverName `receiver_name` on the notification metrics
  /// @param groupKey `group_key` on `alertmanager_alerts`
  public record MetricLabels(boolean receiverName, boolean groupKey) {}

  /// Settings without optional metric labels.
  public PipelineSettings(
      Duration retention,
      Duration keepResolved,
      Duration startDelay,
      Duration peerStep,
      AlertLimits.Bounds alerts,
      int maxGroups,
      int maxSilences,
      int maxSilenceBytes) {
    this(
        retention,
        keepResolved,
        startDelay,
        peerStep,
        alerts,
        maxGroups,
        maxSilences,
        maxSilenceBytes,
        new MetricLabels(false, false));
  }

  /// Alertmanager's defaults, and a limit of one million alerts.
  public static PipelineSettings defaults() {
    return new PipelineSettings(
        Duration.ofHours(120),
        Duration.ofHours(3),
        Duration.ZERO,
        ClusterTiming.DEFAULT.peerTimeout(),
        new AlertLimits.Bounds(1_000_000, 0, false, () -> false),
        0,
        0,
        0);
  }
}
