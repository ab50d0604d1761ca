package tocsin.mesh.atomix;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.mesh.Links.Peer;

/// Caches the list of live peers. The joining thread and the membership thread refresh it
/// concurrently. An older reading must never replace a newer one, or the member could consider
/// itself alone and duplicate notifications.
final class LivePeers {
  private static final Logger LOG = LoggerFactory.getLogger(LivePeers.class);

  private final Supplier<List<Peer>> membership;
  private final List<Runnable> watchers = new CopyOnWriteArrayList<>();
  private final ReentrantLock looking = new ReentrantLock();

  private volatile List<Peer> peers = List.of();

  /// Starts with no peers.
  ///
  /// @param membership returns the live peers in a stable order, without blocking
  LivePeers(Supplier<List<Peer>> membership) {
    this.membership = membership;
  }

  List<Peer> peers() {
    return peers;
  }

  void watch(Runnable listener) {
    watchers.add(listener);
  }

  /// Refreshes the list, and calls the listeners on this thread.
  void look() {
    if (changed()) {
      watchers.forEach(Runnable::run);
    }
  }

  /// Reads and stores under one lock.
  private boolean changed() {
    looking.lock();
    try {
      List<Peer> now = membership.get();
      if (now.equals(peers)) {
        return false;
      }
      LOG.atInfo().addKeyValue("peers", now.stream().map(Peer::name).toList()).log("Members");
      peers = now;
      return true;
    } finally {
      looking.unlock();
    }
  }
}
