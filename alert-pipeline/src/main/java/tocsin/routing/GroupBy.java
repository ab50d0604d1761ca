package tocsin.routing;

import java.util.List;
import tocsin.labels.Labels;

/// A route's `group_by` setting.
///
/// @param all whether to group by all labels; `names` is then empty
public record GroupBy(boolean all, List<String> names) {
  /// Puts each alert in its own group: `group_by: ['...']`.
  public static final GroupBy ALL = new GroupBy(true, List.of());

  /// Puts all alerts of a route in one group.
  public static final GroupBy NOTHING = new GroupBy(false, List.of());

  /// Copies the names.
  public GroupBy {
    names = List.copyOf(names);
    if (all && !names.isEmpty()) {
      throw new IllegalArgumentException("grouped by all labels and by " + names);
    }
  }

  /// Groups by the named labels.
  public static GroupBy names(String... names) {
    return new GroupBy(false, List.of(names));
  }

  /// An alert's group labels. Labels that it lacks are omitted.
  public Labels of(Labels labels) {
    return all ? labels : labels.retain(names);
  }
}
