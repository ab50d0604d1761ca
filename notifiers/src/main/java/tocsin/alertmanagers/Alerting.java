package tocsin.alertmanagers;

import java.util.List;
import tocsin.relabel.RelabelRule;

/// The `alerting` section of `tocsin.yml`: external Alertmanagers that receive alerts from rules.
///
/// @param relabel applied to every alert first
/// @param ownPipeline whether this process's pipeline also receives the alerts
public record Alerting(
    List<RelabelRule> relabel, List<AlertmanagerSet> alertmanagers, boolean ownPipeline) {
  /// The default: alerts go only to this process's pipeline.
  public static final Alerting NONE = new Alerting(List.of(), List.of(), true);

  /// Copies the lists.
  public Alerting {
    relabel = List.copyOf(relabel);
    alertmanagers = List.copyOf(alertmanagers);
  }
}
