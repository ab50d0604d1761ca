package tocsin.server.explain;

import tocsin.config.RoutingFragment;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.pipeline.DeliveryStatus;
import tocsin.reason.Reason;
import tocsin.routing.RouteSpec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the routes of teams that only their scope keeps an alert from.
public final class ScopeNotes {
    private static final int MAX_NAMED = 3;

    private ScopeNotes() {}

    /// One note about the first of these alerts that has such routes.
    ///
    /// @param fragments only those that the reader may see
    public static Optional<Cause> of(List<Labels> alerts, List<RoutingFragment> fragments) {
        return alerts.stream().flatMap(alert -> of(alert, fragments).stream()).findFirst();
    }

    private static Optional<Cause> of(Labels alert, List<RoutingFragment> fragments) {
        List<RoutingFragment> missed =
                fragments.stream().filter(each -> misses(alert, each)).toList();
        if (missed.isEmpty()) {
            return Optional.empty();
        }
        String label = missed.getFirst().source().scope().orElseThrow().label();
        String routes =
                missed.stream()
                        .limit(MAX_NAMED)
                        .map(each ->
                                each.source().file()
                                        + " ("
                                        + each.source().scope().orElseThrow()
                                        + ")")
                        .collect(Collectors.joining(", "));
        return Optional.of(
                new Cause(
                        Reason.OUTSIDE_SCOPE,
                        "%s has %s, and only that keeps it from the routes of %s%s"
                                .formatted(
                                        DeliveryStatus.name(alert),
                                        alert.has(label)
                                                ? Matcher.equal(label, alert.get(label))
                                                : "no label " + label,
                                        routes,
                                        missed.size() > MAX_NAMED
                                                ? " and " + (missed.size() - MAX_NAMED) + " more"
                                                : "")));
    }

    /// A route without matchers of its own is meant for its team's alerts, so it counts only for an
    /// alert of no team.
    private static boolean misses(Labels alert, RoutingFragment fragment) {
        Optional<Scope> scope = fragment.source().scope();
        if (scope.isEmpty()
                || fragment.route().isEmpty()
                || fragment.source().standalone()
                || scope.get().contains(alert)) {
            return false;
        }
        RouteSpec top = fragment.route().get();
        var own = new ArrayList<>(top.matchers());
        own.remove(scope.get().matcher());
        return Matcher.all(own, alert)
                && (!own.isEmpty()
                        || !alert.has(scope.get().label())
                        || top.children().stream()
                                .anyMatch(child ->
                                        !child.matchers().isEmpty()
                                                && Matcher.all(child.matchers(), alert)));
    }
}
