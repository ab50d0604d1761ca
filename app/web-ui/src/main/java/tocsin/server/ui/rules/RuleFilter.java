package tocsin.server.ui.rules;

import java.util.List;
import java.util.function.BiPredicate;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.server.ui.page.Counter;
import tocsin.server.ui.page.Link;

/// The search and the row of counters of a page that lists rules.
///
/// @param parameter the query parameter that selects a kind of rule
/// @param isOfKind whether a rule is of a kind
record RuleFilter(
    String path,
    String parameter,
    String selected,
    String search,
    BiPredicate<RuleView, String> isOfKind) {
  /// Filters the rules of each group, and drops the groups that have none left.
  static List<RuleGroupView> keep(
      List<RuleGroupView> groups, BiPredicate<RuleGroupView, RuleView> filter) {
    return groups.stream()
        .map(group ->
            group.with(group.rules().stream().filter(rule -> filter.test(group, rule)).toList()))
        .filter(group -> !group.rules().isEmpty())
        .toList();
  }

  List<RuleGroupView> ofSelectedKind(List<RuleGroupView> groups) {
    return keep(groups, (_, rule) -> isOfKind.test(rule, selected));
  }

  int count(List<RuleGroupView> groups, String kind) {
    return (int)
        groups.stream()
            .flatMap(group -> group.rules().stream())
            .filter(rule -> isOfKind.test(rule, kind))
            .count();
  }

  List<Counter> counters(List<RuleGroupView> groups, List<String> kinds) {
    return kinds.stream()
        .map(kind -> {
          int count = count(groups, kind);
          return new Counter(kind, count, link(kind).toString(), kind.equals(selected), count == 0);
        })
        .toList();
  }

  Link page(int number) {
    return link(selected).with("page", "" + number);
  }

  private Link link(String kind) {
    return Link.to(path).with(parameter, kind.equals("all") ? "" : kind).with("search", search);
  }
}
