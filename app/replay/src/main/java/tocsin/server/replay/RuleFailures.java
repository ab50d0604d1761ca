package tocsin.server.replay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tocsin.pipeline.DeliveryStatus;
import tocsin.rules.RuleGroupView;
import tocsin.rules.group.SourceGroups;

/// Collects the failed evaluations of a run from the rules' short evaluation histories.
final class RuleFailures {
  /// Fewer than a rule remembers, so that no failure is missed.
  static final int EVALUATIONS_BETWEEN_CHECKS = 30;

  private record Failure(int count, Instant first, String error) {}

  private final Map<String, Failure> byRule = new TreeMap<>();
  private final Set<String> rules = new HashSet<>();
  private Instant checkedUntil;

  RuleFailures(Instant from) {
    this.checkedUntil = from.minusNanos(1);
  }

  void check(List<RuleGroupView> groups, Instant now) {
    for (RuleGroupView group : groups) {
      String source = SourceGroups.sourceIn(group.spec().file());
      String suffix = source.isEmpty() ? "" : " (" + source + ")";
      for (RuleGroupView.RuleView rule : group.rules()) {
        for (RuleGroupView.EvaluationView each : rule.history().evaluations().reversed()) {
          if (!each.error().isEmpty() && each.started().isAfter(checkedUntil)) {
            rules.add(rule.spec().name());
            byRule.merge(
                group.spec().name() + "/" + rule.spec().name() + suffix,
                new Failure(1, each.due(), each.error()),
                (known, _) -> new Failure(known.count() + 1, known.first(), known.error()));
          }
        }
      }
    }
    checkedUntil = Collections.max(List.of(checkedUntil, now));
  }

  /// The names of the rules that failed.
  Set<String> rules() {
    return rules;
  }

  /// The first error of each rule.
  Map<String, String> errors() {
    var errors = new TreeMap<String, String>();
    byRule.forEach((rule, failure) -> errors.put(rule, failure.error()));
    return errors;
  }

  List<String> warnings() {
    var warnings = new ArrayList<String>();
    byRule.forEach((rule, failure) ->
        warnings.add(
            "Rule %s failed in %s, first at %s: %s"
                .formatted(
                    rule,
                    ReplaySummary.count(failure.count(), "evaluation"),
                    DeliveryStatus.time(failure.first()),
                    failure.error())));
    return warnings;
  }
}
