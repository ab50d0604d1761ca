package tocsin.dispatch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.routing.Route;

/// The live groups, by identity and by group key. Routes with equal matchers share group keys.
final class GroupIndex {
  private final Map<GroupKey, Group> byId = new HashMap<>();
  private final Map<String, List<Group>> byKey = new HashMap<>();

  @Nullable Group get(GroupKey id) {
    return byId.get(id);
  }

  List<Group> withKey(String key) {
    return List.copyOf(byKey.getOrDefault(key, List.of()));
  }

  List<Route> routes(String key) {
    var routes = new ArrayList<Route>(1);
    byKey.getOrDefault(key, List.of()).forEach(group -> routes.add(group.route()));
    return routes;
  }

  Collection<Group> values() {
    return byId.values();
  }

  int size() {
    return byId.size();
  }

  void add(Group group) {
    byId.put(group.id(), group);
    byKey.computeIfAbsent(group.key(), _ -> new ArrayList<>(1)).add(group);
  }

  void remove(GroupKey id) {
    Group group = byId.remove(id);
    if (group != null) {
      byKey.computeIfPresent(
          group.key(),
          (_, same) -> {
            same.remove(group);
            return same.isEmpty() ? null : same;
          });
    }
  }

  /// Removes and returns all groups.
  Map<GroupKey, Group> clear() {
    var all = new HashMap<>(byId);
    byId.clear();
    byKey.clear();
    return all;
  }
}
