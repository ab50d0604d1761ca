package tocsin.config;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.inhibit.InhibitRule;
import tocsin.integration.TemplateWording;
import tocsin.labels.Scope;
import tocsin.notify.Receiver;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.TimeInterval;

/// A team's routing, validated and ready to be merged. Its names have their prefix, and its top
/// route and inhibition rules have the matcher of its scope.
///
/// @param route empty if it has only inhibition rules
/// @param printed its own configuration, with secrets redacted
/// @param resolveTimeout present if it has its own `global`
public record RoutingFragment(
    Source source,
    Optional<RouteSpec> route,
    List<Receiver> receivers,
    List<InhibitRule> inhibitRules,
    Map<String, List<TimeInterval>> timeIntervals,
    TemplateWording wording,
    String printed,
    Optional<Duration> resolveTimeout) {
  /// Copies the collections.
  public RoutingFragment {
    receivers = List.copyOf(receivers);
    inhibitRules = List.copyOf(inhibitRules);
    timeIntervals = Map.copyOf(timeIntervals);
  }

  /// A copy with other receivers.
  public RoutingFragment with(List<Receiver> others) {
    return new RoutingFragment(
        source, route, others, inhibitRules, timeIntervals, wording, printed, resolveTimeout);
  }

  /// What a fragment is, and how it joins the server's configuration.
  ///
  /// @param file the name for messages
  /// @param prefix goes before the names of its receivers and time intervals
  /// @param scope the alerts that it sees; empty for all
  /// @param standalone whether it is a whole `alertmanager.yml`, which inherits nothing and keeps
  ///   its alerts from the server's routes. Without a scope it replaces them
  public record Source(String file, String prefix, Optional<Scope> scope, boolean standalone) {}
}
