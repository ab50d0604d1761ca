package tocsin.server.ui.graph;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;

/// Evaluates the console's queries. Evaluation blocks, and throws [IllegalArgumentException] or
/// [tocsin.promql.eval.QueryException].
public interface Queries {
  /// The names of the storages, starting with the default.
  List<String> storages();

  /// The storage that a rule group reads.
  String storageOf(RuleGroupSpec group);

  /// The remote storage with the samples behind alerts whose rules run elsewhere. If there is none,
  /// only the embedded store can have them.
  default Optional<String> storageOfPostedAlerts() {
    return Optional.empty();
  }

  /// The time that a LogsQL rule reads, such as `the last 1m`; empty for other rules.
  default Optional<String> windowOf(RuleGroupSpec group, RuleSpec rule) {
    return Optional.empty();
  }

  /// What a scope may read of a storage. The expression of a rule gives what that rule sees, so an
  /// alert's link shows its result although it has only the parameters that Prometheus's has.
  ///
  /// @param name empty for the default storage
  /// @throws IllegalArgumentException if there is no such storage
  Storage storageFor(Optional<Scope> scope, String name, String expression);

  /// Evaluates queries on one storage.
  interface Storage {
    QueryResult instant(String query, Instant at);

    QueryResult range(String query, Instant start, Instant end, Duration step);
  }
}
