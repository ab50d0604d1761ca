package tocsin.testkit.run;

import java.io.PrintStream;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.testkit.run.TestResult.Outcome;

/// The totals and failures of some tests, as text for people.
record Summary(List<TestResult> results) {
  private static final int MAX_DETAILED_FAILURES = 20;
  private static final int MAX_OUTPUT_LINES = 40;

  private static final Pattern FRAMEWORK_FRAME =
      Pattern.compile("\\s+at (org\\.junit\\.|org\\.apache\\.maven\\.|java\\.base/).*");

  List<TestResult> failures() {
    return results.stream().filter(TestResult::hasFailed).toList();
  }

  /// For example, `12 passed, 0 failed, 1 skipped`.
  String totals() {
    String totals = count(Outcome.PASSED) + " passed, " + failures().size() + " failed";
    long skipped = count(Outcome.SKIPPED);
    return skipped == 0 ? totals : totals + ", " + skipped + " skipped";
  }

  private long count(Outcome outcome) {
    return results.stream().filter(result -> result.outcome() == outcome).count();
  }

  /// Prints the name of every failed test, and the trace and output of the first ones.
  void printFailures(PrintStream out) {
    int printed = 0;
    for (TestResult failure : failures()) {
      out.println();
      out.println("FAILED " + failure.className() + " " + failure.name());
      if (printed++ < MAX_DETAILED_FAILURES) {
        failure
            .trace()
            .lines()
            .filter(line -> !FRAMEWORK_FRAME.matcher(line).matches())
            .forEach(out::println);
        printEnd(failure.output().lines().toList(), out);
      }
    }
  }

  private static void printEnd(List<String> output, PrintStream out) {
    if (output.isEmpty()) {
      return;
    }
    int omitted = Math.max(0, output.size() - MAX_OUTPUT_LINES);
    out.println(
        omitted == 0
            ? "The test printed:"
            : "The test printed " + omitted + " lines, which its report has, and then:");
    output.stream().skip(omitted).forEach(line -> out.println("  " + line));
  }
}
