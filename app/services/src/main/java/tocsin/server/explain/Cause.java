package tocsin.server.explain;

import tocsin.reason.Reason;

/// A typed reason, and the same in words with the facts of one case.
public record Cause(Reason reason, String text) {
  /// Whether input is missing, as opposed to a condition that is false.
  boolean isNoData() {
    return reason.compareTo(Reason.CONDITION_FALSE) < 0
        || reason == Reason.RELOAD_FAILED
        || reason == Reason.FILE_QUARANTINED
        || reason == Reason.UPLOAD_REJECTED
        || reason == Reason.RULE_REMOVED
        || reason == Reason.NOT_RELOADED
        || reason == Reason.RULE_NOT_READ
        || reason == Reason.RULE_PAUSED
        || reason == Reason.SAMPLES_BEHIND
        || reason == Reason.OUTSIDE_SCOPE;
  }

  Cause and(String clause) {
    return new Cause(reason, text + "; " + clause);
  }
}
