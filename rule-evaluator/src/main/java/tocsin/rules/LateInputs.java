package tocsin.rules;

import tocsin.labels.Labels;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The input series of an expression that lack recent samples at one evaluation time.
///
/// @deprecated the rule engine no longer uses it; [RuleGroupView.RuleView#lateAlerts] shows what
///   late samples do
@Deprecated
public record LateInputs(
        Map<Labels, Long> overdue,
        Map<Labels, Long> awaited,
        List<Labels> others,
        Set<Labels> expired,
        Optional<LateData> summary,
        boolean streaming) {
    /// The input is not monitored.
    public static final LateInputs NONE =
            new LateInputs(Map.of(), Map.of(), List.of(), Set.of(), Optional.empty(), false);
}
