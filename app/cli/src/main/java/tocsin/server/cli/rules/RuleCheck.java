package tocsin.server.cli.rules;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tocsin.config.rules.RuleVariables;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Streams;
import tocsin.yaml.Problems;

/// Checks rule files, with promtool's output.
///
/// @param features the value of `--enable-feature`
/// @param duplicates whether to report duplicate rules
/// @param language that of the groups without `type: vlogs`
public record RuleCheck(
    Streams streams,
    String features,
    RuleFile.Unknown unknown,
    boolean duplicates,
    QueryLanguage language,
    RuleVariables variables) {
  /// A check of PromQL, without a `tocsin.yml`.
  public RuleCheck(Streams streams, String features, RuleFile.Unknown unknown, boolean duplicates) {
    this(streams, features, unknown, duplicates, QueryLanguage.PROMQL, RuleVariables.of(List.of()));
  }

  static final int LINT_FAILED = 3;

  /// The result of checking files.
  public enum Verdict {
    GOOD,
    LINT,
    BAD;

    public Verdict and(Verdict other) {
      return compareTo(other) > 0 ? this : other;
    }

    public int exitStatus(boolean lintIsFatal) {
      return switch (this) {
        case GOOD -> 0;
        case LINT -> lintIsFatal ? LINT_FAILED : 0;
        case BAD -> 1;
      };
    }
  }

  public Verdict all(List<Path> files) {
    return all(files, _ -> {});
  }

  /// @param valid receives each file that has no errors
  Verdict all(List<Path> files, Consumer<LiveCheck.Source> valid) {
    Verdict verdict = Verdict.GOOD;
    for (Path file : files) {
      streams.out().print("Checking " + file + "\n");
      try {
        verdict = verdict.and(text(file.toString(), ConfigFiles.text(file), valid));
      } catch (CommandException e) {
        failed(List.of(String.valueOf(e.getMessage())));
        verdict = Verdict.BAD;
      }
    }
    return verdict;
  }

  Verdict text(String name, String text, Consumer<LiveCheck.Source> valid) {
    var problems = new Problems();
    List<RuleGroupSpec> groups = read(name, text, problems);
    problems.warnings().forEach(warning -> streams.err().print("  WARNING: " + warning + "\n"));
    if (!problems.isEmpty()) {
      failed(problems.all().stream().map(Problems.Problem::toString).toList());
      return Verdict.BAD;
    }
    PrintStream out = streams.out();
    List<RuleSpec> rules = groups.stream().flatMap(group -> group.rules().stream()).toList();
    groups.forEach(this::warnIfUnparsed);
    valid.accept(source(name, text, groups, problems));
    List<RuleSpec> twice = duplicates ? twiceIn(rules) : List.of();
    if (!twice.isEmpty()) {
      failed(List.of(output(twice)));
      out.print("\n");
      return Verdict.LINT;
    }
    out.print("  SUCCESS: " + rules.size() + " rules found\n\n");
    return Verdict.GOOD;
  }

  List<RuleGroupSpec> read(String name, String text, Problems problems) {
    return variables.readRules(
        name,
        text,
        RuleSyntax.forAnyStorage(Features.parser(features), language),
        unknown,
        problems);
  }

  LiveCheck.Source source(String name, String text, List<RuleGroupSpec> groups, Problems problems) {
    var unparsed = new LinkedHashMap<RuleGroupSpec, QueryLanguage>();
    groups.forEach(group -> unparsed.put(group, languageOf(group)));
    unparsed.values().removeIf(QueryLanguage.PROMQL::equals);
    return new LiveCheck.Source(
        name,
        text,
        groups.stream()
            .filter(group -> languageOf(group) == QueryLanguage.PROMQL)
            .flatMap(group -> group.rules().stream())
            .toList(),
        unparsed,
        problems.recovered().size());
  }

  private QueryLanguage languageOf(RuleGroupSpec group) {
    return group.extensions().logsQl() ? QueryLanguage.LOGSQL : language;
  }

  private void warnIfUnparsed(RuleGroupSpec group) {
    if (languageOf(group) != QueryLanguage.PROMQL) {
      streams
          .err()
          .print(
              "  NOTE: the expressions of group \""
                  + group.name()
                  + "\" are not parsed; only their storage can check them, with"
                  + " --storage.url\n");
    }
    for (RuleSpec rule : group.rules()) {
      String lastPipe = rule.expression().substring(rule.expression().lastIndexOf('|') + 1).strip();
      if (languageOf(group) == QueryLanguage.LOGSQL
          && rule instanceof RuleSpec.Alerting
          && lastPipe.matches("(?s)(stats\\b|count\\().*")) {
        streams
            .err()
            .print(
                "  WARNING: "
                    + rule.name()
                    + " ends with its stats pipe, so it also fires for a result"
                    + " of 0; add a condition such as \"| filter n:>0\"\n");
      }
    }
  }

  private void failed(List<String> reasons) {
    PrintStream err = streams.err();
    err.print("  FAILED:\n");
    reasons.forEach(reason -> err.print(reason + "\n"));
  }

  static List<RuleSpec> twiceIn(List<RuleSpec> rules) {
    var seen = new TreeMap<String, RuleSpec>();
    var twice = new ArrayList<RuleSpec>();
    for (RuleSpec rule : rules) {
      if (seen.putIfAbsent(rule.name() + "\n" + new TreeMap<>(rule.labels()), rule) != null) {
        twice.add(rule);
      }
    }
    return twice;
  }

  private static String output(List<RuleSpec> twice) {
    var text = new StringBuilder();
    text.append(twice.size()).append(" duplicate rule(s) found.\n");
    for (RuleSpec rule : twice) {
      text.append("Metric: ").append(rule.name()).append("\nLabel(s):\n");
      SequencedMap<String, String> labels = new TreeMap<>(rule.labels());
      labels.forEach(
          (name, value) -> text.append('\t').append(name).append(": ").append(value).append('\n'));
    }
    return "lint error " + text + "Might cause inconsistency while recording expressions";
  }
}
