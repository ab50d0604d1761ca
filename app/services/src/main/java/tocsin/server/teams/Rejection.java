package tocsin.server.teams;

import java.time.Instant;
import java.util.Optional;
import tocsin.labels.Scope;

/// A document that is not in force.
///
/// @param reason one line for each error
/// @param lastValidRuns whether an earlier version is in force
public record Rejection(
    TeamDocument document, String reason, Instant since, boolean lastValidRuns) {
  public String id() {
    return document.id();
  }

  public Optional<Scope> owner() {
    return document.owner();
  }
}
