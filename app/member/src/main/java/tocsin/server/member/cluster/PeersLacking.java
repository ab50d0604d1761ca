package tocsin.server.member.cluster;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// The live peers that are known to lack a capability. Thread-safe.
///
/// A peer without a connection supports nothing, but it may only be joining or have crashed. So the
/// result of the last connection counts.
final class PeersLacking {
  private final Predicate<String> supports;
  private final Predicate<String> isConnected;
  private final Set<String> lacking = ConcurrentHashMap.newKeySet();

  PeersLacking(Predicate<String> supports, Predicate<String> isConnected) {
    this.supports = supports;
    this.isConnected = isConnected;
  }

  List<String> among(List<String> live) {
    lacking.retainAll(live);
    for (String peer : live) {
      if (supports.test(peer)) {
        lacking.remove(peer);
      } else if (isConnected.test(peer) && !supports.test(peer)) {
        // It is asked again, because the connection may have opened in between.
        lacking.add(peer);
      }
    }
    return live.stream().filter(lacking::contains).toList();
  }
}
