package tocsin.config.settings;

import java.util.List;
import tocsin.alert.Alert;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.labels.Labels;
import tocsin.relabel.RelabelRule;

/// Gives the alerts of rules the labels with which they are routed.
public final class AlertRelabeling {
  private AlertRelabeling() {}

  /// Adds the external labels and applies `alert_relabel_configs`, as for external Alertmanagers.
  public static List<Alert> apply(Labels external, List<RelabelRule> rules, List<Alert> alerts) {
    if (external.isEmpty() && rules.isEmpty()) {
      return alerts;
    }
    return alerts.stream()
        .flatMap(alert ->
            RelabelRule.apply(rules, Alertmanagers.full(alert, external))
                .filter(labels -> !labels.isEmpty())
                .map(alert::labelled)
                .stream())
        .toList();
  }
}
