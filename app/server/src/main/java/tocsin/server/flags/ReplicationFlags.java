package tocsin.server.flags;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import tocsin.labels.Labels;
import tocsin.storage.ha.HaSettings;

/// Flags for sample replication and for the deduplication of Prometheus HA pairs.
final class ReplicationFlags {
  private static final Duration DEFAULT_FAILOVER_TIMEOUT = Duration.ofSeconds(30);

  @Option(
      names = "--storage.samples.replication",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description = "Replicate samples between members. If off, write to every member.")
  boolean enabled = true;

  @Option(
      names = "--storage.samples.catch-up-rate",
      paramLabel = "BYTES",
      description = "Bytes per second to copy from peers when catching up; 0 for no limit.")
  long catchUpRate = 32 << 20;

  @Option(
      names = "--ha-tracker.replica-label",
      paramLabel = "LABEL",
      description =
          "Label that tells the replicas of a Prometheus HA pair apart, besides"
              + " defaults such as prometheus_replica. Samples of one replica are"
              + " stored, without this label.")
  String replicaLabel = "";

  @Option(
      names = "--ha-tracker.cluster-label",
      paramLabel = "LABEL",
      split = ",",
      description =
          "Label that identifies a pair. May be repeated; by default cluster and" + " prometheus.")
  List<String> clusterLabels = new ArrayList<>();

  @Option(
      names = "--ha-tracker.failover-timeout",
      description = "How long the elected replica may be silent before another is elected.")
  Duration failoverTimeout = DEFAULT_FAILOVER_TIMEOUT;

  Options.Replication options() {
    ServerFlags.positive("ha-tracker.failover-timeout", failoverTimeout);
    if (catchUpRate < 0) {
      throw new IllegalArgumentException("--storage.samples.catch-up-rate must not be negative");
    }
    List<String> pairLabels =
        clusterLabels.isEmpty() ? List.of("cluster", "prometheus") : clusterLabels;
    if (replicaLabel.equals(Labels.METRIC_NAME)
        || replicaLabel.contains(",")
        || pairLabels.contains(replicaLabel)) {
      throw new IllegalArgumentException(
          "--ha-tracker.replica-label must be one label other than __name__ and " + pairLabels);
    }
    return new Options.Replication(
        enabled, catchUpRate, new HaSettings(replicaLabel, pairLabels, failoverTimeout));
  }
}
