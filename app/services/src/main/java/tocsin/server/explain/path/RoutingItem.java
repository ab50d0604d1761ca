package tocsin.server.explain.path;

import static tocsin.duration.DurationText.format;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.notify.Receiver;
import tocsin.oncall.Step;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.Route;

/// A route, receiver, inhibition or time interval, with what identifies it across reloads.
///
/// @param matchers select the alerts that a route or inhibition concerns
/// @param team its owner; empty for the server
record RoutingItem(Type type, String name, List<Matcher> matchers, Optional<Scope> team) {
  enum Type {
    RECEIVER,
    INHIBITION,
    TIME_INTERVAL,
    ROUTE
  }

  String text() {
    return "the " + type.name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + name;
  }

  /// The items of a configuration with their settings, none of which is secret.
  static Map<RoutingItem, Map<String, String>> of(RunningConfig config) {
    var owners = new HashMap<Object, Scope>();
    config
        .fragments()
        .forEach(each ->
            each.source()
                .scope()
                .ifPresent(team -> {
                  each.inhibitRules().forEach(rule -> owners.put(rule, team));
                  each.timeIntervals().keySet().forEach(name -> owners.put(name, team));
                }));
    var items = new LinkedHashMap<RoutingItem, Map<String, String>>();
    PipelineConfig pipeline = config.pipeline();
    for (Receiver each : pipeline.receivers()) {
      items.put(
          new RoutingItem(
              Type.RECEIVER, each.name(), List.of(), config.reach().scopeOf(each.name())),
          Map.of(
              "integrations",
              config.reach().integrations(each.name()).toString(),
              "escalations",
              config.reach().steps(each.name()).stream()
                  .map(RoutingItem::step)
                  .toList()
                  .toString()));
    }
    for (InhibitRule each : pipeline.inhibitRules()) {
      items.put(
          new RoutingItem(
              Type.INHIBITION,
              InhibitionTrace.sides(each),
              each.target(),
              Optional.ofNullable(owners.get(each))),
          Map.of("equal", each.equal().toString()));
    }
    new TreeMap<>(pipeline.timeIntervals())
        .forEach((name, parts) ->
            items.put(
                new RoutingItem(
                    Type.TIME_INTERVAL, name, List.of(), Optional.ofNullable(owners.get(name))),
                Map.of("its times", IntervalText.of(parts))));
    var root = new RoutePath(List.of(pipeline.route()));
    items.put(
        new RoutingItem(Type.ROUTE, "at the root", List.of(), Optional.empty()),
        settings(root.route()));
    root.route()
        .children()
        .forEach(top ->
            addRoutes(
                root.to(top),
                config.fragmentOf(top).flatMap(each -> each.source().scope()),
                items));
    return items;
  }

  private static String step(Step step) {
    return switch (step.target()) {
          case Step.ToReceiver(var name) -> name;
          case Step.ToPerson(var person) -> person.name();
          case Step.ToSchedule(var name, _) -> name;
        }
        + " after "
        + format(step.after())
        + step.filter().words();
  }

  private static void addRoutes(
      RoutePath path, Optional<Scope> team, Map<RoutingItem, Map<String, String>> items) {
    items.putIfAbsent(
        new RoutingItem(
            Type.ROUTE, path.levels() + " to " + path.route().receiver(), path.matchers(), team),
        settings(path.route()));
    path.route().children().forEach(child -> addRoutes(path.to(child), team, items));
  }

  private static Map<String, String> settings(Route route) {
    return Map.of(
        "receiver",
        route.receiver(),
        "continue",
        String.valueOf(route.continues()),
        "group_by",
        GroupTrace.names(route),
        "group_wait",
        format(route.groupWait()),
        "group_interval",
        format(route.groupInterval()),
        "repeat_interval",
        format(route.repeatInterval()),
        "mute_time_intervals",
        route.muteTimeIntervals().toString(),
        "active_time_intervals",
        route.activeTimeIntervals().toString());
  }
}
