package tocsin.server.storages;

import java.util.List;
import java.util.Optional;
import tocsin.config.settings.Storages;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleSpec;
import tocsin.server.api.tocsin.RuleStatusService;
import tocsin.server.http.RequestScope;
import tocsin.server.ui.graph.Queries;

/// The queries of the console's requests. The expression of a rule gives what that rule sees, so an
/// alert's link shows its result although it has only the parameters that Prometheus's has.
public record RuleLinkQueries(ConsoleQueries all, RuleStatusService rules) implements Queries {
  @Override
  public List<String> storages() {
    return all.storages();
  }

  @Override
  public String storageOf(RuleGroupSpec group) {
    return all.storageOf(group);
  }

  @Override
  public Optional<String> storageOfPostedAlerts() {
    return all.storageOfPostedAlerts();
  }

  @Override
  public Optional<String> windowOf(RuleGroupSpec group, RuleSpec rule) {
    return all.windowOf(group, rule);
  }

  @Override
  public Queries.Storage storage(String name) {
    return all.forRequests().storage(name);
  }

  /// The expression of a group with a scope names that scope itself.
  @Override
  public Queries.Storage storageFor(String name, String expression) {
    if (!(name.isEmpty() ? storages().getFirst() : name).equals(Storages.LOCAL)
        || RequestScope.current().isPresent()) {
      return storage(name);
    }
    try {
      for (RuleGroupView group : rules.groups()) {
        if (group.spec().scope().isEmpty()
            && storageOf(group.spec()).equals(Storages.LOCAL)
            && group.rules().stream().anyMatch(rule -> rule.query().equals(expression))) {
          return all.readBy(group.spec());
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return storage(name);
  }
}
