package tocsin.history;

import com.google.common.cache.CacheBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Records events. A lasting state, such as a group's silence, is recorded once instead of at each
/// flush. Confined to one loop.
public final class Recorder {
  /// The number of groups whose state is kept. An evicted group's state is recorded again.
  private static final int MAX_GROUPS = 50_000;

  private final History history;
  private final Map<Key, Set<Integer>> lastStates =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumSize(MAX_GROUPS)
          .<Key, Set<Integer>>build()
          .asMap();

  private record Key(String group, String receiver) {}

  /// A recorder into a history.
  public Recorder(History history) {
    this.history = history;
  }

  /// Records an event.
  public void add(Event event) {
    if (event.kind() == Event.Kind.GROUPED) {
      // An alert that fires again under the same silence needs its own muting event.
      lastStates.remove(new Key(event.group(), event.receiver()));
    }
    history.add(event);
  }

  /// Records those events of a group and receiver that the previous call did not have.
  public void stands(String group, String receiver, List<Event> events) {
    var key = new Key(group, receiver);
    Set<Integer> before = lastStates.getOrDefault(key, Set.of());
    if (events.isEmpty()) {
      lastStates.remove(key);
      return;
    }
    Set<Integer> now = HashSet.newHashSet(events.size());
    for (Event event : events) {
      int hash = Objects.hash(event.kind().word(), event.detail(), event.alerts());
      now.add(hash);
      if (!before.contains(hash)) {
        history.add(event);
      }
    }
    lastStates.put(key, now);
  }
}
