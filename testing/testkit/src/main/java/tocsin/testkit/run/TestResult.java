package tocsin.testkit.run;

/// The outcome of one test, as Surefire or Failsafe reported it.
///
/// @param name the method with its parameters
/// @param trace the stack trace of a failure
/// @param output what a failed test printed
record TestResult(String className, String name, Outcome outcome, String trace, String output) {
  /// How a test ended.
  enum Outcome {
    PASSED,
    SKIPPED,
    FAILED,
    /// Failed only by missing a deadline, while its JVM measured a lack of CPU.
    STARVED
  }

  boolean hasFailed() {
    return outcome == Outcome.FAILED || outcome == Outcome.STARVED;
  }

  /// The name of the top-level class, which `tools/test` takes as an argument.
  String simpleClassName() {
    return className.replaceFirst("\\$.*", "").replaceFirst(".*\\.", "");
  }
}
