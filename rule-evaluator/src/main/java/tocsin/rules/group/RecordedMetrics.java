package tocsin.rules.group;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;

/// Lists the metrics that rules write.
public final class RecordedMetrics {
  private RecordedMetrics() {}

  /// Each metric with the expressions that record it. Those of alerts have none.
  public static Map<String, List<String>> of(List<RuleGroupSpec> groups) {
    var recorded = new HashMap<String, List<String>>();
    recorded.put(SeriesName.ALERTS, new ArrayList<>());
    recorded.put(SeriesName.ALERTS_FOR_STATE, new ArrayList<>());
    for (RuleGroupSpec group : groups) {
      for (RuleSpec rule : group.rules()) {
        if (rule instanceof RuleSpec.Recording) {
          List<String> expressions = recorded.computeIfAbsent(rule.name(), _ -> new ArrayList<>(1));
          if (rule.failure().isEmpty() && !expressions.contains(rule.expression())) {
            expressions.add(rule.expression());
          }
        }
      }
    }
    return recorded;
  }
}
