package tocsin.alert;

import java.util.Set;
import tocsin.labels.Labels;

/// The labels that mark the alerts of event senders.
public final class EventLabels {
  /// The label with the sender's name.
  public static final String SENDER = "event_sender";

  /// The label with the key that names an alert in PagerDuty's format.
  public static final String DEDUP_KEY = "dedup_key";

  private static final Set<String> FAILED_QUERY = Set.of("DatasourceNoData", "DatasourceError");

  private EventLabels() {}

  public static boolean isEvent(Labels alert) {
    return alert.has(SENDER);
  }

  /// Whether unrelated failures share this alert's name. PagerDuty's format has no name at all.
  public static boolean hasGenericName(Labels alert) {
    if (isFailedQuery(alert)) {
      return true;
    }
    return isEvent(alert)
        && (alert.has(DEDUP_KEY) || alert.get(Labels.ALERT_NAME).equals(alert.get(SENDER)));
  }

  /// Grafana gives the same names to the alerts of all rules whose query fails.
  static boolean isFailedQuery(Labels alert) {
    return FAILED_QUERY.contains(alert.get(Labels.ALERT_NAME));
  }
}
