package tocsin.server.replay;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.history.EventStore;
import tocsin.history.Occurrence;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;

/// The recorded input of a replay: alerts, silences and acknowledgements.
///
/// @param ruleNames the alerting rules of either side of the comparison. Their recorded alerts are
///   left out, because the replay evaluates them
/// @param postedByRules which posted alerts of those names come from the replayed rules, because
///   another server runs them
/// @param stored the running server's alerts; empty for a replay from files
/// @param relabel applies external labels and relabelling to the alerts of rules
/// @param warnings the reasons that the history may be incomplete
public record Recording(
    EventStore history,
    Set<String> ruleNames,
    Predicate<Labels> postedByRules,
    Optional<Supplier<List<Alert>>> stored,
    UnaryOperator<List<Alert>> relabel,
    List<String> warnings) {

  /// @param rulesPost whether the server that runs the rules posted their alerts
  public Recording(EventStore history, Set<String> ruleNames, boolean rulesPost) {
    this(history, ruleNames, _ -> rulesPost, Optional.empty(), UnaryOperator.identity(), List.of());
  }

  boolean isEvaluated(Occurrence alert) {
    return ruleNames.contains(alert.name())
        && (alert.fromRule() || postedByRules.test(alert.labels()));
  }

  /// The names of the alerting rules before and after a change.
  public static Set<String> alertNames(List<RuleGroupSpec> before, List<RuleGroupSpec> after) {
    return Stream.concat(before.stream(), after.stream())
        .flatMap(group -> group.rules().stream())
        .filter(RuleSpec.Alerting.class::isInstance)
        .map(RuleSpec::name)
        .collect(Collectors.toUnmodifiableSet());
  }
}
