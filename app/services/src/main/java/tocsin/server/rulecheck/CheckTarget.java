package tocsin.server.rulecheck;

import java.util.List;
import java.util.Set;
import tocsin.server.explain.RuleSource.Value;

/// The server whose data rules are checked against.
public interface CheckTarget {
  /// Evaluates an expression. All calls use one time.
  ///
  /// @throws tocsin.promql.eval.QueryException if the server cannot evaluate it
  List<Value> query(String expression);

  /// The types that a metric's senders declare, such as `gauge`; empty if they are unknown.
  Set<String> types(String metric);
}
