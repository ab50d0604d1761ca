package tocsin.jepsen.check;

import java.util.List;
import java.util.SequencedMap;

/// The result of a checker.
///
/// @param findings the violations
/// @param measures counts for the report
public record Verdict(
    String checker, Result result, List<String> findings, SequencedMap<String, Long> measures) {
  /// Whether the history is valid.
  public enum Result {
    /// There were enough operations, and no violation.
    VALID,
    /// There was a violation.
    INVALID,
    /// There were too few operations. This is not a success.
    UNKNOWN
  }

  /// Copies the findings.
  public Verdict {
    findings = List.copyOf(findings);
  }

  /// The verdict that follows from findings, unless too few operations were seen.
  public static Verdict of(
      String checker,
      long seen,
      long enough,
      List<String> findings,
      SequencedMap<String, Long> measures) {
    Result result =
        !findings.isEmpty() ? Result.INVALID : seen < enough ? Result.UNKNOWN : Result.VALID;
    return new Verdict(checker, result, findings, measures);
  }
}
