package tocsin.server.cli.config;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.config.prometheus.PrometheusFile;
import tocsin.config.prometheus.PrometheusFile.Depth;
import tocsin.config.prometheus.PrometheusFile.Job;
import tocsin.config.prometheus.PrometheusFile.Mode;
import tocsin.duration.DurationText;
import tocsin.rules.RuleFile;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.rules.Lint;
import tocsin.server.cli.rules.RuleCheck;
import tocsin.server.cli.rules.RuleCheck.Verdict;
import tocsin.yaml.Problems;

/// `check config`: validates a `prometheus.yml` and its rule files.
@Command(name = "config", description = "Check Prometheus configuration files.")
public final class CheckPrometheusConfig implements Callable<Integer> {
  private final Globals globals;

  @Option(
      names = "--syntax-only",
      description = "Do not check the files that the configuration refers to.")
  boolean syntaxOnly;

  @Option(names = "--agent", description = "Check for Prometheus's agent mode.")
  boolean agent;

  @Option(
      names = "--lint",
      defaultValue = "duplicate-rules",
      description = "Lint checks: all, duplicate-rules, too-long-scrape-interval or none.")
  String lint = "duplicate-rules";

  @Option(names = "--lint-fatal", description = "Treat lint findings as errors.")
  boolean lintFatal;

  @Option(names = "--ignore-unknown-fields", description = "Ignore unknown fields in rule files.")
  boolean ignoreUnknown;

  @Option(
      names = "--query.lookback-delta",
      defaultValue = "5m",
      description = "The server's lookback period.")
  String lookbackDelta = "5m";

  @Parameters(arity = "1..*", description = "Files.")
  List<Path> files = List.of();

  public CheckPrometheusConfig(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    CommandFiles.requireFiles(files);
    Duration lookback = lookback();
    Set<Lint> lints = Lint.of(lint, Lint.FOR_CONFIG, globals.streams().out());
    var rules =
        new RuleCheck(
            globals.streams(),
            globals.features(),
            ignoreUnknown ? RuleFile.Unknown.IGNORED : RuleFile.Unknown.REFUSED,
            lints.contains(Lint.DUPLICATE_RULES));
    boolean intervals = lints.contains(Lint.TOO_LONG_SCRAPE_INTERVAL) && !syntaxOnly;
    Verdict verdict = Verdict.GOOD;
    for (Path file : files) {
      Optional<PrometheusFile.Read> read = check(file);
      globals.streams().out().print("\n");
      if (read.isEmpty()) {
        verdict = Verdict.BAD;
        continue;
      }
      if (intervals) {
        verdict = verdict.and(lint(read.get().jobs(), lookback));
      }
      verdict = verdict.and(rules.all(read.get().ruleFiles()));
    }
    return verdict.exitStatus(lintFatal);
  }

  private Duration lookback() {
    try {
      return DurationText.parse(lookbackDelta);
    } catch (IllegalArgumentException e) {
      throw new CommandException("--query.lookback-delta: " + e.getMessage());
    }
  }

  private Optional<PrometheusFile.Read> check(Path file) {
    PrintStream out = globals.streams().out();
    out.print("Checking " + file + "\n");
    var problems = new Problems();
    String text = ConfigFiles.text(file);
    PrometheusFile.Read read =
        PrometheusFile.read(
            file,
            text,
            syntaxOnly ? Depth.SYNTAX : Depth.FILES,
            agent ? Mode.AGENT : Mode.SERVER,
            problems);
    read.warnings().forEach(warning -> out.print("  WARNING: " + warning + "\n"));
    if (!problems.isEmpty()) {
      globals.streams().err().print("  FAILED: " + problems.report());
      CheckConfig.advice(file, text).ifPresent(globals.streams().err()::println);
      return Optional.empty();
    }
    if (!read.ruleFiles().isEmpty()) {
      out.print("  SUCCESS: " + read.ruleFiles().size() + " rule files found\n");
    }
    out.print(" SUCCESS: " + file + " is valid prometheus config file syntax\n");
    return Optional.of(read);
  }

  private Verdict lint(List<Job> jobs, Duration lookback) {
    for (Job job : jobs) {
      if (job.interval().compareTo(lookback) >= 0) {
        globals
            .streams()
            .err()
            .print(
                "  FAILED: too long scrape interval found, data point will be"
                    + " marked as stale - job: "
                    + job.name()
                    + ", interval: "
                    + DurationText.format(job.interval())
                    + "\n");
        return Verdict.LINT;
      }
    }
    return Verdict.GOOD;
  }
}
