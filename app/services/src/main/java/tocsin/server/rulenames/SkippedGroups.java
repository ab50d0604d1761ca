package tocsin.server.rulenames;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.HashSet;
import java.util.List;
import tocsin.rules.RuleGroupSpec;

/// Distinguishes a group whose YAML document has become invalid from one that was removed or
/// renamed.
public final class SkippedGroups {
  private SkippedGroups() {}

  /// The earlier groups of a file that have not loaded, although it still has a rule of theirs.
  ///
  /// @param loaded the groups that were read from the text
  public static List<RuleGroupSpec> among(
      List<RuleGroupSpec> earlier, String text, List<RuleGroupSpec> loaded) {
    Multiset<RuleName> skipped = HashMultiset.create(RuleName.occurrences(text).toList());
    var names = new HashSet<String>();
    for (RuleGroupSpec group : loaded) {
      names.add(group.name());
      group.rules().forEach(rule -> skipped.remove(RuleName.of(rule)));
    }
    return earlier.stream()
        .filter(group -> !names.contains(group.name()))
        .filter(group -> group.rules().stream().map(RuleName::of).anyMatch(skipped::contains))
        .toList();
  }
}
