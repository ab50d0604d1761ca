package tocsin.server.ui.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.group.SourceGroups;
import tocsin.server.sources.SourceReport;

/// Joins the copies that a group has for its sources, so that a page shows it once.
final class SourceCopies {
  private static final List<String> STATES = List.of("inactive", "pending", "firing");

  private SourceCopies() {}

  /// The copies of each group. Any other group is its own only copy.
  static List<List<RuleGroupView>> byGroup(List<RuleGroupView> groups) {
    return List.copyOf(
        groups.stream()
            .collect(
                Collectors.groupingBy(
                    group -> SourceGroups.writtenKey(group.spec()),
                    LinkedHashMap::new,
                    Collectors.toList()))
            .values());
  }

  /// One group with the alerts of all copies, and the worst state of each rule. A filter may have
  /// left the copies with different rules.
  static RuleGroupView join(List<RuleGroupView> copies) {
    RuleGroupView first = copies.getFirst();
    if (copies.size() == 1) {
      return first;
    }
    var byPlace = new TreeMap<Integer, List<Map.Entry<Labels, RuleView>>>();
    for (RuleGroupView copy : copies) {
      Labels source = SourceGroups.sourceOf(copy.spec());
      copy.rules()
          .forEach(rule ->
              byPlace
                  .computeIfAbsent(copy.spec().rules().indexOf(rule.spec()), _ -> new ArrayList<>())
                  .add(Map.entry(source, rule)));
    }
    return first.with(byPlace.values().stream().map(SourceCopies::joinRule).toList());
  }

  private static RuleView joinRule(List<Map.Entry<Labels, RuleView>> bySource) {
    List<RuleView> all = bySource.stream().map(Map.Entry::getValue).toList();
    Map.Entry<Labels, RuleView> worst =
        bySource.stream()
            .filter(each -> !each.getValue().lastError().isEmpty())
            .findFirst()
            .orElse(bySource.getFirst());
    RuleView shown = worst.getValue();
    return new RuleView(
        shown.spec(),
        shown.spec().expression(),
        all.stream()
            .map(RuleView::state)
            .max(Comparator.comparingInt(STATES::indexOf))
            .orElseThrow(),
        shown.health(),
        shown.lastError().isEmpty()
            ? ""
            : SourceReport.nameOf(worst.getKey()) + ": " + shown.lastError(),
        shown.lastEvaluation(),
        shown.lastDuration(),
        all.stream().flatMap(rule -> rule.alerts().stream()).toList(),
        shown.history(),
        shown.lateData(),
        all.stream().flatMap(rule -> rule.lateAlerts().stream()).toList(),
        shown.key());
  }
}
