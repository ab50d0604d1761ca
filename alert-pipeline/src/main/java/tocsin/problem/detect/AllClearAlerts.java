package tocsin.problem.detect;

import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.oncall.Heartbeat;
import tocsin.pipeline.PipelineConfig;
import tocsin.problem.AlarmLabels;
import tocsin.routing.Route;

/// Recognizes the alerts that say that all is well, so that their end is the bad news. Such an
/// alert must not be kept open while its source is silent. Immutable.
public final class AllClearAlerts {
  /// What people call a dead man's switch, and the alert that feeds it.
  public static final Pattern SWITCH_NAMES =
      Pattern.compile(
          "watchdog|heartbeat|dead.?man|snitch|cronitor|healthchecks", Pattern.CASE_INSENSITIVE);

  private final PipelineConfig config;
  private final RouteFacts routes;
  private final List<Heartbeat> heartbeats;

  public AllClearAlerts(PipelineConfig config, Collection<Heartbeat> heartbeats) {
    this.config = config;
    this.routes = new RouteFacts(config.route());
    this.heartbeats = List.copyOf(heartbeats);
  }

  /// Whether an alert is one, by its labels as the routes get them.
  public boolean includes(Labels alert) {
    if (AlarmLabels.WATCHDOG.matches(alert) || pingsHeartbeat(alert)) {
      return true;
    }
    if (routes.switches(List.of(alert)).stream().anyMatch(route -> isSwitch(route, alert))) {
      return true;
    }
    return alert.get(AlarmLabels.SEVERITY).equalsIgnoreCase("none") && !isMarker(alert);
  }

  private boolean pingsHeartbeat(Labels alert) {
    return heartbeats.stream()
        .anyMatch(each -> !each.matchers().isEmpty() && Matcher.all(each.matchers(), alert));
  }

  /// A pager may also have a receiver of its own that repeats every few minutes. So a switch needs
  /// a telling name, or is a webhook for one alert that has no severity of an incident.
  private boolean isSwitch(Route route, Labels alert) {
    if (SWITCH_NAMES.matcher(route.receiver()).find()) {
      return true;
    }
    boolean hasOnlyWebhooks =
        config.receivers().stream()
            .filter(receiver -> receiver.name().equals(route.receiver()))
            .flatMap(receiver -> receiver.integrations().stream())
            .allMatch(integration -> integration.name().equals("webhook"));
    if (!hasOnlyWebhooks) {
      return false;
    }
    Labels selectedBy = alert.filter(name -> routes.selectsBy(route, name));
    Severity severity = Severity.of(alert);
    boolean isIncident = severity == Severity.CRITICAL || severity == Severity.WARNING;
    return SWITCH_NAMES.matcher(selectedBy.toString()).find()
        || (selectedBy.has(Labels.ALERT_NAME) && !isIncident);
  }

  /// A marker, as for maintenance, mutes other alerts. Those stay open, and would page if it ended.
  private boolean isMarker(Labels alert) {
    return !SWITCH_NAMES.matcher(alert.get(Labels.ALERT_NAME)).find()
        && config.inhibitRules().stream()
            .anyMatch(rule ->
                rule.isSource(alert) && rule.source().stream().anyMatch(AlarmLabels::selects));
  }
}
