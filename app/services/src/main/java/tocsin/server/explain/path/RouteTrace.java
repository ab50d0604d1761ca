package tocsin.server.explain.path;

import static tocsin.pipeline.DeliveryStatus.time;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.DirectAlerts;
import tocsin.config.RoutingFragment;
import tocsin.history.Event;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.pipeline.DeliveryStatus;
import tocsin.problem.AlarmLabels;
import tocsin.routing.Route;
import tocsin.server.explain.path.PathLine.Weight;

/// Says which routes an alert takes, and which it nearly took. [Route#match] decides; this class
/// only asks of the other routes what kept the alert from them.
final class RouteTrace {
  private static final int MAX_LABELS = 3;

  private final RunningConfig config;
  private final TracedAlert alert;
  private final List<Route> matched;
  private final List<RoutePath> taken = new ArrayList<>();
  private final List<Candidate> candidates = new ArrayList<>();

  private record Candidate(RoutePath path, List<Unmet> unmet) {}

  RouteTrace(RunningConfig config, TracedAlert alert) {
    this.config = config;
    this.alert = alert;
    Route root = config.pipeline().route();
    this.matched = root.match(alert.labels());
    if (DirectAlerts.isDirect(alert.labels())) {
      taken.add(new RoutePath(List.of(root, matched.getFirst())));
    } else {
      visit(new RoutePath(List.of(root)), List.of());
    }
  }

  private void visit(RoutePath path, List<Unmet> unmet) {
    boolean hasMatchingChild = false;
    Optional<RoutePath> stop = Optional.empty();
    for (Route child : path.route().children()) {
      RoutePath below = path.to(child);
      List<Matcher> failing =
          child.matchers().stream().filter(each -> !each.matches(alert.labels())).toList();
      var all = new ArrayList<>(unmet);
      failing.forEach(each -> all.add(Unmet.of(each, alert)));
      stop.flatMap(earlier -> takenBy(earlier, child, failing)).ifPresent(all::add);
      // No user has written the route to the last resort, or means an alert to take it.
      if (all.size() <= NearMiss.MAX_UNMET && !failing.contains(AlarmLabels.LAST_RESORT)) {
        visit(below, all);
      }
      if (failing.isEmpty()) {
        hasMatchingChild = true;
        stop = stop.or(() -> child.continues() ? Optional.empty() : Optional.of(below));
      }
    }
    if (matched.contains(path.route())) {
      taken.add(path);
    } else if (!hasMatchingChild) {
      candidates.add(new Candidate(path, unmet));
    }
  }

  /// Empty if both routes choose by a label that fails the later one, because only one is then
  /// meant to match.
  private Optional<Unmet> takenBy(RoutePath earlier, Route later, List<Matcher> failing) {
    Set<String> chosenBy =
        earlier.route().matchers().stream().map(Matcher::name).collect(Collectors.toSet());
    if (failing.stream().map(Matcher::name).anyMatch(chosenBy::contains)) {
      return Optional.empty();
    }
    String name = config.shows(earlier) ? "the earlier " + earlier.name() : "an earlier route";
    return Optional.of(
        new Unmet(
            name + " matches and has no continue: true",
            !later.matchers().isEmpty() && !refines(earlier.route(), later)));
  }

  /// Whether a route is an exception to a later one.
  private static boolean refines(Route earlier, Route later) {
    return earlier.matchers().size() > later.matchers().size()
        && earlier.matchers().containsAll(later.matchers());
  }

  List<RoutePath> taken() {
    return taken;
  }

  /// The groups that the history has for the alert, and that no route gives it now.
  private List<Event> formerGroups() {
    return alert.latest().stream()
        .filter(each -> each.kind() == Event.Kind.GROUPED)
        .filter(each -> matched.stream().noneMatch(route -> alert.isOn(route, each)))
        .toList();
  }

  /// Whether the alert was last routed by another configuration, of which today's says nothing.
  boolean isOutdated() {
    return alert.current().isEmpty()
        && TracedAlert.last(alert.latest(), each -> each.kind() == Event.Kind.GROUPED)
            .filter(formerGroups()::contains)
            .isPresent();
  }

  List<PathLine> findings() {
    if (DirectAlerts.isDirect(alert.labels())) {
      return List.of(
          Stage.ROUTE.decided(
              "It is addressed to "
                  + matched.getFirst().receiver()
                  + ", and takes none of your routes"));
    }
    var findings = new ArrayList<PathLine>();
    TracedAlert.last(formerGroups(), _ -> true)
        .ifPresent(former ->
            findings.add(
                Stage.ROUTE.differs(
                    "The routing has changed: at %s the alert joined the group %s of %s, and now it matches the %s"
                        .formatted(
                            time(former.at()),
                            ShortForms.cut(former.group()),
                            former.receiver(),
                            ShortForms.some(taken.stream().map(RoutePath::name).toList())))));
    if (isOutdated()) {
      return findings;
    }
    taken.forEach(path -> findings.add(weighed(Stage.ROUTE.decided(decision(path)), path)));
    Stream<NearMiss> routes =
        candidates.stream()
            .filter(each ->
                makesADifference(each) && config.shows(each.path()) && !isForAnotherValue(each))
            .filter(each ->
                nearMiss(each).isSlight() || (otherTeam(each).isEmpty() && !isAlternative(each)))
            .map(this::nearMiss);
    Stream<NearMiss> unused =
        config.unusedReceivers(alert.labels()).stream()
            .map(name ->
                new NearMiss(
                    "The receiver " + name,
                    List.of(new Unmet("no route, step or fallback leads there", false)),
                    1,
                    true));
    findings.addAll(NearMiss.closest(Stage.ROUTE, Stream.concat(routes, unused)));
    return findings;
  }

  /// Whether a route wants one value of a label, while a route that the alert took names the
  /// alert's own. The two values then differ on purpose, however alike they look.
  private boolean isForAnotherValue(Candidate candidate) {
    return failing(candidate).stream()
        .anyMatch(failed ->
            namesValue(failed, failed.value())
                && taken.stream()
                    .flatMap(path -> path.matchers().stream())
                    .anyMatch(own ->
                        own.name().equals(failed.name())
                            && namesValue(own, alert.labels().get(own.name()))));
  }

  private static boolean namesValue(Matcher matcher, String value) {
    return value.matches("[\\w|-]+")
        && switch (matcher.type()) {
          case EQUAL -> matcher.value().equals(value) && !value.contains("|");
          case MATCHES -> ("|" + matcher.value() + "|").contains("|" + value + "|");
          default -> false;
        };
  }

  /// Whether a route is for other values of a label by which the alert was routed, or for another
  /// alert.
  private boolean isAlternative(Candidate candidate) {
    return failing(candidate).stream()
        .anyMatch(failed ->
            Unmet.namesOneAlert(failed)
                || taken.stream()
                    .flatMap(path -> path.matchers().stream())
                    .anyMatch(each -> each.name().equals(failed.name())));
  }

  private NearMiss nearMiss(Candidate candidate) {
    List<Route> routes = candidate.path().routes();
    boolean matches = failing(candidate).isEmpty();
    // Either `continue` was meant to reach this parent, or the alert fell back to a route
    // above.
    boolean isAimed =
        matches
            ? taken.stream()
                .allMatch(path ->
                    path.route().continues() && routes.getLast().children().contains(path.route()))
            : routes.containsAll(matched)
                && held(
                        routes.stream()
                            .dropWhile(route -> !matched.contains(route))
                            .skip(1)
                            .flatMap(route -> route.matchers().stream())
                            .toList())
                    > 0;
    return new NearMiss(
        "The " + candidate.path().name(),
        candidate.unmet(),
        held(candidate.path().matchers()) + (matches ? 1 : 0),
        isAimed);
  }

  private List<Matcher> failing(Candidate candidate) {
    return Unmet.failing(candidate.path().matchers(), alert.labels());
  }

  private int held(List<Matcher> matchers) {
    return config.distinctive(
        matchers.stream().filter(each -> each.matches(alert.labels())).toList());
  }

  /// Gives the decision for the first route the words that a verdict has for all.
  private PathLine weighed(PathLine decision, RoutePath path) {
    if (!path.equals(taken.getFirst())) {
      return decision;
    }
    List<String> receivers =
        matched.stream()
            .map(Route::receiver)
            .filter(name -> !config.reach().discards(name))
            .toList();
    if (receivers.size() > 1) {
      return receivers.stream()
          .filter(name -> receivers.indexOf(name) != receivers.lastIndexOf(name))
          .findFirst()
          .map(name ->
              decision.weighing(
                  Weight.LIKELY,
                  "with continue: true, several routes lead it to "
                      + name
                      + ", and each notifies by itself"))
          .orElseGet(() ->
              decision.weighing(
                  Weight.ORDINARY, "with continue: true it takes " + receivers.size() + " routes"));
    }
    Optional<String> unmatched = unmatchedBelow(path);
    if (path.top().isEmpty()) {
      return unmatched
          .map(labels ->
              decision.weighing(
                  Weight.ORDINARY, "only the default route matches, because it has " + labels))
          .orElse(decision);
    }
    return decision.weighing(
        Weight.ORDINARY,
        "it takes the route "
            + path.levels()
            + unmatched
                .map(labels -> " and none below, because it has " + labels)
                .orElseGet(() -> aside(path)));
  }

  /// What is least obvious about a route that the alert takes.
  private String aside(RoutePath path) {
    Optional<String> absent =
        path.matchers().stream()
            .map(Matcher::name)
            .filter(name -> !alert.labels().has(name))
            .findFirst();
    if (absent.isPresent()) {
      return ", because it has no label " + absent.get();
    }
    if (!config.shows(path)) {
      return "";
    }
    String parent = path.routes().get(path.routes().size() - 2).receiver();
    if (parent.equals(path.route().receiver())) {
      return ", which has its parent's receiver";
    }
    String despite = path.route().continues() ? ", even with continue: true" : "";
    return path.routes().size() > 2 ? ", so its parent does not notify " + parent + despite : "";
  }

  /// The alert's values of the labels by which the children of a route choose. A value that no
  /// route wants says more than an absent label, and the alert's name says least.
  private Optional<String> unmatchedBelow(RoutePath path) {
    Labels labels = alert.labels();
    List<String> names =
        path.route().children().stream()
            .filter(child ->
                config.shows(path.to(child)) && !child.matchers().contains(AlarmLabels.LAST_RESORT))
            .flatMap(child -> Unmet.failing(child.matchers(), alert.labels()).stream().limit(1))
            .map(Matcher::name)
            .distinct()
            .sorted(
                Comparator.<String, Boolean>comparing(Labels.ALERT_NAME::equals)
                    .thenComparing(name -> !labels.has(name)))
            .limit(MAX_LABELS)
            .toList();
    Optional<String> absent =
        names.stream()
            .filter(name -> !labels.has(name))
            .reduce((first, next) -> first + " or " + next);
    return Stream.concat(
            names.stream().filter(labels::has).map(name -> ShortForms.label(labels, name)),
            absent.map(text -> "no label " + text).stream())
        .reduce((first, next) -> first + " and " + next);
  }

  private boolean makesADifference(Candidate candidate) {
    return matched.stream()
            .map(RouteTrace::effect)
            .noneMatch(effect(candidate.path().route())::equals)
        && taken.stream()
            .noneMatch(path ->
                path.routes().contains(candidate.path().route())
                    && path.route().receiver().equals(candidate.path().route().receiver()));
  }

  private static List<Object> effect(Route route) {
    return List.of(
        route.receiver(),
        route.groupBy(),
        route.groupWait(),
        route.groupInterval(),
        route.repeatInterval(),
        route.muteTimeIntervals(),
        route.activeTimeIntervals());
  }

  private String decision(RoutePath path) {
    if (path.top().isEmpty()) {
      return "No other route matches, so it takes the " + path.name();
    }
    var text = new StringBuilder("It takes the " + path.name());
    path.matchers().stream()
        .filter(each ->
            each.type() != MatchType.EQUAL
                && (each.type() != MatchType.MATCHES || !alert.labels().has(each.name())))
        .forEach(each ->
            text.append(
                "; %s holds, because the alert has %s"
                    .formatted(
                        ShortForms.cut(each.toString()),
                        ShortForms.label(alert.labels(), each.name()))));
    if (config.shows(path)
        && path.route().receiver().equals(path.routes().get(path.routes().size() - 2).receiver())) {
      text.append("; the receiver is that of its parent");
    }
    if (!path.equals(taken.getLast())) {
      text.append(
          "; with continue: true it also takes the next, and each route notifies by" + " itself");
    }
    return text.toString();
  }

  private Optional<RoutingFragment.Source> otherTeam(Candidate candidate) {
    return candidate
        .path()
        .top()
        .flatMap(config::fragmentOf)
        .map(RoutingFragment::source)
        .filter(file -> file.scope().filter(team -> !team.contains(alert.labels())).isPresent());
  }

  /// Names the routes of teams whose one failed condition is their scope. One without matchers of
  /// its own counts only for an alert of no team.
  Optional<String> outsideScope() {
    List<RoutingFragment.Source> files =
        candidates.stream()
            .filter(each -> failing(each).size() == 1)
            .flatMap(each ->
                otherTeam(each)
                    .filter(file ->
                        !file.standalone()
                            && (each.path().matchers().size() > 1
                                || !alert.labels().has(file.scope().orElseThrow().label())))
                    .stream())
            .distinct()
            .toList();
    return files.stream()
        .findFirst()
        .map(first ->
            "%s has %s, and only that keeps it from the routes of %s"
                .formatted(
                    DeliveryStatus.name(alert.labels()),
                    ShortForms.label(alert.labels(), first.scope().orElseThrow().label()),
                    ShortForms.some(
                        files.stream()
                            .map(each -> each.file() + " (" + each.scope().orElseThrow() + ")")
                            .toList())));
  }
}
