package tocsin.pipeline;

import tocsin.alerts.AlertLimits;
import tocsin.cluster.ClusterTiming;

import java.time.Duration;

/// What the command line says of the pipeline; it stays for the life of the process. A limit of
/// zero is none.
///
/// @param retention how long silences stay visible after their end, and notification log entries
/// @param keepResolved how long a resolved alert is remembered, so that its end can be told after
///   all members were down; costs memory for each resolved alert
/// @param startDelay from the start of the pipeline to its first flush
/// @param peerStep how long each member waits for the one before it
/// @param alerts when new ones are refused
/// @param maxGroups aggregation groups; alerts for new ones beyond are not grouped, and counted
/// @param maxSilences silences, expired ones not yet forgotten included
/// @param maxSilenceBytes the size of one silence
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

    /// Upstream's defaults where it has them; a million alerts, as memory has an end.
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
