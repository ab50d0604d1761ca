package tocsin.server.storages;

import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.ui.graph.Queries;

/// A storage for the console whose queries can be confined to a scope.

public interface ConfinableQueries extends Queries.Storage {
  /// For the ad-hoc queries of someone with a scope.
  Queries.Storage confinedTo(Scope scope);

  /// For queries that must read what the rules of a group read.
  Queries.Storage readBy(RuleGroupSpec group);
}
