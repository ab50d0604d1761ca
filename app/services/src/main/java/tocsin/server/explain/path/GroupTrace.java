package tocsin.server.explain.path;

import static tocsin.duration.DurationText.format;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.problem.AlarmLabels;
import tocsin.routing.Route;
import tocsin.server.explain.path.PathLine.Weight;

/// Says with which alerts an alert is notified, and which similar one is notified apart.
record GroupTrace(RunningConfig config, TracedAlert alert, List<Episode> others) {
  private static final int MAX_COMPARED = 500;

  List<PathLine> findings(RoutePath path) {
    Route route = path.route();
    if (!config.shows(path) || config.reach().discards(route.receiver())) {
      return List.of();
    }
    Labels group = route.possibleGroups(alert.labels()).getLast();
    Instant at = alert.decidedAt();
    List<Labels> members =
        others.stream()
            .filter(each -> each.firesAt(at))
            .map(Episode::labels)
            .filter(
                each -> route.possibleGroups(each).getLast().equals(group) && takes(each, route))
            .limit(MAX_COMPARED)
            .toList();
    var text =
        new StringBuilder(
            "For %s, %s puts it in %s"
                .formatted(
                    route.receiver(),
                    setting(route),
                    route.groupBy().all()
                        ? "a group of its own"
                        : "the group " + ShortForms.cut(group.toString())));
    text.append(
        members.isEmpty()
            ? ""
            : ", with "
                + ShortForms.alert(members.getFirst())
                + (members.size() == 1
                    ? ""
                    : " and "
                        + (members.size() == MAX_COMPARED ? "many" : members.size() - 1)
                        + " more"));
    if (AlarmLabels.isAlarm(alert.labels()) && !route.groupBy().of(group).equals(group)) {
      text.append("; Tocsin's own alarms are always grouped by name too");
    }
    List<String> missing =
        route.groupBy().names().stream().filter(name -> !alert.labels().has(name)).toList();
    if (!missing.isEmpty()) {
      text.append("; it has no label ").append(ShortForms.some(missing));
    }
    text.append(
        " (group_wait: %s, group_interval: %s, repeat_interval: %s)"
            .formatted(
                format(route.groupWait()),
                format(route.groupInterval()),
                format(route.repeatInterval())));
    var findings =
        new ArrayList<>(
            List.of(weighed(Stage.GROUP.decided(text.toString()), route, members, missing)));
    if (route.repeatInterval().compareTo(route.groupInterval()) < 0) {
      findings.add(
          Stage.GROUP
              .missed(
                  "The repeat_interval of %s does not apply, because a repeat waits for the group_interval of %s"
                      .formatted(format(route.repeatInterval()), format(route.groupInterval())))
              .weighing(Weight.POSSIBLE));
    }
    apart(route).ifPresent(findings::add);
    return findings;
  }

  private PathLine weighed(
      PathLine decision, Route route, List<Labels> members, List<String> missing) {
    if (members.isEmpty()) {
      return decision;
    }
    List<String> differing =
        members.stream()
            .flatMap(each -> ShortForms.differing(alert.labels(), each).stream())
            .distinct()
            .sorted()
            .toList();
    boolean lacksAll = missing.size() == route.groupBy().names().size();
    return decision.weighing(
        lacksAll ? Weight.POSSIBLE : Weight.ORDINARY,
        "%s joins alerts that differ in %s%s"
            .formatted(
                setting(route),
                ShortForms.some(differing),
                missing.isEmpty() ? "" : " and have no label " + ShortForms.some(missing)));
  }

  private boolean takes(Labels other, Route route) {
    return config.pipeline().route().match(other).contains(route);
  }

  private static String setting(Route route) {
    return "group_by: " + names(route);
  }

  static String names(Route route) {
    return route.groupBy().all() ? "['...']" : route.groupBy().names().toString();
  }

  /// The most similar alert of the same name in another group of the route.
  private Optional<PathLine> apart(Route route) {
    Labels own = alert.labels();
    Labels group = route.groupBy().of(own);
    return others.stream()
        .filter(each -> !each.isPending())
        .map(Episode::labels)
        .filter(each -> each.get(Labels.ALERT_NAME).equals(own.get(Labels.ALERT_NAME)))
        .limit(MAX_COMPARED)
        .filter(each -> !route.groupBy().of(each).equals(group) && takes(each, route))
        .min(Comparator.comparingInt(each -> ShortForms.differing(own, each).size()))
        .map(other -> apart(route, other));
  }

  private PathLine apart(Route route, Labels other) {
    String labels =
        ShortForms.some(
            ShortForms.differing(route.groupBy().of(alert.labels()), route.groupBy().of(other)));
    boolean isTwin =
        route.groupBy().all() || ShortForms.differing(alert.labels(), other).size() == 1;
    return Stage.GROUP
        .decided(
            "The alert %s is notified separately, because it differs in %s and the route has %s"
                .formatted(ShortForms.alert(other), labels, setting(route)))
        .weighing(
            isTwin ? Weight.POSSIBLE : Weight.ORDINARY,
            "alerts that differ in %s are notified separately (%s)"
                .formatted(labels, setting(route)));
  }
}
