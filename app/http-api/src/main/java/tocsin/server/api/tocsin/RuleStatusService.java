package tocsin.server.api.tocsin;

import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;

import java.time.Instant;
import java.util.List;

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
    /// @param lastGoodRuns whether its last valid version is still evaluated
    /// @param reason one line for each problem
    record Quarantined(String file, Instant since, boolean lastGoodRuns, String reason) {
        /// The same as a sentence.
        public String message() {
            return file
                    + " has errors since "
                    + since
                    + (lastGoodRuns
                            ? "; its last good version runs: "
                            : "; none of its rules run: ")
                    + reason;
        }
    }
}
