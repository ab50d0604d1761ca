package tocsin.config.settings;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import tocsin.labels.Scope;
import tocsin.quota.Limit;
import tocsin.quota.Limits;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;

/// Reads `scopes`.
///
/// @param folder the base of relative patterns
record ScopesReader(Path folder) {
  Scopes read(Fields section) {
    String label = section.parsed("label", Scope::checkLabel).orElse(Scopes.DEFAULT.label());
    if (section.node("label").isEmpty()) {
      section.problem("label", "missing the label whose values name the teams, such as namespace");
    }
    Limits limits = limits(section, Limits.NONE);
    var teams = new HashMap<String, Scopes.Team>();
    section
        .fields("teams")
        .ifPresent(all -> {
          for (String name : all.keys()) {
            // The name becomes a template in rules, and a part of receivers' names.
            if (name.isBlank() || name.contains("/") || name.contains("{{")) {
              all.problem(name, "a team's name must not be empty, or contain / or {{");
            }
            teams.put(
                name,
                all.fields(name)
                    .map(team -> team(team, limits))
                    .orElseGet(() -> new Scopes.Team(List.of(), List.of(), limits)));
          }
        });
    List<String> inhibitOthers = section.texts("inhibit_others");

    section.done("scopes");
    return new Scopes(label, limits, teams, inhibitOthers, true);
  }

  private Scopes.Team team(Fields fields, Limits inherited) {
    var team =
        new Scopes.Team(
            patterns(fields, "rule_files"),
            patterns(fields, "route_files"),
            limits(fields, inherited));
    fields.done("a team");
    return team;
  }

  private List<String> patterns(Fields team, String key) {
    return team.texts(key).stream()
        .map(glob -> folder.resolve(glob).normalize().toString())
        .toList();
  }

  private static Limits limits(Fields owner, Limits inherited) {
    var maximums = new HashMap<>(inherited.maximums());
    owner
        .fields("limits")
        .ifPresent(fields -> {
          for (Limit limit : Limit.values()) {
            fields
                .integer(limit.key())
                .ifPresent(maximum -> {
                  if (maximum < 0) {
                    fields.problem(
                        limit.key(), new Diagnostic("must not be negative", "0 means no limit"));
                  }
                  maximums.put(limit, maximum);
                });
          }
          fields.done("limits");
        });
    return new Limits(maximums);
  }
}
