package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tocsin.labels.Labels;

/// A snapshot of a group.
///
/// @param ticks recent completed or skipped evaluations on any member
/// @param owner empty while the group has no eligible owner
/// @param shadow whether it is in shadow mode, and so sends no alerts
public record RuleGroupView(
    RuleGroupSpec spec,
    Duration interval,
    List<RuleView> rules,
    Optional<Instant> lastEvaluation,
    Duration lastDuration,
    List<RuleGroupMark.Tick> ticks,
    Optional<Owner> owner,
    boolean shadow) {
  /// The member that evaluates a group's alerting rules.
  ///
  /// @param epoch increases with every change of owner
  /// @param degraded whether no member has all the samples that the group reads
  public record Owner(String member, long epoch, boolean degraded) {}

  /// A group that is not in shadow mode.
  public RuleGroupView(
      RuleGroupSpec spec,
      Duration interval,
      List<RuleView> rules,
      Optional<Instant> lastEvaluation,
      Duration lastDuration,
      List<RuleGroupMark.Tick> ticks,
      Optional<Owner> owner) {
    this(spec, interval, rules, lastEvaluation, lastDuration, ticks, owner, false);
  }

  /// Copies the lists.
  public RuleGroupView {
    rules = List.copyOf(rules);
    ticks = List.copyOf(ticks);
  }

  /// Returns a copy with other rules.
  public RuleGroupView with(List<RuleView> others) {
    return new RuleGroupView(
        spec, interval, others, lastEvaluation, lastDuration, ticks, owner, shadow);
  }

  /// A snapshot of a rule.
  ///
  /// @param query the formatted expression
  /// @param state `firing`, `pending`, `inactive` or `unknown`, for an alerting rule
  /// @param health `ok`, `err` or `unknown`
  /// @param lastError empty if the last evaluation succeeded
  /// @param alerts the pending and firing alerts
  /// @param lateData present if overdue input held an alert in the owner's last evaluation
  /// @param lateAlerts the alerts that are held, or that a recent backlog started or ended
  /// @param key identifies its alerts on all members
  public record RuleView(
      RuleSpec spec,
      String query,
      String state,
      String health,
      String lastError,
      Optional<Instant> lastEvaluation,
      Duration lastDuration,
      List<RuleAlert> alerts,
      History history,
      Optional<LateData> lateData,
      List<LateAlert> lateAlerts,
      String key) {
    /// A rule whose alerts were not affected by late samples.
    public RuleView(
        RuleSpec spec,
        String query,
        String state,
        String health,
        String lastError,
        Optional<Instant> lastEvaluation,
        Duration lastDuration,
        List<RuleAlert> alerts,
        History history,
        Optional<LateData> lateData) {
      this(
          spec,
          query,
          state,
          health,
          lastError,
          lastEvaluation,
          lastDuration,
          alerts,
          history,
          lateData,
          List.of(),
          "");
    }

    /// Copies the lists.
    public RuleView {
      alerts = List.copyOf(alerts);
      lateAlerts = List.copyOf(lateAlerts);
    }

    /// Returns a copy with other alerts.
    public RuleView with(List<RuleAlert> others) {
      return new RuleView(
          spec,
          query,
          state,
          health,
          lastError,
          lastEvaluation,
          lastDuration,
          others,
          history,
          lateData,
          lateAlerts,
          key);
    }
  }

  /// What late samples did to an alert, which may have ended since.
  ///
  /// @param since when the alert left the rule's result, or when the backlog was evaluated
  public record LateAlert(Labels labels, Effect effect, Instant since) {
    /// The possible effects.
    public enum Effect {
      /// It has ended, and its resolution waits because samples are overdue.
      HELD,
      /// Its last incident was found in a backlog, and was sent late with its original times.
      FROM_BACKLOG,
      /// It fired while samples were missing, and was resolved when they arrived.
      WITHDRAWN
    }
  }

  /// A rule's recent history.
  ///
  /// @param evaluations those on this member, newest first
  /// @param matchedNothing whether none of them read a sample
  /// @param lastFired when one of its alerts was last firing, if known
  public record History(
      List<EvaluationView> evaluations, boolean matchedNothing, Optional<Instant> lastFired) {
    /// An empty history.
    public static final History NONE = new History(List.of(), false, Optional.empty());

    /// Copies the list.
    public History {
      evaluations = List.copyOf(evaluations);
    }
  }

  /// A completed or skipped evaluation.
  ///
  /// @param due the evaluation time
  /// @param samplesIn the number of samples read, if known
  /// @param seriesOut the number of result series
  /// @param error empty on success
  /// @param skipped the reason for skipping; empty if it ran
  public record EvaluationView(
      Instant due,
      Instant started,
      Duration took,
      OptionalLong samplesIn,
      int seriesOut,
      String error,
      String skipped) {
    /// How late it started.
    public Duration lateness() {
      return Duration.between(due, started);
    }
  }
}
