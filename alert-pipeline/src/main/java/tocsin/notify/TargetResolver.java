package tocsin.notify;

import tocsin.alert.Alert;
import tocsin.incident.IncidentKey;
import tocsin.nflog.LogKey;
import tocsin.outbox.OutboxTerms;
import tocsin.outbox.Terms;
import tocsin.routing.Route;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Finds the primary, fallback and escalation targets of a group in the current configuration.
final class TargetResolver {
    private final DeliveryStore store;
    private final Function<LogKey, Optional<Instant>> pendingSince;
    private Notifications.Rules rules =
            new Notifications.Rules(
                    new Muting(List.of()), Map.of(), RouteLabels.VERBATIM, OutboxTerms.DEFAULT);
    private Optional<Route> tree = Optional.empty();

    /// @param pendingSince since when a notification has been waiting, if one is
    TargetResolver(DeliveryStore store, Function<LogKey, Optional<Instant>> pendingSince) {
        this.store = store;
        this.pendingSince = pendingSince;
    }

    Notifications.Rules rules() {
        return rules;
    }

    void use(Notifications.Rules newRules) {
        rules = newRules;
    }

    void use(Route newTree) {
        tree = Optional.of(newTree);
    }

    /// The targets that a flush concerns now, primary ones first.
    List<DeliveryTarget> of(Flush flush) {
        List<DeliveryTarget> targets = all(flush.key(), flush.route().receiver());
        targets.removeIf(target -> !isNeeded(target, flush));
        return targets;
    }

    private boolean isNeeded(DeliveryTarget target, Flush flush) {
        return target.role() instanceof DeliveryTarget.Primary
                || flush.alerts().stream().anyMatch(wants(target.role(), flush))
                || pendingSince.apply(target.key()).isPresent()
                || store.isOutstanding(target.key());
    }

    /// Every target that a group of this receiver can have.
    List<DeliveryTarget> all(String group, String receiver) {
        var targets = new ArrayList<>(integrations(group, receiver, new DeliveryTarget.Primary()));
        targets.addAll(fallbacks(group, receiver));
        for (Terms.Escalation step : store.escalations().of(receiver)) {
            targets.addAll(
                    integrations(group, step.receiver(), new DeliveryTarget.Escalation(step)));
        }
        return targets;
    }

    List<DeliveryTarget> fallbacks(String group, String receiver) {
        return fallback(receiver)
                .map(fallback ->
                        integrations(group, fallback.receiver(), new DeliveryTarget.Fallback()))
                .orElse(List.of());
    }

    List<DeliveryTarget> primaries(String group, String receiver) {
        return integrations(group, receiver, new DeliveryTarget.Primary());
    }

    private List<DeliveryTarget> integrations(
            String group, String receiver, DeliveryTarget.Role role) {
        Receiver found = rules.receivers().get(receiver);
        return found == null
                ? List.of()
                : found.integrations().stream()
                        .map(each -> new DeliveryTarget(each.key(group, receiver), each, role))
                        .toList();
    }

    /// The integration of a key, unless a reload removed it.
    Optional<DeliveryTarget> find(LogKey key) {
        return primaries(key.group(), key.receiver()).stream()
                .filter(target -> target.key().equals(key))
                .findFirst();
    }

    Optional<Terms.Fallback> fallback(String receiver) {
        return rules.outbox()
                .of(receiver)
                .fallback()
                .filter(fallback -> !fallback.receiver().equals(receiver));
    }

    /// Which alerts a target needs now, besides those that it has already been sent.
    Predicate<Alert> wants(DeliveryTarget.Role role, Flush flush) {
        return switch (role) {
            case DeliveryTarget.Primary _ -> _ -> true;
            case DeliveryTarget.Fallback _ -> {
                boolean overdue = isOverdue(flush);
                yield _ -> overdue;
            }
            case DeliveryTarget.Escalation(var step) -> {
                var incident = new IncidentKey(flush.key(), flush.route().receiver());
                yield alert ->
                        !store.escalations()
                                .escalated(incident, step, List.of(alert), Set.of())
                                .isEmpty();
            }
        };
    }

    /// Whether an integration of the route's receiver has been pending for longer than its fallback
    /// allows.
    boolean isOverdue(Flush flush) {
        String receiver = flush.route().receiver();
        Optional<Instant> limit =
                fallback(receiver).map(fallback -> store.loop().now().minus(fallback.after()));
        return limit.isPresent()
                && primaries(flush.key(), receiver).stream()
                        .flatMap(target -> pendingSince.apply(target.key()).stream())
                        .anyMatch(since -> !since.isAfter(limit.get()));
    }

    /// Whether groups of a route can notify the receiver of a key, in any role.
    boolean reaches(Route route, LogKey key) {
        return route.receiver().equals(key.receiver())
                || all(key.group(), route.receiver()).stream()
                        .anyMatch(target -> target.key().equals(key));
    }

    /// The routes that lead an alert to a key. Routes with equal matchers share their group keys.
    List<Route> routes(Alert alert, LogKey key) {
        return tree.map(root -> root.match(alert.labels())).orElse(List.of()).stream()
                .filter(route ->
                        reaches(route, key)
                                && route.groupKey(route.groupBy().of(alert.labels()))
                                        .equals(key.group()))
                .toList();
    }
}
