package tocsin.problem.detect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.problem.AlarmLabels;
import tocsin.routing.Route;

/// What a routing tree shows of its author's intentions. Immutable.
public final class RouteFacts {
  /// A dead man's switch needs its `Watchdog` at least this often, which no person would accept.
  private static final Duration SWITCH_REPEAT = Duration.ofMinutes(15);

  private final Route tree;

  /// The matchers on the way to each route, in file order. The last resort is left out.
  private final Map<Route, List<Matcher>> paths = new LinkedHashMap<>();

  private final Map<String, List<Route>> byReceiver = new HashMap<>();
  private final Set<Route> catchAlls = new HashSet<>();
  private final Set<Route> branches = new HashSet<>();
  private final List<Route> belowNegation = new ArrayList<>();
  private final Set<String> matchedLabels = new HashSet<>();
  private final Set<String> severities = new TreeSet<>();

  public RouteFacts(Route tree) {
    this.tree = tree;
    read(tree, List.of());
    matchedLabels.removeAll(List.of(Labels.ALERT_NAME, AlarmLabels.SEVERITY, AlarmLabels.COPY));
  }

  private void read(Route route, List<Matcher> above) {
    List<Matcher> path = Stream.concat(above.stream(), route.matchers().stream()).toList();
    paths.put(route, path);
    byReceiver.computeIfAbsent(route.receiver(), _ -> new ArrayList<>()).add(route);
    if (path.stream().allMatch(RouteFacts::matchesAll)) {
      catchAlls.add(route);
    }
    if (path.stream().anyMatch(RouteFacts::isNegation)) {
      belowNegation.add(route);
    }
    for (Matcher matcher : route.matchers()) {
      matchedLabels.add(matcher.name());
      if (matcher.name().equals(AlarmLabels.SEVERITY)) {
        severities.addAll(namedValues(matcher));
      }
    }
    for (Route child : route.children()) {
      if (!child.children().isEmpty() && child.receiver().equals(route.receiver())) {
        branches.add(child);
      }
      if (!child.matchers().contains(AlarmLabels.LAST_RESORT)) {
        read(child, path);
      }
    }
  }

  /// The values that a matcher spells out, such as both of `severity=~"page|ticket"`.
  private static List<String> namedValues(Matcher matcher) {
    List<String> words =
        matcher.type() == MatchType.MATCHES
            ? List.of(matcher.value().split("[|()^$]|\\.[*+]", -1))
            : List.of(matcher.value());
    return words.stream().filter(word -> !word.isEmpty() && matcher.matches(word)).toList();
  }

  /// A negation of a severity only divides the alerts, and leaves none out on purpose.
  private static boolean isNegation(Matcher matcher) {
    return matcher.type() != MatchType.EQUAL
        && matcher.type() != MatchType.MATCHES
        && !matcher.name().equals(AlarmLabels.SEVERITY);
  }

  public Route tree() {
    return tree;
  }

  /// The user's routes, in file order.
  public List<Route> routes() {
    return List.copyOf(paths.keySet());
  }

  private List<Matcher> path(Route route) {
    return paths.getOrDefault(route, route.matchers());
  }

  /// The labels of an alert that any route matches on, without its name and severity.
  Labels routingLabels(Labels alert) {
    return alert.filter(matchedLabels::contains);
  }

  /// The values of a level that routes name. `none` is the severity of `Watchdog`.
  List<String> severities(Severity level) {
    return severities.stream()
        .filter(value -> Severity.of(value) == level && !value.equals("none"))
        .toList();
  }

  /// Whether a route to a receiver names a critical severity.
  boolean getsCriticalAlerts(String receiver) {
    return byReceiver.getOrDefault(receiver, List.of()).stream()
        .flatMap(route -> path(route).stream())
        .filter(matcher -> matcher.name().equals(AlarmLabels.SEVERITY))
        .flatMap(matcher -> namedValues(matcher).stream())
        .anyMatch(value -> Severity.of(value) == Severity.CRITICAL);
  }

  /// Whether a route selects its alerts by a label.
  boolean selectsBy(Route route, String label) {
    return AlarmLabels.names(path(route), label);
  }

  /// The routes that take every alert that gets as far. The root is one.
  Set<Route> catchAlls() {
    return Collections.unmodifiableSet(catchAlls);
  }

  private static boolean matchesAll(Matcher matcher) {
    return matcher.type() == MatchType.MATCHES
        && (matcher.value().equals(".*")
            || (matcher.value().equals(".+") && matcher.name().equals(Labels.ALERT_NAME)));
  }

  /// Whether the author chose the receiver for the alerts that end at a route. An alert only falls
  /// through to a catch-all, or to a parent that inherits its receiver.
  boolean singlesOut(Route route) {
    return !catchAlls.contains(route) && !branches.contains(route);
  }

  /// The routes that would take an alert, if their negative matchers did not leave it out.
  Set<Route> excluding(Labels alert) {
    return belowNegation.stream()
        .filter(route ->
            !Matcher.all(path(route), alert)
                && path(route).stream().allMatch(each -> isNegation(each) || each.matches(alert)))
        .collect(Collectors.toSet());
  }

  /// The routes to dead man's switches: receivers that get a `Watchdog` every few minutes, and that
  /// no other route names.
  Set<Route> switches(List<Labels> watchdogs) {
    Set<Route> frequent =
        watchdogs.stream()
            .flatMap(watchdog -> tree.match(watchdog).stream())
            .filter(route ->
                paths.containsKey(route)
                    && singlesOut(route)
                    && route.repeatInterval().compareTo(SWITCH_REPEAT) <= 0)
            .collect(Collectors.toSet());
    return frequent.stream()
        .filter(
            route -> frequent.containsAll(Objects.requireNonNull(byReceiver.get(route.receiver()))))
        .collect(Collectors.toSet());
  }

  /// The most urgent alert that ends at a route, if its matchers spell out enough to make one.
  public Optional<Labels> example(Route route) {
    Labels alert = Labels.of(Labels.ALERT_NAME, "Example");
    for (Matcher matcher : path(route)) {
      if (!matcher.matches(alert)) {
        List<String> values = namedValues(matcher);
        alert = alert.with(matcher.name(), values.isEmpty() ? "example" : values.getFirst());
      }
    }
    Labels required = alert;
    Stream<Labels> candidates =
        required.has(AlarmLabels.SEVERITY)
            ? Stream.of(required)
            : Stream.of("critical", "warning", "info")
                .map(severity -> required.with(AlarmLabels.SEVERITY, severity));
    return candidates.filter(each -> tree.match(each).contains(route)).findFirst();
  }
}
