package tocsin.server.cli.rules;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleFile;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.RuleVariablesOption;
import tocsin.server.cli.command.Streams;

/// `check rules`: validates rule files and finds duplicate rules and mistakes in their logic. With
/// `--url`, it also checks them against live data.
@Command(name = "rules", description = "Check rule files.")
public final class CheckRules implements Callable<Integer> {
  private final Globals globals;

  @Option(
      names = "--lint",
      defaultValue = "duplicate-rules",
      description = "Lint checks: all, duplicate-rules or none.")
  String lint = "duplicate-rules";

  @Option(names = "--lint-fatal", description = "Treat lint findings as errors.")
  boolean lintFatal;

  @Option(names = "--ignore-unknown-fields", description = "Ignore unknown fields.")
  boolean ignoreUnknown;

  @Option(
      names = "--language",
      defaultValue = "promql",
      description =
          "Language of the rules: promql, or metricsql, logsql or logql, which are not"
              + " parsed.")
  String language = "promql";

  @Mixin LiveCheck live = new LiveCheck();

  @Mixin final RuleVariablesOption variables = new RuleVariablesOption();

  @Parameters(arity = "0..*", description = "Files to check (default: standard input).")
  List<Path> files = List.of();

  public CheckRules(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    CommandFiles.requireFiles(files);
    boolean wantsFindings = live.isRequested();
    if (globals.isGivenJson() && !wantsFindings) {
      throw new CommandException(
          "--output=json needs --strict or --url; or use tocsin check --format=json PATH");
    }
    Streams own = globals.streams();
    // Only the findings may go to standard output as JSON.
    Streams streams =
        wantsFindings && globals.wantsJson() ? new Streams(own.in(), own.err(), own.err()) : own;
    Set<Lint> lints = Lint.of(lint, Lint.FOR_RULES, streams.out());
    var check =
        new RuleCheck(
            streams,
            globals.features(),
            ignoreUnknown ? RuleFile.Unknown.IGNORED : RuleFile.Unknown.REFUSED,
            lints.contains(Lint.DUPLICATE_RULES),
            QueryLanguage.named(language)
                .orElseThrow(() ->
                    new CommandException(
                        "--language: expected promql, metricsql, logsql or" + " logql")),
            variables.read());
    var valid = new ArrayList<LiveCheck.Source>();
    RuleCheck.Verdict verdict;
    if (files.isEmpty()) {
      streams.out().print("Checking standard input\n");
      verdict = check.text("standard input", CommandFiles.text(streams.in()), valid::add);
    } else {
      verdict = check.all(files, valid::add);
    }
    int status = verdict.exitStatus(lintFatal);
    boolean finds = wantsFindings || !lints.isEmpty();
    return finds && live.fails(globals, valid, lintFatal) && status == 0
        ? RuleCheck.LINT_FAILED
        : status;
  }
}
