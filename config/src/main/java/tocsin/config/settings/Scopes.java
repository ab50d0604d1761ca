package tocsin.config.settings;

import com.google.re2j.Pattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.quota.Limits;

/// The `scopes` section of `tocsin.yml`.
///
/// @param label the label whose values name the teams and tenants
/// @param limits of each team that is not listed
/// @param inhibitOthers the teams whose alerts can inhibit those of other teams
/// @param enabled whether the installation has teams; without any, the label is an ordinary one
public record Scopes(
    String label,
    Limits limits,
    Map<String, Team> teams,
    List<String> inhibitOthers,
    boolean enabled) {
  /// The settings without the section.
  public static final Scopes DEFAULT =
      new Scopes("tenant", Limits.NONE, Map.of(), List.of(), false);

  /// Copies the teams.
  public Scopes {
    teams = Map.copyOf(teams);
    inhibitOthers = List.copyOf(inhibitOthers);
  }

  /// An entry of `teams`.
  ///
  /// @param ruleFiles patterns
  /// @param routeFiles patterns
  /// @param limits with the section's own filled in
  public record Team(List<String> ruleFiles, List<String> routeFiles, Limits limits) {
    /// Copies the patterns.
    public Team {
      ruleFiles = List.copyOf(ruleFiles);
      routeFiles = List.copyOf(routeFiles);
    }
  }

  /// The settings of an installation that has teams, although the section is missing.
  public static Scopes implied(String label) {
    return new Scopes(label, Limits.NONE, Map.of(), List.of(), true);
  }

  /// Matches the alerts that must not inhibit those of other teams; empty without teams.
  public Optional<Matcher> ownTeamOnly() {
    String others =
        inhibitOthers.stream().map(team -> "|" + Pattern.quote(team)).collect(Collectors.joining());
    return enabled
        ? Optional.of(
            Matcher.of(
                others.isEmpty() ? MatchType.NOT_EQUAL : MatchType.NOT_MATCHES, label, others))
        : Optional.empty();
  }

  /// The scope of a team or tenant.
  public Scope of(String team) {
    return Scope.of(label, team);
  }

  /// The limits of a team or tenant, listed or not.
  public Limits limitsOf(String team) {
    Team listed = teams.get(team);
    return listed == null ? limits : listed.limits();
  }

  /// The label that names a team. Empty unless scopes are enabled.
  public Optional<String> teamLabel() {
    return enabled() ? Optional.of(label()) : Optional.empty();
  }
}
