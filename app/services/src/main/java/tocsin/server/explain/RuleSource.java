package tocsin.server.explain;

import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The loaded rules and their storages. Methods may block.
public interface RuleSource {
    /// One element of a query result.
    record Value(Labels labels, double value, List<Instant> times) {
        /// An element without the times of its samples, which only a range vector needs.
        public Value(Labels labels, double value) {
            this(labels, value, List.of());
        }
    }

    List<RuleGroupView> groups() throws InterruptedException;

    /// Evaluates an expression on a group's storage, with its query offset.
    ///
    /// @throws tocsin.promql.eval.QueryException if the evaluation fails
    List<Value> query(RuleGroupSpec group, String expression, Instant at);

    /// Whether a group is in shadow mode, so that it is evaluated without notifying.
    default boolean isShadowed(RuleGroupSpec group) {
        return false;
    }

    /// The configuration of each live member.
    default List<RuleMemberView> members() {
        return List.of();
    }

    /// What the configuration of teams adds to an explanation of these alerts.
    default List<Cause> teamNotes(List<Labels> alerts) {
        return List.of();
    }

    /// Whether the alerts of rules go to Tocsin's own receivers.
    default boolean routesAlerts() {
        return true;
    }

    /// The labels of a rule's alert after external labels and relabelling; empty if it is dropped.
    default Optional<Labels> relabel(Labels alert) {
        return Optional.of(alert);
    }
}
