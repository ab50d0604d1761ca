package tocsin.server.member.services;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.config.RoutingFragment;
import tocsin.labels.Scope;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamConfigs;

/// The routes and receivers as one scope sees them.
///
/// It sees its own, and those of the server's routes that its alerts can take. It sees nothing that
/// another team has configured. A receiver of the server that only this scope's alerts can reach is
/// dedicated to it, so it also sees that receiver's health and outbox.
final class VisibleRouting {
  private final Scope scope;
  private final List<RoutingFragment> own;
  private final Set<String> ownReceivers = new HashSet<>();
  private final Set<String> foreignReceivers = new HashSet<>();
  private final Set<String> foreignIntervals = new HashSet<>();
  private final Set<String> reached = new HashSet<>();
  private final Set<String> shared = new HashSet<>();

  /// How the keys of groups start that can hold only this scope's alerts.
  private final Set<String> confinedKeys = new HashSet<>();

  /// The same for the routes of other teams.
  private final Set<String> foreignKeys = new HashSet<>();

  private final RouteSpec tree;

  VisibleRouting(Scope scope, Route root, TeamConfigs.InForce teams) {
    this.scope = scope;
    own = teams.fragments(scope);
    own.forEach(fragment -> fragment.receivers().forEach(each -> ownReceivers.add(each.name())));
    for (CompiledDocument document : teams.documents()) {
      if (document.document().owner().filter(owner -> !scope.includes(owner)).isPresent()) {
        document.routing().ifPresent(this::hide);
      }
    }
    classify(root, false);
    tree = prune(root, scope.values());
  }

  private void hide(RoutingFragment fragment) {
    fragment.receivers().forEach(each -> foreignReceivers.add(each.name()));
    foreignIntervals.addAll(fragment.timeIntervals().keySet());
  }

  private void classify(Route route, boolean belowConfined) {
    boolean confined = belowConfined || ScopeMatchers.areOwn(scope, route.matchers());
    if (!confined) {
      shared.add(route.receiver());
    } else {
      (isForeign(route.receiver()) ? foreignKeys : confinedKeys).add(route.key() + ":{");
    }
    route.children().forEach(child -> classify(child, confined));
  }

  /// A route with only the children that the alerts of some teams can reach.
  private RouteSpec prune(Route route, List<String> teams) {
    var remaining = new ArrayList<>(teams);
    var children = new ArrayList<RouteSpec>();
    for (Route child : route.children()) {
      var entering = new ArrayList<>(ScopeMatchers.teams(scope, child.matchers()));
      entering.retainAll(remaining);
      if (!entering.isEmpty() && !isForeign(child.receiver())) {
        children.add(prune(child, entering));
        if (!child.continues()
            && child.matchers().stream().allMatch(each -> each.name().equals(scope.label()))) {
          remaining.removeAll(entering);
        }
      }
    }
    if (!remaining.isEmpty()) {
      reached.add(route.receiver());
    }
    return new RouteSpec(
        Optional.of(route.receiver()),
        route.matchers(),
        route.continues(),
        Optional.of(route.groupBy()),
        Optional.of(route.groupWait()),
        Optional.of(route.groupInterval()),
        Optional.of(route.repeatInterval()),
        route.muteTimeIntervals(),
        route.activeTimeIntervals(),
        route.labels(),
        children);
  }

  Route tree() {
    return Route.tree(tree);
  }

  /// The routing that the scope's teams have configured.
  List<RoutingFragment> fragments() {
    return own;
  }

  /// Whether one of the scope's teams has configured a receiver.
  boolean owns(String receiver) {
    return ownReceivers.contains(receiver);
  }

  boolean isForeign(String receiver) {
    return foreignReceivers.contains(receiver);
  }

  boolean isForeignInterval(String name) {
    return foreignIntervals.contains(name);
  }

  /// Whether a receiver is the scope's own, or its alerts can reach it.
  boolean lists(String receiver) {
    return owns(receiver) || reached.contains(receiver);
  }

  /// Whether a receiver is the scope's own, or dedicated to it.
  boolean monitors(String receiver) {
    return owns(receiver) || (reached.contains(receiver) && !shared.contains(receiver));
  }

  /// Whether a group can hold only this scope's alerts.
  boolean confinesGroup(String groupKey) {
    return confinedKeys.stream().anyMatch(groupKey::startsWith);
  }

  /// Whether a key names only this scope's groups. Routes with different receivers can share one.
  boolean previewsGroup(String groupKey) {
    return confinesGroup(groupKey) && foreignKeys.stream().noneMatch(groupKey::startsWith);
  }
}
