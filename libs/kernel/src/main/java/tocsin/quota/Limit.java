package tocsin.quota;

import java.util.Locale;
import tocsin.labels.Quoting;

/// Something of which a team may have only so much.
public enum Limit {
  /// Series in the head of the embedded store.
  SERIES,
  /// Unresolved alerts.
  ALERTS,
  /// Silences that have not ended.
  SILENCES,
  /// Alerting and recording rules.
  RULES,
  /// Rules whose queries run on one member at the same time.
  CONCURRENT_RULES,
  /// The text of all rules, routes and templates.
  CONFIG_BYTES,
  /// Notifications about the team's alerts.
  NOTIFICATIONS_PER_MINUTE;

  /// The key in `tocsin.yml`, which messages and metrics use too.
  public String key() {
    return "max_" + name().toLowerCase(Locale.ROOT);
  }

  /// The message for a team that would exceed this limit.
  public String exceeded(String team, long maximum) {
    return "team %s has reached its limit %s of %d".formatted(Quoting.quote(team), key(), maximum);
  }
}
