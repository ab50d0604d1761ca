package tocsin.server.cli.rules;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.rules.RuleVariables;
import tocsin.labels.Patterns;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.unittest.Failure;
import tocsin.rules.unittest.RuleTestFile;
import tocsin.rules.unittest.RuleTestFile.Test;
import tocsin.rules.unittest.RuleTestRun;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.RuleVariablesOption;
import tocsin.server.cli.routingtest.TestFile;
import tocsin.server.cli.routingtest.TestedConfig;
import tocsin.yaml.Problems;

/// `test rules`: runs unit tests of rules and routing.
@Command(name = "rules", description = "Run unit tests for rules and routing.")
public final class TestRules implements Callable<Integer> {
  private final Globals globals;

  @Option(names = "--run", description = "Run only tests whose name matches; repeatable.")
  List<String> run = List.of();

  @Option(names = "--diff", description = "Print only the differences.")
  boolean diff;

  @Option(names = "--debug", description = "Print the input and recorded series of each test.")
  boolean debug;

  @Option(names = "--ignore-unknown-fields", description = "Ignore unknown fields in rule files.")
  boolean ignoreUnknown;

  @Option(names = "--junit", description = "Write the results to this file as JUnit XML.")
  Optional<Path> junit = Optional.empty();

  @Mixin final RuleVariablesOption variables = new RuleVariablesOption();

  @Parameters(arity = "1..*", description = "Test files.")
  List<Path> files = List.of();

  public TestRules(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    Optional<Pattern> wanted = wanted();
    var report = new JunitReport();
    boolean good = true;
    for (Path file : files) {
      globals.streams().out().print("Unit Testing:  " + file + "\n");
      good &= printFailures(run(file, wanted, report));
    }
    junit.ifPresent(report::write);
    return good ? 0 : 1;
  }

  private Optional<Pattern> wanted() {
    try {
      return run.isEmpty()
          ? Optional.empty()
          : Optional.of(Patterns.compile(String.join("|", run)));
    } catch (PatternSyntaxException e) {
      throw new CommandException("--run: " + e.getMessage());
    }
  }

  private List<Failure> run(Path file, Optional<Pattern> wanted, JunitReport report) {
    var problems = new Problems();
    RuleTestFile tests;
    List<RuleGroupSpec> groups;
    TestedConfig config;
    try {
      String written = ConfigFiles.text(file);
      RuleVariables listed =
          variables.readOr(
              new TestFile(file, RuleVariables.withNames(written), new Problems()).tocsinConfig());
      // A test that expects the text of a variable passes with and without the expansion.
      TestFile read =
          listed.read(
              file.toString(), written, (text, found) -> new TestFile(file, text, found), problems);
      tests = read.tests();
      config =
          new TestedConfig(read, globals.features(), Features.parser(globals.features()), problems);
      groups = config.groups(groups(tests, listed, problems));
    } catch (CommandException e) {
      return whole(file, List.of(String.valueOf(e.getMessage())), report);
    }
    globals.streams().warn(problems.recovered().stream().distinct().toList());
    if (!problems.isEmpty()) {
      List<String> output = problems.all().stream().map(Object::toString).toList();
      return whole(file, output, report);
    }
    var failures = new ArrayList<Failure>();
    for (int i = 0; i < tests.tests().size(); i++) {
      Test test = config.test(i);
      if (wanted.filter(pattern -> !pattern.matcher(test.name()).find()).isPresent()) {
        continue;
      }
      RuleTestRun.Dependencies dependencies = dependencies(config, i, tests.evaluationInterval());
      List<Failure> found =
          debug
              ? runWithDump(tests, i, test, groups, dependencies)
              : RuleTestRun.run(tests, test, groups, dependencies);
      globals.streams().warn(config.warnings());
      report.add(file, test.name(), found);
      failures.addAll(found);
    }
    return failures;
  }

  private List<Failure> runWithDump(
      RuleTestFile tests,
      int index,
      Test test,
      List<RuleGroupSpec> groups,
      RuleTestRun.Dependencies dependencies) {
    PrintStream out = globals.streams().out();
    String name = test.name().isEmpty() ? "unnamed#" + index : test.name();
    out.print("DEBUG: Starting test " + name + "\n");
    List<Failure> failures =
        RuleTestRun.run(tests, test, groups, dependencies, series -> SeriesDump.print(series, out));
    out.print("DEBUG: Test " + name + " finished\n");
    return failures;
  }

  private static List<Failure> whole(Path file, List<String> reasons, JunitReport report) {
    List<Failure> failures =
        reasons.stream().map(text -> new Failure("", text, List.of())).toList();
    report.add(file, "", failures);
    return failures;
  }

  private static Path folder(RuleTestFile tests) {
    return Optional.ofNullable(tests.file().getParent()).orElse(Path.of(""));
  }

  private RuleTestRun.Dependencies dependencies(
      TestedConfig config, int index, Duration subqueryStep) {
    EngineOptions options = Features.promql(globals.features()).engineOptions(() -> subqueryStep);
    return new RuleTestRun.Dependencies(
        options, RuleTemplates::new, (_, loop) -> config.open(index, loop));
  }

  private List<RuleGroupSpec> groups(RuleTestFile tests, RuleVariables listed, Problems problems) {
    Path folder = folder(tests);
    var groups = new ArrayList<RuleGroupSpec>();
    for (String glob : tests.ruleFiles()) {
      var found =
          tocsin.config.rules.RuleFiles.find(
              List.of(folder.resolve(glob).normalize().toString()), problems);
      if (found.isEmpty()) {
        globals
            .streams()
            .err()
            .print("  WARNING: no file match pattern " + folder.resolve(glob) + "\n");
      }
      for (Path file : found) {
        groups.addAll(
            listed.readRules(
                file.toString(),
                ConfigFiles.text(file),
                RuleSyntax.of(Features.parser(globals.features())),
                ignoreUnknown ? RuleFile.Unknown.IGNORED : RuleFile.Unknown.REFUSED,
                problems));
      }
    }
    return groups;
  }

  private boolean printFailures(List<Failure> failures) {
    if (failures.isEmpty()) {
      globals.streams().out().print("  SUCCESS\n\n");
      return true;
    }
    globals.streams().out().flush();
    PrintStream err = globals.streams().err();
    err.print("  FAILED:\n");
    for (Failure failure : failures) {
      boolean briefly = diff && !failure.difference().isEmpty();
      err.print((briefly ? failure.heading() : failure.text()) + "\n");
      failure.difference().forEach(line -> err.print("        " + line + "\n"));
      err.print("\n");
    }
    return false;
  }
}
