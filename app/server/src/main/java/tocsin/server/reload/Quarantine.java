package tocsin.server.reload;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tocsin.config.rules.RuleFiles;
import tocsin.config.rules.RuleFiles.FileRead;
import tocsin.config.rules.RuleVariables;
import tocsin.files.LastValidFiles;
import tocsin.metering.RequestMemory;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.member.services.RuleService.InForce;
import tocsin.server.member.services.RuleService.Quarantined;
import tocsin.server.rulenames.SkippedGroups;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// Keeps the last valid version of each rule file in the data directory, and uses it while the file
/// has errors. Without `evaluation.quarantine`, that applies only to later YAML documents, whose
/// errors cannot fail a load.
final class Quarantine {
  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

  private final LastValidFiles lastValid;

  private final InstantSource clock;

  private volatile List<Quarantined> quarantined = List.of();

  Quarantine(Path folder, InstantSource clock) {
    this.lastValid = new LastValidFiles(folder);

    this.clock = clock;
  }

  /// Returns the groups to run.
  ///
  /// @param wholeFiles whether an invalid file is set aside too, and does not fail the load
  List<RuleGroupSpec> read(
      List<String> globs,
      List<String> variables,
      ExpressionSyntax syntax,
      boolean wholeFiles,
      Problems problems) {
    var groups = new ArrayList<RuleGroupSpec>();
    var bad = new ArrayList<Quarantined>();
    for (Path file : RuleFiles.find(globs, problems)) {
      var recovered = new ArrayList<Problem>();
      FileRead read = RuleFiles.readOne(file, variables, syntax, problems::warn, recovered::add);
      if (read.problems().isEmpty()) {
        List<RuleGroupSpec> kept =
            recovered.isEmpty() ? List.of() : skippedGroups(read, variables, syntax);
        groups.addAll(read.groups());
        groups.addAll(kept);
        if (kept.isEmpty() && (wholeFiles || read.text().contains("\n---"))) {
          lastValid.write(absoluteName(file), read.text());
        }
        if (!recovered.isEmpty()) {
          bad.add(
              report(
                  file,
                  kept.isEmpty() ? InForce.VALID_PART : InForce.VALID_PART_AND_LAST_VALID,
                  recovered));
        }
      } else if (wholeFiles) {
        Optional<List<RuleGroupSpec>> kept = lastValidGroups(file, variables, syntax);
        kept.ifPresent(groups::addAll);
        bad.add(
            report(file, kept.isEmpty() ? InForce.NOTHING : InForce.LAST_VALID, read.problems()));
      } else {
        read.problems().forEach(problems::add);
      }
    }
    quarantined = List.copyOf(bad);
    return groups;
  }

  List<Quarantined> quarantined() {
    return quarantined;
  }

  /// The value of the metric. Alerts watch it, so it leaves out files that have only an error in a
  /// document which never ran: releases up to 0.4.0 took those for valid.
  int alarming() {
    return (int) quarantined.stream().filter(each -> each.inForce() != InForce.VALID_PART).count();
  }

  private static String absoluteName(Path file) {
    return file.toAbsolutePath().normalize().toString();
  }

  private List<RuleGroupSpec> skippedGroups(
      FileRead read, List<String> variables, ExpressionSyntax syntax) {
    return SkippedGroups.among(
        lastValidGroups(read.file(), variables, syntax).orElse(List.of()),
        read.text(),
        read.groups());
  }

  private Optional<List<RuleGroupSpec>> lastValidGroups(
      Path file, List<String> variables, ExpressionSyntax syntax) {
    var problems = new Problems();
    try (var _ = RequestMemory.uncharged()) {
      Optional<List<RuleGroupSpec>> groups =
          lastValid
              .read(absoluteName(file))
              .map(text ->
                  RuleVariables.of(variables)
                      .readRules(
                          file.toString(), text, syntax, RuleFile.Unknown.REFUSED, problems));
      return problems.isEmpty() ? groups : Optional.empty();
    }
  }

  private Quarantined report(Path file, InForce inForce, List<Problem> errors) {
    String name = file.toString();
    Instant since =
        quarantined.stream()
            .filter(each -> each.file().equals(name))
            .map(Quarantined::since)
            .findFirst()
            .orElseGet(clock::instant);
    var entry = new Quarantined(name, since, inForce, errors);
    LOG.atLevel(inForce == InForce.VALID_PART ? Level.WARN : Level.ERROR)
        .addKeyValue("file", name)
        .addKeyValue("lastGoodVersionRuns", entry.lastGoodRuns())
        .addKeyValue("err", entry.reason())
        .log("A rule file has errors; {}", inForce.text());
    return entry;
  }
}
