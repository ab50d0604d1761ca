package tocsin.server.cli.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.IntegrationId;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemSettings;
import tocsin.problem.detect.AlarmRouter;
import tocsin.problem.detect.Audience;
import tocsin.problem.detect.RouteFacts;
import tocsin.routing.Route;
import tocsin.server.files.JoinedFiles;

/// Says who would hear of it if a receiver broke while nothing is muted, with all that share its
/// endpoints. It asks the [AlarmRouter] that a server uses.
final class AlarmForecast {
  private static final String ADVICE =
      "name another receiver in problems.last_resort of tocsin.yml";
  private static final List<Labels> WATCHDOGS =
      List.of(Labels.of(Labels.ALERT_NAME, "Watchdog", AlarmLabels.SEVERITY, "none"));

  private final RouteFacts routes;
  private final ReceiverGraph reach;
  private final ProblemSettings settings;
  private final Optional<String> teamLabel;
  private final SharedEndpoints endpoints;

  /// What follows when a receiver loses an alert.
  ///
  /// @param hearing the receivers that would get the alarm
  private record Result(ProblemKind kind, Set<String> hearing, boolean stopsWatchdog) {}

  private AlarmForecast(JoinedFiles files) {
    routes = new RouteFacts(files.pipeline().route());
    reach = files.reach();
    endpoints = new SharedEndpoints(files.pipeline().receivers());
    settings = files.settings().problems();
    teamLabel = files.settings().scopes().teamLabel();
  }

  /// A line about the default receiver, and one with the other receivers that could lose an urgent
  /// alert without anybody hearing of it.
  static List<String> of(JoinedFiles files) {
    var forecast = new AlarmForecast(files);
    var lines = new ArrayList<String>();
    Optional<Route> main = forecast.defaultRoute();
    main.ifPresent(route -> lines.add(forecast.describe(route)));
    Set<String> unheard = forecast.unheard();
    main.ifPresent(route -> unheard.remove(route.receiver()));
    if (!unheard.isEmpty()) {
      lines.add(
          "If one of these receivers loses an urgent alert, nobody will hear of it: %s; %s"
              .formatted(Problem.names(unheard.stream().map(Quoting::quote)), ADVICE));
    }
    return lines;
  }

  /// The root, or the route of critical alerts if the root discards its alerts.
  private Optional<Route> defaultRoute() {
    Route root = routes.tree();
    return Stream.concat(Stream.of(root), root.match(Labels.of("severity", "critical")).stream())
        .filter(route -> !reach.discards(route.receiver()))
        .findFirst();
  }

  private String describe(Route route) {
    Labels lost = routes.example(route).orElse(Labels.of("severity", "warning"));
    Result result = ifBroken(route.receiver(), lost);
    String name = result.kind().alarmName();
    String outcome;
    if (!isOn(result.kind())) {
      outcome = "nobody will hear of it, because " + name + " is turned off";
    } else if (!result.hearing().isEmpty()) {
      outcome =
          name + " will go to " + Problem.names(result.hearing().stream().map(Quoting::quote));
    } else if (result.stopsWatchdog()) {
      outcome = "Watchdog will stop";
    } else if (settings.lastResort().isPresent() && !breaksLastResort(route.receiver())) {
      outcome = "nobody will hear of it, because no other receiver may be woken for its alerts";
    } else {
      outcome = "nobody will hear of it; " + ADVICE;
    }
    return "If the receiver " + Quoting.quote(route.receiver()) + " breaks, " + outcome;
  }

  private Set<String> unheard() {
    var unheard = new TreeSet<String>();
    for (Route route : routes.routes()) {
      Optional<Labels> lost = routes.example(route).filter(router(Set.of(), Set.of())::isUrgent);
      if (lost.isPresent() && !reach.discards(route.receiver())) {
        Result result = ifBroken(route.receiver(), lost.get());
        if (isOn(result.kind()) && result.hearing().isEmpty() && !result.stopsWatchdog()) {
          unheard.add(route.receiver());
        }
      }
    }
    return unheard;
  }

  private boolean breaksLastResort(String receiver) {
    Set<IntegrationId> broken = endpoints.breakingWith(Audience.places(reach, receiver));
    return settings
        .lastResort()
        .filter(other -> !other.equals(receiver) && !reach.discards(other))
        .filter(other -> !new Audience(reach, broken, Set.of()).works(other))
        .isPresent();
  }

  private boolean isOn(ProblemKind kind) {
    return settings.allows(kind.alarm().orElseThrow());
  }

  private AlarmRouter router(Set<IntegrationId> broken, Set<String> exhausted) {
    return new AlarmRouter(
        routes, new Audience(reach, broken, exhausted), settings, teamLabel, WATCHDOGS);
  }

  /// A receiver without integrations breaks when all its steps do.
  private Result ifBroken(String receiver, Labels lost) {
    List<IntegrationId> places = Audience.places(reach, receiver);
    ProblemKind kind = places.isEmpty() ? ProblemKind.PAGING_FAILED : ProblemKind.RECEIVER_FAILING;
    Labels subject = Labels.of("receiver", receiver);
    if (!places.isEmpty()) {
      subject = subject.with("integration", places.getFirst().integration() + "[0]");
    }
    Problem problem =
        new Problem(kind, subject, Problem.State.FIRING, "", "")
            .losing(Stream.of(lost))
            .ownedBy(reach.scopeOf(receiver));
    Set<IntegrationId> broken = endpoints.breakingWith(places);
    AlarmRouter router = router(broken, places.isEmpty() ? Set.of(receiver) : Set.of());
    List<Labels> alarms = router.choose(problem, AlarmLabels.of(kind, problem.subject()));
    var hearing = new TreeSet<String>();
    alarms.forEach(alarm -> hearing.addAll(router.hearing(alarm)));
    hearing.remove(receiver);
    boolean takesBrokenReceiver =
        alarms.stream()
            .flatMap(alarm -> routes.tree().match(alarm).stream())
            .anyMatch(route -> route.receiver().equals(receiver));
    if (takesBrokenReceiver && !places.isEmpty()) {
      reach.others(receiver).stream()
          .filter(other -> !reach.discards(other) && router.audience().works(other))
          .forEach(hearing::add);
    }
    boolean stopsWatchdog =
        settings.stopWatchdog()
            && alarms.stream()
                .anyMatch(alarm -> AlarmLabels.isLastResort(alarm) && !alarm.has(AlarmLabels.TEAM));
    return new Result(kind, hearing, stopsWatchdog);
  }
}
