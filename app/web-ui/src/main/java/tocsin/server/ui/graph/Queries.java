package tocsin.server.ui.graph;

import tocsin.rules.RuleGroupSpec;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/// Evaluates the console's queries. Evaluation blocks, and throws [IllegalArgumentException] or
/// [tocsin.promql.eval.QueryException].
public interface Queries {
    /// The names of the storages, starting with the default.
    List<String> storages();

    /// The storage that a rule group reads.
    String storageOf(RuleGroupSpec group);

    /// The storage with this name, or the default if the name is empty.
    ///
    /// @throws IllegalArgumentException if there is none
    Storage storage(String name);

    /// Evaluates queries on one storage.
    interface Storage {
        QueryResult instant(String query, Instant at);

        QueryResult range(String query, Instant start, Instant end, Duration step);
    }
}
