package tocsin.testkit.starvation;

import java.io.Serial;

/// A test missed a deadline while its JVM was short of CPU. The test has still failed, but
/// `.ci/run` repeats it once, alone. `tocsin.testkit.run.Reports` knows this class by its name.
final class StarvedError extends AssertionError {
  @Serial private static final long serialVersionUID = 1;

  StarvedError(double share, Throwable missedDeadline) {
    super(
        "missed a deadline while a busy thread got " + Math.round(100 * share) + " % of a core",
        missedDeadline);
  }
}
