package tocsin.server.shadow.rules;

import java.time.Duration;
import java.util.List;
import tocsin.promql.ast.Expr;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;

/// The rules of this member.
public interface LocalRules {
  /// All groups, with the alerts that their owners have replicated.
  List<RuleGroupView> groups() throws InterruptedException;

  /// The storage that a group reads, for ad-hoc queries.
  Series.Source storageOf(RuleGroupSpec group);

  /// Whether a group reads the embedded store, to which the servers send their samples.
  boolean readsEmbeddedStore(RuleGroupSpec group);

  /// The offset that applies to a group: its own, or the default.
  Duration queryOffset(RuleGroupSpec group);

  /// The external labels and `alert_relabel_configs` of `tocsin.yml`.
  Labelling labelling();

  /// Parses an expression.
  ///
  /// @throws IllegalArgumentException if it is invalid
  Expr parse(String expression);

  /// Replaces the `for` timers that are to be continued.
  void inherit(List<InheritedTimer> timers);
}
