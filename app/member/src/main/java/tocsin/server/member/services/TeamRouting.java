package tocsin.server.member.services;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tocsin.config.RoutingFragment;
import tocsin.integration.NotificationTemplates;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.routing.Route;
import tocsin.server.member.Member;
import tocsin.server.teams.TeamConfigs;

/// The routing tree in force, and which team owns each part of it.
public record TeamRouting(Member member) {
  /// The routing tree of all teams.
  public Route root() {
    return member.pipeline().config().pipeline().route();
  }

  /// The routing tree as a scope sees it.
  public Route visibleRoot(Optional<Scope> scope) {
    return scope.map(own -> visibleTo(own).tree()).orElseGet(this::root);
  }

  /// The configuration as Alertmanager prints it, with secrets redacted.
  public String configuration(Optional<Scope> scope) {
    return scope.isEmpty()
        ? member.pipeline().config().printed()
        : VisibleConfiguration.print(visibleTo(scope.get()));
  }

  /// Tests a question against the routing that a scope sees. Everything passes without a scope.
  boolean allows(Optional<Scope> scope, Predicate<VisibleRouting> test) {
    return scope.isEmpty() || test.test(visibleTo(scope.get()));
  }

  /// The items that pass a test against the routing that a scope sees, or all without a scope.
  <T> List<T> filter(Optional<Scope> scope, List<T> items, BiPredicate<VisibleRouting, T> test) {
    if (scope.isEmpty()) {
      return items;
    }
    VisibleRouting visible = visibleTo(scope.get());
    return items.stream().filter(item -> test.test(visible, item)).toList();
  }

  private TeamConfigs.InForce teams() {
    return member.config().teams().inForce();
  }

  VisibleRouting visibleTo(Scope scope) {
    return new VisibleRouting(scope, root(), teams());
  }

  /// What the buttons of each receiver may act on; empty for everything. A team's receiver that has
  /// just been removed is missing, and so is not taken for one of the server's.
  public Map<String, Optional<Scope>> receiverScopes() {
    var scopes = new HashMap<String, Optional<Scope>>();
    member
        .config()
        .serverRouting()
        .pipeline()
        .receivers()
        .forEach(each -> scopes.put(each.name(), Optional.empty()));
    for (RoutingFragment fragment : teams().fragments()) {
      fragment.receivers().forEach(each -> scopes.put(each.name(), fragment.source().scope()));
    }
    return scopes;
  }

  /// The templates of a team's receiver; empty for any other.
  Optional<NotificationTemplates> wording(String receiver) {
    return teams().fragments().stream()
        .filter(fragment ->
            fragment.receivers().stream().anyMatch(each -> each.name().equals(receiver)))
        .<NotificationTemplates>map(RoutingFragment::wording)
        .findFirst();
  }

  /// The `resolve_timeout` of each alert, for one request. It is the fallback unless the alert's
  /// tenant has its own.
  Function<Labels, Duration> resolveTimeouts(Duration fallback) {
    Supplier<List<RoutingFragment>> tenants =
        Suppliers.memoize(() ->
            teams().fragments().stream()
                .filter(each -> each.resolveTimeout().isPresent())
                .toList());
    return labels -> {
      for (RoutingFragment tenant : tenants.get()) {
        if (tenant.source().scope().filter(scope -> scope.contains(labels)).isPresent()) {
          return tenant.resolveTimeout().orElseThrow();
        }
      }
      return fallback;
    };
  }
}
