package tocsin.late.missed;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.inhibit.InhibitRule;
import tocsin.nflog.LogKey;
import tocsin.notify.Muting.MuteStage;
import tocsin.notify.Receiver;
import tocsin.oncall.Page;
import tocsin.oncall.ReceiverGraph;
import tocsin.routing.Route;

/// The part of the configuration that decides about missed incidents.
///
/// @param timeIntervals the mute stages of active and mute times
public record BacklogRouting(
    Route tree,
    List<Receiver> receivers,
    ReceiverGraph reach,
    List<InhibitRule> inhibitRules,
    List<MuteStage> timeIntervals,
    BiFunction<Route, Alert, String> groupKeys) {
  public List<Route> routes(Alert alert) {
    return tree.match(alert.labels());
  }

  /// The integrations that a route and its steps can notify of an alert.
  public Stream<LogKey> keys(Route route, Alert alert) {
    var names = new HashSet<>(Set.of(route.receiver()));
    if (reach.escalates(route.receiver())) {
      names.addAll(reach.others(route.receiver()));
    }
    return keys(route, alert, names);
  }

  /// Those that it would notify at once.
  public Stream<LogKey> firstKeys(Route route, Alert alert, Instant now) {
    return keys(
        route,
        alert,
        reach.of(route.receiver(), alert.labels(), now).due(now).stream()
            .map(Page::receiver)
            .collect(Collectors.toSet()));
  }

  private Stream<LogKey> keys(Route route, Alert alert, Set<String> names) {
    String group = groupKeys.apply(route, alert);
    return receivers.stream()
        .filter(receiver -> names.contains(receiver.name()))
        .flatMap(receiver ->
            receiver.integrations().stream()
                .map(integration -> integration.key(group, receiver.name())));
  }

  public boolean canBeInhibited(Alert alert) {
    return inhibitRules.stream().anyMatch(rule -> rule.isTarget(alert.labels()));
  }
}
