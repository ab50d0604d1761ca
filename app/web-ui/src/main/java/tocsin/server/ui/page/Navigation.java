package tocsin.server.ui.page;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The menu, as one page shows it. A page selects its entry by name.
///
/// @param direct the entries that are always visible
record Navigation(List<Item> direct, List<Group> groups) {
  static final String RULE_EDITOR = "rule-groups";

  static final String ON_CALL = "on-call";

  record Item(String name, String path, boolean current) {}

  /// Entries that open under one heading.
  record Group(String heading, List<Item> items) {
    boolean hasCurrent() {
      return items.stream().anyMatch(Item::current);
    }
  }

  static Navigation of(String current) {
    return new Navigation(
        List.of(
            item("Alerts", "", current),
            item("Silences", "silences", current),
            item("On call", ON_CALL, current)),
        List.of(
            group(
                "Investigate",
                item("Explain", "explain", current),
                item("History", "history", current),
                item("Noise", "noise", current),
                item("Query", "graph", current),
                item("Notebooks", "notebooks", current)),
            group(
                "Configuration",
                item("Rules", "rules", current),
                item("Rule editor", RULE_EDITOR, current),
                item("Routes", "routes", current),
                item("Receivers", "receivers", current),
                item("Teams", "teams", current)),
            group(
                "System",
                item("Health", "banner", current),
                item("Cluster", "cluster", current),
                item("Sources", "sources", current),
                item("Shadow report", "shadow", current),
                item("Shadow rules", "shadow/rules", current),
                item("Status", "status", current),
                item("Manual", "manual/", current))));
  }

  private static Item item(String name, String path, String current) {
    return new Item(name, path, name.equals(current));
  }

  private static Group group(String heading, Item... items) {
    return new Group(heading, List.of(items));
  }

  /// The path of the selected entry, or of the first page.
  String currentPath() {
    return Stream.concat(direct.stream(), groups.stream().flatMap(each -> each.items().stream()))
        .filter(Item::current)
        .map(Item::path)
        .findFirst()
        .orElse("");
  }

  /// Without the pages that refuse users who have a scope.
  Navigation confined() {
    return without(Set.of("cluster", "shadow", "shadow/rules"));
  }

  /// Without the pages at some paths.
  Navigation without(Set<String> refused) {
    return new Navigation(
        direct.stream().filter(item -> !refused.contains(item.path())).toList(),
        groups.stream()
            .map(each ->
                new Group(
                    each.heading(),
                    each.items().stream().filter(item -> !refused.contains(item.path())).toList()))
            .toList());
  }
}
