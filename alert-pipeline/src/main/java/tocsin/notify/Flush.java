package tocsin.notify;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;

/// A snapshot of a group at a flush.
///
/// @param key the group key that integrations see
/// @param alerts in Alertmanager's order
/// @param now the scheduled time of the flush, which decides time intervals and repeats
/// @param version the number of flushes of the group, across all members
public record Flush(
    String key, Route route, Labels groupLabels, List<Alert> alerts, Instant now, long version) {
  /// Copies the alerts.
  public Flush {
    alerts = List.copyOf(alerts);
  }

  /// A flush for a key whose group no longer exists. It has no alerts, so only what is outstanding
  /// for the key is sent.
  static Flush orphaned(LogKey key, Optional<Route> route, Labels groupLabels, Instant now) {
    return new Flush(
        key.group(),
        route.orElseGet(() -> Route.tree(RouteSpec.to(key.receiver()))),
        groupLabels,
        List.of(),
        now,
        0);
  }
}
