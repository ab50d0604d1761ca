package tocsin.integration;

import tocsin.notify.Notifier;
import tocsin.yaml.Fields;

/// A type of integration, which builds notifiers from its section of `alertmanager.yml`.
public interface IntegrationKind {
  /// The name in metrics and the notification log, such as `webhook` for `webhook_configs`.
  String name();

  /// The default of `send_resolved`.
  boolean sendsResolved();

  /// Whether it opens incidents that must be closed even if their alerts are silenced.
  default boolean closesIncidents() {
    return false;
  }

  /// Reads one item and adds any errors to `fields`. The caller reads `send_resolved`.
  Notifier read(Fields fields, Defaults defaults);
}
