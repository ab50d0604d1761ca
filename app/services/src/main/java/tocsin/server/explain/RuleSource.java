package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.config.settings.PerSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ExporterLabels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.rules.RuleSpec;
import tocsin.server.sources.SourceReport;

/// The loaded rules and their storages. Methods may block.
public interface RuleSource {
  /// One element of a query result.
  record Value(Labels labels, double value, List<Instant> times) {
    /// An element without the times of its samples, which only a range vector needs.
    public Value(Labels labels, double value) {
      this(labels, value, List.of());
    }
  }

  List<RuleGroupView> groups() throws InterruptedException;

  /// Evaluates an expression on a group's storage, with its query offset.
  ///
  /// @throws tocsin.promql.eval.QueryException if the evaluation fails
  List<Value> query(RuleGroupSpec group, String expression, Instant at);

  /// The remote storage with the samples behind alerts whose rules run elsewhere.
  default Optional<String> storageOfPostedAlerts() {
    return Optional.empty();
  }

  /// Evaluates an expression on that storage, within the reader's scope.
  ///
  /// @throws tocsin.promql.eval.QueryException if the evaluation fails or takes too long
  default List<Value> queryOfPostedAlerts(String expression, Instant at) {
    return List.of();
  }

  /// Like [#query], without the group's scope. Empty for a reader who has a scope.
  default List<Value> queryBeyondScope(RuleGroupSpec group, String expression, Instant at) {
    return List.of();
  }

  /// How far before its evaluation time a group reads.
  default Duration offset(RuleGroupSpec group) {
    return group.queryOffset().orElse(Duration.ZERO);
  }

  /// How far back a group is evaluated again for late samples.
  default Duration rewindReach(RuleGroupView group) {
    return Duration.ZERO;
  }

  /// Examples of a metric's matching series that a group reads, and that got samples late.
  default List<LateArrivals.Episode> late(
      RuleGroupSpec group, String metric, List<Matcher> matchers) {
    return List.of();
  }

  /// What `check rules` finds in the text of a rule. Each reason is the state that the mistake
  /// leaves the rule in.
  default List<Cause> mistakes(RuleSpec rule, List<RuleGroupView> groups) {
    return List.of();
  }

  /// A team's file or object with rules, whose newest version is not in force.
  ///
  /// @param name the `file` of its groups
  /// @param clause says that it was rejected, and why
  record RejectedRules(
      String name, Optional<Scope> scope, String text, Instant since, String clause) {}

  /// The rejected rules of the teams that the reader may see.
  default List<RejectedRules> rejectedRules() {
    return List.of();
  }

  /// How the members' files differ from what runs, as far as the reader may see.
  default FileDifference.Report fileDifferences() throws InterruptedException {
    return FileDifference.Report.NONE;
  }

  /// The groups of `evaluation.per_source` as they are written, which run only as copies.
  default Map<RuleGroupSpec, PerSource> perSource() {
    return Map.of();
  }

  /// The sources that `max_sources` leaves out.
  default List<Labels> sourcesOverLimit() {
    return List.of();
  }

  /// The series of a source in which exporters have set its labels themselves.
  default ExporterLabels exporterLabels(Labels source) {
    return ExporterLabels.NONE;
  }

  /// The senders of samples.
  default SourceReport sources() {
    return SourceReport.NONE;
  }

  /// Whether a group is in shadow mode, so that it is evaluated without notifying.
  default boolean isShadowed(RuleGroupSpec group) {
    return false;
  }

  /// The configuration of each live member.
  default List<RuleMemberView> members() {
    return List.of();
  }

  /// The rejected files of the reader's teams.
  default List<Cause> teamNotes() {
    return List.of();
  }

  /// Whether the alerts of rules go to Tocsin's own receivers.
  default boolean routesAlerts() {
    return true;
  }

  /// The labels of a rule's alert after external labels and relabelling; empty if it is dropped.
  default Optional<Labels> relabel(Labels alert) {
    return Optional.of(alert);
  }

  /// The entry of `alert_relabel_configs` that drops an alert, if the reader may see it.
  default Optional<String> droppedBy(Labels alert) {
    return Optional.empty();
  }

  /// The storage that gets a rule's query in a form that only rules send, if there is one.
  default Optional<String> opaqueStorage(RuleGroupSpec group, RuleSpec rule) {
    return Optional.empty();
  }

  /// The time that a LogsQL rule reads, such as `the last 1m`; empty for other rules.
  default Optional<String> window(RuleGroupSpec group, RuleSpec rule) {
    return Optional.empty();
  }
}
