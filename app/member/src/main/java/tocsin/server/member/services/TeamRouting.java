package tocsin.server.member.services;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import tocsin.config.RoutingFragment;
import tocsin.integration.NotificationTemplates;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.notify.Receiver;
import tocsin.routing.Route;
import tocsin.server.teams.TeamConfigs;

/// The routing tree in force, and which team owns each part of it.
public record TeamRouting(Supplier<Route> root, Supplier<TeamConfigs.InForce> teams) {

  /// The routing tree as a scope sees it.
  public Route visibleRoot(Optional<Scope> scope) {
    return scope.map(own -> visibleTo(own).tree()).orElseGet(root);
  }

  public VisibleRouting visibleTo(Scope scope) {
    return new VisibleRouting(scope, root.get(), teams.get());
  }

  /// What the buttons of each receiver may act on; empty for everything. A team's receiver that has
  /// just been removed is missing, and so is not taken for one of the server's.
  public Map<String, Optional<Scope>> receiverScopes(List<Receiver> ofServer) {
    var scopes = new HashMap<String, Optional<Scope>>();
    ofServer.forEach(each -> scopes.put(each.name(), Optional.empty()));
    for (RoutingFragment fragment : teams.get().fragments()) {
      fragment.receivers().forEach(each -> scopes.put(each.name(), fragment.source().scope()));
    }
    return scopes;
  }

  /// The templates of a team's receiver; empty for any other.
  public Optional<NotificationTemplates> wording(String receiver) {
    return teams.get().fragments().stream()
        .filter(fragment ->
            fragment.receivers().stream().anyMatch(each -> each.name().equals(receiver)))
        .<NotificationTemplates>map(RoutingFragment::wording)
        .findFirst();
  }

  /// The `resolve_timeout` of each alert, for one request. It is the fallback unless the alert's
  /// tenant has its own.
  public Function<Labels, Duration> resolveTimeouts(Duration fallback) {
    Supplier<List<RoutingFragment>> tenants =
        Suppliers.memoize(() ->
            teams.get().fragments().stream()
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
