package tocsin.server.shadow.rules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.labels.ReplicaLabels;
import tocsin.relabel.RelabelReader;
import tocsin.relabel.RelabelRule;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// How a rule engine changes the labels of what leaves it.
///
/// @param remoteWrites the `write_relabel_configs` of each remote write
public record Labelling(
    Labels external, List<RelabelRule> alertRelabeling, List<List<RelabelRule>> remoteWrites) {
  /// For a server that does not show its configuration.
  static final Labelling NONE = new Labelling(Labels.EMPTY, List.of(), List.of());

  /// Reads a `prometheus.yml` as the status API prints it; empty if that fails.
  static Optional<Labelling> ofPrometheus(String yaml) {
    var problems = new Problems();
    var read =
        YamlReader.read("prometheus.yml", yaml, problems)
            .map(top -> read(Fields.of(top, problems)));
    return problems.isEmpty() ? read : Optional.empty();
  }

  private static Labelling read(Fields top) {
    return new Labelling(
        top.fields("global")
            .map(global -> Labels.of(global.textMap("external_labels")))
            .orElse(Labels.EMPTY),
        top.fields("alerting")
            .map(alerting -> RelabelReader.read(alerting, "alert_relabel_configs"))
            .orElse(List.of()),
        top.items("remote_write").stream()
            .map(item ->
                RelabelReader.read(Fields.of(item, top.problems()), "write_relabel_configs"))
            .toList());
  }

  Labels withExternal(Labels labels) {
    var all = external.toBuilder();
    labels.forEachLabel(all::set);
    return all.build();
  }

  /// The labels with which an alert is sent, without a replica's; empty if it is dropped.
  Labels notified(Labels alert) {
    return RelabelRule.apply(alertRelabeling, withExternal(alert))
        .orElse(Labels.EMPTY)
        .without(ReplicaLabels.NAMES);
  }

  /// What each remote write makes of a series; empty if it drops it.
  List<Optional<Labels>> written(Labels series) {
    return remoteWrites.stream()
        .map(rules -> RelabelRule.apply(rules, withExternal(series)))
        .toList();
  }

  /// The external labels that tell the replicas of an HA pair apart: the default ones, and those
  /// that are removed from alerts so that the replicas' alerts are equal.
  Set<String> replicaLabels() {
    Labels sent = notified(Labels.of(Labels.ALERT_NAME, "any"));
    return external
        .filter(name -> ReplicaLabels.NAMES.contains(name) || (!sent.isEmpty() && !sent.has(name)))
        .toMap()
        .keySet();
  }
}
