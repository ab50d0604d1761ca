package tocsin.rules.schedule;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.ownership.RuleMembers;

/// Resolves the alerts of a group that no longer runs for a source. Those of other removed groups
/// expire, as in Prometheus, so that a rule can move. Confined to the rules loop.
///
/// @param loaded the groups of this member
record RetiredCopies(
    RuleContext context, RuleMembers members, Supplier<Collection<RuleGroup>> loaded) {
  /// How often it looks whether peers have reloaded too. The last of them needs no wait.
  private static final int ATTEMPTS = 60;

  void removed(RuleGroup group) {
    resolve(group, ATTEMPTS);
  }

  private void resolve(RuleGroup group, int attempts) {
    List<Rule> retired =
        group.alertingRules().stream()
            .filter(rule -> rule.origin().isRetired(group.spec()))
            .toList();
    if (retired.isEmpty() || attempts == 0) {
      return;
    }
    if (members.isLoaded(group.key())) {
      // A peer that still has the group would raise its alerts again.
      context.loop().after(context.timing().pollInterval(), () -> resolve(group, attempts - 1));
      return;
    }
    // The source may have got a file of its own, with the same alerts.
    Set<String> continued =
        loaded.get().stream()
            .filter(other -> SourceGroups.overlap(group.spec(), other.spec()))
            .flatMap(other -> other.alertingRules().stream())
            .map(rule -> rule.spec().name())
            .collect(Collectors.toSet());
    context.send(
        retired.stream()
            .filter(rule -> !continued.contains(rule.spec().name()))
            .map(rule -> context.alerting().resolveAll(group, rule, context.loop().now()))
            .toList());
  }
}
