package tocsin.problem.detect;

import java.util.List;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.problem.AlarmLabels;
import tocsin.routing.Route;

/// Decides whether the loss of an alert may wake a person. A known severity decides. Otherwise the
/// routes do: the alert is low if its author sent it only to chats or mail, while other alerts
/// page.
record LossUrgency(RouteFacts routes, Audience audience) {
  boolean isUrgent(Labels alert) {
    if (!AlarmLabels.isUrgent(alert)) {
      return false;
    }
    if (Severity.of(alert) == Severity.CRITICAL) {
      return true;
    }
    List<Route> matched = routes.tree().match(alert);
    boolean isSentToChat =
        matched.stream().anyMatch(routes::singlesOut) && matched.stream().noneMatch(this::mayPage);
    return !isSentToChat || routes.routes().stream().noneMatch(this::mayPage);
  }

  /// A webhook that gets the critical alerts may be a pager, whatever its name.
  private boolean mayPage(Route route) {
    String receiver = route.receiver();
    return audience.pages(receiver)
        || audience.reach().others(receiver).stream().anyMatch(audience::pages)
        || (audience.hasWebhook(receiver) && routes.getsCriticalAlerts(receiver));
  }
}
