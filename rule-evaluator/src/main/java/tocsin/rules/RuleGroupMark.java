package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A group's replicated progress and rule health. Every member serves the API from it, and a new
/// owner continues from it.
///
/// @param slot the time of the last evaluation
/// @param took its duration
/// @param ticks recent evaluations on any member, newest first
public record RuleGroupMark(Instant slot, Duration took, List<RuleMark> rules, List<Tick> ticks) {
  /// Copies the lists.
  public RuleGroupMark {
    rules = List.copyOf(rules);
    ticks = List.copyOf(ticks);
  }

  /// The outcome of a rule's last evaluation.
  ///
  /// @param id a hash of the rule's key
  /// @param error empty on success
  /// @param series the number of result series
  /// @param matched false if its selectors are known to match nothing
  /// @param lastFired when one of its alerts was last firing
  public record RuleMark(
      long id,
      RuleHealth health,
      String error,
      Optional<Instant> evaluated,
      Duration took,
      int series,
      boolean matched,
      Optional<Instant> lastFired) {}

  /// A past evaluation.
  ///
  /// @param member the member that ran it
  /// @param lateness how late it started
  /// @param failed the number of failed rules
  public record Tick(
      Instant slot, String member, Duration lateness, Duration took, int failed, Kind kind) {
    /// The stored format has no kind for a member that was cut off. Such a tick has at least this
    /// lateness, and any other that was let go has none.
    public static final Duration CUT_OFF_LATENESS = Duration.ofMillis(1);

    /// Whether its member was cut off, and left the alerting rules to the majority.
    public boolean wasCutOff() {
      return kind == Kind.LET_GO && lateness.isPositive();
    }
  }

  /// Whether and when an evaluation ran.
  public enum Kind {
    /// It ran on time.
    IN_TIME,
    /// It was missed, and ran later with its original timestamp.
    CAUGHT_UP,
    /// It was skipped because the previous one was still running.
    TOO_SLOW,
    /// It was missed, and skipped under the downtime policy or the catch-up limit, or because its
    /// member was cut off.
    LET_GO
  }
}
