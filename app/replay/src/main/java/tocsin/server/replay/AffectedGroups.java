package tocsin.server.replay;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;

/// Finds the groups that a replay of an edited group must evaluate too.
public final class AffectedGroups {
  private AffectedGroups() {}

  /// Those that read what the edited ones produce, directly or not, and those with an alert of the
  /// same name, since the history tells rules apart only by that. Comparing texts can find a group
  /// too many, which costs only time, and works for every query language.
  public static List<RuleGroupSpec> of(List<RuleGroupSpec> edited, List<RuleGroupSpec> running) {
    var rest = new ArrayList<>(running);
    rest.removeIf(group ->
        edited.stream()
            .anyMatch(
                each -> each.file().equals(group.file()) && each.name().equals(group.name())));
    var affected = new ArrayList<RuleGroupSpec>();
    for (var open = new ArrayDeque<>(edited); !open.isEmpty(); ) {
      RuleGroupSpec source = open.remove();
      List<RuleGroupSpec> found = rest.stream().filter(group -> affects(source, group)).toList();
      rest.removeAll(found);
      affected.addAll(found);
      open.addAll(found);
    }
    return affected;
  }

  private static boolean affects(RuleGroupSpec source, RuleGroupSpec group) {
    return source.rules().stream()
        .anyMatch(from -> group.rules().stream().anyMatch(to -> affects(from, to)));
  }

  private static boolean affects(RuleSpec from, RuleSpec to) {
    return from instanceof RuleSpec.Alerting
        ? to.name().equals(from.name()) || to.expression().contains("ALERTS")
        : to.expression().contains(from.name()) || to.expression().contains(Labels.METRIC_NAME);
  }
}
