package tocsin.config.lint;

import static tocsin.labels.Quoting.quote;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Contradictions;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Warns of routes that no alert reaches, and of time intervals that mute nothing or everything.
public final class RouteLint {
  private static final Set<String> MATCHER_KEYS = Set.of("matchers", "match", "match_re");

  private final Problems problems;
  private final IntervalLint intervals;
  private final Coverage coverage = new Coverage();

  private RouteLint(IntervalLint intervals, Problems problems) {
    this.intervals = intervals;
    this.problems = problems;
  }

  /// Checks a route and all below it.
  public static void check(WrittenRoute top, IntervalLint intervals, Problems problems) {
    var lint = new RouteLint(intervals, problems);
    // The limit on work also limits memory, and a check must not make a valid file too large.
    try (var _ = RequestMemory.uncharged()) {
      Selection own = Selection.of(top.spec().matchers());
      if (lint.canMatch(top, own, Selection.ALERTS)) {
        lint.checkReachable(top, Selection.ALERTS.and(own));
      }
    }
  }

  /// @param alerts those that match the route and all its parents
  private void checkReachable(WrittenRoute route, Selection alerts) {
    var all = new Takers();
    var stopping = new ArrayList<WrittenRoute>();
    var stoppingSelections = new Takers();
    for (WrittenRoute child : route.children()) {
      Selection own = Selection.of(child.spec().matchers());
      Selection ofChild = alerts.and(own);
      if (!coverage.canAfford(ofChild)) {
        return;
      }
      if (!canMatch(child, own, alerts)) {
        continue;
      }
      List<Integer> takers = coverage.find(ofChild, stoppingSelections);
      if (!takers.isEmpty()) {
        reportShadowed(child, takers.stream().map(stopping::get).toList());
        continue;
      }
      checkReachable(child, ofChild);
      all.add(own);
      if (!child.spec().continues()) {
        stopping.add(child);
        stoppingSelections.add(own);
      }
    }
    checkDashes(route.children());
    checkIntervals(route, alerts, all);
  }

  /// A dash before `receiver` starts a new route, and both halves are valid.
  private void checkDashes(List<WrittenRoute> siblings) {
    for (int i = 1; i < siblings.size(); i++) {
      WrittenRoute route = siblings.get(i);
      boolean followsBareMatchers =
          siblings.get(i - 1).at() instanceof YamlNode.Mapping before
              && !before.entries().isEmpty()
              && MATCHER_KEYS.containsAll(before.entries().keySet());
      if (followsBareMatchers
          && route.spec().matchers().isEmpty()
          && route.spec().receiver().isPresent()) {
        problems.advise(
            route.at(),
            new Diagnostic(
                "this dash seems to split one route in two, so the receiver gets all alerts except"
                    + " those that the matchers above select",
                "remove the dash, or name a receiver above"));
      }
    }
  }

  private boolean canMatch(WrittenRoute route, Selection own, Selection ofParent) {
    Optional<List<Matcher>> ofItsOwn = own.contradiction();
    if (ofItsOwn.isPresent()) {
      problems.advise(
          route.at(),
          new Diagnostic(
              "unreachable: an alert must satisfy all matchers, and none matches %s, so %s"
                  .formatted(Contradictions.join(ofItsOwn.get()), consequence(route)),
              "for either of two values, write one matcher with =~\"a|b\""));
      return false;
    }
    Optional<List<Matcher>> withParent = ofParent.and(own).contradiction();
    // An alert without a name is valid, and a route may be meant for it.
    if (withParent.isEmpty() || withParent.get().contains(Matcher.equal(Labels.ALERT_NAME, ""))) {
      return withParent.isEmpty();
    }
    List<Matcher> written =
        withParent.get().stream()
            .filter(matcher -> !Selection.ALERTS.matchers().contains(matcher))
            .toList();
    problems.advise(
        route.at(),
        new Diagnostic(
            "unreachable: an alert must also match the parent routes, and none matches %s, so %s"
                .formatted(Contradictions.join(written), consequence(route)),
            "indent the route less, or change a matcher"));
    return false;
  }

  private void reportShadowed(WrittenRoute route, List<WrittenRoute> takers) {
    WrittenRoute first = takers.getFirst();
    String places =
        takers.stream()
            .map(taker -> taker.at().file() + ":" + taker.at().line())
            .collect(Collectors.joining(" and "));
    boolean isCatchAll = first.spec().matchers().isEmpty();
    String cause;
    if (takers.size() > 1) {
      cause = "the routes at " + places + " take all its alerts";
    } else if (isCatchAll) {
      cause = "the route at " + places + " matches every alert";
    } else {
      cause = "the route at " + places + " takes all its alerts";
    }
    if (takers.stream().anyMatch(RouteLint::hasIntervals)) {
      cause += ", whatever the time intervals say";
    }
    var message =
        new Diagnostic(
            "unreachable: %s, so %s".formatted(cause, consequence(route)),
            "move this route up, or set continue: true on the earlier one");
    // This one case has been a warning since files could be included.
    if (isCatchAll && !first.at().file().equals(route.at().file())) {
      problems.warn(route.at(), message);
    } else {
      problems.advise(route.at(), message);
    }
  }

  private static String consequence(WrittenRoute route) {
    return route
        .spec()
        .receiver()
        .map(name -> "receiver " + quote(name) + " gets nothing from this route")
        .orElse("this route has no effect");
  }

  private void checkIntervals(WrittenRoute route, Selection alerts, Takers children) {
    if (!hasIntervals(route)) {
      return;
    }
    intervals.check(route.spec()).ifPresent(mistake -> problems.advise(route.at(), mistake));
    // A route that repeats its parent's intervals shows that the author knows the rule.
    boolean isRepeatedBelow = route.children().stream().anyMatch(RouteLint::hasIntervalsAtAnyLevel);
    if (!isRepeatedBelow && !coverage.find(alerts, children).isEmpty()) {
      problems.advise(
          route.at(),
          new Diagnostic(
              "the time intervals mute nothing: the child routes take all alerts, and do not"
                  + " inherit intervals",
              "repeat them in each child route"));
    }
  }

  private static boolean hasIntervals(WrittenRoute route) {
    return !route.spec().muteTimeIntervals().isEmpty()
        || !route.spec().activeTimeIntervals().isEmpty();
  }

  private static boolean hasIntervalsAtAnyLevel(WrittenRoute route) {
    return hasIntervals(route)
        || route.children().stream().anyMatch(RouteLint::hasIntervalsAtAnyLevel);
  }
}
