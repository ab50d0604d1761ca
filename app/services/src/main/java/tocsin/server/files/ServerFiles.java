package tocsin.server.files;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.SecretFile;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.notify.Receiver;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// A server's files, each valid and all consistent with each other. Those of teams are not parsed
/// yet, because their errors do not prevent a start.
///
/// @param warnings the likely mistakes that do not depend on teams; [FileWarnings] has all
/// @param advisories those that do not fail a strict check
/// @param unmatched the patterns that match no file
public record ServerFiles(
    AlertmanagerFile.Read routing,
    OwnFile own,
    List<RuleGroupSpec> rules,
    List<TeamDocument> teamFiles,
    List<Problem> warnings,
    List<Problem> advisories,
    List<SecretFile> secrets,
    List<UnmatchedPattern> unmatched) {
  /// Reads `alertmanager.yml`, and checks it and the rules against `tocsin.yml`. Empty if there are
  /// problems.
  ///
  /// @param ruleGlobs the patterns of the server's own rule files
  /// @param ruleReader reads these files
  public static Optional<ServerFiles> read(
      AlertmanagerFile reader,
      Path file,
      String text,
      OwnFile own,
      List<String> ruleGlobs,
      Supplier<List<RuleGroupSpec>> ruleReader,
      Problems problems) {
    Settings tocsin = own.settings();
    Optional<AlertmanagerFile.Read> routing =
        reader
            .read(file, text, tocsin.outgoing().mustache(), problems)
            .map(read -> read.with(tocsin.outgoing().terms()));
    int known = problems.warnings().size();
    routing.ifPresent(read -> {
      tocsin.outgoing().names().accept(names(read));
      tocsin.outgoing().intervals().accept(read.pipeline().timeIntervals().keySet());
    });
    List<RuleGroupSpec> rules = ruleReader.get();
    List<PerSource> perSource = own.settings().perSource();
    own.path().ifPresent(path -> checkPerSource(path, perSource, rules, tocsin, problems));
    List<TeamDocument> ofTeams = TeamFiles.read(tocsin.scopes(), ruleGlobs, problems);
    if (routing.isEmpty() || !problems.isEmpty()) {
      return Optional.empty();
    }
    var warnings = new ArrayList<>(routing.get().warnings());
    problems.warnings().stream().skip(known).forEach(warnings::add);
    var secrets =
        new ArrayList<>(
            SecretFile.in(file, TeamRoutesReader.of(routing.get()).serverDocument(), problems));
    own.path()
        .ifPresent(
            path -> secrets.addAll(SecretFile.in(path, own.settings().document(), problems)));
    return Optional.of(
        new ServerFiles(
            routing.get(),
            own,
            rules,
            ofTeams,
            warnings,
            problems.advisories(),
            secrets,
            UnmatchedPattern.among(
                Stream.concat(ruleGlobs.stream(), TeamFiles.patterns(tocsin.scopes())).toList(),
                routing.get().templates())));
  }

  private static Set<String> names(AlertmanagerFile.Read read) {
    return read.pipeline().receivers().stream().map(Receiver::name).collect(Collectors.toSet());
  }

  private static void checkPerSource(
      Path file,
      List<PerSource> entries,
      List<RuleGroupSpec> rules,
      Settings tocsin,
      Problems problems) {
    for (PerSource entry : entries) {
      List<RuleGroupSpec> selected =
          rules.stream()
              .filter(group -> PerSource.first(entries, group).equals(Optional.of(entry)))
              .toList();
      if (selected.isEmpty()) {
        problems.warn(
            new Problem(
                file.toString(),
                entry.line(),
                "evaluation.per_source",
                "the entry selects no rule group"));
      }
      for (RuleGroupSpec group : selected) {
        if (!entry.isSplit() || tocsin.storages().of(group).equals(Storages.LOCAL)) {
          continue;
        }
        problems.add(
            new Problem(
                file.toString(),
                entry.line(),
                "evaluation.per_source",
                ("the group \"%s\" of %s reads a remote storage, but sources are"
                        + " found and kept apart only in the embedded store")
                    .formatted(group.name(), group.file())));
      }
    }
  }
}
