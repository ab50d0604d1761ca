package tocsin.server.api.tocsin;

import java.time.Instant;
import java.util.List;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;

/// The state of the rules, as the API and pages use it.
public interface RuleStatusService {
  /// The groups in order of file and name. Blocks until the rules' loop has answered.
  List<RuleGroupView> groups() throws InterruptedException;

  /// The keys of the groups in each dependency cycle.
  List<List<String>> cycles() throws InterruptedException;

  /// The configuration and sample coverage of the live members.
  List<RuleMemberView> members();

  /// The rule files that failed to load.
  List<Quarantined> quarantined();

  /// A rule file with errors.
  ///
  /// @param since when they were first found
  /// @param reason one line for each problem
  record Quarantined(String file, Instant since, InForce inForce, String reason) {
    /// Whether rules of its last valid version are still evaluated.
    public boolean lastGoodRuns() {
      return inForce == InForce.LAST_VALID || inForce == InForce.VALID_PART_AND_LAST_VALID;
    }

    /// The same as a sentence.
    public String message() {
      return file + " has errors since " + since + "; " + inForce.text() + ": " + reason;
    }
  }

  /// What is evaluated of a rule file with errors.
  enum InForce {
    NOTHING,
    LAST_VALID,
    VALID_PART,
    VALID_PART_AND_LAST_VALID;

    /// The same as a clause.
    public String text() {
      return switch (this) {
        case NOTHING -> "none of its rules run";
        case LAST_VALID -> "its last valid version is in force";
        case VALID_PART -> "only its valid part is in force";
        case VALID_PART_AND_LAST_VALID ->
            "its valid part is in force, with the last valid version of the rest";
      };
    }
  }
}
