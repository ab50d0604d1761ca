package tocsin.testkit.run;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.testkit.run.TestResult.Outcome;

/// Runs a Maven build, and prints a line for each module, the failures, and last the totals.
///
/// With `-Dtest.output.to.file=false` in the command, it also passes on what the tests print.
///
/// Maven is expected to go on after a failed test, so that every module runs. The exit status
/// therefore comes from the reports as well as from Maven. Two files are written in `target`:
///
/// - `test.log` has Maven's whole output.
/// - `starved-tests` names the classes that `.ci/run` may repeat. It exists only if the build
///   worked, and each failed test missed a deadline for lack of CPU.
public final class TestRun {
  /// The last step of a module's `verify` phase that every module has.
  private static final Pattern MODULE_END =
      Pattern.compile("\\[INFO] --- .*:flatten \\(default\\) @ (\\S+) ---");

  private static final Pattern COMPILER_WARNING = Pattern.compile("\\[WARNING] .*\\.java:\\[.*");

  /// Surefire prints this after any failure, also after one that has no report.
  private static final Pattern SUREFIRE_FAILURE =
      Pattern.compile(".*(Please refer to|See) .*-reports for the individual test results.*");

  private static final int MAX_ERROR_LINES = 60;
  private static final String LOG = "target/test.log";
  private static final String STARVED_TESTS = "target/starved-tests";

  private final Path root;
  private final PrintStream out;
  private final long started = System.nanoTime();
  private final List<Path> modules;

  TestRun(Path root, PrintStream out) throws IOException {
    this.root = root;
    this.out = out;
    this.modules = Reports.modules(root);
  }

  /// Runs the Maven command in the arguments, in the current folder.
  public static void main(String[] command) throws IOException, InterruptedException {
    Runtime.getRuntime().addShutdownHook(new Thread(TestRun::stopMaven));
    System.exit(new TestRun(Path.of("").toAbsolutePath(), System.out).run(List.of(command)));
  }

  private static void stopMaven() {
    ProcessHandle.current().children().forEach(ProcessHandle::destroy);
  }

  /// Returns the exit status: 0 if the build worked and no test failed.
  int run(List<String> command) throws IOException, InterruptedException {
    Files.createDirectories(root.resolve("target"));
    Files.deleteIfExists(root.resolve(STARVED_TESTS));
    for (Path module : modules) {
      Reports.delete(module);
    }
    out.println("Building and testing. Maven's output goes to " + LOG + ".");
    Process maven =
        new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true).start();
    maven.getOutputStream().close();
    List<String> log = follow(maven, command.contains("-Dtest.output.to.file=false"));
    return conclude(maven.waitFor(), log);
  }

  private List<String> follow(Process maven, boolean showsTestOutput) throws IOException {
    var lines = new ArrayList<String>();
    boolean inTestClass = false;
    try (BufferedReader output = maven.inputReader(StandardCharsets.UTF_8);
        var log = new PrintStream(root.resolve(LOG).toFile(), StandardCharsets.UTF_8)) {
      for (String raw = output.readLine(); raw != null; raw = output.readLine()) {
        // Debian's Maven writes some escape codes even in batch mode.
        String line = raw.replaceAll("\u001B\\[[0-9;]*m", "");
        log.println(line);
        lines.add(line);
        Matcher end = MODULE_END.matcher(line);
        if (end.matches()) {
          printProgress(end.group(1));
        } else if (line.startsWith("[INFO] Running ")) {
          inTestClass = true;
        } else if (line.matches("\\[\\w+] Tests run: .*")) {
          inTestClass = false;
        } else if (showsTestOutput && inTestClass && !line.startsWith("[INFO]")) {
          out.println(line);
        }
      }
    }
    return lines;
  }

  private void printProgress(String artifact) throws IOException {
    for (Path module : modules) {
      if (module.endsWith(artifact)) {
        var summary = new Summary(Reports.read(module));
        Duration elapsed = Duration.ofNanos(System.nanoTime() - started);
        out.printf(
            Locale.ROOT,
            "%3d:%02d  %-22s %s%n",
            elapsed.toMinutes(),
            elapsed.toSecondsPart(),
            artifact,
            summary.results().isEmpty() ? "built" : summary.totals());
      }
    }
  }

  private int conclude(int mavenStatus, List<String> log) throws IOException {
    var results = new ArrayList<TestResult>();
    for (Path module : modules) {
      results.addAll(Reports.read(module));
    }
    var summary = new Summary(results);
    List<TestResult> failures = summary.failures();
    summary.printFailures(out);

    boolean unreportedFailure =
        failures.isEmpty() && log.stream().anyMatch(SUREFIRE_FAILURE.asMatchPredicate());
    boolean buildFailed = mavenStatus != 0 || unreportedFailure;
    if (buildFailed) {
      printErrors(log);
      out.println("The build failed, so some tests may not have run. See " + LOG + ".");
    } else if (!failures.isEmpty()
        && failures.stream().allMatch(test -> test.outcome() == Outcome.STARVED)) {
      Files.write(
          root.resolve(STARVED_TESTS),
          failures.stream().map(TestResult::simpleClassName).distinct().toList());
    }
    out.println();
    out.println(summary.totals() + (buildFailed ? "; the build failed" : ""));
    return buildFailed || !failures.isEmpty() ? 1 : 0;
  }

  /// Maven ends a failed build with its errors, but without the warnings that `-Werror` refused.
  private void printErrors(List<String> log) {
    out.println();
    int conclusion = Math.max(0, log.lastIndexOf("[INFO] BUILD FAILURE"));
    var errors = new ArrayList<>(log.stream().filter(COMPILER_WARNING.asMatchPredicate()).toList());
    log.stream()
        .skip(conclusion)
        .filter(line -> !line.startsWith("[INFO]") && !line.startsWith("[WARNING]"))
        .filter(line -> !line.startsWith("[ERROR] \tat "))
        .takeWhile(line -> !line.contains("To see the full stack trace"))
        .forEach(errors::add);
    errors.stream().limit(MAX_ERROR_LINES).forEach(out::println);
  }
}
