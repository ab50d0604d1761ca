package tocsin.server.ui.editor;

import java.util.List;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.tocsin.ReplayResource.ReplayRange;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.server.rulecheck.RuleChecker;

/// Tries a rule group on this member's data without running it. Methods block, and act within the
/// scope of the current request.
public interface Trials {
  /// A checker for the rules of a group.
  RuleChecker checker(RuleGroupSpec group);

  /// A replay that compares a draft with the stored group.
  ///
  /// @param stored none for a new group
  /// @throws IllegalArgumentException if it cannot be replayed
  ReplayRequest replay(ReplayRange range, List<RuleGroupSpec> stored, RuleGroupSpec draft)
      throws InterruptedException;
}
