package tocsin.rules.state;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.rules.group.Lateness;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.replicated.AlertTimeline.Span;

/// What current evaluations need to know about late samples. The defaults are those of rules
/// without a schedule, of which nothing is evaluated again. Confined to the rules loop.
public interface LateSamples {
  LateSamples NONE = new LateSamples() {};

  /// The selectors on which a rule's result depends.
  default List<RuleIndex.Source> sources(Rule rule) {
    return List.of();
  }

  /// From when on the rule's state may yet change, if a rewind of it is waiting or running.
  default Optional<Instant> rewindsFrom(Rule rule) {
    return Optional.empty();
  }

  /// Whether another member has just changed an alert of a rule that this one evaluates.
  default boolean isContested(Rule rule, Fingerprint alert) {
    return false;
  }

  /// Whether a backlog of a series may be arriving. Any thread may call it.
  default Lateness lateness(RuleGroup group, Labels series) {
    return Lateness.NONE;
  }

  /// For a past evaluation, the first timestamp of each stored series that it would not have seen
  /// in its time, because the series' timestamps are always old. Without that, all evaluations
  /// within that age would read the newest sample. Any thread may call it.
  ///
  /// @return empty if the expression reads no such series
  default Optional<ToLongFunction<Labels>> firstUnseen(
      RuleGroup group, PushedExpression expression, Instant slot) {
    return Optional.empty();
  }

  default boolean isInMajority() {
    return true;
  }

  /// Whether peers may have samples for an evaluation that this member lacks, because it has no
  /// majority or has just regained it.
  default boolean awaitsPeers(Instant at) {
    return false;
  }

  /// The last time in which this member was cut off, if regaining the majority ended that.
  default Optional<Span> lastCutOff() {
    return Optional.empty();
  }

  /// Since when this member has reached neither a majority nor a sender.
  default Optional<Instant> cutOffSince() {
    return Optional.empty();
  }
}
