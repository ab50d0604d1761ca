package tocsin.server.shadow.rules;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;

/// A rule on both sides. Either may lack it.
///
/// @param key identifies it in the replicated map
/// @param theirs one for each server that has it
record RulePair(String key, int position, Optional<Ours> ours, List<Theirs> theirs) {
  /// The rule in Tocsin.
  ///
  /// @param expression formatted as in [Theirs]
  record Ours(RuleGroupView group, RuleView rule, String expression) {
    ComparisonEntry.Name name() {
      return new ComparisonEntry.Name(
          group.spec().file(),
          group.spec().name(),
          rule.spec().name(),
          rule.spec() instanceof RuleSpec.Alerting);
    }

    Labels labels() {
      return Labels.of(rule.spec().labels());
    }

    /// The labels of its source; empty if its group reads all sources.
    Labels source() {
      return SourceGroups.sourceOf(group.spec());
    }
  }

  /// The rule in a server.
  ///
  /// @param expression formatted by Tocsin, if it can parse it
  record Theirs(Server server, Server.Rule rule, String expression) {}

  ComparisonEntry.Name name() {
    return ours.map(Ours::name).orElseGet(() -> theirs.getFirst().rule().name());
  }

  ComparisonEntry.Mode mode() {
    if (ours.isEmpty()) {
      return ComparisonEntry.Mode.ABSENT;
    }
    if (ours.get().group().shadow()) {
      return ComparisonEntry.Mode.SHADOW;
    }
    return theirs.isEmpty() ? ComparisonEntry.Mode.MOVED : ComparisonEntry.Mode.LIVE;
  }

  /// Whether both sides have the rule and have evaluated it.
  boolean isComparable() {
    return ours.flatMap(own -> own.rule().lastEvaluation()).isPresent()
        && !theirs.isEmpty()
        && theirs.stream().allMatch(other -> other.rule().evaluated());
  }

  /// The longest interval of the rule. The sides evaluate up to this far apart.
  Duration interval() {
    return Stream.concat(
            ours.stream().map(own -> own.group().interval()),
            theirs.stream().map(other -> other.rule().group().interval()))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }
}
