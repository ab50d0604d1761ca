package tocsin.labels;

import java.util.List;

/// The labels that tell the replicas of a Prometheus apart without a flag.
public final class ReplicaLabels {
  /// That of the Prometheus Operator, and that of Mimir.
  public static final List<String> NAMES = List.of("prometheus_replica", "__replica__");

  private ReplicaLabels() {}
}
