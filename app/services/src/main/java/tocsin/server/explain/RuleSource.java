package tocsin.server.explain;

import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;

import java.time.Instant;
import java.util.List;

/// The loaded rules and their storages. Methods may block.
public interface RuleSource {
    /// One element of a query result.
    record Value(Labels labels, double value) {}

    List<RuleGroupView> groups() throws InterruptedException;

    /// Evaluates an expression on a group's storage, with its query offset.
    ///
    /// @throws tocsin.promql.eval.QueryException if the evaluation fails
    List<Value> query(RuleGroupSpec group, String expression, Instant at);
}
