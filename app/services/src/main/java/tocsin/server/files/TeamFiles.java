package tocsin.server.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.config.rules.RuleFiles;
import tocsin.config.settings.Scopes;
import tocsin.files.TextFiles;
import tocsin.labels.Scope;
import tocsin.server.teams.TeamDocument;
import tocsin.server.teams.TeamDocument.Kind;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;

/// Reads the rule files and route files that `tocsin.yml` gives to teams.
public final class TeamFiles {

  private TeamFiles() {}

  public static Stream<String> patterns(Scopes scopes) {
    return new TreeMap<>(scopes.teams())
        .values().stream()
            .flatMap(team -> Stream.concat(team.ruleFiles().stream(), team.routeFiles().stream()));
  }

  /// Reads the files. Only a mistake in the patterns adds a problem; a file's own errors are its
  /// team's.
  ///
  /// @param serverRules the patterns of the rule files that have no scope
  static List<TeamDocument> read(Scopes scopes, List<String> serverRules, Problems problems) {
    var documents = new ArrayList<TeamDocument>();
    if (scopes.teams().isEmpty()) {
      return documents;
    }
    var taken = new HashSet<Path>();
    RuleFiles.find(serverRules, new Problems())
        .forEach(file -> taken.add(file.toAbsolutePath().normalize()));
    new TreeMap<>(scopes.teams())
        .forEach((name, team) -> {
          for (Path file : claim(team.ruleFiles(), name, taken, problems)) {
            documents.add(read(file, Kind.RULE_FILE, file.toString(), scopes.of(name)));
          }
          for (Path file : claim(team.routeFiles(), name, taken, problems)) {
            String stem = String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
            documents.add(read(file, Kind.ROUTES, name + "/" + stem + "/", scopes.of(name)));
          }
        });
    return documents;
  }

  private static Set<Path> claim(
      List<String> patterns, String team, Set<Path> taken, Problems problems) {
    Set<Path> files = RuleFiles.find(patterns, problems);
    for (Path file : files) {
      if (!taken.add(file)) {
        problems.add(
            new Problems.Problem(
                file.toString(),
                0,
                "",
                new Diagnostic(
                    "is listed for the team \"%s\" and elsewhere".formatted(team),
                    "list it once")));
      }
    }
    return files;
  }

  private static TeamDocument read(Path file, Kind kind, String name, Scope team) {
    String id = file.toString();
    try {
      return TeamDocument.of(id, kind, name, Optional.of(team), TextFiles.read(file));
    } catch (IOException e) {
      return new TeamDocument(
          id, kind, name, Optional.of(team), true, "", Map.of(), id + " cannot be read: " + e);
    }
  }
}
