package tocsin.server.replay;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.config.settings.Storages;
import tocsin.rules.RuleGroupSpec;

/// Pairs the groups of two versions that are kept in different folders. A file's path decides when
/// its groups are evaluated, so a comparison would otherwise find differences between equal rules.
public final class MovedGroups {
  private MovedGroups() {}

  /// The groups of `before`, each in the file of its counterpart in `after`: the next one with its
  /// name and storage.
  public static List<RuleGroupSpec> aligned(
      List<RuleGroupSpec> before, List<RuleGroupSpec> after, Storages storages) {
    Set<String> oldKeys = keys(before);
    Set<String> newKeys = keys(after);
    Map<Identity, Queue<String>> files = new HashMap<>();
    for (RuleGroupSpec group : after) {
      if (!oldKeys.contains(group.key())) {
        files
            .computeIfAbsent(Identity.of(group, storages), _ -> new ArrayDeque<>())
            .add(group.file());
      }
    }
    var aligned = new ArrayList<RuleGroupSpec>();
    for (RuleGroupSpec group : before) {
      Queue<String> free = files.get(Identity.of(group, storages));
      String file = free == null || newKeys.contains(group.key()) ? null : free.poll();
      aligned.add(file == null ? group : group.inFile(file));
    }
    return aligned;
  }

  private record Identity(String name, String storage) {
    static Identity of(RuleGroupSpec group, Storages storages) {
      return new Identity(group.name(), storages.of(group));
    }
  }

  private static Set<String> keys(List<RuleGroupSpec> groups) {
    return groups.stream().map(RuleGroupSpec::key).collect(Collectors.toSet());
  }
}
