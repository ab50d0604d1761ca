package tocsin.rules.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.promql.DamageAwareSelector.DamagedSeries;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.RuleIndex;

/// Keeps alerts firing that may have left a rule's result only because stored samples are damaged.
///
/// If `max_over_time(errors[1d]) > 10` fires and the chunk with the peak is lost, the alert goes on
/// until that chunk is replaced or has left the window. An alert that fires after the damage was
/// found has done without those samples, and resolves as usual: otherwise its next incident would
/// not page.
///
/// @param active the rule's alerts before the evaluation
public record DamagedInputs(List<RuleIndex.Source> sources, List<RuleAlert> active) {
  /// Returns the results, and the alerts that must go on. Blocks.
  ///
  /// @param at the sample time of the evaluation at `slot`
  public List<AlertResult> keepFiring(
      RuleSpec.Alerting rule, List<AlertResult> results, Instant slot, long at) {
    if (active.isEmpty()) {
      return results;
    }
    var absent = new HashMap<Labels, RuleAlert>();
    active.forEach(alert -> absent.put(alert.labels(), alert));
    results.forEach(result -> absent.remove(result.labels()));
    if (absent.isEmpty()) {
      return results;
    }
    var damaged = new ArrayList<DamagedSeries>();
    for (RuleIndex.Source source : sources) {
      damaged.addAll(source.expression().damagedInputs(source.read(), at - source.delay(), at));
    }
    var ignored = new HashSet<>(rule.labels().keySet());
    ignored.add(Labels.ALERT_NAME);
    var all = new ArrayList<>(results);
    for (RuleAlert alert : absent.values()) {
      if (alert.state().orElse(null) instanceof AlertState.Firing firing
          && !firing.activeAt().isAfter(slot)
          && damaged.stream()
              .filter(series -> series.since().map(firing.firedAt()::isBefore).orElse(true))
              .anyMatch(series -> agree(alert.labels(), series.labels(), ignored))) {
        all.add(AlertResult.of(alert));
      }
    }
    return all;
  }

  /// Whether the labels that both have are equal.
  private static boolean agree(Labels alert, Labels series, Set<String> ignored) {
    for (int i = 0; i < alert.size(); i++) {
      String name = alert.name(i);
      if (series.has(name) && !ignored.contains(name) && !series.get(name).equals(alert.value(i))) {
        return false;
      }
    }
    return true;
  }
}
