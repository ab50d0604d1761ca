package tocsin.dispatch;

import java.time.Instant;
import tocsin.alert.Alert;
import tocsin.routing.Route;

/// What mutes alerts under the current configuration.
public interface Mutes {
  /// Whether an alert is silenced or inhibited now.
  boolean isSuppressed(Alert alert);

  /// Whether a route's time intervals let it notify at a time.
  boolean isOpen(Route route, Instant at);
}
