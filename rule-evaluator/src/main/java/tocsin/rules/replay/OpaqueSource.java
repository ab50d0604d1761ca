package tocsin.rules.replay;

import java.util.OptionalInt;

/// The storage of one group that only its server can evaluate: one in LogsQL, LogQL or MetricsQL,
/// or with parameters of its own. Its expressions are confined to the group's scope already.
public interface OpaqueSource extends QuerySource {
  /// Present if the server has no range query that gives a rule's results, so that each evaluation
  /// costs a query. A replay then evaluates a rule at most this many times.
  OptionalInt maxEvaluations();
}
