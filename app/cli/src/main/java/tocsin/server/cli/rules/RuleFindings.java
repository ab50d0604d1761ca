package tocsin.server.cli.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tocsin.config.rules.RuleVariables;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.Finding.Level;
import tocsin.server.cli.command.Globals;
import tocsin.server.explain.Expressions;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.FlowYaml;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// What `check rules` finds, as findings.
public final class RuleFindings {
  /// A filter or a parser after a stream selector.
  private static final Pattern LOGQL =
      Pattern.compile("}\\s*(\\|[=~>]?|![=~>]\\s*[\"`])|bytes_(rate|over_time)");

  private final Globals globals;
  private final RuleVariables variables;
  private final List<LiveCheck.Source> sources = new ArrayList<>();
  private final List<RuleGroupSpec> groups = new ArrayList<>();

  public RuleFindings(Globals globals, RuleVariables variables) {
    this.globals = globals;
    this.variables = variables;
  }

  /// Reads a file, and returns what is wrong with it alone.
  public List<Finding> read(String file, String text) {
    Problems problems = read(file, text, text, RuleFile.Unknown.REFUSED);
    var findings = new ArrayList<Finding>();
    problems.all().forEach(each -> findings.add(Finding.of(Level.ERROR, each)));
    problems.warnings().forEach(each -> findings.add(Finding.of(Level.WARNING, each)));
    return findings;
  }

  /// Reads the valid `PrometheusRule` objects of a file.
  public void readManifests(String file, String text) {
    var ignored = new Problems();
    for (YamlNode document : YamlReader.read(file, text, _ -> true, ignored)) {
      Fields object = Fields.of(document, ignored);
      if (object.text("kind", "").equals("PrometheusRule")) {
        object
            .node("spec")
            .ifPresent(
                spec -> read(file, FlowYaml.onItsLines(spec), text, RuleFile.Unknown.IGNORED));
      }
    }
  }

  /// @param written has the comments
  private Problems read(String file, String text, String written, RuleFile.Unknown unknown) {
    boolean readsLogs =
        check(unknown, QueryLanguage.LOGQL).read(file, text, new Problems()).stream()
            .flatMap(group -> group.rules().stream())
            .map(RuleSpec::expression)
            .anyMatch(each -> LOGQL.matcher(each).find() && Expressions.parse(each).isEmpty());
    RuleCheck check = check(unknown, readsLogs ? QueryLanguage.LOGQL : QueryLanguage.PROMQL);
    var problems = new Problems();
    List<RuleGroupSpec> read = check.read(file, text, problems);
    if (problems.isEmpty()) {
      groups.addAll(read);
      sources.add(check.source(file, written, read, problems));
    }
    return problems;
  }

  private RuleCheck check(RuleFile.Unknown unknown, QueryLanguage language) {
    return new RuleCheck(globals.streams(), globals.features(), unknown, true, language, variables);
  }

  /// The groups of the valid files.
  public List<RuleGroupSpec> groups() {
    return groups;
  }

  /// The mistakes in the valid files, and their duplicate rules.
  ///
  /// @param live has the series on which they are tried
  public List<Finding> mistakes(Optional<ApiServer> live) {
    var findings = new ArrayList<>(new LiveCheck().findings(globals, sources, live));
    for (LiveCheck.Source source : sources) {
      for (RuleSpec rule : RuleCheck.twiceIn(source.all())) {
        findings.add(
            Finding.of(
                source.name(),
                rule.line(),
                Level.ADVISORY,
                "duplicate-rule",
                new Diagnostic(
                    rule.name() + ": an earlier rule has the same name and labels",
                    "give one of them another label")));
      }
    }
    return findings;
  }
}
