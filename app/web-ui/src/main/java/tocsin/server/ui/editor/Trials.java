package tocsin.server.ui.editor;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.tocsin.ReplayResource.ReplayRange;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.server.rulecheck.RuleChecker;

/// Tries a rule group on this member's data without running it. Methods block.
public interface Trials {
  /// A checker for the rules of a group.
  RuleChecker checker(Optional<Scope> scope, RuleGroupSpec group);

  /// A replay that compares a draft with the stored group.
  ///
  /// @param stored none for a new group
  /// @throws IllegalArgumentException if it cannot be replayed
  ReplayRequest replay(
      Optional<Scope> scope, ReplayRange range, List<RuleGroupSpec> stored, RuleGroupSpec draft)
      throws InterruptedException;
}
