package tocsin.server.cli.rules;

import java.util.ArrayList;
import java.util.List;
import tocsin.config.rules.RuleVariables;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.Globals;
import tocsin.yaml.Problems;

/// What `check rules` finds without a server, as findings.
public final class RuleFindings {
  private final Globals globals;
  private final RuleCheck check;
  private final List<LiveCheck.Source> sources = new ArrayList<>();
  private final List<RuleGroupSpec> groups = new ArrayList<>();

  public RuleFindings(Globals globals, RuleVariables variables) {
    this.globals = globals;
    this.check =
        new RuleCheck(
            globals.streams(),
            globals.features(),
            RuleFile.Unknown.REFUSED,
            true,
            QueryLanguage.PROMQL,
            variables);
  }

  /// Reads a file, and returns what is wrong with it alone.
  public List<Finding> read(String file, String text) {
    var problems = new Problems();
    List<RuleGroupSpec> read = check.read(file, text, problems);
    var findings = new ArrayList<Finding>();
    problems.all().forEach(each -> findings.add(Finding.of(Level.ERROR, each)));
    problems.warnings().forEach(each -> findings.add(Finding.of(Level.WARNING, each)));
    if (problems.isEmpty()) {
      groups.addAll(read);
      sources.add(check.source(file, text, read, problems));
    }
    return findings;
  }

  /// The groups of the valid files.
  public List<RuleGroupSpec> groups() {
    return groups;
  }

  /// The mistakes in the logic of the valid files, and their duplicate rules.
  public List<Finding> mistakes() {
    var findings = new ArrayList<>(new LiveCheck().findings(globals, sources));
    for (LiveCheck.Source source : sources) {
      for (RuleSpec rule : RuleCheck.twiceIn(source.all())) {
        findings.add(
            Finding.of(
                source.name(),
                rule.line(),
                Level.ADVISORY,
                "duplicate-rule",
                rule.name()
                    + ": an earlier rule has the same name and labels; give one of them another"
                    + " label"));
      }
    }
    return findings;
  }
}
