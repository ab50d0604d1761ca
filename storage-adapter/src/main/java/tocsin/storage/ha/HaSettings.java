package tocsin.storage.ha;

import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import tocsin.labels.Labels;

/// How the replicas of a Prometheus pair are recognised.
///
/// @param replicaLabel the label by which the user has declared senders to be replicas, whatever
///   their targets; may be empty
/// @param clusterLabels the labels that together identify a pair
/// @param failoverTimeout how long the elected replica may be silent, or behind its twin. Raising
///   it lengthens the gap in the data at a failover. Below the time between a replica's requests,
///   the election alternates
public record HaSettings(
    String replicaLabel, List<String> clusterLabels, Duration failoverTimeout) {
  /// Copies the labels.
  public HaSettings {
    clusterLabels = List.copyOf(clusterLabels);
  }

  /// The labels that mark replicas without a flag. A label that identifies a pair is not one.
  public DefaultReplicaLabels defaultLabels() {
    return DefaultReplicaLabels.except(clusterLabels);
  }

  /// The label that names the replica which has sent a series, or the empty string.
  public String replicaLabelOf(Labels series) {
    return replicaLabelOf(defaultLabels(), series::get);
  }

  String replicaLabelOf(DefaultReplicaLabels defaults, UnaryOperator<String> labelValue) {
    if (!replicaLabel.isEmpty() && !labelValue.apply(replicaLabel).isEmpty()) {
      return replicaLabel;
    }
    return defaults.firstIn(labelValue);
  }

  /// The labels under which a replica's series is stored.
  public Labels stored(Labels series) {
    return series.has(replicaLabel)
        ? series.without(List.of(replicaLabel))
        : defaultLabels().removeFrom(series);
  }
}
