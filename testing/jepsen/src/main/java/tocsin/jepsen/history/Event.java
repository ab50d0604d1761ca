package tocsin.jepsen.history;

import java.time.Instant;

/// An entry of the history.
///
/// @param at the time on the harness's clock
/// @param workload such as `silences`, `pages` or `faults`
/// @param kind the operation or observation, such as `create`, `fire` or `read`
/// @param member the member concerned; empty for none or all
/// @param key the silence or alert
public record Event(
    Instant at,
    String workload,
    String kind,
    Outcome outcome,
    String member,
    String key,
    String detail) {

  /// The result of an operation.
  public enum Outcome {
    /// It is about to be tried, or a fault begins.
    INVOKED,
    /// It was acknowledged, or a fault ended.
    OK,
    /// It certainly did not happen.
    FAILED,
    /// It may or may not have happened.
    UNKNOWN
  }
}
