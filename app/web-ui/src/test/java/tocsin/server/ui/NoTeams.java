package tocsin.server.ui;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamStatus;
import tocsin.server.teams.TeamUsage;

/// An installation without teams.
final class NoTeams implements TeamStatus {
  @Override
  public List<TeamUsage> usage(Optional<Scope> scope) {
    return List.of();
  }

  @Override
  public List<Rejection> rejections(Optional<Scope> scope) {
    return List.of();
  }
}
