package tocsin.problem.detect;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.StateFilter;
import tocsin.pipeline.Views;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.routing.Route;

/// Finds the urgent alerts that reach nobody although no route has singled them out for that, by an
/// empty receiver or by a negative matcher.
record UnroutedAlerts(AlertPipeline pipeline, OnCallHost host, Supplier<RouteFacts> routes)
    implements Detector {
  private static final int MAX_EXAMPLES = 1000;

  @Override
  public Duration pause() {
    return Duration.ofSeconds(30);
  }

  @Override
  public List<Problem> find(Instant now) {
    ReceiverGraph reach = host.reach();
    RouteFacts facts = routes.get();
    Set<Route> sinks =
        facts.catchAlls().stream()
            .filter(route -> reach.discards(route.receiver()))
            .collect(Collectors.toSet());
    if (sinks.isEmpty() || reach.working().isEmpty()) {
      return List.of();
    }
    Views views = pipeline.views();
    Set<String> receivers = sinks.stream().map(Route::receiver).collect(Collectors.toSet());
    List<Labels> lost =
        views.receivedBy(views.firing(), receivers).stream()
            .filter(alert ->
                AlarmLabels.isUrgent(alert.labels())
                    && !AlarmLabels.isAlarm(alert.labels())
                    && !isMuted(alert))
            .map(Alert::labels)
            .filter(alert ->
                sinks.containsAll(facts.tree().match(alert)) && facts.excluding(alert).isEmpty())
            .limit(MAX_EXAMPLES)
            .toList();
    if (lost.isEmpty()) {
      return List.of();
    }
    return List.of(
        new Problem(
                ProblemKind.ALERTS_UNROUTED,
                Labels.EMPTY,
                Problem.State.FIRING,
                "Urgent alerts reach no integration",
                "Add a route for them. If nobody needs them, send them to an empty"
                    + " receiver by a route with matchers.")
            .losing(lost.stream()));
  }

  private boolean isMuted(Alert alert) {
    AlertStatus status = pipeline.views().of(List.of(alert), StateFilter.ALL).getFirst().status();
    return status.state() != AlertStatus.State.ACTIVE;
  }
}
