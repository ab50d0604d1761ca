package tocsin.storage.ha;

import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import tocsin.labels.Labels;
import tocsin.labels.ReplicaLabels;

/// The labels that mark the replicas of a Prometheus pair without a flag.
public record DefaultReplicaLabels(List<String> names) {
  /// Copies the names.
  public DefaultReplicaLabels {
    names = List.copyOf(names);
  }

  static DefaultReplicaLabels except(Collection<String> others) {
    return new DefaultReplicaLabels(
        ReplicaLabels.NAMES.stream().filter(name -> !others.contains(name)).toList());
  }

  /// The first of these labels that a series has, or the empty string.
  String firstIn(UnaryOperator<String> labelValue) {
    for (String name : names) {
      if (!labelValue.apply(name).isEmpty()) {
        return name;
      }
    }
    return "";
  }

  /// Whether a series has one of these labels.
  public boolean areIn(Labels series) {
    return !firstIn(series::get).isEmpty();
  }

  /// Returns the labels of a series without the replica's name.
  public Labels removeFrom(Labels series) {
    var labels = new DecodedLabels(series);
    removeFrom(labels);
    return labels.decoded();
  }

  /// Each shard of the Prometheus Operator records sums of its own targets under the same labels.
  /// So a series without `instance` keeps the part of the replica's name that names a shard.
  void removeFrom(ReplicaFilter.SeriesLabels labels) {
    for (String name : names) {
      String replica = labels.value(name);
      if (replica.isEmpty()) {
        continue;
      }
      int shardEnd = HaReplica.shardEnd(replica);
      if (shardEnd > 0 && labels.value("instance").isEmpty()) {
        labels.set(name, replica.substring(0, shardEnd));
      } else {
        labels.remove(name);
      }
    }
  }
}
