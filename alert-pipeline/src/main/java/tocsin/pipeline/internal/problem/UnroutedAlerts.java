package tocsin.pipeline.internal.problem;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.oncall.internal.OnCallHost;
import tocsin.oncall.internal.Reach;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.StateFilter;
import tocsin.pipeline.Views;
import tocsin.problem.internal.AlarmLabels;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.ProblemKind;
import tocsin.routing.Route;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the critical alerts that reach nobody although no route has singled them out for that.
record UnroutedAlerts(AlertPipeline pipeline, OnCallHost host) implements Detector {
    private static final int MAX_EXAMPLES = 100;

    @Override
    public Duration pause() {
        return Duration.ofSeconds(30);
    }

    @Override
    public List<Problem> find(Instant now) {
        Reach reach = host.reach();
        Route tree = pipeline.config().route();
        Set<Route> sinks =
                catchAll(tree)
                        .filter(route -> reach.discards(route.receiver()))
                        .collect(Collectors.toSet());
        if (sinks.isEmpty() || reach.working().isEmpty()) {
            return List.of();
        }
        Views views = pipeline.views();
        List<Alert> lost =
                views
                        .receivedBy(
                                views.candidates(List.of(AlarmLabels.CRITICAL)),
                                sinks.stream().map(Route::receiver).collect(Collectors.toSet()))
                        .stream()
                        .filter(alert ->
                                !alert.isResolved(now)
                                        && AlarmLabels.CRITICAL.matches(alert.labels())
                                        && AlarmLabels.alarm(alert.labels()).isEmpty())
                        .filter(alert ->
                                views.of(List.of(alert), StateFilter.ALL)
                                                .getFirst()
                                                .status()
                                                .state()
                                        == AlertStatus.State.ACTIVE)
                        .filter(alert -> sinks.containsAll(tree.match(alert.labels())))
                        .limit(MAX_EXAMPLES)
                        .toList();
        return lost.isEmpty()
                ? List.of()
                : List.of(
                        new Problem(
                                ProblemKind.ALERTS_UNROUTED,
                                Labels.EMPTY,
                                Problem.State.FIRING,
                                "Critical alerts reach no integration: " + Problem.namesOf(lost),
                                "Add a route for them. If nobody needs them, send them to an empty"
                                        + " receiver by a route with matchers."));
    }

    private static Stream<Route> catchAll(Route route) {
        return route.matchers().stream().allMatch(UnroutedAlerts::matchesAll)
                ? Stream.concat(
                        Stream.of(route),
                        route.children().stream().flatMap(UnroutedAlerts::catchAll))
                : Stream.empty();
    }

    private static boolean matchesAll(Matcher matcher) {
        return matcher.type() == MatchType.MATCHES
                && (matcher.value().equals(".*")
                        || (matcher.value().equals(".+")
                                && matcher.name().equals(Labels.ALERT_NAME)));
    }
}
