package tocsin.pipeline.internal;

import tocsin.alert.Alert;
import tocsin.inhibit.InhibitRule;
import tocsin.nflog.LogKey;
import tocsin.notify.Muting.MuteStage;
import tocsin.notify.Receiver;
import tocsin.routing.Route;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The part of the configuration that decides about missed incidents.
///
/// @param timeIntervals the mute stages of active and mute times
public record BacklogRouting(
        Route tree,
        List<Receiver> receivers,
        List<InhibitRule> inhibitRules,
        List<MuteStage> timeIntervals,
        BiFunction<Route, Alert, String> groupKeys) {
    List<Route> routes(Alert alert) {
        return tree.match(alert.labels());
    }

    /// The integrations that a route notifies of an alert.
    Stream<LogKey> keys(Route route, Alert alert) {
        String group = groupKeys.apply(route, alert);
        return receivers.stream()
                .filter(receiver -> receiver.name().equals(route.receiver()))
                .flatMap(receiver -> receiver.integrations().stream())
                .map(integration -> integration.key(group, route.receiver()));
    }

    boolean canBeInhibited(Alert alert) {
        return inhibitRules.stream().anyMatch(rule -> rule.isTarget(alert.labels()));
    }
}
