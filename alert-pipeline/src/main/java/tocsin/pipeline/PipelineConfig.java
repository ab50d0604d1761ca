package tocsin.pipeline;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.inhibit.InhibitRule;
import tocsin.notify.Receiver;
import tocsin.notify.RouteLabels;
import tocsin.outbox.DeliveryPolicies;
import tocsin.routing.Route;
import tocsin.timeinterval.TimeInterval;

/// A validated `alertmanager.yml`. A reload replaces all of it.
///
/// @param receivers in file order
/// @param timeIntervals by name; an instant matches if any element contains it
/// @param resolveTimeout the lifetime of an alert that is posted without an end time
/// @param outbox the delivery policies from `tocsin.yml`
public record PipelineConfig(
    Route route,
    List<Receiver> receivers,
    List<InhibitRule> inhibitRules,
    Map<String, List<TimeInterval>> timeIntervals,
    Duration resolveTimeout,
    RouteLabels routeLabels,
    DeliveryPolicies outbox) {

  /// Upstream's default for `resolve_timeout`.
  public static final Duration RESOLVE_TIMEOUT = Duration.ofMinutes(5);

  /// Copies the collections and checks that every name used is defined.
  ///
  /// @throws IllegalArgumentException with Alertmanager's message
  public PipelineConfig {
    receivers = List.copyOf(receivers);
    inhibitRules = List.copyOf(inhibitRules);
    timeIntervals = Map.copyOf(timeIntervals);
    check(route, receivers, timeIntervals.keySet());
  }

  /// A configuration with default delivery policies.
  public PipelineConfig(
      Route route,
      List<Receiver> receivers,
      List<InhibitRule> inhibitRules,
      Map<String, List<TimeInterval>> timeIntervals,
      Duration resolveTimeout,
      RouteLabels routeLabels) {
    this(
        route,
        receivers,
        inhibitRules,
        timeIntervals,
        resolveTimeout,
        routeLabels,
        DeliveryPolicies.DEFAULT);
  }

  /// A copy with other delivery policies.
  public PipelineConfig with(DeliveryPolicies terms) {
    return new PipelineConfig(
        route, receivers, inhibitRules, timeIntervals, resolveTimeout, routeLabels, terms);
  }

  /// A copy in which the tenants that a label names have groups of their own.
  public PipelineConfig withTenants(String label) {
    return new PipelineConfig(
        route.withTenants(label),
        receivers,
        inhibitRules,
        timeIntervals,
        resolveTimeout,
        routeLabels,
        outbox);
  }

  /// A copy with other receivers, such as the same ones with other notifiers.
  public PipelineConfig withReceivers(List<Receiver> others) {
    return new PipelineConfig(
        route, others, inhibitRules, timeIntervals, resolveTimeout, routeLabels, outbox);
  }

  private static void check(Route root, List<Receiver> receivers, Set<String> intervals) {
    var names = new HashSet<String>();
    for (Receiver receiver : receivers) {
      if (!names.add(receiver.name())) {
        throw new IllegalArgumentException(
            "notification config name \"" + receiver.name() + "\" is not unique");
      }
    }
    root.walk(route -> {
      if (!names.contains(route.receiver())) {
        throw new IllegalArgumentException(
            "undefined receiver \"" + route.receiver() + "\" used in route");
      }
      var used = new ArrayList<>(route.muteTimeIntervals());
      used.addAll(route.activeTimeIntervals());
      used.removeAll(intervals);
      if (!used.isEmpty()) {
        throw new IllegalArgumentException(
            "undefined time interval \"" + used.getFirst() + "\" used in route");
      }
    });
  }
}
