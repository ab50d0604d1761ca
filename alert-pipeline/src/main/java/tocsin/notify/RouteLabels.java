package tocsin.notify;

import java.util.Map;
import tocsin.labels.Labels;

/// Renders the labels of a route for a group's alerts. The template language lives with the
/// notifiers, so this is a port.
@FunctionalInterface
public interface RouteLabels {
  /// Uses the values without rendering them.
  RouteLabels VERBATIM = (values, _) -> Labels.of(values);

  /// Renders the values and omits those that fail. Must not block or throw.
  ///
  /// @param about the notification, still without route labels
  Labels render(Map<String, String> values, Notification about);
}
