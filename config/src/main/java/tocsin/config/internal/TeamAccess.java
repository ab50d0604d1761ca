package tocsin.config.internal;

import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

import java.nio.file.Path;
import java.util.Set;

/// `scopes.allow`: the teams whose receivers may use what the server has from its environment.
///
/// @param awsRole the names of teams, or `*` for all
/// @param proxy likewise
public record TeamAccess(Set<String> awsRole, Set<String> proxy) {
    /// The default.
    public static final TeamAccess NONE = new TeamAccess(Set.of(), Set.of());

    /// The setting of a `tocsin.yml`, whose errors are reported by reading the whole file.
    public static TeamAccess read(Path file, String text) {
        var problems = new Problems();
        return YamlReader.read(file.toString(), text, problems)
                .flatMap(top -> Fields.of(top, problems).fields("scopes"))
                .map(TeamAccess::read)
                .orElse(NONE);
    }

    /// The setting of a section `scopes`.
    public static TeamAccess read(Fields scopes) {
        return scopes.fields("allow")
                .map(allow -> {
                    var access =
                            new TeamAccess(
                                    Set.copyOf(allow.texts("aws_role")),
                                    Set.copyOf(allow.texts("proxy_from_environment")));
                    allow.done("allow");
                    return access;
                })
                .orElse(NONE);
    }
}
