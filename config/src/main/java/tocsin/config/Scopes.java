package tocsin.config;

import tocsin.labels.Scope;
import tocsin.quota.Limits;

import java.util.List;
import java.util.Map;

/// The `scopes` section of `tocsin.yml`.
///
/// @param label the label whose values name the teams and tenants
/// @param limits of each team that is not listed
public record Scopes(String label, Limits limits, Map<String, Team> teams) {
    /// The settings without the section.
    public static final Scopes DEFAULT = new Scopes("tenant", Limits.NONE, Map.of());

    /// Copies the teams.
    public Scopes {
        teams = Map.copyOf(teams);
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

    /// The scope of a team or tenant.
    public Scope of(String team) {
        return Scope.of(label, team);
    }

    /// The limits of a team or tenant, listed or not.
    public Limits limitsOf(String team) {
        Team listed = teams.get(team);
        return listed == null ? limits : listed.limits();
    }
}
