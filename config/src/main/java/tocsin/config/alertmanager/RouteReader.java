package tocsin.config.alertmanager;

import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.config.lint.IntervalLint;
import tocsin.config.lint.RouteLint;
import tocsin.config.lint.WrittenRoute;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.pipeline.PipelineConfig;
import tocsin.problem.detect.AllClearAlerts;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;

/// Reads the routing tree.
final class RouteReader {
  private static final int MAX_DEPTH = 50;
  private static final String ALL = "...";

  /// A year ends last in this time zone.
  private static final ZoneOffset LAST_ZONE = ZoneOffset.ofHours(-12);

  private final MatcherFields matchers;
  private final Set<String> receivers;
  private final IntervalLint intervals;

  public RouteReader(
      MatcherParser matchers,
      Set<String> receivers,
      Map<String, List<TimeInterval>> intervals,
      InstantSource clock) {
    this.matchers = new MatcherFields(matchers);
    this.receivers = receivers;
    this.intervals = new IntervalLint(intervals, clock.instant().atZone(LAST_ZONE).getYear());
  }

  /// If the tree is invalid, problems are added and the result is empty.
  public Optional<Route> read(Fields top) {
    Optional<Fields> root = top.fields("route");
    if (root.isEmpty()) {
      top.problems().add(top.node(), "no routes provided");
      return Optional.empty();
    }
    WrittenRoute written = route(root.get(), 0);
    if (!top.problems().isEmpty()) {
      return Optional.empty();
    }
    RouteLint.check(written, intervals, top.problems());
    try {
      return Optional.of(Route.tree(written.spec()));
    } catch (IllegalArgumentException e) {
      top.problems().add(root.get().node(), String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /// Reads a `route` that will become a child of another tree's root. It may be absent.
  Optional<RouteSpec> readSubtree(Fields top) {
    return top.fields("route")
        .map(fields -> {
          WrittenRoute written = route(fields, 1);
          RouteLint.check(written, intervals, top.problems());
          RouteSpec spec = written.spec();
          if (spec.receiver().isEmpty()) {
            fields.problem("receiver", "the top route must specify a receiver");
          }
          return spec;
        });
  }

  private WrittenRoute route(Fields fields, int depth) {
    Optional<String> receiver = fields.text("receiver").filter(name -> !name.isEmpty());
    receiver
        .filter(name -> !receivers.contains(name))
        .ifPresent(name ->
            fields.problem("receiver", "undefined receiver \"" + name + "\" used in route"));
    var children = new ArrayList<WrittenRoute>();
    for (YamlNode item : fields.items("routes")) {
      if (depth >= MAX_DEPTH) {
        fields.problem("routes", "more than " + MAX_DEPTH + " levels of routes");
        break;
      }
      children.add(route(Fields.of(item, fields.problems()), depth + 1));
    }
    var spec =
        new RouteSpec(
            receiver,
            matchers.read(fields, ""),
            fields.bool("continue").orElse(false),
            groupBy(fields),
            fields.duration("group_wait"),
            positive(fields, "group_interval"),
            positive(fields, "repeat_interval"),
            names(fields, "mute_time_intervals"),
            names(fields, "active_time_intervals"),
            fields.textMap("labels"),
            children.stream().map(WrittenRoute::spec).toList());
    fields.done("route");
    return new WrittenRoute(spec, fields.node(), children);
  }

  private static Optional<Duration> positive(Fields fields, String key) {
    Optional<Duration> value = fields.duration(key);
    if (value.isPresent() && !value.get().isPositive()) {
      fields.problem(key, key + " cannot be zero");
      return Optional.empty();
    }
    return value;
  }

  private List<String> names(Fields fields, String key) {
    List<String> names = fields.texts(key);
    for (String name : names) {
      if (!intervals.intervals().containsKey(name)) {
        fields.problem(key, "undefined time interval \"" + name + "\" used in route");
      }
    }
    return names;
  }

  private Optional<GroupBy> groupBy(Fields fields) {
    if (fields.node("group_by").isEmpty()) {
      return Optional.empty();
    }
    List<String> names = fields.texts("group_by");
    if (names.contains(ALL)) {
      if (names.size() > 1) {
        fields.problem(
            "group_by", "cannot have wildcard group_by (`...`) and other labels at the same time");
      }
      return Optional.of(GroupBy.ALL);
    }
    var seen = new HashSet<String>();
    for (String name : names) {
      if (!matchers.accepts(name)) {
        fields.problem("group_by", "invalid label name \"" + name + "\" in group_by list");
      } else if (!seen.add(name)) {
        fields.problem("group_by", "duplicated label \"" + name + "\" in group_by");
      }
    }
    MatcherFields.checkNames(fields, "group_by", "that label never divides a group");
    return Optional.of(new GroupBy(false, names));
  }

  /// Likely mistakes that do not prevent loading.
  public static List<Problem> warnings(PipelineConfig config) {
    var warnings = new ArrayList<Problem>();
    config
        .route()
        .walk(route -> {
          if (route.repeatInterval().compareTo(route.groupInterval()) < 0
              && !isDeadMansSwitch(route)) {
            warnings.add(
                Problem.of(
                    "repeat_interval is less than group_interval. Notifications will"
                        + " not repeat until the next group_interval. (route "
                        + route.key()
                        + ")"));
          }
        });
    return warnings;
  }

  /// Such a route asks for as many repeats as it can get.
  private static boolean isDeadMansSwitch(Route route) {
    Stream<String> alertNames =
        route.matchers().stream()
            .filter(matcher -> matcher.name().equals(Labels.ALERT_NAME))
            .filter(
                matcher -> matcher.type() == MatchType.EQUAL || matcher.type() == MatchType.MATCHES)
            .map(Matcher::value);
    return Stream.concat(alertNames, Stream.of(route.receiver()))
        .anyMatch(AllClearAlerts.SWITCH_NAMES.asPredicate());
  }
}
