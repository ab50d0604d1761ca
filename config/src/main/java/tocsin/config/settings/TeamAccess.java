package tocsin.config.settings;

import java.util.Set;
import tocsin.yaml.Fields;

/// `scopes.allow`: the teams that may use what is not their own.
///
/// @param awsRole the names of teams, or `*` for all
/// @param proxy likewise
/// @param sourceTenants likewise
public record TeamAccess(Set<String> awsRole, Set<String> proxy, Set<String> sourceTenants) {
  /// The default.
  public static final TeamAccess NONE = new TeamAccess(Set.of(), Set.of(), Set.of());

  /// The setting of a section `scopes`.
  public static TeamAccess read(Fields scopes) {
    return scopes
        .fields("allow")
        .map(allow -> {
          var access =
              new TeamAccess(
                  Set.copyOf(allow.texts("aws_role")),
                  Set.copyOf(allow.texts("proxy_from_environment")),
                  Set.copyOf(allow.texts("source_tenants")));
          allow.done("allow");
          return access;
        })
        .orElse(NONE);
  }
}
