package tocsin.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.alert.DirectAlerts;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherIndex;
import tocsin.labels.MatcherText;
import tocsin.labels.Quoting;
import tocsin.problem.AlarmLabels;

/// An immutable, validated node of the routing tree, with inherited settings applied.
///
/// `id` is unique in the tree. `key` is part of every group key and is not unique. Together, `key`,
/// `receiver` and `ordinal` identify a route across reloads that only move it.
public final class Route {
  private static final Duration GROUP_WAIT = Duration.ofSeconds(30);
  private static final Duration GROUP_INTERVAL = Duration.ofMinutes(5);
  private static final Duration REPEAT_INTERVAL = Duration.ofHours(4);

  /// With fewer children than this, trying each is faster than an index.
  private static final int MIN_INDEXED = 8;

  private final String id;
  private final String key;
  private final int ordinal;
  private final String receiver;
  private final List<Matcher> matchers;
  private final boolean continues;
  private final GroupBy groupBy;
  private final Duration groupWait;
  private final Duration groupInterval;
  private final Duration repeatInterval;
  private final List<String> muteTimeIntervals;
  private final List<String> activeTimeIntervals;
  private final Map<String, String> labels;
  private final List<Route> children;
  private final Optional<MatcherIndex<Route>> childIndex;
  private final Optional<String> tenantLabel;

  /// Builds the tree from its configuration.
  ///
  /// @throws IllegalArgumentException with Alertmanager's message, if it is invalid
  public static Route tree(RouteSpec root) {
    return tree(root, Optional.empty());
  }

  private static Route tree(RouteSpec root, Optional<String> tenantLabel) {
    checkRoot(root);
    return new Route(root, Optional.empty(), 0, new HashMap<>(), tenantLabel);
  }

  private static void checkRoot(RouteSpec root) {
    check(root.receiver().isPresent(), "root route must specify a default receiver");
    check(root.matchers().isEmpty(), "root route must not have any matchers");
    check(root.muteTimeIntervals().isEmpty(), "root route must not have any mute time intervals");
    check(
        root.activeTimeIntervals().isEmpty(), "root route must not have any active time intervals");
    check(!root.continues(), "cannot have continue in root route");
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  private Route(
      RouteSpec spec,
      Optional<Route> parent,
      int index,
      Map<String, Integer> seen,
      Optional<String> tenantLabel) {
    // A route that selects one tenant has no tenants to separate, and nor have its children.
    this.tenantLabel = tenantLabel.filter(label -> !hasOneValue(spec, label));
    this.matchers = spec.matchers().stream().sorted(MatcherText.ORDER).toList();
    String text = MatcherText.of(matchers);
    this.key = parent.map(p -> p.key + "/" + text).orElse(text);
    this.id = parent.map(p -> p.id + "/" + text + "/" + index).orElse(text);
    this.receiver = spec.receiver().or(() -> parent.map(Route::receiver)).orElseThrow();
    this.ordinal = seen.merge(key + '\0' + receiver, 1, Integer::sum) - 1;
    this.continues = spec.continues();
    this.groupBy = spec.groupBy().or(() -> parent.map(Route::groupBy)).orElse(GroupBy.NOTHING);
    this.groupWait = spec.groupWait().or(() -> parent.map(Route::groupWait)).orElse(GROUP_WAIT);
    this.groupInterval =
        spec.groupInterval().or(() -> parent.map(Route::groupInterval)).orElse(GROUP_INTERVAL);
    this.repeatInterval =
        spec.repeatInterval().or(() -> parent.map(Route::repeatInterval)).orElse(REPEAT_INTERVAL);
    check(!groupWait.isNegative(), "group_wait cannot be negative");
    check(groupInterval.isPositive(), "group_interval cannot be zero");
    check(repeatInterval.isPositive(), "repeat_interval cannot be zero");
    this.muteTimeIntervals = spec.muteTimeIntervals();
    this.activeTimeIntervals = spec.activeTimeIntervals();
    Map<String, String> all = new HashMap<>(parent.map(Route::labels).orElse(Map.of()));
    all.putAll(spec.labels());
    this.labels = Map.copyOf(all);
    var below = new ArrayList<Route>(spec.children().size());
    for (RouteSpec child : spec.children()) {
      below.add(new Route(child, Optional.of(this), below.size(), seen, this.tenantLabel));
    }
    this.children = List.copyOf(below);
    this.childIndex =
        below.size() < MIN_INDEXED
            ? Optional.empty()
            : Optional.of(MatcherIndex.of(below, Route::matchers));
  }

  private static boolean hasOneValue(RouteSpec spec, String label) {
    return spec.matchers().stream()
        .anyMatch(each -> each.type() == MatchType.EQUAL && each.name().equals(label));
  }

  /// The routes that an alert matches, depth first. The search stops at the first matching child
  /// unless it has `continue`. The result is this node if no child matches, and empty if this node
  /// does not match. The [DirectAlerts] have routes of their own.
  public List<Route> match(Labels alert) {
    if (DirectAlerts.isDirect(alert)) {
      return List.of(DirectRoutes.of(alert));
    }
    var reached = new ArrayList<Route>(2);
    match(alert, reached);
    return reached;
  }

  private boolean match(Labels alert, List<Route> reached) {
    if (!Matcher.all(matchers, alert)) {
      return false;
    }
    int before = reached.size();
    for (Route child : childIndex.isEmpty() ? children : childIndex.get().candidates(alert)) {
      if (child.match(alert, reached) && !child.continues) {
        break;
      }
    }
    if (reached.size() == before) {
      reached.add(this);
    }
    return true;
  }

  /// Visits this node and its descendants, parents first.
  public void walk(Consumer<Route> each) {
    each.accept(this);
    children.forEach(child -> child.walk(each));
  }

  /// Returns the configuration of this subtree with every inherited setting written out, so that it
  /// behaves the same under any parent.
  public RouteSpec spec() {
    return new RouteSpec(
        Optional.of(receiver),
        matchers,
        continues,
        Optional.of(groupBy),
        Optional.of(groupWait),
        Optional.of(groupInterval),
        Optional.of(repeatInterval),
        muteTimeIntervals,
        activeTimeIntervals,
        labels,
        children.stream().map(Route::spec).toList());
  }

  /// This tree with more routes before the children of its root.
  public Route withFirst(List<RouteSpec> routes) {
    RouteSpec root = spec();
    return tree(
        new RouteSpec(
            root.receiver(),
            matchers,
            continues,
            root.groupBy(),
            root.groupWait(),
            root.groupInterval(),
            root.repeatInterval(),
            muteTimeIntervals,
            activeTimeIntervals,
            labels,
            Stream.concat(routes.stream(), root.children().stream()).toList()),
        tenantLabel);
  }

  /// This tree with groups of their own for the tenants that a label names. Routes that match only
  /// one tenant keep their groups.
  public Route withTenants(String label) {
    return tree(spec(), Optional.of(label));
  }

  /// Whether alerts of several tenants can reach this route, and are grouped apart.
  public boolean separatesTenants() {
    return tenantLabel.isPresent();
  }

  /// Returns the labels of each group that an alert can be in on this route. Usually there is one,
  /// with the `group_by` labels. A second adds the alert's tenant, if tenants are grouped apart.
  /// One of Tocsin's own alarms has a further one that adds its name, so that it shares no group
  /// with the user's alerts.
  public List<Labels> possibleGroups(Labels alert) {
    Labels shared = groupBy.of(alert);
    List<Labels> groups = List.of(shared);
    if (tenantLabel.isPresent()) {
      groups = plusOwnGroup(groups, alert, tenantLabel.get());
    }
    return AlarmLabels.isAlarm(alert) ? plusOwnGroup(groups, alert, Labels.ALERT_NAME) : groups;
  }

  /// Adds a group that also has the alert's value of `label`, unless the alert lacks that label or
  /// the last group has it already.
  private static List<Labels> plusOwnGroup(List<Labels> groups, Labels alert, String label) {
    Labels last = groups.getLast();
    if (!alert.has(label) || last.has(label)) {
      return groups;
    }
    var more = new ArrayList<>(groups);
    more.add(last.with(label, alert.get(label)));
    return List.copyOf(more);
  }

  /// The keys of the [#possibleGroups].
  public List<String> possibleKeys(Labels alert) {
    return possibleGroups(alert).stream().map(this::groupKey).toList();
  }

  /// The group key in Alertmanager's format: `{}/{team="x"}:{alertname="y"}`.
  public String groupKey(Labels groupLabels) {
    var text = new StringBuilder(key).append(":{");
    for (int i = 0; i < groupLabels.size(); i++) {
      text.append(i > 0 ? ", " : "")
          .append(groupLabels.name(i))
          .append('=')
          .append(Quoting.quote(groupLabels.value(i)));
    }
    return text.append('}').toString();
  }

  /// The inverse of [#groupKey]: the labels of a group, given one of its alerts.
  public static Labels groupLabels(String groupKey, Labels alert) {
    var names = new ArrayList<String>();
    String rest = groupKey.substring(0, groupKey.length() - 1);
    for (int i = alert.size() - 1; i >= 0; i--) {
      String pair = alert.name(i) + '=' + Quoting.quote(alert.value(i));
      if (rest.endsWith(", " + pair) || rest.endsWith(":{" + pair)) {
        names.add(alert.name(i));
        rest = rest.substring(0, rest.length() - pair.length() - 2);
      }
    }
    return alert.retain(names.reversed());
  }

  /// Unique in its tree: `{}/{team="a"}/0`.
  public String id() {
    return id;
  }

  /// The path of matchers: `{}/{team="a"}`.
  public String key() {
    return key;
  }

  /// How many earlier routes share this one's key and receiver.
  public int ordinal() {
    return ordinal;
  }

  /// The receiver's name.
  public String receiver() {
    return receiver;
  }

  /// The matchers, sorted.
  public List<Matcher> matchers() {
    return matchers;
  }

  /// Whether later siblings are tried too.
  public boolean continues() {
    return continues;
  }

  /// The labels to group by.
  public GroupBy groupBy() {
    return groupBy;
  }

  /// How long a new group waits before its first flush.
  public Duration groupWait() {
    return groupWait;
  }

  /// The time between two flushes of a group.
  public Duration groupInterval() {
    return groupInterval;
  }

  /// The time after which an unchanged notification is repeated.
  public Duration repeatInterval() {
    return repeatInterval;
  }

  /// The time intervals that mute the route; not inherited.
  public List<String> muteTimeIntervals() {
    return muteTimeIntervals;
  }

  /// If not empty, the route is muted outside these time intervals; not inherited.
  public List<String> activeTimeIntervals() {
    return activeTimeIntervals;
  }

  /// The route's labels with those of its parents; values are templates.
  public Map<String, String> labels() {
    return labels;
  }

  /// The child routes, in file order.
  public List<Route> children() {
    return children;
  }

  @Override
  public String toString() {
    return id;
  }
}
