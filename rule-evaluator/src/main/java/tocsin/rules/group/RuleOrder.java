package tocsin.rules.group;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tocsin.labels.Matcher;
import tocsin.rules.RuleSpec;

/// Finds dependencies within a group. Two rules keep their file order if one reads what the other
/// writes. All others may run concurrently.
public final class RuleOrder {
  private RuleOrder() {}

  /// For each rule, the indexes of the earlier rules that it waits for.
  public static int[][] of(List<Rule> rules) {
    var waits = new int[rules.size()][];
    for (int later = 0; later < waits.length; later++) {
      var found = new ArrayList<Integer>();
      for (int earlier = 0; earlier < later; earlier++) {
        if (depend(rules.get(earlier), rules.get(later))) {
          found.add(earlier);
        }
      }
      waits[later] = found.stream().mapToInt(Integer::intValue).toArray();
    }
    return waits;
  }

  private static boolean depend(Rule earlier, Rule later) {
    return reads(later, earlier.spec())
        || reads(earlier, later.spec())
        || writeTheSame(earlier.spec(), later.spec());
  }

  private static boolean writeTheSame(RuleSpec a, RuleSpec b) {
    return a instanceof RuleSpec.Recording
        && b instanceof RuleSpec.Recording
        && a.name().equals(b.name());
  }

  private static boolean reads(Rule reader, RuleSpec written) {
    return queriesInTemplate(reader.spec()) || reads(reader.expression().selectors(), written);
  }

  /// Whether any selector may match what a rule writes.
  public static boolean reads(List<List<Matcher>> selectors, RuleSpec written) {
    SeriesName name = SeriesName.of(written);
    for (List<Matcher> selector : selectors) {
      if (name.isReadBy(selector)) {
        return true;
      }
    }
    return false;
  }

  /// Whether a template may run a query, whose series are not known in advance.
  private static boolean queriesInTemplate(RuleSpec spec) {
    return asks(spec.labels())
        || (spec instanceof RuleSpec.Alerting alerting && asks(alerting.annotations()));
  }

  private static boolean asks(Map<String, String> templates) {
    return templates.values().stream()
        .anyMatch(text -> text.contains("{{") && text.contains("query"));
  }
}
