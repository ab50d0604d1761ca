package tocsin.storage.ha;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.labels.Labels;

/// Links the targets whose `up` series have come in the same requests, directly or through a third
/// target. One server scrapes them all, or a relay has mixed them. Thread-safe.
public final class SharedRequests {
  /// Further targets get no link.
  private static final int MAX_TARGETS = 20_000;

  private final ReentrantLock lock = new ReentrantLock();

  /// The targets of a group form a tree. This leads from each towards its root.
  private final Map<Long, Long> parents = new HashMap<>();

  private final Map<Long, Long> newLinks = new HashMap<>();

  /// The ID of the target with this stored `up`. A sample's value can hold it exactly.
  public static long idOf(Labels up) {
    return up.fingerprintBits() >>> 11;
  }

  /// Notes that one request had both targets.
  void note(long target, long other) {
    lock.lock();
    try {
      long a = rootOf(target);
      long b = rootOf(other);
      if (a != b && parents.size() < MAX_TARGETS) {
        parents.put(a, b);
        newLinks.put(a, b);
      }
    } finally {
      lock.unlock();
    }
  }

  private long rootOf(long target) {
    long root = target;
    for (Long parent = parents.get(root); parent != null; parent = parents.get(root)) {
      root = parent;
    }
    parents.replace(target, root);
    return root;
  }

  /// The links since the last call, each from one target to another.
  ///
  /// @param forgets whether to begin again, so that removed targets make room
  public Map<Long, Long> takeLinks(boolean forgets) {
    lock.lock();
    try {
      Map<Long, Long> links = Map.copyOf(newLinks);
      newLinks.clear();
      if (forgets) {
        parents.clear();
      }
      return links;
    } finally {
      lock.unlock();
    }
  }
}
