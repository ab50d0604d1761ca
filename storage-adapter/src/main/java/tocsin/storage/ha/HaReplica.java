package tocsin.storage.ha;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import tocsin.labels.LabelsBuilder;

/// The pair and replica that a series' labels name. [SenderDirectory] knows whether to believe
/// them.
///
/// @param pair the cluster labels and the shard, formatted as a label set
/// @param team empty for a sender without a scope. Teams may use the same names, and share nothing
record HaReplica(String pair, String replica, String team) {
  /// The Prometheus Operator names a replica after its pod. All shards have the same other labels,
  /// and the pods of each shard but the first end in `-shard-<shard>-<ordinal>`.
  private static final Pattern SHARD_SUFFIX = Pattern.compile("-shard-(\\d+)-\\d+$");

  private static final Pattern SHARD_NAME = Pattern.compile("(-shard-\\d+)(-\\d+)?$");

  /// @param label the label that names the replica
  static HaReplica of(
      HaSettings settings, String label, String team, UnaryOperator<String> labelValue) {
    String replica = labelValue.apply(label);
    var pair = new LabelsBuilder();
    if (!settings.replicaLabel().isEmpty() && !label.equals(settings.replicaLabel())) {
      // A declared standby must not be dropped in favour of an undeclared sender.
      pair.set("__label__", label);
    }
    pair.set("__shard__", shard(replica));
    pair.set("__team__", team);
    settings.clusterLabels().forEach(name -> pair.set(name, labelValue.apply(name)));
    return new HaReplica(pair.build().toString(), replica, team);
  }

  /// The length of the part of a replica's name that names its shard; 0 if there is none.
  static int shardEnd(String replica) {
    if (!replica.contains("-shard-")) {
      return 0;
    }
    var shard = SHARD_NAME.matcher(replica);
    return shard.find() ? shard.end(1) : 0;
  }

  /// The same for all senders that may be one process.
  List<String> process() {
    return List.of(team, replica);
  }

  /// Whether another replica's name puts it in the same shard.
  boolean sharesShardWith(String otherReplica) {
    return shard(replica).equals(shard(otherReplica));
  }

  private static String shard(String replica) {
    var suffix = SHARD_SUFFIX.matcher(replica);
    return suffix.find() ? suffix.group(1) : "";
  }
}
