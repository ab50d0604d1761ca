package tocsin.server.shadow.rules;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import tocsin.duration.DurationText;

/// Why Tocsin and the server differ.
///
/// @param detail sentences for the user
public record Cause(Reason reason, String detail) {
  private static final int MAX_DETAIL = 1_000;

  static final Cause NONE = new Cause(Reason.NONE, "");

  /// The kinds of cause. The names are stored.
  public enum Reason {
    NONE,
    RULE_MISSING,
    DIFFERENT_EXPRESSION,
    DIFFERENT_TIMER,
    DIFFERENT_LABELS,
    DIFFERENT_ANNOTATIONS,
    DIFFERENT_INTERVAL,
    DIFFERENT_LIMIT,
    DIFFERENT_OFFSET,
    EVALUATION_FAILED,
    EXTERNAL_LABEL,
    ALERT_RELABELING,
    DROPPED_BY_REMOTE_WRITE,
    RELABELED_BY_REMOTE_WRITE,
    SERIES_NOT_RECEIVED,
    SAMPLES_MISSING,
    LAG,
    SHORT_HISTORY,
    OTHER_SENDER,
    OTHER_REPLICA,
    RECORDED_TWICE,
    INPUT_RULE,
    QUERY_ENGINE,
    TIMING,
    UNKNOWN;

    public String label() {
      return this == NONE ? "" : name().toLowerCase(Locale.ROOT);
    }
  }

  /// Shortens a long text.
  public Cause {
    if (detail.length() > MAX_DETAIL) {
      detail = detail.substring(0, MAX_DETAIL - 1) + "…";
    }
  }

  /// Returns a copy that begins with a sentence about what was observed.
  Cause after(String observation) {
    return new Cause(reason, (observation + " " + detail).strip());
  }

  static String text(Duration duration) {
    return DurationText.format(duration.abs().truncatedTo(ChronoUnit.SECONDS));
  }
}
