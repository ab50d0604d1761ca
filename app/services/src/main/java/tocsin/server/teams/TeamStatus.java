package tocsin.server.teams;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;

/// The usage of teams, and their configuration that is not in force.
public interface TeamStatus {
  /// The teams in a scope, or all, sorted by name. There are none without `scopes`.
  List<TeamUsage> usage(Optional<Scope> scope) throws InterruptedException;

  /// The rejected documents of the teams in a scope, or all.
  List<Rejection> rejections(Optional<Scope> scope);
}
