package tocsin.server.teams;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;

/// A document that is not in force.
///
/// @param reason one line for each error
/// @param lastValidRuns whether an earlier version is in force
/// @param groups its rule groups, as far as they could be read
public record Rejection(
    TeamDocument document,
    String reason,
    Instant since,
    boolean lastValidRuns,
    List<RuleGroupSpec> groups) {
  public String id() {
    return document.id();
  }

  public Optional<Scope> owner() {
    return document.owner();
  }
}
