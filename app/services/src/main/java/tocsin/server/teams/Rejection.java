package tocsin.server.teams;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// A document that is not in force.
///
/// @param lastValidRuns whether an earlier version is in force
/// @param groups its rule groups, as far as they could be read
public record Rejection(
    TeamDocument document,
    List<Problem> errors,
    Instant since,
    boolean lastValidRuns,
    List<RuleGroupSpec> groups) {
  /// One line for each error.
  public String reason() {
    return Problems.lines(errors);
  }

  public String id() {
    return document.id();
  }

  public Optional<Scope> owner() {
    return document.owner();
  }
}
