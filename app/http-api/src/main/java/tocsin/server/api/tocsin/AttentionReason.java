package tocsin.server.api.tocsin;

import java.util.EnumSet;
import java.util.Set;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;

/// A reason that a rule needs attention.
public enum AttentionReason {
  /// Its last evaluation failed.
  FAILING("failing"),
  /// A recent evaluation was skipped.
  SKIPPED("skipped"),
  /// No recent evaluation read a sample; a name may be misspelled.
  MATCHES_NOTHING("matches nothing"),
  /// It is not known to have ever fired.
  NEVER_FIRED("never fired");

  private final String words;

  AttentionReason(String words) {
    this.words = words;
  }

  @Override
  public String toString() {
    return words;
  }

  /// The findings for a rule.
  public static Set<AttentionReason> of(RuleView rule) {
    var found = EnumSet.noneOf(AttentionReason.class);
    if (rule.health().equals("err")) {
      found.add(FAILING);
    }
    if (rule.history().evaluations().stream().anyMatch(each -> !each.skipped().isEmpty())) {
      found.add(SKIPPED);
    }
    if (rule.history().matchedNothing()) {
      found.add(MATCHES_NOTHING);
    }
    if (rule.spec() instanceof RuleSpec.Alerting
        && rule.lastEvaluation().isPresent()
        && rule.history().lastFired().isEmpty()) {
      found.add(NEVER_FIRED);
    }
    return found;
  }
}
