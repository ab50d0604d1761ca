package tocsin.problem.detect;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.ProblemSettings;
import tocsin.routing.Route;

/// Chooses the labels with which an alarm reaches a person through the user's routes. It is a pure
/// function of the routes and of the integrations that are known to be broken.
///
/// It takes the first of the [AlarmRows] that leads to a working integration and does no harm.
/// Silences, inhibitions and time intervals are the user's decision, so they play no part.
///
/// @param teamLabel empty without teams
/// @param watchdogs the labels of the alerts named `Watchdog`
public record AlarmRouter(
    RouteFacts routes,
    Audience audience,
    ProblemSettings settings,
    Optional<String> teamLabel,
    List<Labels> watchdogs) {

  /// Where the routes lead one label set.
  private enum Outcome {
    /// To a working integration.
    HEARD,
    /// To an empty receiver, by a route that was written for it.
    DROPPED,
    /// To a dead man's switch, or to a pager that the lost alerts would not have reached.
    HARMFUL,
    UNHEARD
  }

  /// The label sets with which to raise an alarm: usually one, and one more for the last resort.
  /// There is none if each would do harm.
  ///
  /// @param usual the alarm's usual labels, after relabeling
  public List<Labels> choose(Problem problem, Labels usual) {
    if (!settings.alerts()) {
      return List.of(usual);
    }
    Labels lastResort = AlarmLabels.lastResort(usual, teamLabel);
    if (problem.kind() == ProblemKind.LONG_SILENCE) {
      return hasLastResort() ? List.of(lastResort) : List.of();
    }
    var search = new Search(problem, usual);
    var chosen = new LinkedHashSet<Labels>();
    if (search.keepsUsualLabels) {
      chosen.add(usual);
    }
    List<Labels> candidates = search.candidates();
    Optional<Labels> found = candidates.stream().filter(search::endsAt).findFirst();
    if (found.isPresent()) {
      chosen.add(found.get());
    } else if (chosen.isEmpty()) {
      search.lastTry(candidates).ifPresent(chosen::add);
    }
    if (search.needsLastResort(found)) {
      chosen.add(lastResort);
    }
    return List.copyOf(chosen);
  }

  /// Every label set that a member may have chosen for an alarm, whatever was broken then.
  List<Labels> possible(Problem problem, Labels usual) {
    var all = new LinkedHashSet<>(List.of(usual, AlarmLabels.lastResort(usual, teamLabel)));
    if (settings.alerts()) {
      all.addAll(new Search(problem, usual).candidates());
    }
    return List.copyOf(all);
  }

  /// Whether the loss of an alert may wake a person.
  public boolean isUrgent(Labels alert) {
    return new LossUrgency(routes, audience).isUrgent(alert);
  }

  /// The receivers through which a person would get an alarm.
  public Set<String> hearing(Labels alarm) {
    return routes.tree().match(alarm).stream()
        .filter(route -> audience.works(route.receiver()) && !isLogger(route))
        .map(Route::receiver)
        .collect(Collectors.toSet());
  }

  /// A webhook that gets a copy of every alert is usually read by nobody.
  private boolean isLogger(Route route) {
    return route.continues()
        && routes.catchAlls().contains(route)
        && audience.hasOnlyWebhooks(route.receiver());
  }

  private boolean hasLastResort() {
    return settings.lastResort().isPresent() && LastResort.isIn(routes.tree());
  }

  /// The choice for one alarm.
  private final class Search {
    private final Problem problem;
    private final Labels usual;
    private final Set<Route> switches = routes.switches(watchdogs);
    private final AlarmRows rows;
    private final List<Labels> lostPages;

    /// Users have routes and inhibitions for the oldest alarms, so these fire as they always have.
    /// The exception is a critical alarm about a low alert.
    private final boolean keepsUsualLabels;

    Search(Problem problem, Labels usual) {
      this.problem = problem;
      this.usual = usual;
      lostPages = problem.lost().stream().filter(AlarmRouter.this::isUrgent).toList();
      rows =
          new AlarmRows(
              routes, problem, !lostPages.isEmpty(), awayFromSwitches(usual), settings.labels());
      keepsUsualLabels =
          problem.kind().alarm().orElseThrow().isReleased()
              && (rows.isUrgent() || problem.lost().isEmpty());
    }

    /// The alarm about a `Watchdog` has its labels, which may be what its route matches on.
    private Labels awayFromSwitches(Labels alarm) {
      return alarm.without(
          switches.stream()
              .filter(route -> routes.tree().match(alarm).contains(route))
              .flatMap(route -> route.matchers().stream())
              .map(Matcher::name)
              .filter(problem.subject()::has)
              .toList());
    }

    List<Labels> candidates() {
      var all = new ArrayList<Labels>();
      if (keepsUsualLabels) {
        all.add(usual);
      }
      if (routes.tree().match(rows.plain()).stream().anyMatch(this::namesAlarm)) {
        all.add(rows.plain());
      }
      all.addAll(rows.all());
      return all;
    }

    private boolean namesAlarm(Route route) {
      return routes.selectsBy(route, Labels.ALERT_NAME) || routes.selectsBy(route, "receiver");
    }

    boolean endsAt(Labels candidate) {
      Outcome outcome = outcome(candidate);
      return outcome == Outcome.HEARD || outcome == Outcome.DROPPED;
    }

    private Outcome outcome(Labels candidate) {
      List<Route> matched = routes.tree().match(candidate);
      boolean firesAnyway = keepsUsualLabels && candidate.equals(usual);
      if (!firesAnyway && matched.stream().anyMatch(route -> harms(route, candidate))) {
        return Outcome.HARMFUL;
      }
      if (!hearing(candidate).isEmpty()) {
        return Outcome.HEARD;
      }
      if (!reachesIntegration(candidate) && matched.stream().anyMatch(this::drops)) {
        return Outcome.DROPPED;
      }
      return Outcome.UNHEARD;
    }

    private boolean reachesIntegration(Labels candidate) {
      return routes.tree().match(candidate).stream()
          .anyMatch(route -> !audience.reach().discards(route.receiver()) && !isLogger(route));
    }

    /// A route that drops all warnings was not written to hide a lost page.
    private boolean drops(Route route) {
      return routes.singlesOut(route) && (problem.lost().isEmpty() || namesAlarm(route));
    }

    private boolean harms(Route route, Labels candidate) {
      if (switches.contains(route)) {
        return true;
      }
      if (namesAlarm(route) || lostAlertsReach(route.receiver())) {
        return false;
      }
      boolean pages = audience.pages(route.receiver());
      if (!rows.isUrgent()) {
        return pages;
      }
      return (pages || Severity.of(candidate).isUrgent()) && excludesLostPages(route);
    }

    private boolean lostAlertsReach(String receiver) {
      return problem.lost().stream()
          .flatMap(alert -> routes.tree().match(alert).stream())
          .anyMatch(route -> route.receiver().equals(receiver));
    }

    private boolean excludesLostPages(Route route) {
      return !lostPages.isEmpty()
          && lostPages.stream().allMatch(alert -> routes.excluding(alert).contains(route));
    }

    /// When nothing is known to work, the alarm still fires if that harms nobody. An integration
    /// that has refused one message may accept this one, and a logger gets it.
    Optional<Labels> lastTry(List<Labels> candidates) {
      Stream<Labels> lowOnes =
          candidates.stream()
              .filter(each -> !Severity.of(each).isUrgent() && reachesIntegration(each));
      return Stream.concat(lowOnes, Stream.of(rows.plain()))
          .filter(each -> outcome(each) != Outcome.HARMFUL)
          .findFirst();
    }

    /// @param found the label set at which the search has ended
    boolean needsLastResort(Optional<Labels> found) {
      if (!hasLastResort()) {
        return false;
      }
      String receiver = settings.lastResort().orElseThrow();
      Set<String> hearing = found.map(AlarmRouter.this::hearing).orElse(Set.of());
      boolean isDropped = found.isPresent() && hearing.isEmpty();
      if (isDropped || (hearing.contains(receiver) && !settings.stopWatchdog())) {
        return false;
      }
      if (!rows.isUrgent()) {
        return problem.subject().get("receiver").equals(routes.tree().receiver())
            && !audience.pages(receiver);
      }
      // A very large outbox entry does not name its alerts.
      if (!lostPages.isEmpty() || problem.subject().has("receiver")) {
        return true;
      }
      return found.isEmpty()
          && rows.all().stream().allMatch(each -> routes.excluding(each).isEmpty());
    }
  }
}
