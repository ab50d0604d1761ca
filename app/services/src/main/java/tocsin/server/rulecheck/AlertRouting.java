package tocsin.server.rulecheck;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.reason.Reason;
import tocsin.relabel.RelabelRule;
import tocsin.routing.Route;
import tocsin.server.explain.Cause;

/// Decides whether alerts can reach an integration.
///
/// @param discarding the receivers without integrations
public record AlertRouting(
    Route root, Set<String> discarding, Labels externalLabels, List<RelabelRule> relabel) {
  /// Why an alert cannot reach any integration; empty if it may.
  ///
  /// @param unknown the labels whose values are known only once the alert fires
  Optional<Cause> whyLost(Labels alert, Predicate<String> unknown) {
    if (relabel.stream().anyMatch(rule -> rule.terms().sources().stream().anyMatch(unknown))) {
      return Optional.empty();
    }
    LabelsBuilder full = externalLabels.toBuilder();
    alert.forEachLabel(full::set);
    Optional<Labels> routed =
        RelabelRule.apply(relabel, full.build()).filter(labels -> !labels.isEmpty());
    if (routed.isEmpty()) {
      return Optional.of(new Cause(Reason.RELABEL_DROPPED, "alert_relabel_configs drops " + alert));
    }
    var receivers = new TreeSet<String>();
    collect(root, routed.get(), unknown, receivers);
    return discarding.containsAll(receivers)
        ? Optional.of(
            new Cause(
                Reason.NO_INTEGRATIONS,
                "%s is routed only to %s, without integrations"
                    .formatted(routed.get(), String.join(" and ", receivers))))
        : Optional.empty();
  }

  /// Like [Route#match], but adds every receiver that some value of the unknown labels reaches.
  private static void collect(
      Route route, Labels alert, Predicate<String> unknown, Set<String> receivers) {
    boolean taken = false;
    for (Route child : route.children()) {
      if (child.matchers().stream()
          .allMatch(each -> unknown.test(each.name()) || each.matches(alert))) {
        collect(child, alert, unknown, receivers);
        boolean certain = child.matchers().stream().noneMatch(each -> unknown.test(each.name()));
        taken |= certain;
        if (certain && !child.continues()) {
          break;
        }
      }
    }
    if (!taken) {
      receivers.add(route.receiver());
    }
  }
}
